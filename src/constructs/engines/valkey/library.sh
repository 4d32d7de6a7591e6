#!/bin/sh
# Functions for the other scripts of a server that can have replicas.
#
# Variables: POD_NAME, SERVICE, DATABASE (prefix of pod names), DATA (mount path of the claim), and those of common.sh.
#
# start.sh describes the states and the files of a server. Values: replicas_file.

#include common.sh
#include peers.sh
#include ../../scripts/library/refuse.sh

here=$(dirname "$0")
me="$POD_NAME.$SERVICE"
# The name by which Sentinel knows the primary.
primary_name=${PRIMARY_NAME:-$DATABASE}
replicas=$(cat "$replicas_file")
# See waiting-server.sh. The answer names its sender, because DNS may lead to another pod.
waiting_port=26380
is_waiting() { send_command "$1" "$waiting_port" config get replica-announce-ip | grep -qxF "$1"; }
is_serving() { send_command 127.0.0.1 6379 info replication | grep -qxE 'role:master|master_link_status:up'; }
# replication FIELD prints a value of the server in this pod.
replication() { send_command 127.0.0.1 6379 info replication | sed -n "s/^$1://p"; }
first_epoch() { cat "$DATA/first-epoch" 2> /dev/null || echo 0; }
# See toolkit/bootstrap/fixed-primary.sh.
closed=$DATA/closed
memory=/dev/shm
# See fence.sh: an administrator confirms the primary, and it has waited too long for the Sentinels.
consent=$memory/confirmed
unconfirmed=$memory/unconfirmed

# sentinel COMMAND ARGUMENT... asks the Sentinel of this pod about the primary.
sentinel() { verb=$1; shift; send_command 127.0.0.1 26379 sentinel "$verb" "$primary_name" "$@"; }

other_hosts() {
  ordinal=0
  while [ "$ordinal" -lt "$(cat "$replicas_file")" ]; do
    if [ "$DATABASE-$ordinal" != "$POD_NAME" ]; then echo "$DATABASE-$ordinal.$SERVICE"; fi
    ordinal=$((ordinal + 1))
  done
}

# PID 1 ignores SIGTERM unless it has a handler, and a shell runs the handler only during `wait`.
trap 'exit 143' TERM INT
pause() { sleep 1 & wait "$!"; }
