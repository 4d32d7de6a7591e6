#!/bin/sh
# Runs beside Patroni, and ends the container of a server that hangs. Patroni would keep the lock, and the pod would stay
# ready, because Patroni neither writes to the volume nor commits.
#
# The server hangs if its volume is stalled, or if it makes no progress although it does not wait for the volume. A
# primary on a stalled volume only reports that while it has no successor, because a restart would not help.
#
# Variables: those of library.sh.

. "$(dirname "$0")/library.sh"
set +e
#include ../../../toolkit/server/stalled-volume.sh
#include ../../../toolkit/server/kill-program.sh
#include publish-refusal.sh
answer_file=$memory/progress

# Prints how far the commits that wait have got, and nothing if none waits. A WAL sender gives a silent standby up by
# itself, and a WAL receiver a silent primary. So they hang only if they outlast their timeouts.
progress="SELECT CASE WHEN pg_is_in_recovery() THEN (SELECT pid::text FROM pg_stat_wal_receiver WHERE status = 'streaming'
    AND last_msg_receipt_time < now() - nullif(current_setting('wal_receiver_timeout')::interval, '0'))
  WHEN EXISTS (SELECT FROM pg_stat_activity WHERE wait_event_type IN ('LWLock', 'IO') AND wait_event ILIKE 'wal%')
    THEN pg_current_wal_flush_lsn()::text
  WHEN EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep')
    AND current_setting('wal_sender_timeout')::interval BETWEEN '1ms' AND '20s'
    THEN (SELECT string_agg(concat_ws(' ', pid, flush_lsn, reply_time), ' ') FROM pg_stat_replication WHERE sync_state = 'sync')
  END"

# has_process STATES [PARENT] succeeds if a process of the server has one of these states of proc(5).
has_process() { grep -qsE "^[0-9]+ \(postgres\) [$1] ${2:+$2 }" /proc/[0-9]*/stat; }

awaits_lock() { grep -qsaE '^postgres: .*\[local\] .* waiting' /proc/[0-9]*/cmdline; }

# A new session gets no answer from a server that is short of CPU either, nor while somebody locks a catalog.
# Patroni starts the postmaster as an orphan.
is_working() {
  if [ "$answer" != silence ]; then has_process D; else { has_process DR || awaits_lock; } && ! has_process T 1; fi
}

# is_server_hung is for each round. It asks in the background, and reads the answer in the next round.
is_server_hung() {
  earlier_answer=$answer
  if [ -n "$asker" ] && kill -0 "$asker" 2> /dev/null; then
    answer=silence
  else
    read -r answer < "$answer_file"
    PGCONNECT_TIMEOUT=0 sql -h "$socket" -U postgres -d postgres -c "$progress" > "$answer_file" 2> /dev/null &
    asker=$!
  fi
  if [ -z "$answer" ] || [ "$answer" != "$earlier_answer" ]; then hung_for=0; return 1; fi
  is_working || hung_for=$((hung_for + stall_round))
  [ "$hung_for" -ge 24 ]
}

# No process acknowledges a commit, or takes the lock again, while this member gives the lock up. A process that waits for
# the volume ends only when that answers, and the container with it. Until then, Patroni's probes fail.
step_down() {
  kill -STOP -1
  kill_program postgres
  publish "$refusal"
  python3 "$here/member.py" resign
  kill -KILL -1
  exit
}

begin_stall_checks "${PGDATA%/*}/.stall-check"
answer='' asker='' hung_for=0 has_reported=''
true > "$answer_file"
while sleep "$stall_round"; do
  if is_volume_stalled; then
    if python3 "$here/member.py" is-replaceable; then step_down; fi
    publish "$refusal"
    has_reported=yes hung_for=0
  elif [ -n "$has_reported" ]; then
    publish ''
    has_reported=''
  elif is_server_hung; then
    refuse server-hangs
    step_down
  fi
done
