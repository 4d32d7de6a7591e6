#!/bin/sh
# Name: volumes/listen.sh
# Gives each connection to the script in the first argument, one at a time. It never exits: a pod with a container that
# has ended is not ready.
#
# Values: port.

trap 'exit 0' TERM
while true; do
  nc -l -p "$port" -e sh -c "$1" 9>&2 &
  wait "$!" || sleep 1
done
