#!/bin/bash
# Joins the ensemble as an observer, which gets a snapshot from the leader and never votes, and writes the files of that
# observer to a new backup. The AdminServer has a command for snapshots, too, but it gives them to everybody.
#
# Variables: NAME, FOLDER, KEEP, those of the image's entry point, and with encryption CERTIFICATES and KEYSTORE.
# Values: server_port, election_port.

set -eu
umask 077
#include ../../toolkit/tls/write-keystore.sh
#include ../../toolkit/dumps/backup-files.sh
#include ../../toolkit/dumps/new-mark.sh
# Not in the claim, which may be full until the history is known. Releases before 1.3.0 had it there.
work=$(mktemp -d)
rm -rf "$FOLDER/.unfinished-observer-of-$NAME"
# Of two servers, the one with the higher id opens the connection, and nobody could reach this pod.
export ZOO_MY_ID=255 ZOO_DATA_DIR=$work ZOO_DATA_LOG_DIR=$work
export ZOO_SERVERS="$ZOO_SERVERS server.$ZOO_MY_ID=127.0.0.1:$server_port:$election_port:observer;127.0.0.1:2181"
if [ -n "${KEYSTORE:-}" ]; then write_keystore "$KEYSTORE"; fi
#include writable-configuration.sh
/docker-entrypoint.sh zkServer.sh start-foreground > /tmp/log 2>&1 &
observer=$!
trap 'kill "$observer" 2> /dev/null || true; rm -rf "$work"' EXIT

until printf srvr | nc -w 2 127.0.0.1 2181 | grep -q '^Mode: observer'; do
  if [ "$SECONDS" -gt 900 ] || ! kill -0 "$observer" 2> /dev/null; then
    tail -n 30 /tmp/log >&2
    echo "Got no snapshot from $NAME. Check that it has a leader, and that this pod may reach the ports $server_port and $election_port." >&2
    exit 1
  fi
  sleep 1
done
# An ensemble has no identifier, so the first backup writes one.
node=/zookeeper/cdk8s-stateful
client() { timeout 120 zkCli.sh -server 127.0.0.1:2181 "$@" 2> /dev/null; }
read_mark() { client get "$node" | grep '^history_'; }
history=$(read_mark || { client create "$node" "$(new_mark)" > /dev/null; read_mark; }) || true
kill "$observer"
wait "$observer" || true

begin_backup .tar.gz
tar -czf "$new" -C "$work" version-2
finish_backup
