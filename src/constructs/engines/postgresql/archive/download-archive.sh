#!/bin/sh
# Copies the last base backup before POINT_IN_TIME from the store, and the log since, to $SCRATCH/archive.
#
# Variables: NAME, SCRATCH, POINT_IN_TIME (`latest`, or such as 2026-01-02T03:04:05Z), and those of store.sh and
# select-owner.sh.

#include ../../../toolkit/dumps/store.sh
#include ../../../toolkit/dumps/newest-in-store.sh
#include choose-base.sh
#include ../server/first-segment.sh

# Each base backup comes with a dump, whose record shows a server that started empty.
if [ "$POINT_IN_TIME" = latest ]; then newest_in_store > /dev/null; fi
files=$(rclone --config= lsf --recursive --files-only "--include=/$NAME-archive/*/base-*/*" "$store")
base=$NAME-archive/$(echo "$files" | cut -d / -f 2- | choose_base "$POINT_IN_TIME")
rm -rf "$SCRATCH"
copy "$store/$base" "$SCRATCH/archive/base"
first=$(first_segment "$SCRATCH/archive/base")
files=$(rclone --config= lsf --files-only "$store/${base%/*}")
echo "$files" | awk -v first="$first" '/\.history/ || $0 "" >= first ""' > "$SCRATCH/wanted"
copy "--files-from-raw=$SCRATCH/wanted" "$store/${base%/*}" "$SCRATCH/archive"
