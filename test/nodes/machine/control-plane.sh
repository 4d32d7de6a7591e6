#!/usr/bin/env bash
# control-plane.sh FOLDER ADDRESS PORT ETCD_PORT ETCD_PEER_PORT [FLAG...]
# Runs etcd, the API server, the controller manager and the scheduler of the PATH, until one of them ends. The last three
# get the flags. FOLDER/pki/kubeconfig is that of an administrator, and the logs are in FOLDER/log.
# NODE_GRACE is the time after which a silent node counts as lost. With CONTROLLER_ACCOUNTS=true, each controller has
# a ServiceAccount, as under kubeadm; otherwise all controllers share the user of the controller manager.
# SERVER_FLAGS, MANAGER_FLAGS and SCHEDULER_FLAGS have more flags for one of the three, separated by spaces.
set -euo pipefail
read -ra server <<<"${SERVER_FLAGS:-}"
read -ra manager <<<"${MANAGER_FLAGS:-}"
read -ra scheduler <<<"${SCHEDULER_FLAGS:-}"
folder=$1 address=$2 port=$3 store=http://127.0.0.1:$4 peers=http://127.0.0.1:$5
shift 5
pki=$folder/pki
export KUBECONFIG=$pki/kubeconfig KUBECACHEDIR=$folder/cache
mkdir -p "$pki" "$folder/log"
start() { setpriv --pdeathsig KILL -- "$@" >"$folder/log/$1.log" 2>&1 & }
# Nothing is worth keeping.
trap 'jobs -p | xargs -r kill -KILL; wait' EXIT

openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=kubernetes -keyout "$pki/tls.key" -out "$pki/tls.crt" \
  -addext "subjectAltName=IP:$address,IP:10.96.0.1,DNS:kubernetes.default.svc" \
  -addext keyUsage=digitalSignature,keyEncipherment,keyCertSign 2>/dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >"$pki/tokens.csv"
cat >"$KUBECONFIG" <<YAML
apiVersion: v1
kind: Config
clusters:
- {name: test, cluster: {server: "https://$address:$port", certificate-authority-data: $(base64 -w0 "$pki/tls.crt")}}
users: [{name: admin, user: {token: $token}}]
contexts: [{name: test, context: {cluster: test, user: admin}}]
current-context: test
YAML
echo "$token-manager,system:kube-controller-manager,manager,system:masters" >>"$pki/tokens.csv"
sed "s/$token/&-manager/" "$KUBECONFIG" >"$pki/manager"

start etcd --data-dir="$folder/etcd" --unsafe-no-fsync --log-level=warn --listen-client-urls="$store" \
  --advertise-client-urls="$store" --listen-peer-urls="$peers"
# The Service `kubernetes` cannot lead to a loopback address.
if [ "$address" = 127.0.0.1 ]; then reconciler=none; else reconciler=lease; fi
# With the timeout, watches stay open for a day.
start kube-apiserver --etcd-servers="$store" --bind-address="$address" --advertise-address="$address" --secure-port="$port" \
  --tls-cert-file="$pki/tls.crt" --tls-private-key-file="$pki/tls.key" --token-auth-file="$pki/tokens.csv" \
  --authorization-mode=RBAC --service-cluster-ip-range=10.96.0.0/16 --kubelet-preferred-address-types=InternalIP \
  --service-account-issuer=https://kubernetes.default.svc --service-account-key-file="$pki/tls.key" \
  --service-account-signing-key-file="$pki/tls.key" --endpoint-reconciler-type=$reconciler --allow-privileged=true \
  --min-request-timeout=86400 "$@" "${server[@]}"
# The controller manager ends unless the API server is healthy within 10 seconds.
until kubectl get --raw /readyz >/dev/null 2>&1; do
  [ "$(jobs -r | wc -l)" = 2 ]
  sleep 0.25
done
start kube-controller-manager --kubeconfig="$pki/manager" --leader-elect=false --secure-port=0 \
  --use-service-account-credentials="${CONTROLLER_ACCOUNTS:-false}" \
  --service-account-private-key-file="$pki/tls.key" --root-ca-file="$pki/tls.crt" \
  --kube-api-qps=200 --kube-api-burst=400 --pvclaimbinder-sync-period=2s \
  --node-monitor-grace-period="${NODE_GRACE:-50s}" "$@" "${manager[@]}"
start kube-scheduler --kubeconfig="$KUBECONFIG" --leader-elect=false --secure-port=0 "$@" "${scheduler[@]}"
wait -n
