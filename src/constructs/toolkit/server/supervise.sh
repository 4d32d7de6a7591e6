# supervise COMMAND... runs the server, passes SIGTERM on to it, and exits with its status. It replaces `exec`: PID 1
# inherits the children of probes that time out and of `kubectl exec`. A shell reaps them; a server leaves zombies.

supervise() {
  "$@" &
  supervised=$!
  trap 'is_interrupted=yes; kill "$supervised" 2> /dev/null || true' TERM INT
  while true; do
    is_interrupted='' status=0
    wait "$supervised" || status=$?
    if [ -z "$is_interrupted" ]; then exit "$status"; fi
  done
}
