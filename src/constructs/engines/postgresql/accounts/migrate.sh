#!/bin/sh
# Runs the SQL files of a migration. The record has a schema of its own, where the application's tools do not look.
#
# Variables: those of libpq.

set -eu
#include ../../../toolkit/logins/run-files.sh
export PGCLIENTENCODING=UTF8
sql() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 "$@"; }

recorded_checksum() { sql -c "SELECT checksum FROM cdk8s_stateful.migrations WHERE name = '$name'"; }
run_file() {
  sql --single-transaction -f "/sql/$name" -c "INSERT INTO cdk8s_stateful.migrations VALUES ('$name', '$checksum')" > /dev/null
}

sql -c 'SET client_min_messages = warning; CREATE SCHEMA IF NOT EXISTS cdk8s_stateful;
  CREATE TABLE IF NOT EXISTS cdk8s_stateful.migrations
  (name text PRIMARY KEY, checksum text NOT NULL, applied_at timestamptz NOT NULL DEFAULT now())'
run_files
