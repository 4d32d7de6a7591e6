#!/bin/sh
# Runs beside Patroni. Nothing else starts a backup, so two never meet. The primary takes one:
#
# - if check-bucket.sh finds that the bucket could not restore the latest writes, whatever has caused that;
# - for each session of request-backup.sh, which reads the result from `report_file`.
#
# Values: report_file, libc_file, request_name, alert_name, and those of own-history.sh.

. "$(dirname "$0")/library.sh"
set +e
#include own-history.sh
#include histories.sh
#include c-library.sh
#include check-bucket.sh
#include reserve.sh
#include refuse-aborted-backup.sh
#include ../server/lift-limits.sh
export PGHOST="$socket" PGUSER=postgres PGDATABASE=postgres PGOPTIONS="$own_session -c synchronous_commit=local"
NAME=${PRIMARY%-0}
# Half a day less than a week, so that a daily schedule keeps its weekday.
full_interval=$((156 * 3600))
check_interval=120 retry_interval=60
# So long that the alert fires also for a quick repair: the times in a gap stay out of reach.
alert_duration=600
read_function='pg_read_binary_file(text, bigint, bigint, boolean)'

# push.sh may hold the lock for the same step. pgBackRest creates a stanza only in empty folders, and cannot replace a
# lost info file. So the history ends, and keeps its files.
create_stanza() {
  if pgbackrest stanza-create || { sleep 5; pgbackrest stanza-create; }; then return; fi
  archive_info=$(find_info archive) && backup_info=$(find_info backup) || return
  files=$(pgbackrest repo-ls "archive/$history" && pgbackrest repo-ls "backup/$history") || return
  [ -n "$files" ] && { [ -z "$archive_info" ] || [ -z "$backup_info" ]; } || return
  echo "The history $history has lost an info file of pgBackRest, so another history begins."
  set_generation $((${generation:-0} + 1)) && use_own_history && pgbackrest stanza-create
}

back_up() {
  # The session of pgBackRest is idle while it copies the files.
  lift_limits
  kind=${repair:-incr}
  # The backup that an incremental backup builds on can be the cause of its abort.
  if head -n 1 "$PGDATA/$report_file" 2> /dev/null | grep -q aborted; then kind=full; fi
  if [ "$kind" = full ]; then create_stanza || return; fi
  fulls=$(full_backups "$history") || return
  last_full=$(echo "$fulls" | tail -n 1)
  due=$(utc_time $((now - full_interval)))
  if printf '%s\n' "$last_full" "$due" | LC_ALL=C sort -c 2> /dev/null; then kind=full; fi
  echo "Backing up to the history $history."
  c_library > "$PGDATA/$libc_file"
  # Patroni needs its share of the CPU to keep its lock.
  nice -n 19 pgbackrest backup "--type=$kind" --log-level-console=info || return
  list_histories | describe_histories
}

# The result is `failed` if the bucket is at fault, and `aborted` for any other cause.
back_up_and_report() {
  if (use_own_history && back_up) > "$memory/backup.log" 2>&1; then
    result=succeeded
  elif [ "$is_failing" = f ] && check_bucket > /dev/null 2>&1; then
    result=aborted
  else
    result=failed
  fi
  { echo "$began $result"; grep -v 'command begin' "$memory/backup.log"; } > "$memory/report"
  sed 1d "$memory/report"
  cp "$memory/report" "$PGDATA/$report_file.new" && mv "$PGDATA/$report_file.new" "$PGDATA/$report_file"
  [ "$result" = succeeded ]
}

# The report is on the volume, so a failure outlasts a restart.
has_failed_backup() { head -n 1 "$PGDATA/$report_file" 2> /dev/null | grep -qv succeeded; }

# It fails on a standby.
observe() {
  [ ! -e "$PGDATA/standby.signal" ] || return
  state=$(sql -F ' ' -c "SELECT extract(epoch FROM now()), EXISTS (SELECT FROM pg_stat_activity
      WHERE (usename, application_name) = ('replicator', '$request_name') AND backend_start >= to_timestamp($began)),
    coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false),
    has_function_privilege('replicator', '$read_function', 'EXECUTE') FROM pg_stat_archiver" 2> /dev/null) || return
  set -- $state
  exact_now=$1 now=${1%.*} is_requested=$2 is_failing=$3 may_read_report=$4
}

# Sets `repair` and `lacking`, which are empty if the bucket is whole. A check takes at most a tenth of the time.
check() {
  if ! answer=$(check_bucket); then
    has_failed=t check_at=$(($(date +%s) + 15))
    return
  fi
  repair=${answer%% *} lacking=${answer#* }
  pause=$((($(date +%s) - now) * 10))
  check_at=$((now + (pause > check_interval ? pause : check_interval)))
  if [ -z "$repair" ]; then has_failed=f was_whole=t repairs=0 retry_at=0; return; fi
  echo "The bucket lacks $lacking."
  # Only a first backup is no news.
  if [ "$was_whole" = t ] || [ "$lacking" != 'a backup' ]; then alert_until=$((now + alert_duration)); fi
}

# The exporter counts sessions by their name, which the alert DatabaseNotRestorable reads.
alert_file=$memory/alert
hold_alert_session() {
  while sleep 5; do
    [ -e "$alert_file" ] || continue
    while [ -e "$alert_file" ] && echo 'SELECT;'; do sleep 5; done | (lift_limits; PGAPPNAME=$alert_name sql)
  done > /dev/null 2>&1
}

# For watch-member.sh, which puts it into an annotation of the pod.
refusal_file=$memory/backup-refusal refusal=''
report() {
  if [ "$is_failing$has_failed" != ff ]; then
    refuse continuous-backup-fails
    echo "$refusal" > "$refusal_file"
  elif has_failed_backup; then
    refuse_aborted_backup "$(cat "$PGDATA/$report_file")"
    echo "$refusal" > "$refusal_file"
  elif [ -n "$repair" ]; then
    { refuse continuous-backup-needed; } 2> /dev/null
    echo "$refusal" > "$refusal_file"
  else
    withdraw_report
  fi
  if [ "$has_failed$repair" != f ] || [ "$now" -lt "$alert_until" ]; then touch "$alert_file"; else rm -f "$alert_file"; fi
}
withdraw_report() { if [ -e "$refusal_file" ]; then clear_refusal; rm "$refusal_file"; fi; }

rm -f "$alert_file"
keep_reserve &
hold_alert_session &
began=0 repairs=0 retry_at=0 check_at=0 alert_until=0 checked='' repair='' result='' has_failed=f was_whole=f
while sleep 5; do
  if ! observe; then
    withdraw_report
    # A standby does not learn of the next backup that succeeds.
    if has_failed_backup && is_streaming 2> /dev/null; then rm "$PGDATA/$report_file"; fi
    if [ -n "$checked" ]; then rm -f "$alert_file"; fi
    checked='' repair='' has_failed=f
    continue
  fi
  # on-role.sh has granted that, but a restore Job may have replaced the database `postgres` since.
  if [ "$may_read_report" = f ]; then sql -c "GRANT EXECUTE ON FUNCTION $read_function TO replicator"; fi
  # Before the check too, which may wait for the store.
  report
  destination=$(use_own_history && echo "$(setting place) $history")
  if [ "$destination" != "$checked" ]; then checked=$destination check_at=0 retry_at=0; fi
  if [ "$now" -ge "$check_at" ] || [ "$is_requested" = t ]; then
    check
    report
  fi
  if [ "$is_requested" = t ] || { [ -n "$repair" ] && [ "$now" -ge "$retry_at" ]; }; then
    began=$exact_now
    if back_up_and_report; then repair='' has_failed=f repairs=$((repairs + 1)); fi
    if [ "$result" = failed ]; then has_failed=t; fi
    # If something deletes each new backup, the pauses grow.
    check_at=0 retry_at=$(($(date +%s) + retry_interval * (repairs > 1 ? repairs * repairs : 1)))
  fi
done
