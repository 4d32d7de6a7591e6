#!/bin/sh
# Starts Patroni, and the loop that applies the accounts. Patroni gets the PID of this shell.
#
# Variables: PATRONICTL_CONFIG_FILE.

#include any-user.sh
here=$(dirname "$0")
# The facts that follow-primary.py depends on.
FURTHER_STATE="current_setting('primary_conninfo'), current_setting('synchronous_standby_names'),
  (SELECT status FROM pg_stat_wal_receiver), (SELECT count(*) FROM pg_replication_slots WHERE wal_status = 'lost')" \
  sh "$here/accounts.sh" watch "python3 $here/member.py update $$" &
exec patroni "$PATRONICTL_CONFIG_FILE"
