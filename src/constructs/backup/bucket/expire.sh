# expire_backups NEWEST deletes those dumps of its owner and history that no restore within RETENTION_DAYS needs. So the
# last one from before that time stays, and with it always the newest. It follows connect.sh and `list_store`.
# Also uses the variables FOLDER, POD_NAMESPACE, records and store, and the functions digits_of, fetch_records,
# is_stored, list_owners, refuse, share_mark and stored_backups.

# list_history NEWEST prints it and the earlier dumps that it continues. One without a record is of no history.
list_history() {
  if ! read -r _ own_origin own_marks < "$FOLDER/.$1.history"; then return 0; fi
  later_marks=''
  stored_backups "$records" | while read -r old _; do
    case $(list_owners "$records" "$old") in '' | "$POD_NAMESPACE") ;; *) continue ;; esac
    if [ ! -s "$records/.$old.history" ]; then continue; fi
    read -r _ origin marks < "$records/.$old.history" || true
    if [ "$origin" != "$own_origin" ] || ! share_mark "$marks" "$own_marks $later_marks"; then continue; fi
    later_marks=$marks
    echo "$old"
  done
}

# The records go last, so that no backup is ever there without one.
delete_backup() {
  for name in "$1" "$1.enc" ".$1.history" ".$1.owner-$POD_NAMESPACE"; do
    if is_stored "$name"; then rclone --config= deletefile "$store$name" || return; fi
  done
  echo "Deleted $1."
}

expire_backups() {
  fail_to_expire() { refuse backup-not-expired; exit 1; }
  fetch_records "$records" || fail_to_expire
  own=$(list_history "$1")
  others=$(($(stored_backups "$records" | wc -l) - $(echo "$own" | wc -w)))
  if [ "$others" -gt 0 ]; then echo "Backups of another or an unknown history do not expire. There are $others."; fi
  horizon=$(date -u -d "@$(($(date +%s) - RETENTION_DAYS * 86400))" +%Y%m%d%H%M%S)
  has_older=''
  for old in $own; do
    if [ "$(digits_of "${old##*-}")" -gt "$horizon" ]; then continue; fi
    if [ -n "$has_older" ]; then delete_backup "$old" || fail_to_expire; fi
    has_older=yes
  done
}
