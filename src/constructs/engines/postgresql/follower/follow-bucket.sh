#!/bin/sh
# The steps of follow.py that need pgBackRest.
#
# `choose` prints the history to follow. `describe HISTORY` prints its range of WAL as JSON.
# `copy HISTORY DIRECTORY` restores its newest backup. `get HISTORY NAME PATH` is the restore_command.
# `can-hand-over` succeeds if the own bucket has nearly all WAL. `hand-over POSITION` uploads the rest, and then a file
# whose name has the position and the successor.
#
# Values: pinned, libc_file, and the values of own-history.sh.

. "$pinned/library.sh"
here=$pinned
#include ../continuous/own-history.sh
#include ../continuous/histories.sh
#include ../continuous/choose-history.sh
#include ../continuous/upload.sh
#include ../continuous/c-library.sh
# The segments have 16 MiB.
position_of() { echo $((0x$(echo "$1" | cut -c 9-16) * 0x100000000 + 0x$(echo "$1" | cut -c 23-24) * 0x1000000)); }

# mark_of backups|source prints a checksum of that place, without the address of its store, which may differ by cluster.
mark_of() { grep -sE '^repo1-(path|s3-bucket|gcs-bucket|azure-container)=' "$configuration/$1.ini" | sha256sum | cut -c 1-12; }

# The source can have the same place as this database.
other_histories() {
  own=$(if [ -e "$configuration/backups.ini" ] && [ -e "$PGDATA/PG_VERSION" ]; then use_own_history && echo "$history"; fi)
  histories=$(list_histories)
  echo "$histories" | awk -v own="$own" '$3 != own'
}

choose() {
  histories=$(other_histories)
  chosen=$(echo "$histories" | choose_history latest '')
  case $chosen in
    '') echo 'It has no backup.' >&2; exit 1 ;;
    several) echo "It has the histories $(echo "$histories" | with_backups | cut -d ' ' -f 3 | paste -s -d ' ' -)." >&2; exit 1 ;;
  esac
  echo "$chosen"
}

describe() {
  archive=archive/$1/$(release_of_history "$1")-1
  histories=$(other_histories)
  entries=$(pgbackrest repo-ls "$archive")
  last_file=$(last_wal_file "$1")
  [ -n "$last_file" ] || { echo "The history $1 has no WAL." >&2; exit 1; }
  for folder in $(echo "$entries" | grep -xE '[0-9A-F]{16}'); do
    first_file=$(pgbackrest repo-ls --filter='^[0-9A-F]{24}-' "$archive/$folder")
    if [ -n "$first_file" ]; then break; fi
  done
  arrival=$(arrival_of "$last_file")
  last=$(position_of "$(segment_in "$last_file")")
  handovers=$(echo "$entries" | awk -F . -v last="$last" -v own="$(mark_of backups)" '
    $1 == "handover" && $2 > last && $3 "" == own { print $2 }' | paste -s -d , -)
  # A later history of the same namespace belongs to the same database, after a restore or an upgrade.
  is_superseded=$(echo "$histories" | with_backups | awk -v name="$1" -v namespace="${1%%_*}_" '
    $3 == name { exit } index($3, namespace) == 1 { found = 1 } END { print found ? "true" : "false" }')
  printf '{"begin":%s,"end":%s,"arrival":%s,"handovers":[%s],"is_superseded":%s}\n' \
    "$(position_of "$(echo "$first_file" | head -n 1)")" $((last + 0x1000000)) "$arrival" "$handovers" "$is_superseded"
}

require_same() { [ "$1" = "$2" ] || { echo "The backups need $1, and the image has $2." >&2; exit 1; }; }

copy() {
  require_same "PostgreSQL $(release_of_history "$1")" "PostgreSQL $(release_of_programs)"
  mkdir -p "$2"
  PGBACKREST_STANZA=$1 PGBACKREST_PG1_PATH=$2 pgbackrest restore --type=standby --log-level-console=info
  require_same "$(cat "$2/$libc_file")" "$(c_library)"
}

fail_upload() {
  if [ "$1" = "$other_checksum" ]; then echo "The bucket has the segment ${2##*/} with other contents." >&2; fi
  exit 1
}

hand_over() {
  use_own_history
  last_file=$(last_wal_file "$history")
  uploaded=$(segment_in "$last_file")
  for file in "$PGDATA"/pg_wal/????????????????????????; do timeline=$(echo "${file##*/}" | cut -c 1-8); done
  for file in "$PGDATA/pg_wal/$timeline"????????????????; do
    begin=$(position_of "${file##*/}")
    if [ "$begin" -gt "$(position_of "$uploaded")" ] && [ "$begin" -lt "$1" ]; then upload "$file" || fail_upload "$?" "$file"; fi
  done
  handover=$memory/handover.$1.$(mark_of source)
  echo "$1" > "$handover"
  upload "$handover"
}

case $1 in
  can-hand-over)
    [ -e "$configuration/backups.ini" ] || { echo 'It has no backups.' >&2; exit 1; }
    [ ! -e "$memory/backup-refusal" ] && [ "$(unarchived_wal | wc -l)" -le 2 ] || { echo 'The bucket lacks its WAL.' >&2; exit 1; }
    ;;
  hand-over) hand_over "$2" ;;
  copy) use_bucket source; copy "$2" "$3" ;;
  # A store that is down must not hold up a promotion.
  get) use_bucket source; PGBACKREST_STANZA=$2 PGBACKREST_PG1_PATH=$PGDATA PGBACKREST_IO_TIMEOUT=10 timeout 60 pgbackrest archive-get "$3" "$4" ;;
  choose | describe) use_bucket source; export PGBACKREST_IO_TIMEOUT=5; "$@" ;;
esac
