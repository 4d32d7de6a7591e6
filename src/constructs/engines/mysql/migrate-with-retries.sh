#!/bin/sh
# Runs the SQL files of a migration, and tries again after a timeout for a lock.
#
# Variables: those of `connect`. Values: client (`mysql` or `mariadb`), lock_seconds.

#include migration-steps.sh
#include ../../toolkit/logins/retry-file.sh

# An open comment at the end of the file would swallow the commit without an error, so the last statement confirms it.
run_input() {
  ending="REPLACE INTO cdk8s_stateful_migrations (name, checksum) VALUES ('$name', '$checksum'); COMMIT; SELECT '$checksum';"
  last=$({ cat && printf '\n;\n%s\n' "$ending"; } | sql "--init-command=$own_session, autocommit = 0,
    lock_wait_timeout = $lock_seconds, innodb_lock_wait_timeout = $lock_seconds" | tail -n 1)
  [ "$last" = "$checksum" ]
}

line_of_timeout() { printf '%s\n' "$1" | sed -n 's/^ERROR 1205 ([A-Z0-9]*) at line \([0-9]*\): .*/\1/p'; }

run_files
