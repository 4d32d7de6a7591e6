#!/bin/sh
# Runs beside each server, and removes the members that a lower `replicas` has stopped. A pod that stops cannot tell
# that from a restart, and the kubelet no longer updates its files. So the servers that stay do it.
#
# The list of members reaches each pod at another time. Only a name that was in this pod's list and has left it is
# removed, never one that the list does not have yet. The file `listed` keeps those names through restarts.
#
# Variables: POD_NAME, SERVICE, SCHEME, and those of etcdctl.
# Values: shell_folder, data_folder, members_file, client_port, metrics_port.

#include busybox.sh
#include ../../scripts/library/save.sh
# PID 1 ignores SIGTERM unless it has a handler.
trap 'exit 0' TERM
cd "$data_folder" || exit
ask() { etcdctl --endpoints="$SCHEME://$POD_NAME.$SERVICE:$client_port" --dial-timeout=5s --command-timeout=10s "$@"; }
is_wanted() { echo "$wanted" | grep -qxF "$1"; }

remove() {
  if timeout 5 wget -Y off -qO /dev/null "http://$1.$SERVICE:$metrics_port/livez" 2> /dev/null; then return 1; fi
  members=$(ask member list) || return
  id=$(echo "$members" | grep -F "://$1.$SERVICE:" | cut -d , -f 1)
  [ -z "$id" ] || ask member remove "$id"
}

while true; do
  wanted=$(tr , '\n' < "$members_file" | cut -d = -f 1)
  # With `replicas: 0`, the list is empty, and all members stay.
  if is_wanted "$POD_NAME"; then
    before=$(cat listed 2> /dev/null) pending=
    for name in $before; do is_wanted "$name" || remove "$name" || pending="$pending $name"; done
    if [ "$wanted$pending" != "$before" ]; then echo "$wanted$pending" | save ./listed; fi
  fi
  sleep 5 &
  wait $!
done
