# namespace_flag prints `-n NAMESPACE ` for a kubectl command in a message. Without it, the command would act on the
# reader's current namespace. The first search domain of a pod is NAMESPACE.svc.CLUSTER.

namespace_flag() { sed -n 's/^search \([a-z0-9-]*\)\.svc\..*/-n \1 /p' /etc/resolv.conf 2> /dev/null || true; }
