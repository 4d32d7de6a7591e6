#!/usr/bin/env bash
# Process 1 of the cluster: a network without a way out, the control plane, DNS and volumes. up.sh starts it.
# shellcheck source=test/nodes/machine/lib.sh
. "$(dirname "$0")/lib.sh"
pki=$run/pki
start() { "${@:2}" >"$run/log/$1.log" 2>&1 & }
while read -r _ group; do echo $$ >"$group/cgroup.procs"; done <"$run/cgroups"

ip link set lo up
ip link add hub address 02:00:0a:63:00:01 type bridge
for address in $hub $dns; do ip address add "$address/24" dev hub; done
ip link set hub up
echo 'nameserver 127.0.0.1' >"$run/resolv.conf"
mount --bind "$run/resolv.conf" /etc/resolv.conf
# Disks that are mounted here appear on all nodes.
mount --bind "$run/volumes" "$run/volumes"
mount --make-shared "$run/volumes"

openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=kubernetes -keyout "$pki/tls.key" -out "$pki/tls.crt" \
  -addext "subjectAltName=IP:$hub,IP:10.96.0.1,DNS:kubernetes.default.svc" \
  -addext keyUsage=digitalSignature,keyEncipherment,keyCertSign 2>/dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >"$pki/tokens.csv"
cat >"$KUBECONFIG" <<YAML
apiVersion: v1
kind: Config
clusters:
- {name: nodes, cluster: {server: "https://$hub:6443", certificate-authority-data: $(base64 -w0 "$pki/tls.crt")}}
users: [{name: admin, user: {token: $token}}]
contexts: [{name: nodes, context: {cluster: nodes, user: admin}}]
current-context: nodes
YAML

start etcd etcd --data-dir "$run/etcd" --unsafe-no-fsync --logger zap --log-level warn \
  --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 \
  --listen-peer-urls http://127.0.0.1:2380
# PodTopologyLabelsAdmission is on by default from 1.35.
start apiserver kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=$hub --advertise-address=$hub \
  --tls-cert-file="$pki/tls.crt" --tls-private-key-file="$pki/tls.key" --token-auth-file="$pki/tokens.csv" \
  --authorization-mode=RBAC --service-cluster-ip-range=10.96.0.0/16 --kubelet-preferred-address-types=InternalIP \
  --service-account-issuer=https://kubernetes.default.svc --service-account-key-file="$pki/tls.key" \
  --service-account-signing-key-file="$pki/tls.key" \
  --feature-gates=PodLogsQuerySplitStreams=true,PodTopologyLabelsAdmission=true
wait_for 300 kubectl get --raw /readyz
start controllers kube-controller-manager --kubeconfig="$KUBECONFIG" --leader-elect=false --secure-port=0 \
  --service-account-private-key-file="$pki/tls.key" --root-ca-file="$pki/tls.crt" \
  --kube-api-qps=200 --kube-api-burst=400 --pvclaimbinder-sync-period=2s
start scheduler kube-scheduler --kubeconfig="$KUBECONFIG" --leader-elect=false --secure-port=0

# Answers, and also "no such name", are kept for 30 seconds, as with kubeadm. No question is passed on.
cat >"$run/Corefile" <<TEXT
cluster.local:53 in-addr.arpa:53 {
  bind $dns
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $KUBECONFIG nodes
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
