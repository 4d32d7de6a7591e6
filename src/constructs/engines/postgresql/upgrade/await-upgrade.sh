#!/bin/sh
# Ends when the primary has the new release, and fails if its upgrade has failed.
#
# Variables: NAME, NEW_RELEASE, and those of libpq.

set -eu
#include ../../../scripts/library/refuse.sh
#include ../server/own-session.sh
PGPASSWORD=$(printf %s "$PGPASSWORD")
export PGDATABASE=postgres PGCONNECT_TIMEOUT=5 PGOPTIONS="$own_session"
echo "Waiting until $PGHOST has release $NEW_RELEASE."
query="SELECT current_setting('server_version_num')::int / 10000, current_setting('upgrade.failed', true)"
while true; do
  answer=$(psql -X -A -t -w -c "$query" 2> /dev/null || true)
  case $answer in
    "$NEW_RELEASE|"*) echo 'It has.'; exit 0 ;;
    *'|on')
      refuse upgrade-failed
      exit 1
      ;;
    *'|'?*)
      upgrader=${answer#*|}
      refuse failover-upgrade-failed
      exit 1
      ;;
  esac
  sleep 3 & wait "$!"
done
