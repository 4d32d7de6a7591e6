#!/bin/bash
# Runs in a pod of the cluster: bash -s check | positions
# Values: data, the data folder; nodes, their number.
set -eo pipefail
#include ../shared/same-server.sh

if [ -e "$ELASTICSEARCH_PASSWORD_FILE" ]; then ELASTICSEARCH_PASSWORD=$(cat "$ELASTICSEARCH_PASSWORD_FILE"); fi
password=${ELASTICSEARCH_PASSWORD:-$PASSWORD}
#include ask.sh
has_primaries() { ask '_cluster/health?wait_for_status=yellow&timeout=5m' > /dev/null; }

check() {
  running=$(ask '_nodes/_local/_none?filter_path=nodes.*.version' | cut -d '"' -f 8)
  require_same_server "$running"
  if [ ! -e "$data/node.lock" ] && [ ! -e "$data/nodes/0/node.lock" ]; then
    fail "The data are not in $data."
  fi
  has_primaries
}

positions() {
  # A node can need a minute to find a master that has restarted. If one stays away, the comparison names it.
  ask "_cluster/health?wait_for_nodes=ge($nodes)&timeout=3m" > /dev/null || true
  has_primaries
  echo "cluster/$(ask '_cluster/state/version?filter_path=cluster_uuid' | cut -d '"' -f 4) 0"
  ask '_cat/nodes?h=name,node.role,id&full_id=true' | while read -r name roles id; do
    # A node without a claim gets a new id.
    case $roles in *[mdhwcfs]*) echo "node/$name/$roles/$id 0" ;; *) echo "node/$name/$roles 0" ;; esac
  done
  ask '_cat/indices?h=index,uuid&expand_wildcards=all' | while read -r index id; do echo "index/$index/$id 0"; done
  ask '_cat/shards?h=prirep,index,shard,seq_no.max' | while read -r kind index shard number; do
    if [ "$kind" = p ]; then echo "shard/$index/$shard ${number:--1}"; fi
  done
}

"$1"
