# Reads which backups the store has.

#include newest-backup.sh

# list_store FOLDER writes the lines FILE SIZE of all files to FOLDER/listing, and creates the owners' files there.
list_store() {
  rclone --config= lsf --files-only --format=ps '--separator= ' "$store" > "$1/listing" || return
  sed -n "s/^\(\.$backup_name-$time_pattern\.[^ ]*\.owner-[^ ]*\) [0-9]*\$/\1/p" "$1/listing" |
    while read -r owner_file; do true > "$1/$owner_file"; done
}

# stored_backups FOLDER prints the lines of `filter_backups`. An encrypted one is listed without its suffix.
stored_backups() { sed 's/\.enc / /' "$1/listing" | filter_backups | awk '!seen[$1]++'; }

fetch_records() { rclone --config= copy "--include=/.$backup_name-$time_pattern.*.history" "$store" "$1"; }

# Prints the newest backup, if there is any. A verification reads no record: a lifecycle rule may have archived some.
newest_in_store() {
  records=$(mktemp -d)
  list_store "$records" || return
  if [ -z "${ANY_HISTORY:-}" ]; then fetch_records "$records" || return; fi
  stored_backups "$records" | newest_backup "$records"
}
