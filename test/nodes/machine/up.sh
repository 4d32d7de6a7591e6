#!/usr/bin/env bash
# up.sh [PID]   starts the control plane, unless it runs. With a PID, the cluster ends when that process does.
# shellcheck source=test/nodes/machine/lib.sh
. "$(dirname "$0")/lib.sh"
exec 9>"$run.lock"
flock 9
if "$run/bin/in-cluster" true 2>/dev/null; then exit; fi
bash "$here/down.sh"
mkdir -m 700 "$run"
mkdir "$run"/{log,bin,pki,volumes,disks,addresses}
# bash reads a script while it runs it, so the cluster gets a copy that nobody edits.
cp -r "$here" "$run/machine"
trap '[ $? = 0 ] || tail -n 5 "$run"/log/*.log >&2' EXIT

if has_cgroup_v2; then create_cgroup_v2; else create_cgroups_v1; fi

environment="NODES_CACHE='$cache' HOME='$run' KUBECONFIG='$run/pki/kubeconfig'"
environment+=" PATH='$cache/kubernetes-1.34/programs/bin:$cache/coredns/programs/bin:/usr/sbin:/usr/bin:/sbin:/bin'"
setsid unshare --net --mount --pid --uts --ipc --fork --kill-child --mount-proc \
  sh -c "exec env -i $environment bash '$run/machine/hub.sh'" >"$run/log/hub.log" 2>&1 </dev/null 9>&- &
wait_for 10 child_of $!
pid=$(child_of $!)
namespace=$(readlink "/proc/$pid/ns/pid")
echo "$pid $namespace" >"$run/pid"
if [ $# = 1 ]; then
  # With the lock, the next cluster waits until this cluster is removed.
  # shellcheck disable=SC2016
  setsid sh -c 'tail --pid="$0" -f /dev/null; exec 9>"$3"; flock 9; [ ! -e "/proc/$1" ] || exec bash "$2"' \
    "$1" "$pid" "$here/down.sh" "$run.lock" \
    >/dev/null 2>&1 </dev/null 9>&- &
fi

program() {
  { echo '#!/bin/sh'; cat; } >"$run/bin/$1"
  chmod +x "$run/bin/$1"
}
program in-cluster <<SCRIPT
[ "\$(readlink /proc/$pid/ns/pid)" = '$namespace' ] || { echo "The cluster is not running." >&2; exit 1; }
exec nsenter --target $pid --net "\$@"
SCRIPT
program on-hub <<SCRIPT
exec '$run/bin/in-cluster' nsenter --target $pid --mount --pid env -i $environment "\$@"
SCRIPT
program on-node <<SCRIPT
node=\$(cat "$run/\$1.pid") && shift || exit
exec '$run/bin/on-hub' nsenter --target "\$node" --all env PATH=/usr/sbin:/usr/bin "\$@"
SCRIPT
program kubectl <<SCRIPT
export KUBECONFIG='$run/pki/kubeconfig' KUBECACHEDIR='$run/cache'
exec '$run/bin/in-cluster' '$cache/kubernetes-1.34/programs/bin/kubectl' "\$@"
SCRIPT
wait_for 300 test -e "$run/log/volumes.log"
wait_for 300 "$run/bin/kubectl" get serviceaccount/default storageclass/standard
