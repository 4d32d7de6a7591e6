# Prints the newest backup in the store, if there is any.

#include newest-backup.sh

newest_in_store() {
  records=$(mktemp -d)
  rclone --config= lsf --files-only --format=ps '--separator= ' "$store" > "$records/listing" || return
  rclone --config= copy "--include=/.$NAME-$time_pattern.*" "$store" "$records" || return
  filter_backups < "$records/listing" | newest_backup "$records"
}
