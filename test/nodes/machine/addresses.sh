#!/usr/bin/env bash
# An IPAM plugin of CNI. A pod gets the address in /addresses/NAMESPACE_NAME, or else the next one of its node.
[[ $CNI_ARGS =~ K8S_POD_NAMESPACE=([^;]*) ]] && file=/addresses/${BASH_REMATCH[1]}
[[ $CNI_ARGS =~ K8S_POD_NAME=([^;]*) ]] && file+=_${BASH_REMATCH[1]}
[ "$CNI_COMMAND" = ADD ] && [ -f "$file" ] || exec /usr/lib/cni/host-local
printf '{"cniVersion": "1.0.0", "ips": [{"address": "%s/16", "gateway": "%s"}], "routes": [{"dst": "0.0.0.0/0"}]}' \
  "$(cat "$file")" "10.244.${HOSTNAME#node-}.1"
