# The steps of an upgrade on one volume.
#
# The folder `kept` of the volume has the data of the other release, by its number, and pg_upgrade's notes. Nothing
# deletes them. `upgraded` is a finished result that has not replaced the old data yet.
#
# Variables: VOLUME, NEW_RELEASE, and those of upgrade-library.sh. Values: old_programs.
# Also uses the variables NEW_PGDATA, OLD_PGDATA, OLD_RELEASE, here, memory, own_session, server and socket.

path_of_image=${PATH##*"$old_programs/bin:"}
PATH=$path_of_image
. "$(dirname "$0")/library.sh"
#include ../../../scripts/library/refuse.sh
#include ../server/create-cluster.sh
#include ../server/lift-limits.sh
kept=$VOLUME/kept

# Chooses the programs anew, after the folders have moved.
follow_data() {
  PATH=$path_of_image
  . "$here/library.sh"
}

move_to() { mkdir -p "${2%/*}" && mv "$1" "$2"; }

return_to_old_data() {
  set_aside "$NEW_PGDATA" "$NEW_RELEASE"
  if [ -d "$kept/$OLD_RELEASE" ] && [ ! -e "$OLD_PGDATA" ]; then move_to "$kept/$OLD_RELEASE" "$OLD_PGDATA"; fi
}

use_upgraded_data() {
  set_aside "$OLD_PGDATA" "$OLD_RELEASE"
  touch "$kept/analyze"
  move_to "$VOLUME/upgraded" "$NEW_PGDATA"
}

# old_libraries LIST prints that value of shared_preload_libraries without the libraries that the old image lacks.
old_libraries() {
  found=
  for library in $(echo "$1" | tr ',"' '  '); do
    name=${library##*/}
    if [ -e "$old_programs/modules/${name%.so}.so" ] || [ -e "$library" ]; then found=${found:+$found,}$library; fi
  done
  echo "$found"
}

# with_old_settings COMMAND... runs it without each `-c NAME=VALUE` that the old release refuses.
with_old_settings() {
  previous=
  for argument; do
    shift
    case $previous,$argument in
      *,-c) ;;
      -c,shared_preload_libraries=*) set -- "$@" -c "${argument%%=*}=$(old_libraries "${argument#*=}")" ;;
      -c,*)
        if postgres -C port -c "$argument" > /dev/null; then
          set -- "$@" -c "$argument"
        else
          echo "Release $OLD_RELEASE runs without the setting ${argument%%=*}." >&2
        fi
        ;;
      *) set -- "$@" "$argument" ;;
    esac
    previous=$argument
  done
  "$@"
}

# print_options COMMAND... prints the options of a server that has no clients, with the settings that its data need.
print_options() {
  printf %s "-c unix_socket_directories=$memory -c listen_addresses= -c synchronous_standby_names="
  for name in shared_preload_libraries wal_level max_connections max_locks_per_transaction max_prepared_transactions \
    max_replication_slots max_wal_senders max_worker_processes; do
    value=$("$@" -C "$name") || return
    printf %s " -c $name='$value'"
  done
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
  old_options=$(with_old_settings print_options "$@")
  # pg_upgrade refuses data that need a recovery.
  rm -f "$OLD_PGDATA/postmaster.pid"
  pg_ctl start -s -t 86400 -o "$old_options"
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
  create_cluster "$kept/building" --auth-host=reject --auth-local=peer $initial
  cp "$OLD_PGDATA/postgresql.auto.conf" "$kept/building"
  # backup.sh takes both identifiers for one history.
  echo "cdk8s_stateful.upgraded_from = '$old_identifier'" >> "$kept/building/postgresql.conf"
  # This also fails if the new release lacks a setting that the manifest has.
  new_options=$(PGDATA=$kept/building && print_options "$@")
  cd "$kept" || exit
  # Both servers read settings of the user.
  export PGOPTIONS="$own_session -c idle_session_timeout=0"
  if [ "$OLD_RELEASE" -ge 17 ]; then PGOPTIONS="$PGOPTIONS -c transaction_timeout=0"; fi
  pg_upgrade --old-bindir="$old_programs/bin" --new-bindir="${server%/*}" --username=postgres --socketdir="$memory" \
    --old-datadir="$OLD_PGDATA" --new-datadir="$kept/building" \
    --old-options="$old_options" --new-options="$new_options"
  # This script would delete the folder that the new data are about to take.
  rm -f delete_old_cluster.sh
}

# build_upgrade COMMAND... leaves the folder `upgraded` if it succeeds.
build_upgrade() {
  rm -rf "$kept/building" "$VOLUME/upgraded"
  mkdir -p "$kept"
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

# pg_upgrade carries no statistics over before 18, and from then on not all of them.
analyze() (
  until [ "$(sql -h "$socket" -U postgres -c 'SELECT pg_is_in_recovery()' 2> /dev/null)" = f ]; do sleep 1; done
  if [ "$NEW_RELEASE" -ge 18 ]; then how=--analyze-only; else how=--analyze-in-stages; fi
  PGOPTIONS="$own_session -c synchronous_commit=local"
  lift_limits -h "$socket" -U postgres
  vacuumdb -h "$socket" -U postgres --all "$how" && rm "$kept/analyze"
)
