#!/bin/sh
# Succeeds if the server can accept clients. A standby is ready while it streams from the primary, and while there is no
# primary. It is not ready if the primary runs and it cannot follow, or if the network has cut it off.
#
# Values: replicas_file.

. "$(dirname "$0")/library.sh"
if [ -e "$PGDATA.closed" ]; then
  # A closed primary counts as ready: the standbys start only after it, and it opens only after them. Clients cannot
  # connect.
  if [ -e "$memory/refused" ]; then echo "The data of this server is lost, and others have it: see its log." >&2; exit 1; fi
  is_accepting -t 0 -h 127.0.0.1 -p "$closed_port"
  # One failure in a minute becomes an event of the pod, and is too few to make it unready.
  if [ ! -e "$memory/reported" ]; then touch "$memory/reported"; fi
  if [ -n "$(find "$memory/reported" -mmin +1)" ]; then
    touch "$memory/reported"
    echo "This database is new, and stays closed until a second server has copied it. If ${PRIMARY%0}1 is Pending because each server needs a node of its own, add nodes, or apply antiAffinity: AntiAffinity.PREFERRED and then: kubectl delete pod $PRIMARY ${PRIMARY%0}1" >&2
    exit 1
  fi
  exit 0
fi
is_accepting -t 0 -h 127.0.0.1
if [ "$POD_NAME" = "$PRIMARY" ]; then exit 0; fi

local="host=$socket user=postgres dbname=postgres"
# Replay pauses if the primary has raised a setting above this standby's. Resuming stops the server, and start.sh raises
# it.
if [ "$(sql -d "$local" -c 'SELECT pg_get_wal_replay_pause_state()')" = paused ]; then
  required_settings | while read -r name needed; do
    if [ "$(sql -d "$local" -c "SHOW $name")" -lt "$needed" ]; then
      sql -d "$local" -c 'SELECT pg_wal_replay_resume()'
      echo "$POD_NAME has less $name than the primary, and starts again with more." >&2
      exit 1
    fi
  done
fi
if [ "$(sql -d "$local" -c "SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'")" = 1 ]; then
  rm -f "$PGDATA.outdated"
  exit 0
fi
# Query in parallel, to stay within the timeout of the probe. A standby prints t if it has received from the primary
# lately.
responses=$(
  if is_accepting -t 2 -h "$PRIMARY_HOST"; then echo primary; fi &
  if is_accepting -t 2 -h "$PRIMARY_HOST" -p "$closed_port"; then echo closed; fi &
  for ordinal in $(seq $(($(cat "$replicas_file") - 1))); do
    pod="${PRIMARY%0}$ordinal"
    if [ "$pod" = "$POD_NAME" ]; then continue; fi
    sql -d "$PRIMARY_CONNECTION host=$pod.$SERVICE dbname=postgres connect_timeout=2" 2> /dev/null \
      -c "SELECT count(*) > 0 FROM pg_stat_wal_receiver WHERE status = 'streaming' AND last_msg_receipt_time > now() - interval '35 s'" &
  done
  wait
)
if ! echo "$responses" | grep -qx primary; then
  # With two servers, a standby cannot tell a dead primary from a broken network.
  if echo "$responses" | grep -qx t || { [ -z "$responses" ] && [ "$(cat "$replicas_file")" -gt 2 ]; }; then
    echo "$POD_NAME is cut off: it cannot reach $PRIMARY, and no other standby confirms that $PRIMARY is down." >&2
    exit 1
  fi
  exit 0
fi
# A rollout that adds certificates reaches the primary last. Until then this standby waits: it never falls back to a
# connection without encryption.
case $PRIMARY_CONNECTION in
  *sslmode=*) if ! is_accepting -t 2 -h "$PRIMARY_HOST" -d sslmode=require; then exit 0; fi ;;
esac

position=$(sql -d "$local" -c 'SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())')
timeline=$(sql -d "$local" -c 'SELECT min_recovery_end_timeline FROM pg_control_recovery()')
removed=$(sql -d "$PRIMARY_CONNECTION dbname=postgres connect_timeout=2" -c "SELECT substr(min(name), 9) > substr(pg_walfile_name('$position'::pg_lsn + 1), 9) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'") || true
# A standby that is only behind has no data that the primary lacks, and may copy it. With an archive, it finds the WAL
# there.
if [ "$removed" = t ] && [ -z "${ARCHIVE:-}" ] &&
   [ "$(identify_system "$PRIMARY_HOST" 5432 | cut -d ' ' -f 1-2)" = "$(system_identifier) $timeline" ] &&
   [ "$(df -Pk "$PGDATA" | awk 'NR == 2 { print $4 }')" -gt "$(sql -d "$PRIMARY_CONNECTION dbname=postgres connect_timeout=2" -c 'SELECT ceil(sum(pg_database_size(oid)) * 1.2 / 1024) FROM pg_database')" ]; then
  touch "$PGDATA.outdated" "$memory/behind"
  echo "$POD_NAME is too far behind $PRIMARY, and starts again to copy it." >&2
  pg_ctl stop -D "$PGDATA" -m fast -W -s
elif [ "$removed" = t ] ||
   sql -d "$PRIMARY_CONNECTION replication=true connect_timeout=2" -c "START_REPLICATION $position TIMELINE $timeline" 2>&1 | grep -q "not in this server's history"; then
  touch "$PGDATA.outdated"
  echo "$POD_NAME cannot catch up with $PRIMARY. Delete the pod, and it copies the primary anew." >&2
else
  echo "$POD_NAME does not stream from $PRIMARY: see its log." >&2
fi
exit 1
