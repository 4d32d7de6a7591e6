#!/bin/sh
# Runs the SQL files of a migration. The record has a schema of its own, where the application's tools do not look.
#
# Variables: those of libpq.

#include migration-steps.sh
run_files
