# Functions that run the tools of Kafka. Variables: POD_NAME, and `server`, which the including script sets.

set -u
#include ../../scripts/library/is-open.sh
id=${POD_NAME##*-}
tool() { KAFKA_HEAP_OPTS=-Xmx128m timeout 120 "/opt/kafka/bin/kafka-$1.sh" --bootstrap-server "$server:9092" "${@:2}"; }
# Sets `partitions`. Fails after three attempts, for example if the advertised names are not reachable from here. The
# scripts then go on without their check.
describe() {
  for _ in 1 2 3; do
    if partitions=$(tool topics --command-config /tmp/admin.properties --describe "$@" 2>&1); then return 0; fi
    echo "Cannot check the partitions of this server: $(head -n 3 <<< "$partitions")" >&2
  done
  return 1
}

# reassign PARTITIONS takes comma-separated JSON objects.
reassign() {
  echo "{\"version\":1,\"partitions\":[$1]}" > /tmp/reassignment.json
  tool reassign-partitions --command-config /tmp/admin.properties --reassignment-json-file /tmp/reassignment.json --additional --execute > /dev/null
}

# Runs an awk program on the description. Its lines have fields such as "Replicas: 0,1,2", with tabs between them.
scan_partitions() {
  awk -F '\t' -v id="$id" '
    function field(name,  i) { for (i = 1; i <= NF; i++) if (index($i, name ": ") == 1) return substr($i, length(name) + 3) }
    function lists(name) { return index("," field(name) ",", "," id ",") }
    '"$1" <<< "$partitions"
}
