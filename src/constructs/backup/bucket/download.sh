#!/bin/sh
# Name: bucket/download.sh
# Copies a dump from the bucket, with its records. It writes nothing there.
#
# Variables: NAME, FOLDER, FILE (empty for the newest), INITIAL_DATA and FILLED_FLAG (see exit-if-restored.sh), and
# those of connect.sh and newest-backup.sh.

if [ -e "${FILLED_FLAG:-}" ]; then exit 0; fi
#include connect.sh

if [ -z "${FILE:-}" ]; then FILE=$(newest_in_store); fi
if [ -n "$FILE" ]; then
  if [ "${INITIAL_DATA:-}" != dump ]; then copy "--include=/.$FILE.*" "$store" "$FOLDER"; fi
  copy_file "$FILE" "$dumps" "$FOLDER" --stats=1m --stats-one-line
  if [ -e "$FOLDER/$FILE" ]; then exit 0; fi
fi

list_store "$records"
if [ -n "$suffix" ] && is_stored "$FILE"; then refuse backup-not-encrypted; exit 1; fi
if [ -z "$suffix" ] && is_stored "$FILE.enc"; then refuse backup-encrypted; exit 1; fi
grep -v '^\.' "$records/listing" >&2 || true
wanted=$(describe_wanted) place="the bucket at $STORE"
refuse backup-missing
exit 1
