#!/bin/sh
# Name: volumes/restore.sh
# Restores a backup into the empty volumes of this pod. The files go to a hidden directory in each volume, and move to
# their places only when all are there. So a server never starts on a part of them.
#
# Variables: ROOTS with one mount path in each line, and the variables of repository.sh and choose-backup.sh. For a StatefulSet,
# POD_NAME and FIRST_ORDINAL. Values: files_folder, snapshot_folder, work_folder, marker.

set -euf
#include ../scripts/library/refuse.sh
#include repository.sh
#include snapshots.sh
#include choose-backup.sh
IFS='
'

# entries DIRECTORY PATTERN
entries() { find "$1" -mindepth 1 -maxdepth 1 -name "$2"; }

# Directories do not count, because the kubelet creates some. A restored volume counts, even if its backup had no files.
has_data() {
  if grep -q -s '^restored-' "$files_folder$1/$marker-history"; then return 0; fi
  set -- "$files_folder$1" -mindepth 1 '(' -name lost+found -o -name "$marker-*"
  for other in $ROOTS; do set -- "$@" -o -path "$files_folder$other"; done
  # A directory that cannot be read may have data.
  [ -n "$(find "$@" ')' -prune -o ! -type d -print 2>&1 | head -n 1)" ]
}

print_unfinished() { for each in $ROOTS; do entries "$files_folder$each" "$marker-restored-*"; done; }
print_empty() { for each in $ROOTS; do has_data "$each" || echo "$each"; done; }

# move_into FROM TO merges one directory into another, and replaces no file.
move_into() (
  set +f
  chmod u+w "$1"
  for from in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    to=$2/${from##*/}
    if [ ! -e "$from" ] && [ ! -L "$from" ]; then continue; fi
    if [ -d "$to" ] && [ -d "$from" ] && [ ! -L "$from" ]; then
      move_into "$from" "$to"
    elif [ -d "$from" ] && [ ! -L "$from" ] && [ ! -w "$from" ]; then
      chmod u+w "$from" && mv -n "$from" "$to" && chmod u-w "$to"
    else
      mv -n "$from" "$to"
    fi
  done
)

remove() {
  for each in "$@"; do chmod -R u+rwX "$each" && rm -rf "$each"; done
}

# finish ID is safe to repeat. The first renamed directory shows that all volumes have their files.
finish() {
  for root in $ROOTS; do
    if [ -d "$files_folder$root/$marker-restoring-$1" ]; then
      mv "$files_folder$root/$marker-restoring-$1" "$files_folder$root/$marker-restored-$1"
      sync -f "$files_folder$root"
    fi
  done
  for root in $ROOTS; do
    whole=$files_folder$root/$marker-restored-$1
    if [ ! -d "$whole" ]; then continue; fi
    move_into "$whole" "$files_folder$root"
    echo "restored-$(echo "$1" | cut -c 1-16)" > "$files_folder$root/$marker-history"
    sync -f "$files_folder$root"
    remove "$whole"
  done
  echo "The backup $1 is restored."
}

is_within() { case $1/ in "$2"/*) ;; *) return 1 ;; esac }

require_places() {
  for path in $paths; do
    case $path in "$files_folder"/*) path=${path#"$files_folder"} ;; *) path=${path#"$snapshot_folder"} ;; esac
    for root in $ROOTS; do
      if is_within "$path" "$root"; then continue 2; fi
    done
    refuse volume-backup-elsewhere
    exit 1
  done
}

# download ROOT continues an interrupted download of the same backup.
download() {
  root=$1 target=$files_folder$1/$marker-restoring-$id
  for stale in $(entries "$files_folder$root" "$marker-restoring-*"); do
    if [ "$stale" != "$target" ]; then remove "$stale"; fi
  done
  mkdir -p "$target" || { refuse volume-not-writable; exit 1; }
  set -- '--include-xattr=user.*'
  for inner in $ROOTS; do
    if [ "$inner" != "$root" ] && is_within "$inner" "$root"; then set -- "$@" "--exclude=${inner#"$root"}"; fi
  done
  for tree in "$files_folder" "$snapshot_folder"; do
    run_restic --no-lock ls "$id" "$tree$root" > "$work_folder/listing" || refuse_status "$?"
    if ! grep -q '^/' "$work_folder/listing"; then continue; fi
    run_restic --no-lock restore "$id:$tree$root" "--target=$target" "$@" || refuse_status "$?"
  done
  sync -f "$target"
}

exit_if_filled() {
  unfinished=$(print_unfinished | head -n 1)
  if [ -z "$unfinished$(print_empty)" ]; then echo 'The volumes have data, so nothing is restored.'; exit 0; fi
}

restore() {
  exit_if_filled
  # The pods of a Deployment can share a volume.
  root=$(echo "$ROOTS" | head -n 1)
  touch "$files_folder$root/$marker-history" || { refuse volume-not-writable; exit 1; }
  exec 8>> "$files_folder$root/$marker-history"
  flock 8
  exit_if_filled
  if [ -n "$unfinished" ]; then finish "${unfinished##*-}"; exit 0; fi

  open_repository
  own_ordinal=0
  if [ -n "${POD_NAME:-}" ]; then own_ordinal=$((${POD_NAME##*-} - FIRST_ORDINAL)); fi
  choose_backup "$own_ordinal"
  empty=$(print_empty)
  if [ -z "$id" ]; then
    echo "The backups are of $count members, so this member starts empty."
    exit 0
  fi
  paths=$(query '.[] | select(.id == $id) | .paths[]' --arg id "$id")
  require_places
  echo "Restoring the backup $id of $newest."
  for each_empty in $empty; do download "$each_empty"; done
  if [ "$(print_empty)" != "$empty" ]; then refuse volume-written-meanwhile; exit 1; fi
  finish "$id"
}

until_stopped restore
