#!/bin/sh
# Starts Patroni, and the loops beside it. Patroni gets the PID of this shell. `patroni.sh parameters` only checks
# the declared parameters, for member.py.
#
# Variables: PATRONICTL_CONFIG_FILE. Values: slot_limit_file, replicas_file, and those of accept-parameters.sh.

#include ../server/accept-parameters.sh
if [ "${1:-}" = parameters ]; then accept_parameters; exit; fi
#include ../server/any-user.sh
#include ../server/own-session.sh
here=$(dirname "$0")
# The facts that `member.py update` depends on. Patroni keeps a copy of the shared settings in patroni.dynamic.json.
FURTHER_STATE="current_setting('primary_conninfo'), current_setting('synchronous_standby_names'),
  (SELECT status FROM pg_stat_wal_receiver), pg_read_file('$slot_limit_file', 0, 100, true),
  (SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'), pg_read_file('$replicas_file', 0, 100, true),
  hashtext(pg_read_file('patroni.dynamic.json', 0, 100000, true))" \
  sh "$here/accounts.sh" watch "python3 $here/member.py update $$" &
# Pods of the last release lack the second file, and only a database with continuous backups has the third.
for loop in watch-member.sh watch-hang.sh take-backups.sh; do
  if [ -e "$here/$loop" ]; then sh "$here/$loop" & fi
done
# In the user's image, `patroni` may be a wrapper, or belong to another Python.
python=$(dirname "$(command -v patroni)")/python3
if [ ! -x "$python" ]; then exec patroni "$PATRONICTL_CONFIG_FILE"; fi
launcher=${PATRONICTL_CONFIG_FILE%/*}/run-patroni.py
cat > "$launcher" << 'END'
#include run-patroni.py
END
export OWN_SESSION="$own_session"
exec "$python" "$launcher" "$PATRONICTL_CONFIG_FILE"
