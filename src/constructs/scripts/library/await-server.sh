# await_server COMMAND... tries a command up to 15 times, and leaves it to the next step to report a failure. Some network
# plug-ins, such as that of k3s, admit a new pod only after seconds, and each retry of a Job is a new pod.

await_server() {
  for _ in $(seq 15); do
    if "$@" > /dev/null 2>&1; then return 0; fi
    sleep 2
  done
}
