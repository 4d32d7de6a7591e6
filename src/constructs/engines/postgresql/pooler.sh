#!/bin/sh
# Runs PgBouncer, and makes it read a renewed certificate.
#
# Values: settings_file, users_file, certificate_file.

set -eu
trap 'exit 143' TERM INT
until [ -e "$users_file" ]; do sleep 1 & wait "$!"; done
pgbouncer "$settings_file" &
server=$!

# Go on until the Service sends no more clients. On SIGINT, PgBouncer lets running transactions end; on SIGTERM it would
# wait for clients that never disconnect. https://www.pgbouncer.org/usage.html#signals
trap 'sleep 5; kill -INT "$server"; wait "$server"; exit 0' TERM INT

certificate() { cksum "$certificate_file" 2> /dev/null || true; }
loaded=$(certificate)
while kill -0 "$server" 2> /dev/null; do
  if [ "$(certificate)" != "$loaded" ]; then
    loaded=$(certificate)
    kill -HUP "$server"
  fi
  sleep 2 & wait "$!"
done
wait "$server"
