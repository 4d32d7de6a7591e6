# api PATH [OPTION...] sends a request about an object of the pod's namespace, and prints the answer. The token goes to
# curl on stdin, because arguments show in the process list.
#
# Variables: those that the kubelet sets for the API server. Values: token_folder.
# Also uses the variables KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT.

api() {
  host=$KUBERNETES_SERVICE_HOST
  case $host in *:*) host="[$host]" ;; esac
  address="https://$host:$KUBERNETES_SERVICE_PORT/api/v1/namespaces/$(cat "$token_folder/namespace")/$1"
  shift
  printf 'Authorization: Bearer %s' "$(cat "$token_folder/token")" | curl --silent --show-error --fail --max-time 20 \
    --noproxy '*' --cacert "$token_folder/ca.crt" --header @- "$@" "$address"
}
