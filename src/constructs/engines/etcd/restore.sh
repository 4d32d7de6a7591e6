#!/bin/sh
# Sends a snapshot to servers that wait in receive.sh, if all of them do. It may run again.
#
# Variables: NAME, FOLDER, FILE, MEMBERS, SCHEME, INITIAL_DATA (if FOLDER may end with the pod), and those of etcdctl.
# Values: shell_folder, inbox_port.

set -eu
export PATH="$shell_folder:$PATH"
#include ../../toolkit/dumps/require-backup.sh
require_backup
backup="$FOLDER/$FILE" sent="$FOLDER/.restored-to-$NAME"
# A snapshot ends with its checksum.
if [ "$(head -c -32 "$backup" | sha256sum | cut -c 1-64)" != "$(tail -c 32 "$backup" | od -An -v -tx1 | tr -d ' \n')" ]; then
  refuse backup-damaged
  exit 1
fi
#include peers.sh
etcdctl_inbox() { to=$1; shift; etcdctl --endpoints="$SCHEME://$to:$inbox_port" "$@"; }
serves() { fetch "$@" > /dev/null; }
refuse_data() {
  refuse restore-target-has-data
  exit 1
}

waiting='' started=
for url in $urls; do
  host=$(host_of "$url")
  echo "Waiting for $host."
  while true; do
    if serves "$host" livez; then started=yes; break; fi
    if etcdctl_inbox "$host" --command-timeout=2s get parts > /dev/null 2>&1; then waiting="$waiting $host"; break; fi
    sleep 1
  done
done

if [ -z "$started" ]; then
  echo "Restoring $FILE."
  parts=$((($(wc -c < "$backup") + 1048575) / 1048576))
  for host in $waiting; do
    for part in $(seq "$parts"); do
      dd if="$backup" bs=1048576 skip=$((part - 1)) count=1 2> /dev/null | etcdctl_inbox "$host" --command-timeout=1m put "$part" > /dev/null
    done
    etcdctl_inbox "$host" put parts "$parts" > /dev/null
  done
  echo "$FILE" > "$sent"
elif [ -n "${INITIAL_DATA:-}" ]; then
  if [ -z "$waiting" ]; then echo "$NAME has data, so initialData has no effect."; exit 0; fi
elif ! restored=$(cat "$sent" 2> /dev/null) || ! is_wanted "$restored"; then
  refuse_data
elif [ -z "$waiting" ]; then
  echo "$restored is restored already."
  exit 0
fi

# A server without the file has lost its volume since. With old data, it would take back its votes.
for host in $waiting; do
  parts=$(etcdctl_inbox "$host" get --print-value-only parts)
  if [ -z "$parts" ]; then refuse_data; fi
done
for host in $waiting; do etcdctl_inbox "$host" put go yes > /dev/null; done
for url in $urls; do until serves "$(host_of "$url")" readyz; do sleep 1; done; done
echo "Restored $FILE."
