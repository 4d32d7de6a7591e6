#!/usr/bin/env bash
# Process 1 of the cluster: a network without a way out, the control plane, DNS and volumes. up.sh starts it.
# shellcheck source=test/nodes/machine/lib.sh
. "$(dirname "$0")/lib.sh"
start() { "${@:2}" >"$run/log/$1.log" 2>&1 & }
join_cgroups hub

ip link set lo up
ip link add hub address 02:00:0a:63:00:01 type bridge
for address in $hub $dns; do ip address add "$address/24" dev hub; done
ip link set hub up
echo 'nameserver 127.0.0.1' >"$run/resolv.conf"
mount --bind "$run/resolv.conf" /etc/resolv.conf
# Disks that are mounted here appear on all nodes.
mount --bind "$run/volumes" "$run/volumes"
mount --make-shared "$run/volumes"

# PodTopologyLabelsAdmission is on by default from 1.35.
start control-plane bash "$here/control-plane.sh" "$run" $hub 6443 2379 2380 \
  --feature-gates=PodLogsQuerySplitStreams=true,PodTopologyLabelsAdmission=true
# The scheduler starts when the API server is ready. Asking with kubectl would take processor time from that.
wait_for 300 test -e "$run/log/kube-scheduler.log"

# Answers, and also "no such name", are kept for 30 seconds, as with kubeadm. No question is passed on.
cat >"$run/Corefile" <<TEXT
cluster.local:53 in-addr.arpa:53 {
  bind $dns
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $KUBECONFIG test
    pods insecure
    ttl 30
  }
  cache 30
}
.:53 {
  bind $dns
  template ANY ANY {
    rcode NXDOMAIN
  }
}
TEXT
start coredns coredns -conf "$run/Corefile"
start volumes python3 "$here/volumes.py" serve
reap
