# Needs the variables of libpq. Creates the record of the files, and defines what run_files needs, which sets $name and
# $checksum.

set -eu
#include ../../../toolkit/logins/run-files.sh
#include ../server/lift-limits.sh
lift_limits
export PGCLIENTENCODING=UTF8
sql() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 "$@"; }

recorded_checksum() { sql -c "SELECT checksum FROM cdk8s_stateful.migrations WHERE name = '$name'"; }
record_statement() {
  statement="INSERT INTO cdk8s_stateful.migrations VALUES ('$name', '$1')
    ON CONFLICT (name) DO UPDATE SET checksum = excluded.checksum, applied_at = excluded.applied_at"
}
record() { record_statement "$1"; sql -c "$statement"; }
run_file() { record_statement "$checksum"; sql --single-transaction -f "/sql/$name" -c "$statement" > /dev/null; }

sql -c 'SET client_min_messages = warning; CREATE SCHEMA IF NOT EXISTS cdk8s_stateful;
  CREATE TABLE IF NOT EXISTS cdk8s_stateful.migrations
  (name text PRIMARY KEY, checksum text NOT NULL, applied_at timestamptz NOT NULL DEFAULT now())'
