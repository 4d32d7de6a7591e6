#!/bin/sh
# Name: volumes/run-command.sh
# Runs its arguments whenever back-up.sh asks for a snapshot. It is in the image of the server, with a copy of BusyBox,
# and never exits: a pod with a container that has ended is not ready.
#
# Values: control_folder, backup_folder, least_free in percent.

server_path=$PATH
PATH=$control_folder

# The kubelet would evict the server from a node whose disk is almost full.
is_full() {
  df -Pk "$backup_folder" | awk -v least="$least_free" 'NR == 2 && 100 * $4 < least * $2 { found = 1 } END { exit !found }'
}

run() {
  PATH=$server_path "$control_folder/setsid" "$@" > "$control_folder/output" 2>&1 < /dev/null &
  worker=$! status=''
  while kill -0 "$worker" 2> /dev/null && [ -e "$control_folder/running" ]; do
    if is_full; then status=full; break; fi
    sleep 0.5
  done
  kill -KILL "-$worker" 2> /dev/null
  wait "$worker"
  status=${status:-$?}
  if [ -e "$control_folder/running" ]; then finish "$status"; fi
}

finish() {
  rm -f "$control_folder/running"
  echo "$1" > "$control_folder/status"
}

trap 'exit 0' TERM
# The container has been killed during a command.
if [ -e "$control_folder/running" ]; then finish 137; fi
while true; do
  if [ -e "$control_folder/request" ] && mv "$control_folder/request" "$control_folder/running"; then run "$@"; fi
  sleep 1
done
