#!/bin/sh
# Runs rclone: transfer.sh upload FOLDER PATH FILTER, or transfer.sh download FOLDER PATH FILE.

set -eu
direction=$1 folder=$2 store=store:$3 file=$4
# Strip the trailing newline that Secrets made from files often have.
for name in $(env | sed -n 's/^\(RCLONE_CONFIG_STORE_[A-Z0-9_]*\)=.*/\1/p'); do
  eval "export $name=\"\$(printf %s \"\${$name:-}\" | tr -d '\\r')\""
done
if [ "$direction" = upload ]; then exec rclone --config= --verbose copy "--include=$file" "$folder" "$store"; fi

# In a bucket, rclone takes a missing file for an empty folder, and succeeds.
trap 'exit 143' TERM
rclone --config= --verbose copyto "$store/$file" "$folder/$file" & wait "$!"
if [ ! -s "$folder/$file" ]; then
  echo "The store has no backup $file in $3. It has:" >&2
  rclone --config= lsf --files-only "$store" >&2
  exit 1
fi
