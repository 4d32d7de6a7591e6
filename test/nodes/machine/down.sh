#!/usr/bin/env bash
# Ends what up.sh has started, and removes its cgroups, volumes and logs.
# shellcheck source=test/nodes/machine/lib.sh
. "$(dirname "$0")/lib.sh"
if [ -e "$run/pid" ]; then
  read -r pid namespace <"$run/pid"
  # With process 1, the kernel ends all processes of the cluster, and so its mounts and its network.
  if [ "$(readlink "/proc/$pid/ns/pid")" = "$namespace" ]; then
    kill -KILL "$pid"
    wait_for 120 test ! -e "/proc/$pid/ns/pid"
  fi
fi
if [ -e "$run/cgroups" ]; then
  while read -r _ group; do
    [ ! -d "$group" ] || wait_for 60 find "$group" -depth -type d -delete
  done <"$run/cgroups"
fi
rm -rf --one-file-system "$run"
