#!/bin/sh
# Restores another database from its archive, into an empty one: recover.sh NAME [TIME]. Without a time, it replays the
# whole archive.

. "$(dirname "$0")/library.sh"
if [ -e "$PGDATA.closed" ]; then port=$closed_port; else port=5432; fi
#include tables.sh
local="host=$socket port=$port user=postgres"
for each in $(sql -d "$local dbname=postgres" -c "SELECT oid FROM pg_database WHERE datallowconn AND datname <> 'template1'"); do
  name=$(sql -d "$local dbname=postgres" -c "SELECT quote_literal(datname) FROM pg_database WHERE oid = $each")
  if [ "$(sql -d "$local dbname=$name" -c "$tables")" != 0 ]; then
    echo "The database $name of $POD_NAME has data. Recover to a new database: under another name, whose claims are empty." >&2
    exit 1
  fi
done
# Convert the time to UTC, because the recovering server may have another default time zone.
target_time=$(echo "SELECT to_char(:'time'::timestamptz AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS.US+00')" | sql -d "$local dbname=postgres" -v time="${2:-now}")
until="$(echo "${target_time%.*}" | tr -d :- | tr ' ' T)Z"
# The newest base backup that ended before the target time.
base=$(for each in "$(dirname "$ARCHIVE")/$1"/*/base-*; do echo "$(basename "$each") $each"; done | LC_ALL=C sort | while read -r name path; do
  if [ -d "$path" ] && [ "$(printf '%s\n' "$name" "base-$until" | LC_ALL=C sort | head -n 1)" = "$name" ]; then echo "$path"; fi
done | tail -n 1)
if [ -z "$base" ]; then
  echo "There is no base backup of $1 from before ${2:-now}." >&2
  exit 1
fi

# Recovery stops at the first commit after the target time, and fails if there is none. So find the last commit.
last=$(ls -r "$(dirname "$base")" | sed -nE '/^[0-9A-F]{24}$/p' | while read -r segment; do
  TZ=UTC pg_waldump -r Transaction "$(dirname "$base")/$segment" 2> /dev/null |
    sed -nE 's/.*desc: (COMMIT|ABORT)(_PREPARED [0-9]+:)? ([-0-9]+ [:.0-9]+) UTC.*/\3+00/p' | LC_ALL=C sort | tail -n 1 | grep . && break
done) || true
target=${2:-}
if [ -z "$target" ] || [ "$(sql -d "$local dbname=postgres" -c "SELECT timestamptz '${last:--infinity}' > '$target_time'")" != t ]; then
  target_time=
  target="the end of the archive${last:+, whose last transaction ended at $last}"
fi
echo "Copying $base."
rm -rf "$PGDATA.taken"
cp -R "$base" "$PGDATA.taken"
chmod -R go-rwx "$PGDATA.taken"
touch "$PGDATA.taken/recovery.signal"
printf '%s\n' "$(dirname "$base")" "$target_time" > "$PGDATA.moment"
finish_copy "$PGDATA.taken"
echo "$POD_NAME now restarts, and recovers to $target."
# Do not wait: the container ends with the server, which would kill this script, and kubectl would report exit code 137.
if [ ! -e "$PGDATA.closed" ]; then pg_ctl stop -D "$PGDATA" -m fast --no-wait > /dev/null; fi
