#!/bin/sh
# Succeeds if the server can accept clients. A standby is ready while it streams from the primary, and while there is no
# primary. It is not ready if the primary runs and it cannot follow, or if the network has cut it off.
#
# Values: slot_report_file.

. "$(dirname "$0")/library.sh"
#include ../../../toolkit/bootstrap/closed-probe.sh
#include ../server/report-by-probe.sh
if [ -e "$(closed_file)" ]; then
  is_accepting -t 0 -h 127.0.0.1 -p "$closed_port"
  probe_closed
fi
is_accepting -t 0 -h 127.0.0.1
report_by_probe "$slot_report_file"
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
if is_streaming; then
  rm -f "$PGDATA.outdated"
  clear_refusal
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
  # A closed primary waits for the standbys after this one.
  if echo "$responses" | grep -qx closed; then clear_refusal; exit 0; fi
  if print_refusal; then exit 1; fi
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

not_streaming() { echo "$POD_NAME does not stream from $PRIMARY: see its log." >&2; exit 1; }
copy_primary() {
  touch "$PGDATA.outdated" "$memory/behind"
  echo "$POD_NAME is too far behind $PRIMARY, and starts again to copy it." >&2
  pg_ctl stop -D "$PGDATA" -m fast -W -s
  exit 1
}
keep_data() { rm -f "$PGDATA.outdated"; refuse other-history; exit 1; }
ask_primary() { sql -d "$PRIMARY_CONNECTION dbname=postgres connect_timeout=2 ${2:-}" -c "$1"; }

# The standby is asked first: if it begins to stream meanwhile, it must not seem to be ahead.
ask_server "$POD_NAME" "$local" || not_streaming
own_timeline=$timeline own_lsn=$lsn own_copied_at=$copied_at
ask_server "$PRIMARY" "$PRIMARY_CONNECTION" || not_streaming
if [ "$identifier" != "$(system_identifier)" ]; then
  if [ "$own_copied_at" = new ]; then copy_primary; fi
  keep_data
fi
if [ "$own_timeline" != "$timeline" ] &&
   ask_primary "START_REPLICATION $own_lsn TIMELINE $own_timeline" replication=true 2>&1 | grep -q "server's history"; then
  keep_data
fi

is_removed=$(ask_primary "SELECT substr(min(name), 9) > substr(pg_walfile_name('$own_lsn'::pg_lsn + 1), 9)
  FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'") || not_streaming
replayed=$(sql -d "$local" -c 'SELECT pg_last_wal_replay_lsn()')
# A primary from an older snapshot writes other WAL at the same positions. Later, this standby would only seem behind.
if [ "$is_removed" != t ]; then
  if is_after "$(format_position "$own_timeline" 0 "$own_lsn")" "$(format_position "$timeline" 0 "$lsn")"; then
    echo "$replayed" > "$PGDATA.stalled"
    keep_data
  fi
  if ! grep -qsxF "$replayed" "$PGDATA.stalled"; then echo "$replayed" > "$PGDATA.stalled"; fi
  if [ -n "$(find "$PGDATA.stalled" -mmin +2)" ]; then keep_data; fi
  not_streaming
fi
own_start=$(sql -d "$local" -c "SELECT $last_start")
is_contained=$(ask_primary "SELECT $last_start = $own_start OR EXISTS (SELECT FROM $end_notes
  AND substring(roname FROM '^$end_prefix${own_start}_(.*)')::pg_lsn >= '$replayed')") || not_streaming
if [ "$is_contained" != t ] || grep -qsxF "$replayed" "$PGDATA.stalled"; then keep_data; fi

# A standby that is only behind may copy the primary: beside its data, or in their place while another standby streams.
# With an archive, it finds the WAL there.
needed=$(ask_primary "$kib_of_copy")
if [ -z "${ARCHIVE:-}" ] && [ "$(free_kib)" -gt "$needed" ]; then copy_primary; fi
if [ -z "${ARCHIVE:-}" ] && echo "$responses" | grep -qx t; then echo in-place > "$memory/behind"; copy_primary; fi
touch "$PGDATA.outdated"
refuse standby-too-far-behind
exit 1
