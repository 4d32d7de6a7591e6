#!/bin/sh
# Name: shared/upload.sh
# Copies what the store lacks, including files whose upload failed earlier.
#
# Variables: NAME, FOLDER (with the backups), ARCHIVE (with the log of PostgreSQL), and those of store.sh.

#include ../toolkit/dumps/store.sh
#include ../toolkit/dumps/time-pattern.sh

if [ -n "${FOLDER:-}" ]; then
  backups="$NAME-$time_pattern.*"
  # The records come first, so that no backup is ever there without one. A comparison would read each file.
  copy --ignore-existing "--include=/.$backups" "$FOLDER" "$store"
  copy --ignore-existing "--include=/$backups" "$FOLDER" "$store"
fi
if [ -d "${ARCHIVE:-}" ]; then
  # One segment after the other, so that an interruption leaves no gap.
  copy --ignore-existing --check-first --order-by=name --transfers=1 '--include=/*/[0-9A-F]*' \
    "$ARCHIVE" "$store/$NAME-archive"
  # Base backups are left to the Job that writes them: they would hold up the segments. The label marks a whole copy.
  for files in ${FOLDER:+'*.tar.gz' 'owner-*' label}; do
    copy --ignore-existing "--include=/*/base-*/$files" "$ARCHIVE" "$store/$NAME-archive"
  done
fi
