#!/bin/bash
# Starts a server, run with -e. It formats an empty volume if the id of the cluster is known.
# Values: data, the data folder; can_format; format_flag, which may be empty; logging, an option of Java.
# Variables: CLUSTER_ID.
if [ "$can_format" = true ] && [ ! -e "$data/meta.properties" ]; then
  /opt/kafka/bin/kafka-storage.sh format --cluster-id="$CLUSTER_ID" $format_flag \
    --config /opt/bitnami/kafka/config/server.properties
fi
[ -n "$KAFKA_LOG4J_OPTS" ] || KAFKA_LOG4J_OPTS=$logging
export KAFKA_LOG4J_OPTS EXTRA_ARGS='-name kafkaServer'
# The path is no variable, because `plan` looks for it to see that the server has settings of its own.
exec /opt/kafka/bin/kafka-server-start.sh /opt/bitnami/kafka/config/server.properties
