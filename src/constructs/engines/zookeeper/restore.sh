#!/bin/bash
# Sends a file of backup.sh to each server that waits for one, until the ensemble has a leader. Servers wait only if all
# of them are empty. It may run again.
#
# Variables: NAME, FOLDER, FILE, HOSTS, INITIAL_DATA (if FOLDER may end with the pod), and CERTIFICATES with
# encryption. Values: server_port, election_port, restore_port.

set -eu
#include ../../toolkit/dumps/require-backup.sh
require_backup
if ! names=$(tar -tzf "$FOLDER/$FILE") || ! grep -qx version-2/currentEpoch <<< "$names"; then
  refuse backup-damaged
  exit 1
fi
#include ../../scripts/library/is-open.sh
send() {
  if [ -z "${CERTIFICATES:-}" ]; then
    nc -N -w 60 "$1" "$restore_port"
  else
    timeout 900 openssl s_client -quiet -no_ign_eof -nocommands -connect "$1:$restore_port" -verify_return_error \
      -cert "$CERTIFICATES/tls.crt" -cert_chain "$CERTIFICATES/tls.crt" -key "$CERTIFICATES/tls.key" -CAfile "$CERTIFICATES/ca.crt"
  fi < "$FOLDER/$FILE" > /dev/null 2>&1
}

record="$FOLDER/.restored-to-$NAME"
sent=no
echo "Waiting for $HOSTS."
while :; do
  have_started=yes have_leader=no
  for host in $HOSTS; do
    if is_open "$host" "$server_port"; then have_leader=yes; fi
    if is_open "$host" "$election_port"; then continue; fi
    have_started=no
    if send "$host"; then echo "$FILE" > "$record"; sent=yes; fi
  done
  if [ "$have_started$have_leader" = yesyes ]; then break; fi
  sleep 2
done

if [ "$sent" = yes ]; then
  echo "Restored $FILE."
elif [ -n "${INITIAL_DATA:-}" ]; then
  echo "$NAME has data, so initialData has no effect."
elif restored=$(cat "$record" 2> /dev/null) && is_wanted "$restored"; then
  echo "$restored is restored already."
else
  refuse restore-target-has-data
  exit 1
fi
