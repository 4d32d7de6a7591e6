#!/bin/sh
# Shuts down each server once its pod terminates, and so is not restarted. The hooks of the chart would wait 20 seconds
# for a failover that no longer comes.
# Values: pods, sentinel_port.
set -eu
#include servers.sh

for each in $pods; do
  until state=$(k get pod "$each" --ignore-not-found -o 'jsonpath=at {.metadata.deletionTimestamp}') &&
    [ "$state" != 'at ' ]; do sleep 1; done
  if [ -n "$state" ]; then
    { at "$each" "$sentinel_port" 26379 shutdown; ask "$each" shutdown; } > /dev/null 2>&1 &
  fi
done
wait
