#!/bin/sh
# Starts a server without Sentinel: ordinal 0 is the primary, and the others follow it. Arguments: settings of the
# server.

. "$(dirname "$0")/library.sh"
#include member.sh
primary="$DATABASE-0.$SERVICE"

# Replicas mirror their primary, so an empty primary would erase their data.
if [ "$me" = "$primary" ]; then
  has_logged=
  while [ ! -e "$DATA/primary" ]; do
    holder=$(for each in $(other_hosts); do
      if send_command "$each" 6379 info | grep -qE '^(db[0-9]|loading:1)'; then echo "$each"; fi
    done | head -n 1)
    if [ -z "$holder" ]; then break; fi
    if [ -z "$has_logged" ]; then
      echo "The data of this server is lost, and $holder has it. Copy the files in $DATA of that pod to this one, with the file primary last. To start empty: kubectl exec $POD_NAME -- touch $DATA/primary" >&2
    fi
    has_logged=yes
    pause
  done
fi
if [ "$me" = "$primary" ]; then run_member '' "$@"; fi
# The address of the Service stays when the primary gets a new one, so no cache of DNS delays the replica.
run_member "replicaof $DATABASE-read-write 6379" "$@"
