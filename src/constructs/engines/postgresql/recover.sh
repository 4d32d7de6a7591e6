#!/bin/sh
# Restores another database from its archive, into an empty one: recover.sh NAME [TIME]. Without a time, it replays the
# whole archive.

. "$(dirname "$0")/library.sh"
if [ -e "$PGDATA.closed" ]; then port=$closed_port; else port=5432; fi
#include tables.sh
#include base-backups.sh
export PGHOST="$socket" PGPORT="$port" PGUSER=postgres PGDATABASE=postgres
# This runs in the container of the server, whose probes would go on reporting a refusal of this script.
if [ -w /dev/termination-log ]; then
  cp /dev/termination-log "$memory/refusal"
  trap 'cat "$memory/refusal" > /dev/termination-log' EXIT
fi
source_name=$1 wanted=${2:-now}
tables=$(count_tables)
if [ "$tables" != 0 ]; then
  NAME=$POD_NAME FILE="the archive of $1"
  refuse restore-target-has-data
  exit 1
fi
# Convert the time to UTC, because the recovering server may have another default time zone.
target_time=$(echo "SELECT to_char(:'time'::timestamptz AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS.US+00')" |
  sql -v time="$wanted")
until="$(echo "${target_time%.*}" | tr -d :- | tr ' ' T)Z"
bases=$(find "$(dirname "$ARCHIVE")/$1" -mindepth 2 -maxdepth 2 -name 'base-*') || true
base=$(echo "$bases" | newest_base "$until")
if [ -z "$base" ]; then refuse archive-no-base-backup; exit 1; fi
folder=${base%/*}
if [ -z "${2:-}" ] && echo "$bases" | grep -qvF "$folder/"; then
  refuse archive-histories-differ
  exit 1
fi

# last_commit FILE prints the time of the last transaction that ends in a segment, or fails.
last_commit() {
  segment=$memory/${1%.gz}
  case $1 in *.gz) gzip -dc "$folder/$1" ;; *) cat "$folder/$1" ;; esac > "$segment"
  times=$(TZ=UTC pg_waldump -r Transaction "$segment" 2> /dev/null |
    sed -nE 's/.*desc: (COMMIT|ABORT)(_PREPARED [0-9]+:)? ([-0-9]+ [:.0-9]+) UTC.*/\3+00/p')
  rm "$segment"
  echo "$times" | LC_ALL=C sort | tail -n 1 | grep .
}

# Recovery stops at the first commit after the target time, and fails if there is none. So find the last commit.
last=
for each in $(ls -r "$folder" | sed -nE '/^[0-9A-F]{24}(\.gz)?$/p'); do
  if last=$(last_commit "$each"); then break; fi
done
target=${2:-}
if [ -z "$target" ] || [ "$(sql -c "SELECT timestamptz '${last:--infinity}' > '$target_time'")" != t ]; then
  target_time=
  target="the end of the archive${last:+, whose last transaction ended at $last}"
fi
echo "Copying $base."
unpack_base "$base" "$PGDATA.taken"
printf '%s\n' "$folder" "$target_time" > "$PGDATA.moment"
finish_copy "$PGDATA.taken"
echo "$POD_NAME now restarts, and recovers to $target."
# Do not wait: the container ends with the server, which would kill this script, and kubectl would report exit code 137.
if [ ! -e "$PGDATA.closed" ]; then pg_ctl stop -D "$PGDATA" -m fast --no-wait > /dev/null; fi
