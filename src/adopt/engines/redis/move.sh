#!/bin/sh
# Checks that the new server loads all keys of the first claim, names the primary, and gives the files to the new user.
# Runs as root, with the claim at /volume.
# Values: settings, the lines that decide which files the server loads; primary_host; has_sentinel; owner, as
# USER:GROUP.
# Variables: ORDINAL, that of the claim.
set -eu
#include count-keys.sh

cd /volume
if [ -e keys-when-stopped ] && [ "$ORDINAL" = 0 ]; then
  ask() { "$(command -v valkey-cli || command -v redis-cli)" -s /tmp/socket --raw "$@"; }
  printf '%s\n' "$settings" 'dir /volume' 'port 0' 'unixsocket /tmp/socket' 'loglevel warning' > /tmp/server.conf
  "$(command -v valkey-server || command -v redis-server)" /tmp/server.conf --save '' &
  until [ "$(ask ping 2> /dev/null)" = PONG ]; do kill -0 "$!"; sleep 0.2; done
  ask info keyspace | count_keys > /tmp/keys
  kill "$!"
  wait
  if [ "$(cat /tmp/keys)" != "$(cat keys-when-stopped)" ]; then
    echo "The new server loads these keys: $(cat /tmp/keys). The old one had: $(cat keys-when-stopped). Roll back." >&2
    exit 1
  fi
  echo "The new server loads as many keys without an expiry time as the old one had: $(xargs < /tmp/keys)"
elif [ "$ORDINAL" = 0 ]; then
  echo 'The keys were not counted now: either that is done, or no server was ready when the StatefulSet was deleted.'
fi
#include remove-state.sh
echo "$primary_host" > primary
if [ "$has_sentinel" = false ]; then
  # Replicas may have claims from before a rollback. With this note, the primary counts as newer, and they set their
  # files aside and follow it. See constructs/engines/valkey/history.sh.
  now=$(date +%s)
  echo "0 $now 1-$now" > history
fi
chown -R "$owner" .
sync -f .
