#!/bin/sh
# Starts a server. Its node id is its ordinal, and the first CONTROLLERS servers are also controllers.
#
# Variables: POD_NAME, POD_HOST, CLUSTER_ID, CONTROLLERS, CERTIFICATES with encryption, PASSWORD if clients log in,
# and JAVA_AGENT with metrics. Arguments: lines of server.properties. Values:
# empty_port.

set -eu
umask 077
#include ../../scripts/library/refuse.sh
#include ../../toolkit/bootstrap/may-found.sh
#include ../../toolkit/bootstrap/refuse-other-data.sh
#include ../../toolkit/bootstrap/empty-voter.sh
#include ../../toolkit/server/supervise.sh
#include ../../scripts/library/save.sh
#include ../../toolkit/tls/watch-certificates.sh
#include ../../toolkit/tls/write-keystore.sh
ordinal="${POD_NAME##*-}"
properties=/tmp/server.properties
#include ../../toolkit/server/read-zone.sh
#include ../../toolkit/server/java-names.sh
export KAFKA_OPTS="$java_names ${KAFKA_OPTS:-}"

# The official image keeps its logs at the root of the volume, and Bitnami's image in `data`.
known=/var/lib/kafka/data/controllers
first_log=$(printf '%s\n' "$@" | sed -n 's/^log\.dirs=\([^,]*\).*/\1/p' | tail -n 1)
any_exists "$known" "$first_log/meta.properties" || refuse_other_data /var/lib/kafka/data meta.properties

# Controllers with different voter lists could each form a majority, and lose each other's writes.
if [ -s "$known" ] && [ "$(cat "$known")" != "$CONTROLLERS" ]; then
  known_controllers=$(cat "$known")
  refuse kafka-controllers-changed
  exit 1
fi
[ -s "$known" ] || echo "$CONTROLLERS" | save "$known"

if [ "$ordinal" -lt "$CONTROLLERS" ]; then
  printf '%s\n' process.roles=broker,controller listeners=CLIENT://:9092,CONTROLLER://:9093
else
  printf '%s\n' process.roles=broker listeners=CLIENT://:9092
fi > "$properties"
# The first user of a new cluster. The servers also log in to each other with it.
user=
: > /tmp/admin.properties
if [ -n "${CERTIFICATES:-}" ]; then
  printf '%s\n' security.protocol=SSL ssl.truststore.type=PEM "ssl.truststore.location=$CERTIFICATES/ca.crt" > /tmp/admin.properties
fi
if [ -n "${PASSWORD:-}" ]; then
  password=$(printf %s "$PASSWORD")
  if [ "$(printf %s "$password" | LC_ALL=C tr -d ' -+.-~-' | wc -c)" -gt 0 ]; then
    refuse kafka-password
    exit 1
  fi
  user="SCRAM-SHA-512=[name=admin,password=\"$password\"]"
  login="org.apache.kafka.common.security.scram.ScramLoginModule required username=\"admin\" password=\"$(printf %s "$password" | sed 's/[\\"]/\\&/g')\";"
  login=$(printf %s "$login" | sed 's/\\/\\\\/g')
  printf '%s\n' sasl.enabled.mechanisms=SCRAM-SHA-512 sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512 \
    "listener.name.client.scram-sha-512.sasl.jaas.config=$login" >> "$properties"
  printf '%s\n' security.protocol=SASL_SSL sasl.mechanism=SCRAM-SHA-512 "sasl.jaas.config=$login" \
    ssl.truststore.type=PEM "ssl.truststore.location=$CERTIFICATES/ca.crt" > /tmp/admin.properties
fi
if [ -n "${ZONE:-}" ]; then echo "broker.rack=$ZONE" >> "$properties"; fi
printf '%s\n' "node.id=$ordinal" "$@" >> "$properties"

setting() { sed -n "s/^$1=//p" "$properties" | tail -n 1; }
metadata=$(setting metadata.log.dir)
metadata=${metadata:-$(setting log.dirs | cut -d , -f 1)}/__cluster_metadata-0
has_data() { [ -n "$(find "$metadata" \( -name '*.log' -o -name '*.checkpoint' ! -name '00000000000000000000-*' \) -size +0 2> /dev/null)" ]; }
others=$(setting controller.quorum.voters | tr , '\n' | sed "/^$ordinal@/d; s/.*@//; s/:.*//")
# Only the format of a new cluster creates the administrator. Its record has the name after its length, and then the
# number of SCRAM-SHA-512: UserScramCredentialRecord.json in Kafka. Releases up to 1.7.0 have left no note of it.
note=/var/lib/kafka/data/has-administrator
# The grep of BusyBox reads no further than the first zero of a line.
has_administrator() {
  cat "$metadata"/*.checkpoint "${metadata%/*}/bootstrap.checkpoint" "$metadata"/*.log 2> /dev/null |
    LC_ALL=C tr '\000' '\n' | LC_ALL=C grep -qF "$(printf '\006admin\002')"
}
if [ -z "$user" ]; then
  rm -f "$note"
elif [ ! -e "$note" ]; then
  if has_data && ! has_administrator; then refuse kafka-without-administrator; exit 1; fi
  echo admin | save "$note"
fi
if [ -z "$others" ] && ! has_data; then may_found || exit 1; fi
is_founder=no
if [ "$ordinal" -lt "$CONTROLLERS" ] && [ "$CONTROLLERS" -gt 1 ] && ! has_data; then
  #include ../../scripts/library/is-open.sh
  # A server opens its port for clients when it has the metadata of the leader. Both need it, or the vote of this server
  # could still elect one that is behind.
  have_leader() { for each in $others; do is_open "$each" 9092 || return 1; done; }
  announce_empty() {
    until has_data; do echo "empty $POD_NAME" | timeout 2 nc -l -p "$empty_port" > /dev/null || sleep 0.1; done 2> /dev/null
  }
  await_other_voters /tmp/vote
fi
if [ -n "$others" ] && [ "$is_founder" = no ] && ! has_data; then
  trap 'exit 143' TERM
  bash "$(dirname "$0")/hand-over.sh" $others & wait "$!"
fi

reload_certificates() { SERVER=$$ bash "$(dirname "$0")/renew.sh" $others; }
watch_certificates reload_certificates
if [ -n "${CERTIFICATES:-}" ]; then write_keystore /tmp/server.pem; fi

set -- format --ignore-formatted --cluster-id "$CLUSTER_ID" --config "$properties"
if [ -z "$user" ]; then
  /opt/kafka/bin/kafka-storage.sh "$@"
else
  # The tool takes the password only as an argument. In an argument file of Java, it is in no process list.
  printf '%s\n' kafka.tools.StorageTool "$@" --add-scram "$user" | sed 's/[\\"]/\\&/g; s/.*/"&"/' > /tmp/arguments
  java -Xmx256m -cp '/opt/kafka/libs/*' @/tmp/arguments
  rm /tmp/arguments
fi
# A power cut must not leave a folder that counts as formatted, and lacks files.
sync -f "$known"
touch /tmp/behind
bash "$(dirname "$0")/catch-up.sh" &
bash "$(dirname "$0")/tell-ends.sh" "$(setting log.dirs)" &
# Users are shared by the cluster, so one server creates them.
if [ -e "$(dirname "$0")/databases.sh" ] && [ "$ordinal" = 0 ]; then bash "$(dirname "$0")/databases.sh" & fi
if [ -n "${JAVA_AGENT:-}" ]; then export KAFKA_OPTS="-javaagent:$JAVA_AGENT $KAFKA_OPTS"; fi
# The defaults write files into the container, which nobody deletes, and keep the messages of the controller out of its
# log.
export KAFKA_LOG4J_OPTS="${KAFKA_LOG4J_OPTS:--Dlog4j2.configurationFile=$(dirname "$0")/log4j2.properties}" EXTRA_ARGS="${EXTRA_ARGS--name kafkaServer}"
supervise /opt/kafka/bin/kafka-server-start.sh "$properties"
