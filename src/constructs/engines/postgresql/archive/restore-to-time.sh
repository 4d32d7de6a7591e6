#!/bin/sh
# Replays an archive in a scratch server, and restores a dump of that. So it needs nothing of the servers that another
# restore does not. Arguments: options of the scratch server.
#
# Variables: SCRATCH, POINT_IN_TIME, ARCHIVE (the mounted PVC; without it, download-archive.sh has copied the files),
# and those of restore-target.sh and choose-base.sh.

umask 077
#include ../dumps/restore-target.sh
#include choose-base.sh
#include replay.sh

recover_and_dump() (
  base=$SCRATCH/archive/base
  if [ -n "${ARCHIVE:-}" ]; then
    folder=$ARCHIVE/$backup_name
    base=$folder/$( (cd "$folder" && printf '%s\n' */base-*/*) | choose_base "$POINT_IN_TIME")
    mkdir -p "$SCRATCH"
  fi
  replay_archive "$base" "${base%/*}" "$@"
  # `is_whole` notices a dump that broke off.
  pg_dumpall | gzip -1 > "$FOLDER/$FILE"
  stop_scratch
)

export FOLDER="$SCRATCH"
# After a failure, this container starts again without another download.
trap 'if [ "$?" = 0 ]; then rm -rf "$SCRATCH"; fi' EXIT
exit_if_restored
recover_and_dump "$@"
restore_backup
