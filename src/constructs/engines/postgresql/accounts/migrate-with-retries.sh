#!/bin/sh
# Runs the SQL files of a migration, and tries again after a timeout for a lock. The role has that timeout.
#
# Variables: those of libpq.

#include migration-steps.sh
#include ../../../toolkit/logins/retry-file.sh

run_input() {
  record_statement "$checksum"
  sql -v VERBOSITY=verbose --single-transaction -f - -c "$statement" > /dev/null
}

# The words of an error follow lc_messages, and its code lock_not_available does not.
line_of_timeout() { printf '%s\n' "$1" | sed -n 's/^psql:<stdin>:\([0-9]*\): [^:]*:  55P03: .*/\1/p'; }

run_files
