# Sends commands to the servers, from the user's machine.
# Values: namespace; product, which is also the name of the container; port, the old one; client, a script for the pod.
#include ../../steps/fail.sh
k() { kubectl -n "$namespace" "$@"; }
at() { pod=$1; shift; k exec "$pod" -c "$product" -- sh -c "$client" client "$@" | tr -d '\r'; }
ask() { pod=$1; shift; at "$pod" "$port" 6379 "$@"; }
must() { answer=$(ask "$@"); [ "$answer" = OK ] || fail "$*: $answer"; }
field() { ask "$1" info "$2" | sed -n "s/^$3://p"; }
