# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/name: kafka
  name: events-headless
spec:
  clusterIP: None
  ports:
    - name: client
      port: 9092
    - name: controller
      port: 9093
    - name: empty
      port: 9099
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: events
    app.kubernetes.io/name: kafka
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/name: kafka
  name: events-configuration
data:
  catch-up.sh: |
    # From cdk8s-stateful, src/constructs/engines/kafka/catch-up.sh
    set -u
    is_open() { timeout 2 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$2" 2> /dev/null; }
    id=${POD_NAME##*-}
    tool() { KAFKA_HEAP_OPTS=-Xmx128m timeout 120 "/opt/kafka/bin/kafka-$1.sh" --bootstrap-server "$server:9092" "${@:2}"; }
    describe() {
      for _ in 1 2 3; do
        if partitions=$(tool topics --command-config /tmp/admin.properties --describe "$@" 2>&1); then return 0; fi
        echo "Cannot check the partitions of this server: $(head -n 3 <<< "$partitions")" >&2
      done
      return 1
    }

    reassign() {
      echo "{\"version\":1,\"partitions\":[$1]}" > /tmp/reassignment.json
      tool reassign-partitions --command-config /tmp/admin.properties --reassignment-json-file /tmp/reassignment.json --additional --execute > /dev/null
    }

    scan_partitions() {
      awk -F '\t' -v id="$id" '
        function field(name,  i) { for (i = 1; i <= NF; i++) if (index($i, name ": ") == 1) return substr($i, length(name) + 3) }
        function lists(name) { return index("," field(name) ",", "," id ",") }
        '"$1" <<< "$partitions"
    }
    is_own_name() {
      address=$(getent ahosts "$1" | awk 'NR == 1 { print $1 }')
      [ -n "$address" ] && grep -q "^${address}[[:space:]]" /etc/hosts
    }
    await_own_name() {
      if ! command -v getent > /dev/null; then return 0; fi
      deadline=$(($(date +%s) + 45))
      while sleep 2 && [ "$(date +%s)" -lt "$deadline" ]; do
        if is_own_name "$1" && is_own_name "$1" && is_own_name "$1"; then return 0; fi
      done
      echo "$1 does not resolve to the address of this pod. The server starts, but the others may not reach it." >&2
    }
    server=$POD_HOST
    until (: < /dev/tcp/127.0.0.1/9092) 2> /dev/null; do sleep 1; done
    await_own_name "$server"
    if earlier=$(cat /var/lib/kafka/data/reassigned/* 2> /dev/null); then
      earlier=${earlier//$'\n'/,}
      reassign "$earlier" || reassign "$earlier" || echo "Cannot give this server its partitions back. Use kafka-reassign-partitions.sh with: $earlier" >&2
      rm -r /var/lib/kafka/data/reassigned
    fi
    while describe --under-replicated-partitions; do
      behind=$(scan_partitions 'field("Leader") ~ /^[0-9]/ && lists("Replicas") && !lists("Isr") && !lists("Adding Replicas") { count++ } END { print count + 0 }')
      if [ "$behind" = 0 ]; then break; fi
      echo "This server is not ready: it is behind in $behind partitions."
      sleep 10
    done
    rm /tmp/behind
  hand-over.sh: |
    # From cdk8s-stateful, src/constructs/engines/kafka/hand-over.sh
    empty_port=9099
    set -u
    is_open() { timeout 2 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$2" 2> /dev/null; }
    id=${POD_NAME##*-}
    tool() { KAFKA_HEAP_OPTS=-Xmx128m timeout 120 "/opt/kafka/bin/kafka-$1.sh" --bootstrap-server "$server:9092" "${@:2}"; }
    describe() {
      for _ in 1 2 3; do
        if partitions=$(tool topics --command-config /tmp/admin.properties --describe "$@" 2>&1); then return 0; fi
        echo "Cannot check the partitions of this server: $(head -n 3 <<< "$partitions")" >&2
      done
      return 1
    }

    reassign() {
      echo "{\"version\":1,\"partitions\":[$1]}" > /tmp/reassignment.json
      tool reassign-partitions --command-config /tmp/admin.properties --reassignment-json-file /tmp/reassignment.json --additional --execute > /dev/null
    }

    scan_partitions() {
      awk -F '\t' -v id="$id" '
        function field(name,  i) { for (i = 1; i <= NF; i++) if (index($i, name ": ") == 1) return substr($i, length(name) + 3) }
        function lists(name) { return index("," field(name) ",", "," id ",") }
        '"$1" <<< "$partitions"
    }
    server=
    until [ -n "$server" ]; do
      for host; do if is_open "$host" 9092; then server=$host; fi; done
      sleep 1
    done

    peer_offsets() { timeout 120 bash -c 'exec 3<> "/dev/tcp/$0/$1" && { { cat; echo; } <&0 >&3 & exec cat <&3; }' "${POD_NAME%-*}-$1.${POD_HOST#*.}" "$empty_port" 2> /dev/null; }

    while describe; do
      endangered=$(scan_partitions 'field("TopicId") != "" { topic_id = field("TopicId") }
        field("Replicas") ~ /,/ && (field("Leader") == id || field("Leader") == "none" && (lists("Isr") || lists("Elr") || lists("LastKnownElr"))) {
          print field("Leader"), field("Topic"), field("Partition"), topic_id, field("Replicas")
        }')
      if [ -z "$endangered" ]; then break; fi

      unset epochs offsets
      declare -A epochs=() offsets=()
      for replica in $(cut -d ' ' -f 5 <<< "$endangered" | tr , '\n' | sort -u | grep -vxF "$id"); do
        while read -r name epoch offset; do
          if [[ "$epoch $offset" =~ ^-?[0-9]+\ [0-9]+$ ]]; then epochs[$replica/$name]=$epoch offsets[$replica/$name]=$offset; fi
        done < <(awk '{ print $2 "-" $3, $4 }' <<< "$endangered" | peer_offsets "$replica")
      done

      chosen='' reordered=
      while read -r leader topic partition _ replicas; do
        if [ "$leader" != none ]; then continue; fi
        first='' best='' unreachable=
        for replica in ${replicas//,/ }; do
          copy=$replica/$topic-$partition
          if [ "$replica" = "$id" ]; then continue; fi
          if [ -z "${epochs[$copy]:-}" ]; then unreachable="$unreachable ${POD_NAME%-*}-$replica"; continue; fi
          first=${first:-$copy} best=${best:-$copy}
          if (( ${epochs[$copy]} > ${epochs[$best]} || ${epochs[$copy]} == ${epochs[$best]} && ${offsets[$copy]} > ${offsets[$best]} )); then best=$copy; fi
        done
        named="\"topic\":\"$topic\",\"partition\":$partition"
        if [ -n "$unreachable" ] && [ ! -e /tmp/elect ]; then
          echo "This server has no data, and would lead $topic-$partition. It waits to compare the copies of:$unreachable. To elect the first copy that runs, which deletes what only the others have: kubectl exec $POD_NAME -- touch /tmp/elect"
        elif [ -n "$unreachable" ] || [ "$best" = "$first" ]; then
          chosen="$chosen${chosen:+,}{$named}"
        else
          mkdir -p /var/lib/kafka/data/reassigned
          if [ ! -s "/var/lib/kafka/data/reassigned/$topic-$partition" ]; then echo "{$named,\"replicas\":[$replicas]}" > "/var/lib/kafka/data/reassigned/$topic-$partition"; fi
          rest=$(tr , '\n' <<< "$replicas" | grep -vxF -e "$id" -e "${best%/*}" | sed 's/^/,/' | tr -d '\n')
          reordered="$reordered${reordered:+,}{$named,\"replicas\":[${best%/*}$rest]}"
          echo "The copy of $topic-$partition on ${POD_NAME%-*}-${best%/*} is the latest, and is to lead."
        fi
      done <<< "$endangered"

      if [ -n "$reordered" ]; then
        sync -f /var/lib/kafka/data/reassigned
        reassign "$reordered"
      fi
      if [ -n "$chosen" ]; then
        echo "{\"partitions\":[$chosen]}" > /tmp/election.json
        for option in --command-config --admin.config; do
          if tool leader-election "$option" /tmp/admin.properties --election-type unclean --path-to-json-file /tmp/election.json; then break; fi
        done
      fi
      sleep 5
    done
    exit 0
  log4j2.properties: |
    appender.console.type=Console
    appender.console.name=console
    appender.console.layout.type=PatternLayout
    appender.console.layout.pattern=[%d] %p %m (%c)%n
    rootLogger.level=INFO
    rootLogger.appenderRef.console.ref=console
    logger.requests.name=kafka.request.logger
    logger.requests.level=WARN
  renew.sh: |
    # From cdk8s-stateful, src/constructs/engines/kafka/renew.sh
    set -u
    is_open() { timeout 2 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$2" 2> /dev/null; }
    id=${POD_NAME##*-}
    tool() { KAFKA_HEAP_OPTS=-Xmx128m timeout 120 "/opt/kafka/bin/kafka-$1.sh" --bootstrap-server "$server:9092" "${@:2}"; }
    describe() {
      for _ in 1 2 3; do
        if partitions=$(tool topics --command-config /tmp/admin.properties --describe "$@" 2>&1); then return 0; fi
        echo "Cannot check the partitions of this server: $(head -n 3 <<< "$partitions")" >&2
      done
      return 1
    }

    reassign() {
      echo "{\"version\":1,\"partitions\":[$1]}" > /tmp/reassignment.json
      tool reassign-partitions --command-config /tmp/admin.properties --reassignment-json-file /tmp/reassignment.json --additional --execute > /dev/null
    }

    scan_partitions() {
      awk -F '\t' -v id="$id" '
        function field(name,  i) { for (i = 1; i <= NF; i++) if (index($i, name ": ") == 1) return substr($i, length(name) + 3) }
        function lists(name) { return index("," field(name) ",", "," id ",") }
        '"$1" <<< "$partitions"
    }
    server=$POD_HOST controllers=$*
    first_certificate() { sed -n '/BEGIN CERTIFICATE/,$p' | sed '/END CERTIFICATE/q' | tr -d ' \r\n'; }
    wanted=$(first_certificate < "$CERTIFICATES/tls.crt")
    if [ "$(first_certificate < /tmp/server.pem)" = "$wanted" ]; then
      echo "The certificate is the same. For a changed ca.crt, run: kubectl rollout restart statefulset/${POD_NAME%-*}"
      exit 0
    fi

    postpone() { echo "This server restarts for the new certificate when $1."; return 1; }
    may_restart() {
      for ((earlier = id - 1; earlier >= 0; earlier--)); do
        name=${POD_NAME%-*}-$earlier
        shown=$(timeout 60 keytool -J-Xmx32m -printcert -rfc -sslserver "$name.${POD_HOST#*.}:$((earlier < CONTROLLERS ? 9093 : 9092))" | first_certificate)
        [ "$shown" = "$wanted" ] || postpone "$name shows it" || return
      done
      for host in $controllers; do is_open "$host" 9093 || postpone "$host runs" || return; done
      describe --under-replicated-partitions || return 0
      for host in $controllers; do is_open "$host" 9092 || postpone "$host has joined" || return; done
      [ "$(scan_partitions 'field("Replicas") { count++ } END { print count + 0 }')" = 0 ] || postpone 'all copies are in sync'
    }

    may_restart || exit
    touch /tmp/behind
    sleep 20
    if ! may_restart; then rm -f /tmp/behind; exit 1; fi
    echo 'This server restarts for the new certificate.'
    kill "$SERVER"
  start.sh: |
    # From cdk8s-stateful, src/constructs/engines/kafka/start.sh
    empty_port=9099
    zone_file='/zone/name'
    zone_label='topology.kubernetes.io/zone'
    set -eu
    umask 077
    await_other_voters() {
      announce_empty &
      trap 'exit 143' TERM
      is_founder='' round=0
      while [ -z "$is_founder" ]; do
        unknown=
        for host in $others; do
          answer=$(timeout 3 bash -c 'exec head -n 1 < "/dev/tcp/$0/$1"' "$host" "$empty_port" 2> /dev/null) || true
          if [ "$answer" != empty ]; then unknown="$unknown $host"; fi
        done
        if [ -z "$unknown" ] || [ -e "$1" ]; then
          is_founder=yes
        elif have_leader $unknown; then
          is_founder=no
        else
          if [ "$((round % 30))" = 10 ]; then
            echo "This server has no data, and waits until the others have a leader or are all new. It waits for:$unknown. If more than half of the volumes are lost, start all servers that have data, and then let this one vote, which may lose their last writes: kubectl exec $POD_NAME -- touch $1"
          fi
          round=$((round + 1))
          sleep 1
        fi
      done
    }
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
    save() { cat > "$1.new" && sync "$1.new" && mv "$1.new" "$1" && sync "${1%/*}"; }
    read_certificates() { cat "$CERTIFICATES/tls.crt" && { cat "$CERTIFICATES/ca.crt" 2> /dev/null || true; }; }
    watch_certificates() {
      if [ -z "${CERTIFICATES:-}" ]; then return 0; fi
      loaded=$(read_certificates)
      while sleep 10; do
        if ! mounted=$(read_certificates) || [ "$mounted" = "$loaded" ]; then continue; fi
        echo 'The certificates in the Secret have changed.'
        if "$@"; then loaded=$mounted; fi
      done &
    }
    write_keystore() { cat "$CERTIFICATES/tls.key" "$CERTIFICATES/tls.crt" > "$1.new" && mv "$1.new" "$1"; }
    ordinal="${POD_NAME##*-}"
    properties=/tmp/server.properties
    if [ -e "$zone_file" ]; then ZONE=$(cat "$zone_file"); export ZONE; fi
    if [ -z "${ZONE-unset}" ]; then
      echo "This pod has no label $zone_label, so the server does not know its zone. Kubernetes copies the label from the node since 1.35. Label the node and delete this pod, or with an earlier version write zones: Zones.fromNode()." >&2
      exit 1
    fi
    java_names='-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1'
    export KAFKA_OPTS="$java_names ${KAFKA_OPTS:-}"

    known=/var/lib/kafka/data/controllers
    if [ -s "$known" ] && [ "$(cat "$known")" != "$CONTROLLERS" ]; then
      echo "This cluster has $(cat "$known") controllers, and was started with $CONTROLLERS. Their number stays: go back to the number of replicas that it had, or make a new cluster and copy the data with MirrorMaker." >&2
      exit 1
    fi
    [ -s "$known" ] || echo "$CONTROLLERS" | save "$known"

    if [ "$ordinal" -lt "$CONTROLLERS" ]; then
      printf '%s\n' process.roles=broker,controller listeners=CLIENT://:9092,CONTROLLER://:9093
    else
      printf '%s\n' process.roles=broker listeners=CLIENT://:9092
    fi > "$properties"
    user=
    : > /tmp/admin.properties
    if [ -n "${CERTIFICATES:-}" ]; then
      printf '%s\n' security.protocol=SSL ssl.truststore.type=PEM "ssl.truststore.location=$CERTIFICATES/ca.crt" > /tmp/admin.properties
    fi
    if [ -n "${PASSWORD:-}" ]; then
      password=$(printf %s "$PASSWORD")
      if [ "$(printf %s "$password" | LC_ALL=C tr -d ' -+.-~-' | wc -c)" -gt 0 ]; then
        echo 'The password has a comma, a line end, or a sign that is not in ASCII, and Kafka would read another one. Write a new one into the Secret, and delete this pod.' >&2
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
    is_founder=no
    if [ "$ordinal" -lt "$CONTROLLERS" ] && [ "$CONTROLLERS" -gt 1 ] && ! has_data; then
      is_open() { timeout 2 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$2" 2> /dev/null; }
      have_leader() { for each in $others; do is_open "$each" 9092 || return 1; done; }
      announce_empty() {
        until has_data; do echo empty | timeout 2 nc -l -p "$empty_port" > /dev/null || sleep 0.1; done 2> /dev/null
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
      printf '%s\n' kafka.tools.StorageTool "$@" --add-scram "$user" | sed 's/[\\"]/\\&/g; s/.*/"&"/' > /tmp/arguments
      java -Xmx256m -cp '/opt/kafka/libs/*' @/tmp/arguments
      rm /tmp/arguments
    fi
    sync -f "$known"
    touch /tmp/behind
    bash "$(dirname "$0")/catch-up.sh" &
    bash "$(dirname "$0")/tell-ends.sh" "$(setting log.dirs)" &
    if [ -n "${DATABASES:-}" ] && [ "$ordinal" = 0 ]; then bash "$(dirname "$0")/databases.sh" & fi
    if [ -n "${JAVA_AGENT:-}" ]; then export KAFKA_OPTS="-javaagent:$JAVA_AGENT $KAFKA_OPTS"; fi
    export KAFKA_LOG4J_OPTS="${KAFKA_LOG4J_OPTS:--Dlog4j2.configurationFile=$(dirname "$0")/log4j2.properties}" EXTRA_ARGS="${EXTRA_ARGS--name kafkaServer}"
    supervise /opt/kafka/bin/kafka-server-start.sh "$properties"
  tell-ends.sh: |
    # From cdk8s-stateful, src/constructs/engines/kafka/tell-ends.sh
    empty_port=9099
    IFS=, read -r -a directories <<< "$1"
    serve_offsets() {
      while read -r -t 300 name topic_id && [[ $name =~ ^[A-Za-z0-9._-]+$ ]]; do
        epoch=-1 offset=0
        for directory in "${directories[@]}"; do
          if ! grep -qsxF "topic_id: $topic_id" "$directory/$name/partition.metadata"; then continue; fi
          epoch=$(cat "$directory/$name/leader-epoch-checkpoint" | awk 'BEGIN { last = -1 } NF == 2 { last = $1 } END { print last }')
          offset=$({
            ls "$directory/$name" | sed -nE 's/^0*([0-9]+)\.(log|snapshot)$/\1/p'
            awk -v name="$name" '$1 "-" $2 == name { print $3 }' "$directory/replication-offset-checkpoint"
          } | sort -n | tail -n 1)
        done 2> /dev/null
        echo "$name $epoch $offset"
      done
    }

    until (: < /dev/tcp/127.0.0.1/9092) 2> /dev/null; do sleep 1; done
    rm -f /tmp/questions /tmp/answers
    mkfifo /tmp/questions /tmp/answers
    while true; do
      nc -l -p "$empty_port" > /tmp/questions < /tmp/answers &
      serve_offsets < /tmp/questions > /tmp/answers
      sleep 1
      kill "$!"
      wait
    done 2> /dev/null
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/engine: kafka
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: 5f9f7b48d
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/name: kafka
  name: events
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: events
      app.kubernetes.io/name: kafka
  serviceName: events-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/scripts: 25942f633e0927642e1e0a884fa36b4f8e0b3e525c2c1903f291bdb6820bf690
      labels:
        app.kubernetes.io/instance: events
        app.kubernetes.io/name: kafka
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: events
                  app.kubernetes.io/name: kafka
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - args:
            - log.dirs=/var/lib/kafka/data/log
            - controller.quorum.voters=0@events-0.events-headless:9093,1@events-1.events-headless:9093,2@events-2.events-headless:9093
            - controller.listener.names=CONTROLLER
            - inter.broker.listener.name=CLIENT
            - advertised.listeners=CLIENT://$(POD_HOST):9092
            - listener.security.protocol.map=CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT
            - default.replication.factor=3
            - min.insync.replicas=2
            - offsets.topic.replication.factor=3
            - transaction.state.log.replication.factor=3
            - transaction.state.log.min.isr=2
            - share.coordinator.state.topic.replication.factor=3
            - share.coordinator.state.topic.min.isr=2
          command:
            - sh
            - /pinned-scripts/start.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).events-headless
            - name: CLUSTER_ID
              value: KXuq-j8lgVZ6gzcl9eEyWw
            - name: CONTROLLERS
              value: "3"
            - name: KAFKA_HEAP_OPTS
              value: -Xms256m -Xmx256m
          image: apache/kafka:4.3.1
          imagePullPolicy: IfNotPresent
          name: kafka
          ports:
            - containerPort: 9092
              name: client
            - containerPort: 9093
              name: controller
            - containerPort: 9099
              name: empty
          readinessProbe:
            exec:
              command:
                - bash
                - -c
                - |
                  # From cdk8s-stateful, src/constructs/engines/kafka/ready.sh
                  [ ! -e /tmp/behind ] && : < /dev/tcp/127.0.0.1/9092
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - mountPath: /var/lib/kafka/data
              name: data
            - mountPath: /pinned-scripts/start.sh
              name: configuration
              readOnly: true
              subPath: start.sh
            - mountPath: /pinned-scripts/catch-up.sh
              name: configuration
              readOnly: true
              subPath: catch-up.sh
            - mountPath: /pinned-scripts/hand-over.sh
              name: configuration
              readOnly: true
              subPath: hand-over.sh
            - mountPath: /pinned-scripts/tell-ends.sh
              name: configuration
              readOnly: true
              subPath: tell-ends.sh
            - mountPath: /pinned-scripts/renew.sh
              name: configuration
              readOnly: true
              subPath: renew.sh
            - mountPath: /pinned-scripts/log4j2.properties
              name: configuration
              readOnly: true
              subPath: log4j2.properties
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostNetwork: false
      restartPolicy: Always
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 300
      volumes:
        - configMap:
            name: events-configuration
          name: configuration
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/name: kafka
  name: events-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: events
      app.kubernetes.io/name: kafka
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: events
    app.kubernetes.io/name: kafka
  name: events-client
spec:
  ports:
    - name: client
      port: 9092
  selector:
    app.kubernetes.io/instance: events
    app.kubernetes.io/name: kafka
  type: ClusterIP
