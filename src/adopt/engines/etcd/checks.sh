#!/bin/bash
# Checks a pod with Bitnami's image, and prints its status.
# Values: data, the data folder; port.
set -eo pipefail
#include ../shared/same-server.sh

if [ -f "$ETCD_ROOT_PASSWORD_FILE" ]; then ETCD_ROOT_PASSWORD=$(cat "$ETCD_ROOT_PASSWORD_FILE"); fi
if [ -n "$ETCD_ROOT_PASSWORD" ]; then export ETCDCTL_USER=root ETCDCTL_PASSWORD="$ETCD_ROOT_PASSWORD"; fi
check() {
  running=$(etcd --version | sed -n 's/^etcd Version: //p')
  require_same_server "$running"
  if [ ! -d "$data/member/wal" ]; then
    fail 'The data are not in the directory of the input.'
  fi
}
check
etcdctl "--endpoints=127.0.0.1:$port" endpoint status --write-out=fields < /dev/null
