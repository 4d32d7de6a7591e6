#!/bin/sh
# Replays the files of download-archive.sh in a scratch server, and restores a dump of that. So it needs nothing of the
# servers that another restore does not. Arguments: options of the scratch server.
#
# Variables: SCRATCH, POINT_IN_TIME, and those of restore-target.sh.

umask 077
#include restore-target.sh
#include base-backups.sh
#include restore-command.sh
#include scratch.sh

# Without a target, the server takes a gap for the end of the archive.
has_replayed_all() {
  last=$(ls "$SCRATCH/archive" | sed -nE 's/^([0-9A-F]{24})(\.gz)?$/\1/p' | LC_ALL=C sort | tail -n 1)
  [ -z "$last" ] || grep -q "restored log file \"$last\"" "$SCRATCH/log"
}

recover_and_dump() (
  unpack_base "$SCRATCH/archive/base" "$SCRATCH/data"
  set -- "$@" -c "restore_command=$(restore_command "$SCRATCH/archive" 255)" -c recovery_target_action=promote
  if [ "$POINT_IN_TIME" != latest ]; then
    set -- "$@" -c "recovery_target_time=$(echo "${POINT_IN_TIME%Z}" | tr T ' ')+00"
  fi
  is_complete=true
  start_scratch "$@" || is_complete=false
  if [ "$POINT_IN_TIME" = latest ] && ! has_replayed_all; then is_complete=false; fi
  sed -n 's/.*last completed transaction was at log time/The last transaction ended at/p' "$SCRATCH/log"
  if ! "$is_complete"; then refuse archive-incomplete; exit 1; fi
  # `is_whole` notices a dump that broke off.
  pg_dumpall | gzip -1 > "$FOLDER/$FILE"
  pg_ctl stop -D "$SCRATCH/data" -s -m immediate
)

export FOLDER="$SCRATCH"
# After a failure, this container starts again without another download.
trap 'if [ "$?" = 0 ]; then rm -rf "$SCRATCH"; fi' EXIT
exit_if_restored
echo "Replaying the archive up to $POINT_IN_TIME."
recover_and_dump "$@"
restore_backup
