# replay_archive BASE FOLDER OPTION... recovers a base backup with the WAL in the folder, in the server of scratch.sh,
# which gets the options and no setting of the source. It leaves that server running, and sets `last_transaction`.
# Unless the server has every transaction up to POINT_IN_TIME, it refuses and exits.
#
# Variables: SCRATCH, POINT_IN_TIME (`latest`, or such as 2026-01-02T03:04:05Z). Needs refuse.sh.

#include ../server/first-segment.sh
#include restore-command.sh
#include replay-wal.sh

# unpack_base BASE. Before 1.3.0, a base backup was a plain data folder.
unpack_base() {
  rm -rf "$SCRATCH/data"
  if [ -e "$1/base.tar.gz" ]; then
    mkdir "$SCRATCH/data"
    tar -xzf "$1/base.tar.gz" -C "$SCRATCH/data"
    tar -xzf "$1/pg_wal.tar.gz" -C "$SCRATCH/data/pg_wal"
  else
    cp -R "$1" "$SCRATCH/data"
  fi
  chmod -R go-rwx "$SCRATCH/data"
  (cd "$SCRATCH/data" && rm -f standby.signal patroni.dynamic.json postgresql.base.conf ./*.conf.backup)
  touch "$SCRATCH/data/recovery.signal"
}

# last_segment BASE FOLDER prints nothing if the folder has only segments from before the base backup.
last_segment() {
  ls "$2" | sed -nE 's/^([0-9A-F]{24})(\.gz)?$/\1/p' | LC_ALL=C sort | tail -n 1 |
    awk -v first="$(first_segment "$1")" '$0 "" >= first ""'
}

replay_archive() {
  echo "Replaying the archive up to $POINT_IN_TIME."
  unpack_base "$1"
  # Before the replay, because a source that still runs adds segments.
  final_segment=$(last_segment "$1" "$2")
  fetch=$(restore_command "$2" 1)
  shift 2
  if replay_wal "$final_segment" "$fetch" "$@"; then return 0; fi
  refuse archive-incomplete
  exit 1
}
