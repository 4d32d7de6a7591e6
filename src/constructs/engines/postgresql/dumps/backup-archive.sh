# The base backups in the archive, for backup.sh. Each history has a folder, named after its system identifier.
#
# Uses the variables ARCHIVE, KEEP and REPLICATION_PASSWORD, and the functions free_kilobytes and write_owner.

#include ../server/first-segment.sh

# Prints the base backups of this history, with the newest first.
list_bases() { find "$ARCHIVE/$identifier" -maxdepth 1 -name 'base-*' | LC_ALL=C sort -r; }

is_intact_base() { [ -e "$1/backup_label" ] || gzip -t "$1/base.tar.gz" "$1/pg_wal.tar.gz"; }

# Deletes the base backups beyond KEEP, and the log that only they need.
rotate_archive() {
  mkdir -p "$ARCHIVE/$identifier"
  set -- -mmin +1440
  if [ "$(free_kilobytes "$ARCHIVE")" -lt 65536 ]; then set --; fi
  find "$ARCHIVE/$identifier" -maxdepth 1 -name '.unfinished-*' "$@" -exec rm -r {} +
  bases=$(list_bases)
  if [ -z "$bases" ]; then return 0; fi
  surplus=$(echo "$bases" | tail -n "+$((KEEP + 1))")
  if [ -n "$surplus" ] && ! is_intact_base "$(echo "$bases" | head -n 1)"; then return 0; fi
  for old in $surplus; do
    rm -r "$old"
    echo "Deleted ${old##*/}."
  done
  pg_archivecleanup -x .gz "$ARCHIVE/$identifier" "$(first_segment "$(list_bases | tail -n 1)")"
  # pg_upgrade gives the same data a new identifier, so their earlier base backups are the oldest of this history.
  if [ -n "$upgraded_from" ] && [ -n "$surplus" ]; then rm -rf "${ARCHIVE:?}/$upgraded_from"; fi
}

add_base_backup() {
  unfinished="$ARCHIVE/$identifier/.unfinished-$(date -u +%Y%m%dT%H%M%SZ)"
  trap 'report_if_full "$ARCHIVE"; rm -rf "$unfinished"' EXIT
  PGPASSWORD=$(printf %s "$REPLICATION_PASSWORD") pg_basebackup -U replicator -w -D "$unfinished" \
    --format=tar --gzip --wal-method=stream --checkpoint=fast --no-clean
  tar -xzOf "$unfinished/base.tar.gz" backup_label > "$unfinished/label"
  sync "$unfinished/label"
  write_owner "$unfinished/"
  base="base-$(date -u +%Y%m%dT%H%M%SZ)"
  mv "$unfinished" "$ARCHIVE/$identifier/$base"
  trap - EXIT
  echo "Copied the files to $base."
}
