# check_bucket tests on a primary that its history has a backup, and all WAL from there to the last archived segment. If
# not, it prints the kind of backup that repairs this, and what is lacking. It fails if the store or the server does not
# answer. It reads names and no contents: that is the job of verify.sh. Needs own-history.sh.
# Also uses the variables PGDATA and memory, and the functions release_of_history, unarchived_wal and use_own_history.

#include needed-wal.sh

# first_missing FILE prints the first line of its input that the file lacks.
first_missing() { awk -v file="$1" 'BEGIN { while ((getline line < file) > 0) has[line] } !($0 in has) { print; exit }'; }

# find_info archive|backup prints nothing if the history has lost both copies of that file of pgBackRest.
find_info() { pgbackrest repo-ls --filter="^$1\\.info" "$1/$history"; }

# The functions below exit with the answer.
lacks() { echo "$@"; exit; }

# Sets `labels` to the newest backup and those that it builds on, and `start` and `stop` to its segments.
find_backup() {
  for part in backup archive; do
    found=$(find_info "$part") || exit
    [ -n "$found" ] || lacks full a backup
  done
  info=$(pgbackrest info --output=json) || exit
  # pgBackRest succeeds also if it cannot read the repository.
  case $info in *'"code":99'*) echo "$info" >&2; exit 1 ;; *'"label"'*) ;; *) lacks full a backup ;; esac
  newest=$(echo "$info" | sed 's/.*"archive":{"start"//')
  # For watch-member.sh: the time at which that backup has ended.
  echo "$newest" | sed -n 's/.*"timestamp":{"start":[0-9]*,"stop":\([0-9]*\).*/\1/p' > "$memory/newest-backup"
  labels=$(echo "$newest" | grep -oE '[0-9]{8}-[0-9]{6}F(_[0-9-]+[DI])?' | sort -u)
  start=$(echo "$newest" | cut -d '"' -f 2) stop=$(echo "$newest" | cut -d '"' -f 6)
  echo "$start$stop" | grep -qxE '[0-9A-F]{48}' || { echo "This answer of pgBackRest is not known: $newest" >&2; exit 1; }
}

# A finished backup has a manifest, and keeps as many files as this pod has first seen.
check_files() {
  for label in $labels; do
    pgbackrest repo-ls --recurse "backup/$history/$label" > "$listing" || exit
    count=$(wc -l < "$listing") note=$memory/files-of-$label
    [ -e "$note" ] || echo "$count" > "$note"
    if ! grep -qx backup.manifest "$listing" || [ "$count" -lt "$(cat "$note")" ]; then
      lacks full "files of the backup $label"
    fi
  done
}

check_wal() {
  # The present segment comes first, so that one which ends meanwhile does not count as archived.
  state=$(sql -F ' ' -c "SELECT pg_walfile_name(pg_current_wal_flush_lsn() + 1), setting
    FROM pg_settings WHERE name = 'wal_segment_size'") || exit
  present=${state% *} timeline=$(echo "$state" | cut -c 1-8)
  unarchived_wal > "$listing"
  pending=$({ echo "$present"; grep -vF . "$listing"; } | LC_ALL=C sort | head -n 1)
  needed=$({ [ "$timeline" = 00000001 ] || cat "$PGDATA/pg_wal/$timeline.history"; } |
    needed_wal "$start" "$stop" "$pending" "$timeline" "${state#* }") || lacks full a backup of this timeline
  archive=archive/$history/$(release_of_history "$history")-1
  for folder in '' $(echo "$needed" | grep -vF . | cut -c 1-16 | uniq); do
    files=$(pgbackrest repo-ls "$archive${folder:+/}$folder") || exit
    echo "$files" | sed 's/-.*//' >> "$listing"
  done
  missing=$(echo "$needed" | first_missing "$listing")
  [ -z "$missing" ] || lacks incr "the WAL file $missing"
}

check_bucket() (
  use_own_history || exit
  export PGBACKREST_IO_TIMEOUT=15
  listing=$memory/listing
  find_backup
  check_files
  check_wal
)
