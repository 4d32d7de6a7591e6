#!/bin/bash
# Runs in a pod of the ensemble: bash -s check | position
# Values: data, the data folder; port.
set -eo pipefail
#include ../shared/same-server.sh

field() { exec 3<> "/dev/tcp/127.0.0.1/$port"; printf srvr >&3; sed -n "s/^$1: //p" <&3 | grep .; }

check() {
  field Mode
  running=$(field 'Zookeeper version')
  require_same_server "$running"
  if ! grep -qx "dataDir=$data" /opt/bitnami/zookeeper/conf/zoo.cfg; then
    fail "The data are not in $data."
  fi
}

position() {
  for _ in $(seq 60); do
    if found=$(field Zxid); then echo $((found)); return; fi
    sleep 1
  done
  echo "$HOSTNAME has no leader." >&2
  exit 1
}

"$1"
