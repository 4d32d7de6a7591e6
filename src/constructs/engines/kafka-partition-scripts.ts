import { IS_OPEN } from './empty-voter';

/** Exists from the start of a server until its copies are in sync, and before it restarts by itself. */
export const BEHIND = '/tmp/behind';

/**
 * The beginning of these scripts. `describe` sets `partitions`, and fails after three attempts, for example because the
 * advertised names are not reachable from here. The scripts then go on without their check.
 *
 * Variables: POD_NAME. The scripts set `server`.
 */
const TOOLS = String.raw`set -u
${IS_OPEN}
id=${'$'}{POD_NAME##*-}
tool() { KAFKA_HEAP_OPTS=-Xmx128m timeout 120 "/opt/kafka/bin/kafka-$1.sh" --bootstrap-server "$server:9092" "${'$'}{@:2}"; }
describe() {
  for _ in 1 2 3; do
    if partitions=$(tool topics --command-config /tmp/admin.properties --describe "$@" 2>&1); then return 0; fi
    echo "Cannot check the partitions of this server: $(head -n 3 <<< "$partitions")" >&2
  done
  return 1
}

# Runs an awk program on the description. Its lines have fields such as "Replicas: 0,1,2", with tabs between them.
scan() {
  awk -F '\t' -v id="$id" '
    function field(name,  i) { for (i = 1; i <= NF; i++) if (index($i, name ": ") == 1) return substr($i, length(name) + 3) }
    function lists(name) { return index("," field(name) ",", "," id ",") }
    '"$1" <<< "$partitions"
}`;

/**
 * Waits until a server that has started is in sync for all of its partitions that have a leader. Its port opens long
 * before that, and if the next server stopped then, producers would have to wait for `min.insync.replicas`.
 */
export const KAFKA_CATCH_UP_SCRIPT = String.raw`${TOOLS}
server=$POD_HOST
until is_open 127.0.0.1 9092; do sleep 1; done
while describe --under-replicated-partitions; do
  behind=$(scan 'field("Leader") ~ /^[0-9]/ && lists("Replicas") && !lists("Isr") && !lists("Adding Replicas") { count++ } END { print count + 0 }')
  if [ "$behind" = 0 ]; then break; fi
  echo "This server is not ready: it is behind in $behind partitions."
  sleep 10
done
rm ${BEHIND}
`;

/**
 * Runs before a server without data starts: hand-over.sh HOSTS. After a crash of all copies of a partition, Kafka waits
 * for its last leader, and elects it even if its volume is empty (PartitionChangeBuilder.canElectLastKnownLeader). The
 * other copies then delete their records. So this script has another copy elected first.
 *
 * Such an election takes the first running server in the list of replicas. The script starts it only if all other
 * copies run, and none is larger than that one. Otherwise it waits for an administrator.
 */
export const KAFKA_HAND_OVER_SCRIPT = String.raw`${TOOLS}
server=
until [ -n "$server" ]; do
  for host; do if is_open "$host" 9092; then server=$host; fi; done
  sleep 1
done

while describe; do
  # A line for each partition that this server would lead: leader, topic, partition, and the other replicas.
  endangered=$(scan 'field("Replicas") ~ /,/ && (field("Leader") == id || field("Leader") == "none" && (lists("Isr") || lists("Elr") || lists("LastKnownElr"))) {
    rest = "," field("Replicas") ","; sub("," id ",", ",", rest); gsub(",", " ", rest)
    print field("Leader"), field("Topic"), field("Partition"), rest
  }')
  if [ -z "$endangered" ]; then break; fi

  unset sizes
  declare -A sizes=()
  while read -r key size; do sizes[$key]=$size; done < <(tool log-dirs --command-config /tmp/admin.properties --describe | tr '{' '\n' | awk -F '[":,]+' '
    $2 == "broker" { broker = $3; print broker, 0 }
    $2 == "partition" { print broker "/" $3, $5 }')
  chosen=
  while read -r leader topic partition replicas; do
    if [ "$leader" != none ]; then continue; fi
    first= copies= is_safe=yes
    for replica in $replicas; do
      if [ -z "${'$'}{sizes[$replica]:-}" ]; then is_safe=no copies="$copies, server $replica is down"; continue; fi
      size=${'$'}{sizes[$replica/$topic-$partition]:-0}
      first=${'$'}{first:-$size} copies="$copies, server $replica has $size bytes"
      if [ "$size" -gt "$first" ]; then is_safe=no; fi
    done
    if [ "$is_safe" = yes ] || [ -e /tmp/elect ]; then
      chosen="$chosen${'$'}{chosen:+,}{\"topic\":\"$topic\",\"partition\":$partition}"
    else
      echo "This server has no data, and would lead $topic-$partition$copies. Start the servers that are down, and reassign the partition so that the largest copy is first. To elect the first one that runs, which deletes what only the others have: kubectl exec $POD_NAME -- touch /tmp/elect"
    fi
  done <<< "$endangered"

  if [ -n "$chosen" ]; then
    echo "{\"partitions\":[$chosen]}" > /tmp/election.json
    # The option for the settings has another name before 4.2.
    for option in --command-config --admin.config; do
      if tool leader-election "$option" /tmp/admin.properties --election-type unclean --path-to-json-file /tmp/election.json; then break; fi
    done
  fi
  sleep 5
done
exit 0
`;

/**
 * Restarts the container for a renewed certificate, if it is its turn: renew.sh OTHER_CONTROLLERS. Kafka can reload the
 * certificate of a listener, but up to 4.3 a server goes on showing the old one to the controllers, and is locked out
 * when that has expired: https://github.com/apache/kafka/pull/23288
 *
 * It is the turn of a server when all with a lower ordinal show the new certificate, and the cluster can do without it.
 * So a certificate with which the first server cannot start stops no other.
 *
 * Variables: POD_HOST, CONTROLLERS, CERTIFICATES, SERVER (its process id).
 */
export const KAFKA_RENEW_SCRIPT = String.raw`${TOOLS}
server=$POD_HOST controllers=$*
first_certificate() { sed -n '/BEGIN CERTIFICATE/,$p' | sed '/END CERTIFICATE/q' | tr -d ' \r\n'; }
wanted=$(first_certificate < "$CERTIFICATES/tls.crt")
if [ "$(first_certificate < /tmp/server.pem)" = "$wanted" ]; then
  echo "The certificate is the same. For a changed ca.crt, run: kubectl rollout restart statefulset/${'$'}{POD_NAME%-*}"
  exit 0
fi

waits() { echo "This server restarts for the new certificate when $1."; return 1; }
is_its_turn() {
  for ((earlier = id - 1; earlier >= 0; earlier--)); do
    name=${'$'}{POD_NAME%-*}-$earlier
    shown=$(timeout 60 keytool -J-Xmx32m -printcert -rfc -sslserver "$name.${'$'}{POD_HOST#*.}:$((earlier < CONTROLLERS ? 9093 : 9092))" | first_certificate)
    [ "$shown" = "$wanted" ] || waits "$name shows it" || return
  done
  for host in $controllers; do is_open "$host" 9093 || waits "$host runs" || return; done
  # This fails if the authority is new, or the old certificate has expired. The servers then cannot catch up with each
  # other before a majority has restarted.
  describe --under-replicated-partitions || return 0
  for host in $controllers; do is_open "$host" 9092 || waits "$host has joined" || return; done
  [ "$(scan 'field("Replicas") { count++ } END { print count + 0 }')" = 0 ] || waits 'all copies are in sync'
}

is_its_turn || exit
# First become unready, so that the disruption budget lets no drain take another server.
touch ${BEHIND}
sleep 20
if ! is_its_turn; then rm -f ${BEHIND}; exit 1; fi
echo 'This server restarts for the new certificate.'
kill "$SERVER"
`;
