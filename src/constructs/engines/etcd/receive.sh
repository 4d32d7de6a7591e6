#!/bin/sh
# Gives a new server the data of a backup, before its first start. The claim with the backups may be on another node, so
# the restore Job sends the file, to a temporary etcd: the only program at hand that checks certificates. The file is in
# the keys 1 to `parts`, and the key `go` says that all servers have it.
#
# Variables: STATE, MEMBERS, FOUNDING_NAME, POD_NAME, URL (its peer URL), SCHEME. Arguments: options for encryption.
# Values: shell_folder, inbox_port.

set -eu
#include busybox.sh
#include ../../scripts/library/refuse.sh
#include data.sh
if has_data || [ "$STATE" != new ]; then exit 0; fi
get() { etcdctl --endpoints=http://127.0.0.1:2377 --command-timeout=1m get --print-value-only "$1"; }

if [ ! -e received.db ]; then
  echo 'This server is new, and waits for the restore Job. If the cluster exists, write isFormed: true, and delete this pod.'
  etcd --data-dir=inbox --log-level=error --quota-backend-bytes=1000000000000 \
    --snapshot-count=50 --snapshot-catchup-entries=1 --max-wals=1 \
    --listen-client-urls="$SCHEME://0.0.0.0:$inbox_port,http://127.0.0.1:2377" --advertise-client-urls=http://127.0.0.1:2377 \
    --listen-peer-urls=http://127.0.0.1:2380 "$@" &
  inbox=$!
  until [ -n "$(get go 2> /dev/null)" ]; do kill -0 "$inbox"; sleep 1; done
  parts=$(get parts)
  : > received.part
  for part in $(seq "$parts"); do
    get "$part" > part
    # etcdctl ends a value with a new line.
    head -c -1 part >> received.part
  done
  sync received.part
  mv received.part received.db
  kill "$inbox"
  wait "$inbox" || true
fi

rm -rf inbox part restoring
# Continue above any revision that the old cluster may have issued since the backup, and make watchers list again:
# https://etcd.io/docs/v3.6/op-guide/recovery/
etcdutl snapshot restore received.db --data-dir=restoring --bump-revision=1000000000 --mark-compacted \
  --name="$POD_NAME" --initial-advertise-peer-urls="$URL" --initial-cluster="$MEMBERS" --initial-cluster-token="$FOUNDING_NAME"
rm -rf data
mv restoring data
sync .
rm received.db
