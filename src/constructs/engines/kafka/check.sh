#!/bin/bash
# Tries each declared login. Users are in the metadata, which all servers follow.
#
# Variables: HOST, PORT, CERTIFICATES.

set -eu
#include ../../toolkit/logins/check-logins.sh
#include ../../scripts/library/is-open.sh
export KAFKA_HEAP_OPTS=-Xmx64m KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1'

# The password is escaped for JAAS, and then for a file of properties.
properties() {
  escaped=$(printf %s "$password" | sed 's/[\\"]/\\&/g; s/\\/\\\\/g')
  printf '%s\n' security.protocol=SASL_SSL sasl.mechanism=SCRAM-SHA-512 default.api.timeout.ms=20000 request.timeout.ms=10000 \
    ssl.truststore.type=PEM "ssl.truststore.location=$CERTIFICATES/ca.crt" \
    "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"$user\" password=\"$escaped\";"
}

log_in() {
  if ! is_open "$HOST" "$PORT"; then echo "$HOST:$PORT does not answer."; return 1; fi
  if answer=$(/opt/kafka/bin/kafka-topics.sh --bootstrap-server "$HOST:$PORT" --command-config <(properties) --list 2>&1); then return 0; fi
  grep -m 1 '^Error' <<< "$answer" || echo 'The tool kafka-topics.sh has failed.'
  # A JVM every three seconds would take the processor from the servers.
  sleep 10
  return 1
}
check_logins
