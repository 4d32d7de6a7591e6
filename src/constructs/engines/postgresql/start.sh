#!/bin/sh
# Starts the server, whose command is in the arguments.
#
# Values: replicas_file.

. "$(dirname "$0")/library.sh"
# ready.sh found this standby too far behind. Keep the old data until the new copy is complete.
if [ -e "$memory/behind" ]; then
  trap stop TERM INT
  echo "$PRIMARY no longer has the log that this standby needs. Copying $PRIMARY_HOST."
  rm -rf "$PGDATA.new"
  pg_basebackup -d "$PRIMARY_CONNECTION" -w -D "$PGDATA.new" --wal-method=stream --checkpoint=fast & child=$!
  if wait "$child"; then
    touch "$PGDATA.new/standby.signal"
    finish_copy "$PGDATA.new"
    rm -f "$PGDATA.outdated"
  fi
  child=
  rm -rf "$PGDATA.new" "$memory/behind"
fi
use_copy
#include include-sizes.sh

# A killed server leaves its lock files, and another process of this container may have the number that is in them.
rm -f "$PGDATA/postmaster.pid" "$socket"/.s.PGSQL.*.lock

# A new database opens once an empty standby has copied it. A standby with other data means that the primary lost its
# volume.
if [ -e "$PGDATA.closed" ]; then
  rm -f "$memory/refused"
  "$@" -c port="$closed_port" & child=$!
  trap stop TERM INT
  own=$(system_identifier)
  last=
  echo "This database is new, and closed until a standby has copied it. To open it without one: kubectl exec $POD_NAME -c postgresql -- rm $PGDATA.closed" >&2
  while [ -e "$PGDATA.closed" ] && [ ! -d "$PGDATA.copy" ]; do
    kill -0 "$child"
    found=$(list_standbys)
    foreign_pods=$(echo "$found" | grep -v "^$own " | cut -d ' ' -f 4 | xargs)
    if [ -n "$foreign_pods" ]; then
      # Stay ready until all standbys run: the controller starts them only after a ready primary.
      if [ "$(echo "$found" | wc -l)" -ge "$(($(cat "$replicas_file") - 1))" ]; then touch "$memory/refused"; fi
      if [ "$foreign_pods" != "$last" ]; then
        echo "The data of this server is lost, and $foreign_pods has it. To go on from there: kubectl exec $POD_NAME -c postgresql -- sh $here/take-over.sh" >&2
      fi
      last=$foreign_pods
    elif [ "$(sql -h "$socket" -p "$closed_port" -U postgres -d postgres -c "SELECT count(*) > 0 AND NOT EXISTS (SELECT FROM pg_stat_replication) FROM pg_replication_slots WHERE slot_name = 'witness'")" = t ]; then
      sql -h "$socket" -p "$closed_port" -U postgres -d postgres -c "SELECT pg_drop_replication_slot('witness')" > /dev/null
      rm "$PGDATA.closed"
    fi
    sleep 1 & wait "$!"
  done
  kill -INT "$child"
  wait "$child" || true
  trap - TERM INT
  exec sh "$0" "$@"
fi

# Recovery aborts if a setting such as max_connections is lower than in the WAL, so start with the higher value.
if [ -e "$PGDATA/standby.signal" ] || [ -e "$PGDATA/recovery.signal" ]; then
  for need in $(required_settings | tr ' ' =); do
    name=$(echo "$need" | cut -d = -f 1)
    needed=$(echo "$need" | cut -d = -f 2)
    # The primary may have a higher value that this server has not replayed yet.
    now=$(sql -d "$PRIMARY_CONNECTION replication=true connect_timeout=2" -c "SHOW $name" 2> /dev/null) || now=0
    if [ "$now" -gt "$needed" ]; then needed=$now; fi
    if [ "$("$@" -C "$name")" -lt "$needed" ]; then
      echo "Starting with $name=$needed, which the primary has or had." >&2
      set -- "$@" -c "$name=$needed"
    fi
  done
fi

# After take-over.sh, replay only the local WAL. After recover.sh, replay the archive up to the target time.
if [ -e "$PGDATA/recovery.signal" ]; then
  if [ -e "$PGDATA.moment" ]; then
    set -- "$@" -c "restore_command=cp '$(head -n 1 "$PGDATA.moment")/%f' '%p'"
    target_time=$(sed -n 2p "$PGDATA.moment")
    if [ -n "$target_time" ]; then set -- "$@" -c "recovery_target_time=$target_time" -c recovery_target_action=promote; fi
  else
    set -- "$@" -c restore_command=false
  fi
fi

# A standby that has missed more than the primary keeps finds the rest in the archive.
if [ -e "$PGDATA/standby.signal" ] && [ -n "${ARCHIVE:-}" ] && [ -z "$("$@" -C restore_command)" ]; then
  archived="$ARCHIVE/$(system_identifier)/%f"
  set -- "$@" -c "restore_command=test -e '$archived' && cp '$archived' '%p'"
fi

sh "$here/accounts.sh" watch "sh $here/passfile.sh" &

# The server must not be process 1: it would inherit orphans, such as those of a probe that timed out, take the exit of
# one for a crashed backend, and end all sessions. This shell stays process 1, reaps orphans, and forwards signals.
(exec "$@") & child=$!
forward() { is_interrupted=true; kill "-$1" "$child" || true; }
trap 'forward HUP' HUP
trap 'forward INT' INT
trap 'forward QUIT' QUIT
trap 'forward TERM' TERM
is_interrupted=true
while "$is_interrupted"; do
  is_interrupted=false
  wait "$child" && status=0 || status=$?
done
exit "$status"
