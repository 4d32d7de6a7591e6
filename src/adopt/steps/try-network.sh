#!/bin/bash
# Tries to reach the old primary from a pod with the labels of the new servers.
# Variables: HOST, PORT.
for _ in 1 2 3 4 5; do
  if timeout 5 bash -c ': < "/dev/tcp/$HOST/$PORT"'; then echo "New servers can reach $HOST."; exit; fi
  sleep 2
done
echo "A pod with the labels of the new servers cannot reach $HOST at port $PORT. Allow that first." >&2
exit 1
