#!/bin/sh
# Name: shared/node-zone.sh
# Reads the zone from the labels of the node, and writes it to a file. The token goes to curl on stdin, because
# arguments show in the process list.
#
# Variables: NODE_NAME, and those that the kubelet sets for the API server. Values: zone_file, zone_label, token_folder.

set -eu
#include ../../scripts/library/refuse.sh
host=$KUBERNETES_SERVICE_HOST
case $host in *:*) host="[$host]" ;; esac
node=$(printf 'Authorization: Bearer %s' "$(cat "$token_folder/token")" | curl --silent --show-error --fail --max-time 30 \
  --noproxy '*' --cacert "$token_folder/ca.crt" --header @- \
  "https://$host:$KUBERNETES_SERVICE_PORT/api/v1/nodes/$NODE_NAME?pretty=true") || {
  refuse node-not-read
  exit 1
}
zone=$(printf '%s\n' "$node" | sed -n '/^    "labels": {/,/^    }/ s,^ *"'"$zone_label"'": "\([^"]*\)".*,\1,p')
if [ -z "$zone" ]; then
  refuse node-without-zone
  exit 1
fi
echo "$zone" > "$zone_file"
echo "The node $NODE_NAME is in the zone $zone."
