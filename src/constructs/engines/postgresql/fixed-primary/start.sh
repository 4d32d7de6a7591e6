#!/bin/sh
# Starts the server, whose command is in the arguments.
#
# Values: replicas_file.

. "$(dirname "$0")/library.sh"
# ready.sh found this standby too far behind. If there is room, keep the old data until the new copy is complete.
if [ -e "$memory/behind" ]; then
  trap stop TERM INT
  echo "This standby cannot catch up with $PRIMARY, and has nothing that it lacks. Copying $PRIMARY_HOST."
  rm -rf "$PGDATA.new"
  if [ -s "$memory/behind" ] && [ -d "$PGDATA" ]; then mv "$PGDATA" "$PGDATA.new"; rm -rf "$PGDATA.new"; fi
  pg_basebackup -d "$PRIMARY_CONNECTION" -w -D "$PGDATA.new" --wal-method=stream --checkpoint=fast & child=$!
  if wait "$child"; then
    touch "$PGDATA.new/standby.signal"
    finish_copy "$PGDATA.new"
    rm -f "$PGDATA.outdated"
  elif [ ! -d "$PGDATA" ]; then
    exit 1
  fi
  child=
  rm -rf "$PGDATA.new" "$memory/behind"
fi
use_copy
#include ../server/include-sizes.sh

# A killed server leaves its lock files, and another process of this container may have the number that is in them.
rm -f "$PGDATA/postmaster.pid" "$socket"/.s.PGSQL.*.lock

#include standbys.sh
#include ../../../toolkit/bootstrap/fixed-primary.sh
may_serve() { may_open && { [ ! -e "$PGDATA.closed" ] || may_ignore_archive; }; }
if ! may_serve; then
  echo 'The primary accepts no connections until its standbys have shown that they have no newer data.'
  if is_new; then own_position=new; else own_position=$(cat "$closed"); fi
  "$@" -c port="$closed_port" -c archive_command= -c "cdk8s_stateful.closed_at=$own_position" & child=$!
  trap stop TERM INT
  until [ -d "$PGDATA.copy" ] || may_serve; do
    kill -0 "$child"
    sleep 1 & wait "$!"
  done
  kill -INT "$child"
  wait "$child" || true
  trap - TERM INT
  if [ -d "$PGDATA.copy" ]; then exec sh "$0" "$@"; fi
fi
rm -rf "$PGDATA"/pg_replslot/witness_[0-9]*
mark_open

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

#include ../archive/restore-command.sh
# After take-over.sh, replay only the local WAL. The file .moment is from a recover.sh before 1.4.0, whose replay an
# update of the library has interrupted.
if [ -e "$PGDATA/recovery.signal" ]; then
  if [ -e "$PGDATA.moment" ]; then
    set -- "$@" -c "restore_command=$(restore_command "$(head -n 1 "$PGDATA.moment")" 255)"
    target_time=$(sed -n 2p "$PGDATA.moment")
    if [ -n "$target_time" ]; then set -- "$@" -c "recovery_target_time=$target_time" -c recovery_target_action=promote; fi
  else
    set -- "$@" -c restore_command=false
  fi
fi

# With the history file of a later timeline, recovery would skip the own WAL after the fork, or refuse to start. So a
# standby gets that file only from the primary, when it has replayed all that it has.
if [ -e "$PGDATA/standby.signal" ]; then
  printf '%s\n' "$PGDATA"/pg_wal/0* | LC_ALL=C sort -r | while read -r history; do
    case $history in *.history) rm "$history" ;; *) break ;; esac
  done
fi

# A standby that has missed more than the primary keeps finds the rest in the archive.
if [ -e "$PGDATA/standby.signal" ] && [ -n "${ARCHIVE:-}" ] && [ -z "$("$@" -C restore_command)" ]; then
  fetch=$(restore_command "$ARCHIVE/$(system_identifier)" 1)
  set -- "$@" -c "restore_command=case %f in *.history) exit 1 ;; esac; $fetch"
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
