# replay_wal SEGMENT COMMAND OPTION... recovers the base backup in $SCRATCH/data with that restore_command, in the server of
# scratch.sh, and sets `last_transaction`. It leaves the server running if that has every transaction up to POINT_IN_TIME,
# and fails otherwise. SEGMENT is the last one of the archive.
#
# Variables: SCRATCH, POINT_IN_TIME (`latest`, or such as 2026-01-02T03:04:05Z).

#include ../dumps/scratch.sh

# Prints the time of the last transaction that the server has replayed, in the format of POINT_IN_TIME.
read_last_transaction() {
  sed -nE 's/.*last completed transaction was at log time ([-0-9]+) ([:.0-9]+)\+00$/\1T\2Z/p' "$SCRATCH/log"
}

# replay_to_end SEGMENT OPTION... Without a target, the server takes a missing or damaged segment for the end.
replay_to_end() {
  segment=$1
  shift
  start_scratch "$@" || return
  [ -z "$segment" ] || grep -q "restored log file \"$segment\"" "$SCRATCH/log"
}

# The server stops before the first transaction after the target, and fails if it finds none. So the last transaction
# of an archive, or the last before a gap, can be reached only by its position.
replay_to_time() {
  if start_scratch "$@" -c "recovery_target_time=$(echo "${POINT_IN_TIME%Z}" | tr T ' ')+00"; then return 0; fi
  without_zeros=$(echo "$POINT_IN_TIME" | sed -E '/\./s/\.?0*Z$/Z/')
  [ "$(read_last_transaction)" = "$without_zeros" ] || return
  echo 'The target is the last transaction that can be replayed. Stopping there.'
  start_scratch "$@" -c "recovery_target_lsn=$(sed -nE 's,.*redo done at ([0-9A-F/]+).*,\1,p' "$SCRATCH/log")"
}

replay_wal() {
  final_segment=$1 fetch=$2
  shift 2
  prepared=$(LC_ALL=C pg_controldata -D "$SCRATCH/data" | sed -n 's/^max_prepared_xacts setting: *//p')
  set -- -c "max_prepared_transactions=$prepared" "$@" -c "restore_command=$fetch" -c recovery_target_action=promote
  is_complete=true
  if [ "$POINT_IN_TIME" = latest ]; then
    replay_to_end "$final_segment" "$@" || is_complete=false
  else
    replay_to_time "$@" || is_complete=false
  fi
  last_transaction=$(read_last_transaction)
  if [ -n "$last_transaction" ]; then echo "The last transaction ended at $last_transaction"; fi
  if "$is_complete"; then return 0; fi
  stop_scratch
  echo "The last segment of the archive is ${final_segment:-in the base backup}." >&2
  print_progress >&2
  return 1
}
