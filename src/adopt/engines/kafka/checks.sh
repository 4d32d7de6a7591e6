#!/bin/bash
# Runs in a pod of the cluster: bash -s check | positions
# Values: data, the data folder; properties, the path of server.properties.
set -eo pipefail
#include ../shared/same-server.sh

settings() { awk -F = '/^[a-z]/ { last[$1] = $0 } END { for (key in last) print last[key] }' "$properties"; }

check() {
  running=$(ls /opt/bitnami/kafka/libs | sed -n 's/^kafka-clients-//p')
  require_same_server "$running"
  if [ "$(settings | sed -nE 's/^(metadata\.)?log\.dirs?=//p' | sort -u)" != "$data" ]; then
    fail "Not all data are in $data."
  fi
}

# Reads only files, so it needs no login. A server writes its high watermarks every five seconds.
positions() {
  cd "$data"
  echo "settings/$(settings | LC_ALL=C sort | md5sum | cut -c 1-6) 0"
  grep -E '^(cluster|node)\.id=' meta.properties | sed 's/$/ 0/'
  if [ ! -e replication-offset-checkpoint ]; then return; fi
  tail -n +3 replication-offset-checkpoint | while read -r topic partition offset; do
    echo "$topic-$partition/$(sed -n 's/^topic_id: //p' "$topic-$partition/partition.metadata") $offset"
  done
}

"$1"
