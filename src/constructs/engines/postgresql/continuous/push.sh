#!/bin/sh
# The archive_command of all members: push.sh PATH. It succeeds only if the bucket has that WAL.
#
# Values: those of own-history.sh.

. "$(dirname "$0")/library.sh"
#include own-history.sh
#include upload.sh
#include ../server/ask-primary.sh
name=${1##*/}
pid_file=$PGDATA/postmaster.pid

# Patroni also runs this for each file of a stopped former primary, and would wait for the store before it rewinds. The
# successor has that WAL.
read -r postmaster < "$pid_file"

# A server waits for its archiver before it ends. After a signal, the archiver does not try again.
end_with_server() {
  while kill -0 "$postmaster" "$$" && ! grep -q ^stopping "$pid_file"; do sleep 1; done
  sleep 10
  kill "$$"
}

# The primary uploads in order. The note saves a standby with a backlog the requests.
is_in_bucket() {
  note=$memory/last-in-$history
  if [ -e "$note" ] && is_covered_by "$(cat "$note")"; then return 0; fi
  last_file=$(last_wal_file "$history" 2> /dev/null) || return
  segment_in "$last_file" > "$note"
  is_covered_by "$(cat "$note")"
}
is_covered_by() { printf '%s\n' "$name" "$1" | LC_ALL=C sort -c 2> /dev/null; }

follow_generation() {
  wanted=$(ask_primary "SELECT btrim(encode(pg_read_binary_file('$generation_file', 0, 20, true), 'escape'), chr(10))") || return 0
  if [ "$wanted" != "$generation" ]; then set_generation "$wanted"; fi
}

is_of_former_primary() {
  for file in "$PGDATA"/pg_wal/*.history; do newest=${file##*/}; done
  [ -e "$file" ] && is_covered_by "${newest%.history}"
}

end_with_server > /dev/null 2>&1 &
trap 'kill "$!"' EXIT
# A standby writes nothing. It keeps each file until the bucket has it, and uploads the rest if it is promoted. The WAL
# of a follower belongs to its source.
while use_own_history; [ -e "$PGDATA/standby.signal" ]; do
  if is_follower || is_in_bucket; then exit 0; fi
  follow_generation
  sleep 3
done
# Each failure becomes 1, because the archiver would take a status above 125 for a signal.
upload "$1" || { [ "$?" = "$other_checksum" ] && is_of_former_primary; }
