# await_own_name HOST waits until DNS answers with the address of this pod, for at most 45 seconds. After a pod is
# replaced, the cache of the cluster has its old address, or none, for up to 30 seconds. If the server became ready
# earlier, a rollout would stop the next one while the others cannot reach this one. Several caches may answer in turn.

is_own_name() {
  address=$(getent ahosts "$1" | awk 'NR == 1 { print $1 }')
  [ -n "$address" ] && grep -q "^${address}[[:space:]]" /etc/hosts
}
await_own_name() {
  if ! command -v getent > /dev/null; then return 0; fi
  deadline=$(($(date +%s) + 45))
  # Pause first: a question before the name is published would put "no such name" into the cache.
  while sleep 2 && [ "$(date +%s)" -lt "$deadline" ]; do
    if is_own_name "$1" && is_own_name "$1" && is_own_name "$1"; then return 0; fi
  done
  echo "$1 does not resolve to the address of this pod. The server starts, but the others may not reach it." >&2
}
