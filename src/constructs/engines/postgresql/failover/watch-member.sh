#!/bin/sh
# Runs beside Patroni, and does what that leaves to an administrator: it rebuilds a standby whose WAL the primary no
# longer has, drops the replication slots that no member can use, and reports why this member cannot work.
#
# Variables: those of library.sh. Values: scope_label, slot_limit_file, slot_report_file, rejection_file,
# certificate_report_file.

. "$(dirname "$0")/library.sh"
set +e
#include ../server/ask-primary.sh
#include publish-refusal.sh
scope=${PRIMARY%-0}
# For create-replica.sh.
fresh=$PGDATA.fresh
# Only a database that follows another, or is followed, has this script. It can come and go.
follow=${replicas_file%/*}/follow.py

# Patroni ignores the slots that it does not need, because users have their own. It creates a lost one anew. A user may
# lift max_slot_wal_keep_size for such a slot. Those of members keep the limit of slot-limit.sh, and with -1 also the
# third of the volume, because a member can copy the primary instead.
drop_unusable_slots() {
  room=$(sed 's/.* = //' "$slot_limit_file" 2> /dev/null)
  third=$(df -Pk "$PGDATA" 2> /dev/null | awk 'NR == 2 { printf "%dMB", $2 / 3072 }')
  sql -h "$socket" -U postgres -d postgres -c "SELECT pg_drop_replication_slot(slot_name)
    FROM pg_replication_slots, substring(slot_name FROM '^' || replace('$scope', '-', '_') || '_([0-9]{1,9})\$') AS ordinal
    WHERE NOT active AND slot_type = 'physical' AND ordinal IS NOT NULL
    AND (wal_status = 'lost' OR ordinal::int >= $(cat "$replicas_file")
      OR CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - restart_lsn
        > least(pg_size_bytes(nullif('$room', '')),
          CASE current_setting('max_slot_wal_keep_size') WHEN '-1' THEN pg_size_bytes('$third') END))" > /dev/null 2>&1
}

# Prints the WAL segment at which the replay stands, from the title of its process: a server that pg_rewind has set back
# answers no query before it has that WAL.
awaited_segment() {
  cat /proc/[0-9]*/cmdline 2> /dev/null | tr '\0' '\n' |
    sed -nE 's/^postgres: .*startup +(waiting for|recovering) ([0-9A-F]{24}) *$/\2/p'
}

# is_removed SEGMENT succeeds only on the word of the primary of this very database, or of a follower's leader.
is_removed() {
  # The source of a follower can have a standby with the name of this pod.
  if is_follower; then follows=true; else follows=false; fi
  [ "$(ask_primary "SELECT ($follows OR NOT pg_is_in_recovery()) AND substr(min(name), 9) > substr('$1', 9)
    AND (SELECT ($(system_identifier) - system_identifier) % 2::numeric ^ 64 = 0 FROM pg_control_system())
    AND ($follows OR NOT EXISTS (SELECT FROM pg_stat_replication WHERE application_name = '$POD_NAME' AND state = 'streaming'))
    FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}\$'")" = t ]
}

# The server needs room for a new WAL segment, of 16 MiB.
is_full() { [ -d "$PGDATA" ] && [ "$(free_kib)" -le 16384 ]; }

# Another standby streams, or one with a lower ordinal has data, and then keeps them until this one streams.
has_other_copy() {
  # The other members of a follower are as far behind, and Patroni would copy one of them.
  if is_follower; then [ "$(cat "$replicas_file")" = 1 ] || [ "$(ask_primary 'SELECT pg_is_in_recovery()')" = t ]; return; fi
  [ "$(ask_primary "SELECT count(*) > 0 FROM pg_stat_replication
    WHERE state = 'streaming' AND application_name ~ '^$scope-[0-9]+\$'")" = t ] && return
  for ordinal in $(seq 0 $((${POD_NAME##*-} - 1))); do
    case $(primary_connection) in *"host=$scope-$ordinal."*) continue ;; esac
    if is_accepting -h "$scope-$ordinal.$SERVICE"; then return 0; fi
  done
  return 1
}

# Makes the copy `fresh`, if there is room for it. It fails for any other obstacle, which may pass.
copy_beside() {
  needed=$(ask_primary "$kib_of_copy") || return
  if [ "$(free_kib)" -le "$needed" ]; then return 0; fi
  withdraw_refusal
  echo "$POD_NAME needs WAL that the primary no longer has. It keeps its data until it has a new copy."
  if pg_basebackup -d "$(primary_connection)" -w -D "$PGDATA.new" --wal-method=stream --checkpoint=fast --no-clean; then
    mv "$PGDATA.new" "$fresh"
    return
  fi
  is_full
  status=$?
  rm -rf "$PGDATA.new"
  return "$status"
}

# rebuild SEGMENT. Patroni deletes the data before it copies, and they may be the last beside those of the primary.
rebuild() {
  rm -rf "$PGDATA.new" "$fresh"
  copy_beside || return
  if [ "$(awaited_segment)" != "$1" ] || ! is_removed "$1"; then
    rm -rf "$fresh"
  elif [ -d "$fresh" ] || has_other_copy; then
    withdraw_refusal
    echo "$POD_NAME replaces its data by a copy of the primary."
    if is_follower; then python3 "$follow" discard; else patronictl reinit "$scope" "$POD_NAME" --force; fi
  else
    refuse standby-without-room
  fi
}

# Patroni would wait without a word if the last volume with data was lost.
report_missing_primary() {
  if [ -e "$PGDATA/PG_VERSION" ] || is_accepting -h "$scope-read-write"; then withdraw_refusal; return; fi
  labels=$scope_label=$scope
  refuse no-primary-to-copy
}

# A standby that reads the archive, or its own WAL, moves on within three rounds.
check_replay() {
  segment=$(awaited_segment)
  if [ "$segment" != "$last_segment" ] || is_streaming 2> /dev/null; then
    last_segment=$segment stalled_rounds=0
    withdraw_refusal
    if [ -n "$segment" ]; then rm -rf "$fresh"; fi
    return
  fi
  stalled_rounds=$((stalled_rounds + 1))
  if [ "$stalled_rounds" -lt 3 ]; then return; fi
  stalled_rounds=0
  if [ -z "$segment" ]; then report_missing_primary; elif is_removed "$segment"; then rebuild "$segment"; fi
}

report_full_volume() {
  if [ -e "$here/take-backups.sh" ] && find "$PGDATA/pg_wal/archive_status" -name '*.ready' | grep -q .; then
    refuse continuous-volume-full
  else
    refuse volume-full
  fi
}

# The bootstrap marker is deleted with the ServiceAccount that owns it, and its finished Job does not run again. The
# primary says so after two minutes, because the kubelet brings a new marker late. Trouble with the bucket comes first.
lacks_marker() {
  if [ ! -d /etc/founding ] || [ -e /etc/founding/labels ]; then unmarked_rounds=0; return 1; fi
  unmarked_rounds=$((unmarked_rounds + 1))
  [ "$unmarked_rounds" -gt 12 ] && [ ! -e "$memory/backup-refusal" ] &&
    [ -e "$PGDATA/postmaster.pid" ] && [ ! -e "$PGDATA/standby.signal" ]
}

# Patroni keeps the container running, and tries again. While `down_file` exists, run-patroni.py keeps the last error of
# each attempt in `error_file`.
down_file=$memory/server-down error_file=$memory/start-error
fails_to_start() {
  if is_accepting -h "$socket"; then rm -f "$down_file" "$error_file"; down_rounds=0; return 1; fi
  down_rounds=$((down_rounds + 1))
  if [ "$down_rounds" -ge 2 ] && [ -e "$PGDATA/PG_VERSION" ]; then touch "$down_file"; fi
  error=$(find "$error_file" -mmin -1 -exec cat {} + 2> /dev/null)
  [ -n "$error" ]
}

# Prints the session at the head of a queue for locks, if its transaction has lasted for half a minute. Advisory locks
# are meant for waiting, and a commit that waits for a standby cannot be rolled back. The text of its query stays out,
# because everybody who may read pods would see it.
blocking_session() {
  sql -h "$socket" -U postgres -d postgres -F ' ' -c "SELECT head.pid, translate(head.usename, ' ' || chr(10), '__'),
      to_char(head.xact_start AT TIME ZONE 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS\"Z\"'), head.state
    FROM pg_stat_activity AS waiting, unnest(pg_blocking_pids(waiting.pid)) AS blocker, pg_stat_activity AS head
    WHERE waiting.wait_event_type = 'Lock' AND waiting.wait_event <> 'advisory' AND waiting.query_start < now() - interval '1s'
    AND head.pid = blocker AND head.backend_type = 'client backend' AND head.xact_start < now() - interval '30s'
    AND head.wait_event IS DISTINCT FROM 'SyncRep' AND cardinality(pg_blocking_pids(head.pid)) = 0
    ORDER BY head.xact_start LIMIT 1" 2> /dev/null
}

lock_report_file=$memory/lock-refusal
report_blocking_session() (
  found=$(blocking_session)
  if [ -z "$found" ]; then rm -f "$lock_report_file" "$lock_report_file.session"; return; fi
  if [ "$found" = "$(cat "$lock_report_file.session" 2> /dev/null)" ]; then return; fi
  echo "$found" > "$lock_report_file.session"
  read -r pid role since state < "$lock_report_file.session"
  refuse session-blocks 2> "$lock_report_file"
  # The server goes on, so this is not the reason of its next exit.
  clear_refusal
  cat "$lock_report_file" >&2
)

# With continuous backups, the primary says each minute how far the bucket is, for `diagnose`.
publish_backup_state() {
  [ -e "$here/take-backups.sh" ] && [ ! -e "$PGDATA/standby.signal" ] || return
  backup=$(cat "$memory/newest-backup" 2> /dev/null)
  waiting=$(sql -h "$socket" -U postgres -d postgres -c "SELECT coalesce(floor(extract(epoch FROM min(modification))), 0)
    FROM pg_ls_dir('pg_wal/archive_status') AS name, pg_stat_file('pg_wal/archive_status/' || name, true)
    WHERE name ~ '[.]ready\$'" 2> /dev/null) || return
  state="backup=${backup:-0} waiting=$waiting" now=$(date +%s)
  if [ "$state" = "$backup_state" ] && [ "$now" -lt $((backup_state_at + 60)) ]; then return; fi
  if python3 "$here/member.py" backups "at=$now $state"; then backup_state=$state backup_state_at=$now; fi
}

publish_refusal() {
  # That of watch-hang.sh explains all others.
  current=$(cat /dev/shm/volume-stalled 2> /dev/null) || current=${last_refusal:+$refusal}
  # The refusals of the other loops, with the most urgent first.
  for report in "$memory/follower-refusal" "$lock_report_file" "$memory/backup-refusal" "$certificate_report_file" "$slot_report_file" "$rejection_file"; do
    if [ -z "$current" ]; then current=$(cat "$report" 2> /dev/null); fi
  done
  publish "$current"
}
withdraw_refusal() { if [ -n "${last_refusal:-}" ]; then clear_refusal; publish_refusal; fi; }

# If the standbys are gone already, a `kubectl scale` changes nothing that accounts.sh watches.
follow_scale_down() {
  if grep -qsE "^synchronous_standby_names = '(no_standby_is_synchronous|[*])'" "$PGDATA/postgresql.conf"; then
    python3 "$here/member.py" strict-mode
  fi
}

keep_following() {
  while true; do
    if [ -e "$follow" ]; then python3 "$follow" watch; fi
    sleep 5
  done
}

keep_following &
last_segment='' stalled_rounds=0 unmarked_rounds=0 down_rounds=0
echo 'that of the last container' > "$published_file"
backup_state='' backup_state_at=0
rm -rf "$PGDATA.new" "$memory/follower-refusal" "$down_file" "$error_file"
while sleep 10; do
  follow_scale_down
  drop_unusable_slots
  if is_full; then
    report_full_volume
    last_segment=unknown
  elif fails_to_start; then
    refuse server-not-started
    last_segment=unknown
  elif lacks_marker; then
    refuse record-missing
    last_segment=unknown
  else
    check_replay
  fi
  report_blocking_session
  publish_refusal
  publish_backup_state
done
