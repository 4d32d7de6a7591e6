# keep_reserve lets servers recover whose volumes have filled while the store was down. Only a primary archives, only a
# checkpoint deletes WAL, and both need room. So each member keeps a file of a sixteenth of its volume, of 64 to 256 MiB,
# and gives that up once the bucket takes WAL again. It deletes no WAL itself. Needs own-history.sh. Sizes are in KiB.
# Also uses the variable PGDATA, and the functions unarchived_wal and use_own_history.

#include upload.sh
# Outside of PGDATA, so that no copy has it, and at the same place for each major version.
reserve=${PGDATA%/*}
reserve=${reserve%/[0-9]*}/wal-reserve
segment_kib=16384

# Archives enough for the first checkpoint to make room. The archiver does the rest while the database runs.
upload_oldest() (
  use_own_history || exit
  for name in $(unarchived_wal | head -n 64); do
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
