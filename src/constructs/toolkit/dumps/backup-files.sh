# Names and rotates backups. Databases with different names can share a folder.
#
# Variables: NAME (prefix of file names), KEEP (number of files to keep), FOLDER, POD_NAMESPACE. Before `begin_backup`,
# the engine sets `history` to the marks of the database, `origin`, and if it knows that, `began` to a time at which the
# database existed already, as YYYYMMDDHHMMSS.

#include backup-history.sh
history='' origin=new began='' new=''

free_kilobytes() { df -Pk "$1" | tail -n 1 | tr -s ' ' | cut -d ' ' -f 4; }

# report_if_full FOLDER
report_if_full() {
  full=$1
  if [ "$(free_kilobytes "$full")" -lt 2048 ]; then refuse backup-claim-full; fi
}

# record_fields FOLDER FILE FIELDS prints nothing if there is no record.
record_fields() { if [ -e "$1/.$2.history" ]; then cut -d ' ' -f "$3" "$1/.$2.history"; fi; }

# write_owner PREFIX. The file has content, because some stores keep no empty files.
write_owner() { if [ -n "${POD_NAMESPACE:-}" ]; then echo "$POD_NAMESPACE" > "$1owner-$POD_NAMESPACE"; fi; }

# is_intact FILE SIZE
is_intact() {
  recorded=$(record_fields "$FOLDER" "$1" 1)
  if [ "$2" = 0 ] || [ "${recorded:-$2}" != "$2" ]; then return 1; fi
  case $1 in *.gz) gzip -t "$FOLDER/$1" ;; esac
}

# Prints FILE SIZE KIND for each backup that is not of another owner or history. KIND is `own` or `unknown`.
list_own_backups() {
  later_marks=
  list_backups "$FOLDER" | while read -r old size; do
    case $(list_owners "$FOLDER" "$old") in '' | "${POD_NAMESPACE:-}") ;; *) continue ;; esac
    marks=$(record_fields "$FOLDER" "$old" 3-) || continue
    if [ -z "$marks" ] && [ -n "$began" ]; then
      marks=$history
      if [ "$(digits_of "${old##*-}")" -lt "$began" ]; then marks=earlier; fi
      # The claim may be full.
      (echo "$size new $marks" > "$FOLDER/.$old.history") 2> /dev/null || true
    fi
    if [ -z "$marks" ]; then
      echo "$old $size unknown"
    elif share_mark "$marks" "$history $later_marks"; then
      later_marks=$marks
      echo "$old $size own"
    fi
  done
}

# Deletes the backups of this history beyond KEEP, once a newer one is intact. Of those whose history is unknown, the
# newest and the largest stay.
rotate_backups() {
  own=$(list_own_backups)
  if [ "$(echo "$own" | wc -l)" -le "$KEEP" ]; then return 0; fi
  unknown=$(echo "$own" | sed -n '/ unknown$/p')
  spared="$(echo "$unknown" | sed -n 1p) $(echo "$unknown" | sort -k 2,2n | tail -n 1)"
  count=0 has_intact=
  echo "$own" | while read -r old size _; do
    count=$((count + 1))
    if [ -z "$has_intact" ]; then
      if is_intact "$old" "$size"; then has_intact=yes; fi
    elif [ "$count" -gt "$KEEP" ] && ! share_mark "$old" "$spared"; then
      rm -f "$FOLDER/$old" "$FOLDER/.$old".*
      echo "Deleted $old."
    fi
  done
}

# A young unfinished file may be of a backup that still runs. It stays, unless the next backup would not fit.
delete_unfinished() {
  last_size=$(list_backups "$FOLDER" | sed -n '1s/.* //p')
  set -- -mmin +60
  if [ "$(free_kilobytes "$FOLDER")" -lt $((${last_size:-0} / 800 + 2048)) ]; then set --; fi
  find "$FOLDER" -maxdepth 1 -name ".unfinished-$NAME-$time_pattern.*" "$@" -exec rm -f {} +
}

# Runs at the exit. A script with a trap of its own has to call it.
abandon_backup() {
  if [ -z "$new" ]; then return 0; fi
  report_if_full "$FOLDER"
  rm -f "$new" "$new".*
}

# begin_backup SUFFIX makes room, and sets `new` to the file to write.
begin_backup() {
  rotate_backups
  delete_unfinished
  file="$NAME-$(date -u +%Y%m%dT%H%M%SZ)$1"
  new="$FOLDER/.unfinished-$file"
  trap abandon_backup EXIT
}

# Gives the file its record and its final name, and deletes the oldest backups.
finish_backup() {
  echo $(($(wc -c < "$new"))) "$origin" $history > "$new.history"
  sync "$new" "$new.history"
  write_owner "$FOLDER/.$file."
  mv "$new.history" "$FOLDER/.$file.history"
  mv "$new" "$FOLDER/$file"
  new=
  echo "Wrote $file."
  rotate_backups
  surplus=$(($(list_backups "$FOLDER" | wc -l) - KEEP))
  if [ "$surplus" -gt 0 ]; then echo "Kept $surplus more than $KEEP, which may be of another history."; fi
}
