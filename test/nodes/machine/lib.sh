# Shared by the scripts of this folder. They write only below $run, and to cgroups.
# shellcheck shell=bash disable=SC2034
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cache=${NODES_CACHE:?}
run=$cache/nodes
hub=10.99.0.1
dns=10.99.0.2
# shellcheck source=test/nodes/machine/cgroups.sh
. "$here/cgroups.sh"

# wait_for SECONDS COMMAND...
wait_for() {
  local end=$((SECONDS + $1))
  until "${@:2}" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || { echo "No success in $1 seconds: ${*:2}" >&2; return 1; }
    sleep 0.25
  done
}

# Prints the process that `unshare --fork` has started: process 1 of the new namespaces.
child_of() {
  local child
  read -r child _ <"/proc/$1/task/$1/children" || true
  [ -n "$child" ] && echo "$child"
}

# Process 1 has to reap orphans.
reap() {
  while :; do
    sleep 3600 &
    wait $! || true
  done
}
