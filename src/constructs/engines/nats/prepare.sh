#!/bin/sh
# Completes the configuration with values that only the pod knows: prepare.sh TEMPLATE RESULT.
#
# Without `max_file_store`, a server takes 75% of the space that is free at its start as its limit, and leads no stream
# if it has stored more (server/disk_avail.go, server/raft.go:outOfResources). Without `authorization`, the cluster port
# accepts any server, with the accounts that it claims to have (server/auth.go:isRouterAuthorized).
#
# Variables: DATA, ROUTES (URLs with commas between them), SYSTEM_PASSWORD, and optionally ROUTE_PASSWORD. Values:
# accounts_file, client_port, file_store_line, routes_line.

set -eu
umask 077
#include ../../toolkit/bootstrap/join-or-found.sh
#include ../../toolkit/bootstrap/refuse-other-data.sh
# Streams of another server are in another directory, or in accounts that this server lacks. The user's configuration,
# whose lines have a colon, can replace the directory or the system account.
own_store=$DATA/jetstream/jetstream
if ! grep -qE '^(accounts|cluster): ' "$1"; then own_store=$own_store/SYSTEM; fi
if [ ! -d "$own_store" ] && ! grep -qE '^(jetstream|store_?dir): ' "$1"; then
  refuse_other_data "$DATA" 'jetstream/*/streams/*/meta.inf'
fi

# A server greets each client. The proxy of a mesh would accept the connection without a server, too.
is_cluster_ready() { sleep 1 | timeout 3 nc "$(hostname | sed 's/[0-9]*$/client/')" "$client_port" | grep -q ^INFO; }
join_or_found "$DATA" is_cluster_ready

# Read the size from the file system: the claim may have grown. The rest is for the logs of Raft.
kibibytes=$(df -Pk "$DATA" | awk 'NR == 2 { print $2 }')
# A route has its password in a URL, which cannot contain every character.
password=$(printf %s "${ROUTE_PASSWORD:-$SYSTEM_PASSWORD}" | sha256sum | cut -c 1-64)
while IFS= read -r line; do
  case $line in
    *"$file_store_line") echo "  max_file_store: $((kibibytes / 10 * 9 * 1024))" ;;
    *"$routes_line")
      echo "  authorization { user: route, password: '$password' }"
      echo '  routes: ['
      for route in $(echo "$ROUTES" | tr , ' '); do echo "    'nats://route:$password@${route#nats://}'"; done
      echo '  ]' ;;
    *) printf '%s\n' "$line" ;;
  esac
done < "$1" > "$2"
# start.sh fills this file. An image without a shell cannot run that script.
echo '# No accounts yet.' > "$accounts_file"
