#!/bin/sh
# Name: bucket/upload.sh
# Moves the dumps of this database to the bucket, also those whose upload has failed before, and lets old ones expire.
# Without a retention, the key only has to list and to write.
#
# Variables: NAME, FOLDER, POD_NAMESPACE, RETENTION_DAYS (if dumps expire), EXPECTS_FILE (if the user's engine has
# written the dump), and those of connect.sh.

#include connect.sh
#include expire.sh

# Prints their names, the oldest first.
list_waiting() {
  for path in "$FOLDER/$NAME"-$time_pattern.*; do
    case $(list_owners "$FOLDER" "${path##*/}") in '' | "$POD_NAMESPACE") ;; *) continue ;; esac
    if [ -f "$path" ]; then echo "${path##*/}"; fi
  done
}

waiting=$(list_waiting)
if [ -z "$waiting" ]; then
  if [ -n "${EXPECTS_FILE:-}" ]; then refuse backup-not-written; exit 1; fi
  exit 0
fi

list_store "$records"
for file in $waiting; do
  # The records come first, so that no backup is ever there without one.
  for record in ".$file.owner-$POD_NAMESPACE" ".$file.history"; do
    if ! is_stored "$record"; then copy_file "$record" "$FOLDER" "$store" --no-check-dest; fi
  done
  if ! is_stored "$file$suffix"; then copy_file "$file" "$FOLDER" "$dumps" --no-check-dest; fi
done
list_store "$records"
for file in $waiting; do
  if ! is_stored "$file$suffix"; then echo "The bucket has taken $file$suffix, and does not list it." >&2; exit 1; fi
  echo "Uploaded $file$suffix to $STORE."
done

if [ -n "${RETENTION_DAYS:-}" ]; then expire_backups "$file"; fi
# Last, so that a restart of this container repeats a step that has failed.
for file in $waiting; do rm -f "$FOLDER/$file" "$FOLDER/.$file".*; done
