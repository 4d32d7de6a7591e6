#!/bin/sh
# Forwards clients to the primary, whose address watch-primary.sh writes to a file. HAProxy starts anew for each address,
# which ends all connections: most drivers would stay with a former primary that answers READONLY.
#
# Variables: TLS_PORTS (OWN:OF_THE_SERVERS, if these take TLS at a second port). Values: folder, port.

set -u
trap 'exit 0' TERM INT USR1

configuration() {
  printf '%s\n' global 'maxconn 4000' 'nbthread 1' defaults 'mode tcp' 'option tcpka' 'timeout connect 2s' \
    'retries 0' 'timeout client 24d' 'timeout server 24d' 'listen primary' "bind :::$port v4v6" "server primary $primary"
  if [ -z "${TLS_PORTS:-}" ]; then return 0; fi
  # The address for no primary has a closed port.
  case $primary in *:1) target=$primary ;; *) target=${primary%:*}:${TLS_PORTS#*:} ;; esac
  printf '%s\n' 'listen tls' "bind :::${TLS_PORTS%:*} v4v6" "server primary $target"
}
read_primary() { read -r latest 2> /dev/null < "$folder/primary" || latest=127.0.0.1:1; }

read_primary
while true; do
  primary=$latest
  echo "Forwarding to $primary."
  configuration > "$folder/haproxy.cfg"
  haproxy -db -f "$folder/haproxy.cfg" &
  proxy=$!
  while [ "$latest" = "$primary" ]; do
    kill -0 "$proxy" || exit 1
    sleep 0.5 & wait "$!"
    read_primary
  done
  kill "$proxy"
  wait "$proxy"
done
