# `refuse ID` reports why the script does not go on; script() replaces the id by its text in src/refusals. It does not
# exit. It logs the text, once while it stays the same, and writes it to the termination log, which the kubelet creates
# empty for each run of a container. The text reaches the pod's status when the container exits, and its events when a
# probe fails after `refuse` or `print_refusal`. An init container has no probe, so it has to exit.

refuse() {
  if [ "$1" = "${last_refusal:-}" ]; then return 0; fi
  last_refusal=$1
  # The first search domain of a pod is NAMESPACE.svc.CLUSTER.
  refusal=$(sed -n 's/^search \([a-z0-9-]*\)\.svc\..*/-n \1 /p' /etc/resolv.conf 2> /dev/null) || true
  refusal=$(printf '%s\n' "$1" | sed "/^    /s/kubectl /&$refusal/g")
  printf '%s\n' "$refusal" >&2
  if [ -w /dev/termination-log ]; then printf '%s\n' "$refusal" > /dev/termination-log || true; fi
}
clear_refusal() { last_refusal=; if [ -w /dev/termination-log ]; then true > /dev/termination-log; fi; }
#include print-refusal.sh
