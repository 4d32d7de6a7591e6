#!/bin/bash
# Waits until a server that has started is in sync for all of its partitions that have a leader. Its port opens long
# before that, and if the next server stopped then, producers would have to wait for `min.insync.replicas`.

#include tools.sh
#include ../../toolkit/server/own-name.sh
server=$POD_HOST
until (: < /dev/tcp/127.0.0.1/9092) 2> /dev/null; do sleep 1; done
# The tools need this name, too: without it they fail at once, and the server would skip its check.
await_own_name "$server"
if earlier=$(cat /var/lib/kafka/data/reassigned/* 2> /dev/null); then
  earlier=${earlier//$'\n'/,}
  reassign "$earlier" || reassign "$earlier" || echo "Cannot give this server its partitions back. Use kafka-reassign-partitions.sh with: $earlier" >&2
  rm -r /var/lib/kafka/data/reassigned
fi
while describe --under-replicated-partitions; do
  behind=$(scan_partitions 'field("Leader") ~ /^[0-9]/ && lists("Replicas") && !lists("Isr") && !lists("Adding Replicas") { count++ } END { print count + 0 }')
  if [ "$behind" = 0 ]; then break; fi
  echo "This server is not ready: it is behind in $behind partitions."
  sleep 10
done
rm /tmp/behind
