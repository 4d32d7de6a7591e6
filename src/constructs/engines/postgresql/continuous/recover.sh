# The steps of a restore and of a verification. They only read the bucket, and exit after a refusal.
#
# Variables: SCRATCH, POINT_IN_TIME (`latest`, or such as 2026-01-02T03:04:05Z), `history`. Needs repository.sh.
# Also uses the functions describe_histories, last_wal_file, list_histories, refuse, segment_in and setting.

#include ../archive/replay-wal.sh

# Reads the lines of list_histories into `histories`. With its default timeout, pgBackRest retries for nine minutes.
read_histories() {
  place=$(setting place)
  echo "Listing the backups in the bucket $place." >&2
  if ! histories=$(export PGBACKREST_IO_TIMEOUT=10; list_histories); then
    refuse continuous-bucket-unreadable
    exit 1
  fi
  echo "$histories" | describe_histories
}

refuse_missing_backup() {
  place=$(setting place)
  refuse continuous-backup-missing
  exit 1
}

refuse_failed_restore() {
  refuse continuous-restore-fails
  exit 1
}

print_share() {
  while sleep 15; do sed -nE 's/.*restore file .*, ([0-9.]+%)\).*/Restored \1 of the files./p' "$SCRATCH/files" | tail -n 1; done
}

# Fills $SCRATCH/data. A further attempt keeps the files that are whole.
restore_files() {
  export PGBACKREST_STANZA="$history" PGBACKREST_PG1_PATH="$SCRATCH/data"
  set --
  if [ -e "$SCRATCH/data/PG_VERSION" ]; then set -- --delta; else rm -rf "$SCRATCH/data"; fi
  if [ "$POINT_IN_TIME" != latest ]; then set -- "$@" --type=time "--target=$(echo "${POINT_IN_TIME%Z}" | tr T ' ')+00"; fi
  mkdir -p "$SCRATCH/data"
  rm -f "$SCRATCH/data/postmaster.pid"
  echo "Restoring the history $history up to $POINT_IN_TIME."
  print_share &
  is_restored=true
  pgbackrest restore --log-level-console=detail "$@" > "$SCRATCH/files" 2>&1 || is_restored=false
  kill "$!"
  grep -v -e DETAIL: -e 'command begin' "$SCRATCH/files" || true
  "$is_restored" || refuse_failed_restore
  # fsGroup makes the folder group-writable, which PostgreSQL refuses.
  chmod 700 "$SCRATCH/data"
}

# pgBackRest does not compare a segment with its checksum, and the server takes a damaged record for the end of the WAL.
is_intact() {
  pgbackrest archive-get "$(segment_in "$1")" "$SCRATCH/segment" || return
  case $1 in *-"$(sha1sum < "$SCRATCH/segment" | cut -c 1-40)".*) ;; *) echo "$1 is damaged." >&2; return 1 ;; esac
}

# replay_history OPTION... leaves the server of scratch.sh running, with every transaction up to POINT_IN_TIME.
replay_history() {
  # Before the replay, because a source that still runs adds segments.
  last_file=$(last_wal_file "$history") || refuse_failed_restore
  if [ "$POINT_IN_TIME" = latest ]; then is_intact "$last_file" || refuse_failed_restore; fi
  echo "Replaying the WAL. The bucket has it up to the segment $(segment_in "$last_file")."
  # Only status 1 means that the file is missing. The server takes every status up to 125 for the end of the WAL.
  fetch='pgbackrest archive-get %f %p || exit $(($? == 1 ? 1 : 255))'
  if replay_wal "$(segment_in "$last_file")" "$fetch" "$@"; then return 0; fi
  if grep -q 'exit code 255' "$SCRATCH/log"; then refuse_failed_restore; fi
  last_transaction=${last_transaction:-none since the backup}
  refuse continuous-wal-incomplete
  exit 1
}
