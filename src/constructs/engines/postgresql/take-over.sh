#!/bin/sh
# For a primary that lost its data: copies the most recent standby, and starts as the primary again. An administrator
# has to run it, because writes that no standby received are lost.

. "$(dirname "$0")/library.sh"
if [ ! -e "$PGDATA.closed" ]; then
  echo "$POD_NAME has its data. Nothing was done." >&2
  exit 1
fi
# An LSN is two hexadecimal numbers. Pad them, so that they sort as text.
best=$(list_standbys | grep -v "^$(system_identifier) " | while IFS=' /' read -r _ timeline high low pod; do
  printf '%8s%8s%8s %s\n' "$timeline" "$high" "$low" "$pod"
done | LC_ALL=C sort | tail -n 1 | sed 's/.* //')
if [ -z "$best" ]; then
  echo "No standby answers. Start one, or restore a backup." >&2
  exit 1
fi
echo "Copying $best, which has most."
rm -rf "$PGDATA.taken"
pg_basebackup -d "$PRIMARY_CONNECTION host=$best.$SERVICE" -w -D "$PGDATA.taken" --wal-method=stream --checkpoint=fast --progress
rm -f "$PGDATA.taken/standby.signal"
touch "$PGDATA.taken/recovery.signal"
finish_copy "$PGDATA.taken"
echo "$POD_NAME starts with it now, as the primary."
