#!/bin/sh
# Name: shared/download.sh
# Copies a backup from the store, with its record.
#
# Variables: NAME, FOLDER, FILE (empty for the newest), and those of store.sh and select-owner.sh.

#include ../toolkit/dumps/store.sh
#include ../toolkit/dumps/newest-in-store.sh

if [ -z "${FILE:-}" ]; then
  FILE=$(newest_in_store)
  if [ -n "$FILE" ]; then copy "--include=/.$FILE.owner-*" "$store" "$FOLDER"; fi
fi
if [ -n "$FILE" ]; then
  # With a list of names, rclone needs no right to list the bucket. It succeeds for a file that is missing.
  names=$(mktemp)
  printf '%s\n' "$FILE" ".$FILE.history" > "$names"
  copy --no-traverse "--files-from-raw=$names" "$store" "$FOLDER"
  if [ -s "$FOLDER/$FILE" ]; then exit 0; fi
fi
wanted=$(describe_wanted) place="the store at $STORE"
refuse backup-missing
rclone --config= lsf --files-only '--exclude=.*' "$store" >&2
exit 1
