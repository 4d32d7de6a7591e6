#!/bin/sh
# The library of a pod without failover, which also compares its data with those of the other servers.
#
# Further variables: PRIMARY_HOST, PRIMARY_CONNECTION (connection string for standbys).
#
# Files and folders named like PGDATA, with a suffix:
#   .closed     exists while a new database waits for its standbys
#   .unchecked  has the position of a primary at the start of its pod, until it has compared that with its standbys
#   .copy       is another server's data that will replace PGDATA
#   .outdated   exists if a standby needs WAL that the primary no longer has
#   .stalled    has the position at which a standby could not follow, although the primary had the WAL
# The file `behind` beside PASSFILE exists while a standby copies the primary by itself. Values: replicas_file.

#include ../server/library.sh
# The primary listens at this port until it is open to clients.
closed_port=5433
closed_file() { if [ -e "$PGDATA.closed" ]; then echo "$PGDATA.closed"; else echo "$PGDATA.unchecked"; fi; }

# Prints the major release of a primary without failover, or nothing if it does not answer.
release_of_primary() {
  number=$(sql -d "$PRIMARY_CONNECTION replication=true connect_timeout=2" -c 'SHOW server_version_num' 2> /dev/null) ||
    return 0
  echo $((number / 10000))
}

# A primary from an older snapshot stays on its timeline, so a standby with abandoned writes can have the higher LSN.
# Each pod of the primary therefore notes the time of its start, in the name of a replication origin: standbys get that,
# and dumps do not. A new timeline would need a recovery, which empties unlogged tables.
start_prefix=cdk8s_stateful_start_
start_notes="pg_replication_origin WHERE roname ~ '^${start_prefix}[0-9]+\$'"
last_start="(SELECT coalesce(max(substring(roname FROM '[0-9]+\$')::bigint), 0) FROM $start_notes)"
# It also notes the LSN at which the run before had ended on its volume, as PREFIX TIME_LSN. A standby that has more
# of that run has writes that the primary lacks.
end_prefix=cdk8s_stateful_end_
end_notes="pg_replication_origin WHERE roname ~ '^${end_prefix}[0-9]+_'"

# ask_server POD CONNECTION sets identifier, timeline, lsn, and `position`, which sorts as text: by timeline, last start
# of the primary, and LSN. For a copy of a closed primary that has replayed no later transaction, `copied_at` is the
# position of that primary, or `new`.
# It fails if another pod answers, or a standby that has not yet replayed its own WAL.
identifier=''
timeline=''
lsn=''
position=''
copied_at=''
ask_server() {
  fields=$(sql -F ' ' -d "$2 dbname=postgres replication=database connect_timeout=2" -c IDENTIFY_SYSTEM -c "SELECT
    coalesce(substring(current_setting('primary_conninfo') FROM 'application_name=([^ ]+-[0-9]+)'), '$1'), $last_start,
    CASE WHEN pg_snapshot_xmax(pg_current_snapshot()) <= current_setting('cdk8s_stateful.copied_xid', true)::xid8
      THEN current_setting('cdk8s_stateful.copied_at', true) END
    WHERE pg_last_wal_receive_lsn() IS NOT NULL OR NOT pg_is_in_recovery()" 2> /dev/null) || return
  set -- "$1" $fields
  [ "$1" = "${6:-}" ] || return
  identifier=$2 timeline=$3 lsn=$4 copied_at=${8:-}
  position=$(format_position "$timeline" "$7" "$lsn")
}
format_position() { printf '%08X%010X%08X%08X' "$1" "$2" "0x${3%/*}" "0x${3#*/}"; }

is_after() { [ "$(printf '%s\n' "$1" "$2" | LC_ALL=C sort | head -n 1)" != "$1" ]; }

# Prints NAME VALUE from pg_control for each setting that a standby must not have lower than its primary.
required_settings() {
  LC_ALL=C pg_controldata -D "$PGDATA" | sed -n 's/^\(max_[a-z_]*\) setting: */\1 /p' | sed 's/prepared_xacts/prepared_transactions/; s/per_xact/per_transaction/'
}

# finish_copy FOLDER offers it to `use_copy`, once all its files are on the disk.
finish_copy() { sync -f "$1"; mv "$1" "$PGDATA.copy"; }

# Replaces PGDATA by a finished copy, if there is one.
use_copy() {
  if [ ! -d "$PGDATA.copy" ]; then return; fi
  if [ -e "$PGDATA.unchecked" ] && [ -d "$PGDATA" ]; then
    aside=${PGDATA%/*}/set-aside/$(date +%s)
    mkdir -p "${aside%/*}"
    mv "$PGDATA" "$aside"
    echo "The former data of this server stay in $aside until you delete them."
  fi
  rm -rf "$PGDATA" "$PGDATA".closed* "$PGDATA".unchecked*
  mv "$PGDATA.copy" "$PGDATA"
}
