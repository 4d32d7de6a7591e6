#!/bin/sh
# Takes a database with failover to the next major release, and back. The store of Patroni says which release the
# database has, and each container moves its folders accordingly when it starts. upgrade.py changes the store.
#
#   upgrade.sh set-up ARGUMENT...  runs `member.py prepare`, in an init container
#   upgrade.sh start COMMAND...    starts Patroni. The command is that of a server with its settings
#   upgrade.sh build COMMAND...    stops the primary, and upgrades a copy of its data
#   upgrade.sh back                typed in any pod: returns to the data from before the upgrade
#
# Values: old_programs.

#include pg-upgrade.sh
action=$1
shift

# Sets `release`, and chooses its folder and programs. An interruption at any point is finished by the next call.
arrange() {
  release=$(PATH=$path_of_image python3 "$here/upgrade.py" release)
  case $release in
    upgraded) use_upgraded_data; release=$NEW_RELEASE ;;
    "$NEW_RELEASE") set_aside "$OLD_PGDATA" "$OLD_RELEASE" ;;
    "$OLD_RELEASE") return_to_old_data ;;
    *)
      other_release=$release other='the other pods'
      refuse postgresql-other-release
      exit 1
      ;;
  esac
  export PGDATA="$NEW_PGDATA" PATH="$path_of_image"
  if [ "$release" = "$OLD_RELEASE" ]; then PGDATA=$OLD_PGDATA PATH=$old_programs/bin:$PATH; fi
}

case $action in
  set-up)
    arrange
    exec python3 "$here/member.py" prepare "$@"
    ;;
  start)
    arrange
    # Patroni itself leaves out the settings that a release does not know.
    libraries=$(printf '%s\n' "$@" | sed -n 's/^shared_preload_libraries=//p')
    if [ "$release" = "$OLD_RELEASE" ]; then libraries=$(old_libraries "$libraries"); fi
    python3 "$here/upgrade.py" configure "$libraries"
    PATH=$path_of_image python3 "$here/upgrade.py" watch "$release" "$$" "$@" &
    if [ -e "$kept/analyze" ] && [ "$release" = "$NEW_RELEASE" ]; then analyze & fi
    # The output of pg_upgrade went to the log of an earlier container.
    if [ -e "$kept/update_extensions.sql" ] && [ "$release" = "$NEW_RELEASE" ]; then
      echo "The upgrade has left extensions at their old versions. Run $kept/update_extensions.sql on the primary."
    fi
    exec sh "$here/patroni.sh"
    ;;
  build)
    pg_ctl stop -s -t 86400 -m fast
    build_upgrade "$@"
    [ -d "$VOLUME/upgraded" ]
    # member.py takes a folder without this file for one that has never had Patroni.
    cp "$OLD_PGDATA/patroni.dynamic.json" "$VOLUME/upgraded"
    sync -f "$VOLUME"
    ;;
  back) exec python3 "$here/upgrade.py" back ;;
esac
