#!/bin/sh
# Takes a database to the next major release, and back. The rollout replaces the standbys first: they go on with the old
# programs. The primary then runs pg_upgrade on a copy of its data, and the standbys copy the result.
#
#   upgrade.sh prepare COMMAND...  in an init container, with the command of the server
#   upgrade.sh start COMMAND...    starts the server
#   upgrade.sh back                typed on the primary: returns to the data from before the upgrade
#
# The folder `kept` of the volume has the data of the other release, by its number, and pg_upgrade's notes. Nothing
# deletes them. `upgraded` is a finished result that has not replaced the old data yet.
#
# Variables: VOLUME, NEW_RELEASE, and those of upgrade-library.sh. Values: old_programs.

path_of_image=$PATH
. "$(dirname "$0")/library.sh"
#include ../shared/refuse.sh
kept=$VOLUME/kept
action=$1
shift

# Prints the major release of the primary, or nothing if it does not answer.
release_of_primary() {
  number=$(sql -d "$PRIMARY_CONNECTION replication=true connect_timeout=2" -c 'SHOW server_version_num' 2> /dev/null) ||
    return 0
  echo $((number / 10000))
}

# set_aside FOLDER RELEASE moves the data to `kept`, if they are of that release.
set_aside() {
  if [ "$(release_in "$1")" != "$2" ]; then return; fi
  mkdir -p "$kept"
  rm -rf "${kept:?}/$2" "$1.outdated"
  mv "$1" "$kept/$2"
}

move_to() { mkdir -p "${2%/*}" && mv "$1" "$2"; }

return_to_old_data() {
  set_aside "$NEW_PGDATA" "$NEW_RELEASE"
  if [ -d "$kept/$OLD_RELEASE" ] && [ ! -e "$OLD_PGDATA" ]; then move_to "$kept/$OLD_RELEASE" "$OLD_PGDATA"; fi
}

# Moves the folders while no server runs. An interruption at any point is finished by the next call.
arrange() {
  if [ "$POD_NAME" != "$PRIMARY" ]; then
    case $(release_of_primary) in
      "$NEW_RELEASE") set_aside "$OLD_PGDATA" "$OLD_RELEASE" ;;
      "$OLD_RELEASE") return_to_old_data ;;
    esac
  elif [ -e "$kept/back" ]; then
    return_to_old_data
  elif [ -d "$VOLUME/upgraded" ]; then
    set_aside "$OLD_PGDATA" "$OLD_RELEASE"
    touch "$kept/analyze"
    move_to "$VOLUME/upgraded" "$NEW_PGDATA"
  fi
  # A standby with an empty volume has copied a primary that is still old.
  if [ "$NEW_PGDATA" != "$OLD_PGDATA" ] && [ "$(release_in "$NEW_PGDATA")" = "$OLD_RELEASE" ]; then
    move_to "$NEW_PGDATA" "$OLD_PGDATA"
  fi
}

control_value() { LC_ALL=C pg_controldata -D "$OLD_PGDATA" | sed -n "s/^$1: *//p"; }

# Builds the new data in `kept/building`. pg_upgrade copies the files, so the old server can still start if it fails.
run_pg_upgrade() {
  free=$(df -Pk "$VOLUME" | awk 'NR == 2 { print $4 }')
  needed=$(($(du -sk "$OLD_PGDATA" | cut -f 1) * 11 / 10 + 65536))
  if [ "$free" -lt "$needed" ]; then
    needed_mib=$((needed / 1024)) free_mib=$((free / 1024))
    refuse upgrade-without-room
    exit 1
  fi
  chmod 700 "$OLD_PGDATA"
  options="-c unix_socket_directories=$memory -c listen_addresses= -c synchronous_standby_names="
  for name in shared_preload_libraries wal_level max_connections max_locks_per_transaction max_prepared_transactions \
    max_replication_slots max_wal_senders max_worker_processes; do
    options="$options -c $name='$("$@" -C "$name")'"
  done
  # pg_upgrade refuses data that need a recovery.
  rm -f "$OLD_PGDATA/postmaster.pid"
  pg_ctl start -s -t 86400 -o "$options"
  pg_ctl stop -s -t 86400
  # Both clusters must agree in these. Release 18 changed the default of checksums.
  initial="--wal-segsize=$(($(control_value 'Bytes per WAL segment') / 1048576))"
  if [ "$(control_value 'Data page checksum version')" != 0 ]; then
    initial="$initial --data-checksums"
  elif [ "$NEW_RELEASE" -ge 18 ]; then
    initial="$initial --no-data-checksums"
  fi
  old_identifier=$(control_value 'Database system identifier')
  PATH=${server%/*}:$path_of_image
  initdb -D "$kept/building" -U postgres --auth-host=reject --auth-local=peer $initial > /dev/null
  cp "$OLD_PGDATA/postgresql.auto.conf" "$kept/building"
  # backup.sh takes both identifiers for one history.
  echo "cdk8s_stateful.upgraded_from = '$old_identifier'" >> "$kept/building/postgresql.conf"
  cd "$kept" || exit
  pg_upgrade --old-bindir="$old_programs/bin" --new-bindir="${server%/*}" --username=postgres --socketdir="$memory" \
    --old-datadir="$OLD_PGDATA" --new-datadir="$kept/building" --old-options="$options" --new-options="$options"
  # This script would delete the folder that the new data are about to take.
  rm -f delete_old_cluster.sh
  # The new release may lack a setting that the manifest has.
  (PGDATA=$kept/building && "$@" -C port > /dev/null)
}

upgrade_primary() {
  if [ "$(release_in "$PGDATA")" != "$OLD_RELEASE" ]; then return; fi
  rm -rf "$kept/building"
  mkdir -p "$kept"
  if [ -e "$kept/back" ]; then
    refuse upgrade-taken-back
    return
  fi
  if [ -e "$(closed_file)" ] || [ -e "$PGDATA/recovery.signal" ]; then
    refuse upgrade-before-primary
    return
  fi
  echo "Upgrading from $OLD_RELEASE to $NEW_RELEASE. The log is $kept/log."
  # In the background, so that `set -e` acts within it, and SIGTERM is heard.
  trap stop TERM INT
  run_pg_upgrade "$@" > "$kept/log" 2>&1 & child=$!
  if wait "$child"; then
    mv "$kept/building" "$VOLUME/upgraded"
  else
    # pg_upgrade names files with the objects that it refuses, and with the errors of its programs.
    find "$kept/building/pg_upgrade_output.d" -name '*.txt' -exec cat {} + \
      -o -name '*.log' -exec grep -h -i -A 3 -e 'error:' -e 'fatal:' {} + >> "$kept/log" 2> /dev/null || true
    rm -rf "$kept/building"
  fi
  cat "$kept/log"
}

# Stops a standby whose primary has another release. Its container starts again, and `arrange` follows.
watch_primary() {
  while sleep 2; do
    theirs=$(release_of_primary)
    if [ -z "$theirs" ] || [ -e "$memory/behind" ] || [ "$theirs" = "$(release_in "$PGDATA")" ]; then continue; fi
    echo "$PRIMARY has release $theirs now. Starting again to follow it."
    pg_ctl stop -s -W -m fast || true
  done
}

# pg_upgrade carries no statistics over before 18, and from then on not all of them.
analyze() {
  until is_accepting -h "$socket"; do sleep 1; done
  if [ "$NEW_RELEASE" -ge 18 ]; then how=--analyze-only; else how=--analyze-in-stages; fi
  PGOPTIONS='-c synchronous_commit=local' vacuumdb -h "$socket" -U postgres --all "$how" && rm "$kept/analyze"
}

case $action in
  prepare)
    # The variable is only in init containers, and a standby needs the password now.
    sh "$here/passfile.sh"
    arrange
    if [ "$POD_NAME" = "$PRIMARY" ]; then
      PATH=$path_of_image
      . "$here/library.sh"
      upgrade_primary "$@"
      arrange
    fi
    ;;
  start)
    arrange
    PATH=$path_of_image
    . "$here/library.sh"
    if [ "$POD_NAME" != "$PRIMARY" ]; then
      if [ ! -e "$PGDATA/PG_VERSION" ]; then mkdir -p "${PGDATA%/*}" && touch "$memory/behind"; fi
      watch_primary &
    elif [ "$(release_in "$PGDATA")" = "$OLD_RELEASE" ]; then
      # The Job that waits for the upgrade reads this.
      set -- "$@" -c upgrade.failed=on
    elif [ -e "$kept/analyze" ]; then
      analyze &
    fi
    PATH=$path_of_image
    exec sh "$here/start.sh" "$@"
    ;;
  back)
    if [ "$POD_NAME" != "$PRIMARY" ] || [ ! -d "$kept/$OLD_RELEASE" ]; then
      echo "$POD_NAME is not a primary that has data from before an upgrade. Nothing was done." >&2
      exit 1
    fi
    touch "$kept/back"
    echo "$POD_NAME starts again with release $OLD_RELEASE. Later writes stay in $kept/$NEW_RELEASE."
    pg_ctl stop -s -W -m fast
    ;;
esac
