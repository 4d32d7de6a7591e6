#!/bin/sh
# Copies the last base backup before POINT_IN_TIME from the store, and the log since, to $SCRATCH/archive.
#
# Variables: NAME, SCRATCH, POINT_IN_TIME (`latest`, or such as 2026-01-02T03:04:05Z), and those of store.sh.

#include ../shared/store.sh
#include ../shared/newest-in-store.sh
#include base-backups.sh

limit=$(echo "$POINT_IN_TIME" | tr -d :-)
if [ "$POINT_IN_TIME" = latest ]; then
  # Each base backup comes with a dump, whose record shows a server that started empty.
  newest_in_store > /dev/null
  limit=9
fi
labels=$(rclone --config= lsf --recursive --files-only "--include=/$NAME-archive/*/base-*/label" "$store")
base=$(echo "$labels" | sed 's,/label$,,' | newest_base "$limit")
if [ -z "$base" ]; then
  source_name=$NAME wanted=$POINT_IN_TIME
  refuse archive-no-base-backup
  exit 1
fi
rm -rf "$SCRATCH"
copy "$store/$base" "$SCRATCH/archive/base"
first=$(first_segment "$SCRATCH/archive/base")
files=$(rclone --config= lsf --files-only "$store/${base%/*}")
echo "$files" | awk -v first="$first" '/\.history/ || $0 "" >= first ""' > "$SCRATCH/wanted"
copy "--files-from-raw=$SCRATCH/wanted" "$store/${base%/*}" "$SCRATCH/archive"
