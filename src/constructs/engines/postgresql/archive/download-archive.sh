#!/bin/sh
# Copies the last base backup before POINT_IN_TIME from the store, and the log since, to $SCRATCH/archive.
#
# Variables: NAME, SCRATCH, POINT_IN_TIME (`latest`, or such as 2026-01-02T03:04:05Z), FILLED_FLAG (see
# exit-if-restored.sh), and those of store.sh, bucket-key.sh and choose-base.sh.

if [ -e "${FILLED_FLAG:-}" ]; then exit 0; fi
#include ../../../toolkit/dumps/store.sh
#include ../../../toolkit/dumps/newest-in-store.sh
#include ../../../bucket/entries.sh
#include ../../../toolkit/dumps/bucket-key.sh
#include choose-base.sh
#include ../server/first-segment.sh

archive=$store$backup_name-archive
files=$(rclone --config= lsf --recursive --files-only "--include=/$backup_name-archive/*/base-*/*" "$store")
base=$(echo "$files" | cut -d / -f 2- | choose_base "$POINT_IN_TIME")
rm -rf "$SCRATCH"
copy "$archive/$base" "$SCRATCH/archive/base"
first=$(first_segment "$SCRATCH/archive/base")
files=$(rclone --config= lsf --files-only "$archive/${base%/*}")
echo "$files" | awk -v first="$first" '/\.history/ || $0 "" >= first ""' > "$SCRATCH/wanted"
copy "--files-from-raw=$SCRATCH/wanted" "$archive/${base%/*}" "$SCRATCH/archive"
