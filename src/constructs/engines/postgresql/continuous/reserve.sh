# keep_reserve lets servers recover whose volumes have filled while the store was down. Only a primary archives, only a
# checkpoint deletes WAL, and both need room. So each member keeps a file of a sixteenth of its volume, of 64 to 256 MiB,
# and gives that up once the bucket takes WAL again. It deletes no WAL itself. Needs own-history.sh. Sizes are in KiB.
# Also uses the variables PGDATA and history, and the functions last_wal_file, unarchived_wal and use_own_history.

#include upload.sh
# Outside of PGDATA, so that no copy has it, and at the same place for each major version.
reserve=${PGDATA%/*}
reserve=${reserve%/[0-9]*}/wal-reserve
segment_kib=16384

# After a crash, Patroni deletes all files of archive_status (rewind.py:ensure_clean_shutdown), and only a checkpoint
# writes them again. The segments before the last checkpoint, on its timeline, are complete.
mark_unarchived() (
  redo=$(LC_ALL=C pg_controldata -D "$PGDATA" | sed -n "s/^Latest checkpoint's REDO WAL file: *//p")
  [ -n "$redo" ] && cd "$PGDATA/pg_wal" || exit
  for name in $(printf '%s\n' "$redo" * | grep -xE "${redo%????????????????}[0-9A-F]{16}" | LC_ALL=C sort); do
    if [ "$name" = "$redo" ]; then break; fi
    [ -e "archive_status/$name.ready" ] || [ -e "archive_status/$name.done" ] || [ ! -e "$name" ] ||
      touch "archive_status/$name.ready"
  done
)

# Archives enough for the first checkpoint to make room. The archiver does the rest while the database runs.
upload_oldest() (
  use_own_history || exit
  mark_unarchived
  names=$(unarchived_wal | head -n 64)
  # No upload would show whether the store answers.
  [ -n "$names" ] || last_wal_file "$history" > /dev/null || exit
  for name in $names; do
    upload "$PGDATA/pg_wal/$name" || [ "$?" = "$other_checksum" ] || exit
    mv "$PGDATA/pg_wal/archive_status/$name.ready" "$PGDATA/pg_wal/archive_status/$name.done" 2> /dev/null || true
  done
)

# It fails if that would leave less than eight segments. Some file systems cannot allocate without writing.
create_reserve() {
  size=$(df -Pk "$PGDATA" | awk -v least=$((4 * segment_kib)) '
    NR == 2 { size = int($2 / 16); print (size < least ? least : size > 4 * least ? 4 * least : size) }')
  [ "$free" -gt $((size + 8 * segment_kib)) ] || return
  fallocate -l $((size * 1024)) "$reserve" 2> /dev/null || head -c $((size * 1024)) /dev/urandom > "$reserve"
}

keep_reserve() {
  while sleep 5; do
    [ -e "$PGDATA/global/pg_control" ] || continue
    free=$(free_kib)
    if [ ! -e "$reserve" ]; then
      create_reserve && continue
      # The next regular checkpoint may come too late.
      if [ "$free" -le $((4 * segment_kib)) ]; then sql -c CHECKPOINT 2> /dev/null; fi
    elif [ "$free" -le $((2 * segment_kib)) ] && upload_oldest; then
      echo 'The volume is full, and the bucket takes its WAL. Freeing the reserve.'
      rm "$reserve"
    fi
  done
}
