#!/bin/bash
# Starts a member of the ensemble. Its id is its ordinal plus one, because ids begin with 1. It then runs the entry
# point of the official image, which writes the configuration from the ZOO_ variables at every start.
#
# Variables: POD_NAME, ZOO_SERVERS, ZOO_CFG_EXTRA, ZOO_DATA_DIR, ZOO_DATA_LOG_DIR, and with encryption CERTIFICATES and
# KEYSTORE. Values: empty_port, restore_flag.

set -eu
umask 077
#include ../../scripts/library/refuse.sh
#include ../../toolkit/bootstrap/may-found.sh
#include ../../toolkit/bootstrap/refuse-other-data.sh
#include ../../toolkit/bootstrap/empty-voter.sh
#include ../../toolkit/server/own-name.sh
#include ../../scripts/library/save.sh
#include ../../toolkit/server/supervise.sh
#include ../../toolkit/tls/watch-certificates.sh
#include ../../toolkit/tls/write-keystore.sh
ordinal="${POD_NAME##*-}"
export ZOO_MY_ID=$((ordinal + 1))

data=$ZOO_DATA_DIR log=${ZOO_DATA_LOG_DIR:-/datalog}
for setting in ${ZOO_CFG_EXTRA:-}; do
  case $setting in dataDir=*) data=${setting#*=} ;; dataLogDir=*) log=${setting#*=} ;; esac
done
# Bitnami's image keeps its data in the directory `data` of the volume.
any_exists "$data/version-2" "$ZOO_DATA_DIR/ensemble-size" || refuse_other_data "$ZOO_DATA_DIR" 'version-2/snapshot.*'

# While the ensemble grows, servers with the old and with the new member list could each form a majority.
set -- $ZOO_SERVERS
known="$ZOO_DATA_DIR/ensemble-size"
if [ -s "$known" ] && [ "$(cat "$known")" -lt $# ]; then
  known_size=$(cat "$known") size=$#
  refuse zookeeper-grown
  exit 1
fi
grep -qsx $# "$known" || echo $# | save "$known"

# The entry point writes this file only if it is missing, and a power cut can leave it empty.
echo "$ZOO_MY_ID" > "$ZOO_DATA_DIR/myid"
# A power cut can undo the renaming of currentEpoch.tmp. The server then reads that file.
has_data() {
  grep -qs '^[1-9]' "$data/version-2/currentEpoch" "$data/version-2/currentEpoch.tmp" || ls "$data"/version-2/snapshot.[1-9a-f]* > /dev/null 2>&1
}
if has_data && [ ! -d "$log/version-2" ] && [ ! -e "$log/initialize" ]; then
  refuse zookeeper-log-lost
  exit 1
fi

# The server does not sync its first snapshot, and refuses to start if a power cut left it empty. That snapshot has no
# nodes, and as long as it exists, no part of the log has been purged.
if has_data && [ -e "$data/version-2/snapshot.0" ] && [ ! -s "$data/version-2/snapshot.0" ]; then
  export ZOO_CFG_EXTRA="snapshot.trust.empty=true ${ZOO_CFG_EXTRA:-}"
fi

#include ensemble.sh
if [ -n "$others" ] && has_data; then
  trap 'exit 143' TERM
  await_own_name "$(printf '%s\n' "$@" | sed -n "s/^server.$ZOO_MY_ID=\([^:]*\).*/\1/p")"
fi
# A founder that never got data has acknowledged no write, so its vote is safe.
founder=$data/version-2/founder
if [ -e "$founder" ] && ! has_data; then touch "$log/initialize"; fi
# A single server has no epoch, and at first only the snapshot 0.
if [ -z "$others" ] && [ ! -d "$data/version-2" ]; then may_found || exit 1; fi
is_founder=yes
if [ -n "$others" ] && ! has_data; then
  touch /tmp/waiting
  announce_empty() {
    until has_data; do echo "empty $POD_NAME" | timeout 2 nc -l "$POD_NAME" "$empty_port" > /dev/null || sleep 0.1; done 2> /dev/null
  }
  await_other_voters "$log/initialize"
fi
# The ConfigMap has this file only with a backup to restore.
if [ "$is_founder" = yes ] && [ -e "$restore_flag" ] && [ ! -e "$log/initialize" ] && ! has_data; then
  touch /tmp/waiting
  trap 'exit 143' TERM
  bash "$(dirname "$0")/receive.sh" "$data" "$log" & wait "$!"
fi
rm -f /tmp/waiting
if [ -n "$others" ] && ! has_data; then
  # Without this file, the server does not vote until a leader has sent it the data: "Enabling db existence validation"
  # in the administrator's guide.
  if [ "$is_founder" = yes ]; then mkdir -p "$data/version-2"; touch "$founder" "$log/initialize"; sync "$founder"; fi
  # A server that has waited in that way has the epoch -1, with which a founder refuses to start: QuorumPeer.java
  for file in "$data"/version-2/*Epoch; do if grep -qsx -e -1 "$file"; then rm "$file"; fi; done
  export ZOO_CFG_EXTRA="db.autocreate=false ${ZOO_CFG_EXTRA:-}"
fi

# The server watches this file, and reads ca.crt again with it.
reload_certificates() { write_keystore "$KEYSTORE"; }
watch_certificates reload_certificates
if [ -n "${KEYSTORE:-}" ]; then write_keystore "$KEYSTORE"; fi

#include ../../toolkit/server/java-names.sh
export JAVA_TOOL_OPTIONS="$java_names ${JAVA_TOOL_OPTIONS:-}"
#include writable-configuration.sh
supervise /docker-entrypoint.sh zkServer.sh start-foreground
