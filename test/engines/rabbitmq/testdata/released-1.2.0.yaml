# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
  name: work-headless
spec:
  clusterIP: None
  ports:
    - name: amqp
      port: 5672
    - name: epmd
      port: 4369
    - name: distribution
      port: 25672
    - name: empty
      port: 25670
    - name: management
      port: 15672
    - name: metrics
      port: 15692
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
  name: work-configuration
data:
  members.conf: |
    cluster_formation.classic_config.nodes.1 = rabbit@work-0.work-headless
    cluster_formation.classic_config.nodes.2 = rabbit@work-1.work-headless
    cluster_formation.classic_config.nodes.3 = rabbit@work-2.work-headless
immutable: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
  name: work-settings
data:
  enabled_plugins: |
    [rabbitmq_management,rabbitmq_prometheus].
  rabbitmq.conf: |
    cluster_formation.peer_discovery_backend = classic_config
    cluster_formation.discovery_retry_limit = 1000000
    cluster_partition_handling = pause_minority
    default_queue_type = quorum
    quorum_queue.continuous_membership_reconciliation.enabled = true
    quorum_queue.continuous_membership_reconciliation.auto_remove = true
    quorum_queue.continuous_membership_reconciliation.target_group_size = 3
    loopback_users = none
    total_memory_available_override_value = 768MiB
    disk_free_limit.absolute = 357564416
    raft.wal_max_size_bytes = 90177536
  start.sh: |
    # From cdk8s-stateful, src/constructs/engines/rabbitmq/start.sh
    client_port=5672
    tls_port=5671
    distribution_port=25672
    empty_port=25670
    set -euo pipefail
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

    json_string() {
      text=${1//\\/\\\\}
      text=${text//\"/\\\"}
      for code in {1..31}; do
        printf -v escaped '\\u%04x' "$code"
        printf -v character %b "\\x${escaped: -2}"
        text=${text//"$character"/$escaped}
      done
      printf '"%s"' "$text"
    }

    is_open() { timeout 2 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$2" 2> /dev/null; }
    others=$(sed "s/.*@//; /^$POD_NAME\./d" "$RABBITMQ_CONFIG_FILES/members.conf")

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
    trap 'exit 143' TERM
    await_own_name "$POD_HOST"

    data=${RABBITMQ_MNESIA_BASE:-$HOME/mnesia}/$RABBITMQ_NODENAME
    joining=$HOME/joining features=$data-feature_flags copy=$HOME/feature-flags
    if [ -d "$data" ] && ! grep -qsF '].' "$features"; then
      if [ -s "$copy" ]; then cp "$copy" "$features"; elif [ -e "$joining" ]; then rm -rf "$data" "$features"; fi
    fi

    rm -f "$HOME/.erlang.cookie"
    if [ "$(printf %s "$RABBITMQ_ERLANG_COOKIE" | LC_ALL=C tr -d ' -~' | wc -c)" = 0 ]; then
      (umask 077; printf %s "$RABBITMQ_ERLANG_COOKIE" > "$HOME/.erlang.cookie")
      unset RABBITMQ_ERLANG_COOKIE
    fi

    if [ ! -d "$data" ]; then touch "$joining"; sync "$HOME"; fi
    if [ -n "$others" ] && [ -e "$joining" ]; then
      have_leader() { for each; do is_open "$each" "$client_port" || is_open "$each" "$tls_port" || return 1; done; }
      announce_empty() {
        JOINING=$joining erl +S 1 -noinput -eval '
          {ok, Port} = gen_tcp:listen('"$empty_port"', [{reuseaddr, true}]),
          Answer = fun Again() ->
            case gen_tcp:accept(Port, 1000) of {ok, Peer} -> gen_tcp:send(Peer, "empty\n"), gen_tcp:close(Peer); _ -> ok end,
            case filelib:is_file(os:getenv("JOINING")) of true -> Again(); false -> halt() end
          end,
          Answer().'
      }
      await_other_voters /tmp/vote
    fi

    encrypted=$HOME/encrypts-distribution
    others_are_unencrypted() {
      for host in $others; do
        if is_open "$host" "$distribution_port" && rabbitmq-diagnostics --node "rabbit@$host" --timeout 20 ping > /dev/null 2>&1; then return 0; fi
      done
      return 1
    }
    certificate_fits() {
      names=$(openssl x509 -in "$CERTIFICATES/tls.crt" -noout -ext subjectAltName | tr -s ', ' '\n') &&
      grep -qxF -e "DNS:*.${POD_HOST#*.}" -e "DNS:$POD_HOST" <<< "$names" &&
      openssl verify -purpose sslclient -CAfile "$CERTIFICATES/ca.crt" -untrusted "$CERTIFICATES/tls.crt" "$CERTIFICATES/tls.crt" > /dev/null 2>&1
    }
    flags=
    if [ -z "${CERTIFICATES:-}" ]; then
      rm -f "$encrypted"
    elif [ ! -e "$encrypted" ] && ! certificate_fits; then
      echo "The traffic between the servers is not encrypted. That takes a certificate of the authority in ca.crt, for the name *.${POD_HOST#*.}, that is not limited to the usage server auth." >&2
    elif [ ! -e "$encrypted" ] && others_are_unencrypted; then
      echo "The traffic between the servers is not encrypted, because the others do not encrypt it yet. To change that, stop all servers at once: kubectl scale statefulset/${POD_NAME%-*} --replicas=0, wait until the pods are gone, and scale it back. Check first that its claims are retained when it is scaled." >&2
    else
      both="{cacertfile, \"$CERTIFICATES/ca.crt\"}, {certfile, \"$CERTIFICATES/tls.crt\"}, {keyfile, \"$CERTIFICATES/tls.key\"}, {verify, verify_peer}"
      wildcards='{customize_hostname_check, [{match_fun, public_key:pkix_verify_hostname_match_fun(https)}]}'
      echo "[{server, [$both, {fail_if_no_peer_cert, true}]}, {client, [$both, $wildcards]}]." > /tmp/distribution.config
      flags='-proto_dist inet_tls -ssl_dist_optfile /tmp/distribution.config'
      echo "CTL_ERL_ARGS='$flags'" > "$RABBITMQ_CONF_ENV_FILE"
    fi
    export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-ssl ssl_pem_cache_clean 10000 $flags ${RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS:-}"

    log_size=$(sed -nE 's/^(raft|quorum_queue)\.wal_max_size_bytes = //p' "$RABBITMQ_CONFIG_FILE" | tail -n 1)
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-rabbit quorum_wal_max_size_bytes $log_size $RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"

    definitions() {
      users='' hosts='' permissions='' comma=
      for number in $(seq "$DATABASES"); do
        name="DATABASE_${number}_NAME" user="DATABASE_${number}_USER" password="DATABASE_${number}_PASSWORD"
        name=$(json_string "${!name}") user=$(json_string "${!user}") password=$(json_string "${!password}")
        hosts="$hosts$comma{\"name\":$name}"
        users="$users$comma{\"name\":$user,\"password\":$password,\"tags\":[]}"
        permissions="$permissions$comma{\"user\":$user,\"vhost\":$name,\"configure\":\".*\",\"write\":\".*\",\"read\":\".*\"}"
        comma=,
      done
      echo "{\"vhosts\":[$hosts],\"users\":[$users],\"permissions\":[$permissions]}"
    }

    guard_disk='Usual = application:get_env(rabbitmq_management, max_http_body_size, 10000000),
    Release = [element(1, string:to_integer(Part)) || Part <- string:lexemes(rabbit_misc:version(), ".")],
    Alarmed = case Release < [4, 2, 5] of true -> -1; false -> 75 end,
    Watch = fun Again() ->
      Limit = try [disk || {{resource_limit, disk, _}, _} <- rabbit_alarm:get_alarms()] of [] -> Usual; _ -> Alarmed catch _:_ -> Usual end,
      application:set_env(rabbitmq_management, max_http_body_size, Limit),
      timer:sleep(200),
      Again()
    end,
    whereis(http_disk_guard) =/= undefined orelse register(http_disk_guard, spawn(Watch))'

    keep_messages='Name = <<"keep-messages">>,
    Defaults = proplists:get_value(operator, application:get_env(rabbit, default_policies, []), []),
    Policy = {Name, [{<<"delivery_limit">>, -1}]},
    application:set_env(rabbit, default_policies, [{operator, lists:keystore(Name, 1, Defaults, Policy)}]),
    [ok = rabbit_policy:set_op(Host, Name, <<".*">>, [{<<"delivery-limit">>, -1}], 0, <<"all">>, <<"admin">>)
      || Host <- rabbit_vhost:list_names(), rabbit_policy:lookup_op(Host, Name) =:= not_found]'

    {
      until (: < /dev/tcp/localhost/"$distribution_port") 2> /dev/null; do sleep 1; done
      until rabbitmqctl --silent await_startup > /dev/null 2>&1; do sleep 1; done
      if [ -n "$flags" ]; then touch "$encrypted"; fi
      if cp "$features" "$copy.new" && sync -f "$HOME"; then mv "$copy.new" "$copy"; fi
      rm -f "$joining"
      sync "$HOME"
      until output=$(rabbitmqctl --silent eval "$guard_disk, $keep_messages." 2>&1); do
        echo "Cannot set the policy keep-messages, or guard the volume against the HTTP API, and will try again: $output" >&2
        touch /tmp/prepared
        sleep 30
      done
      touch /tmp/prepared
      if [ -n "${DATABASES:-}" ]; then
        until output=$(rabbitmqctl --silent import_definitions <(definitions) 2>&1); do
          echo "Virtual hosts and users of applications are not as declared, which is tried again: $output" >&2
          sleep 30
        done
        echo 'Virtual hosts of applications are there, and their users have the passwords of the Secrets.'
      fi
    } &
    exec rabbitmq-server
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/credentials: work
    cdk8s-stateful/engine: rabbitmq
    cdk8s-stateful/quorum: majority
    cdk8s-stateful/readiness: peers-of-last-run
    cdk8s-stateful/start: 5779cd86c
  labels:
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
  name: work
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: work
      app.kubernetes.io/name: rabbitmq
  serviceName: work-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/configuration: c6090b8fc23eea6fbe539e3a17b150f457fff9495f678108681d0676c1666d3c
      labels:
        app.kubernetes.io/instance: work
        app.kubernetes.io/name: rabbitmq
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: work
                  app.kubernetes.io/name: rabbitmq
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - command:
            - bash
            - /etc/rabbitmq-settings/start.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).work-headless
            - name: RABBITMQ_NODENAME
              value: rabbit@$(POD_HOST)
            - name: RABBITMQ_USE_LONGNAME
              value: "true"
            - name: RABBITMQ_CONFIG_FILE
              value: /etc/rabbitmq-settings/rabbitmq.conf
            - name: RABBITMQ_CONFIG_FILES
              value: /etc/rabbitmq-members
            - name: RABBITMQ_ENABLED_PLUGINS_FILE
              value: /etc/rabbitmq-settings/enabled_plugins
            - name: RABBITMQ_LOGS
              value: "-"
            - name: RABBITMQ_DEFAULT_USER
              value: admin
            - name: RABBITMQ_DEFAULT_PASS
              valueFrom:
                secretKeyRef:
                  key: password
                  name: work
            - name: RABBITMQ_ERLANG_COOKIE
              valueFrom:
                secretKeyRef:
                  key: erlang-cookie
                  name: work
          image: rabbitmq:4.3
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    # From cdk8s-stateful, src/constructs/engines/rabbitmq/stop.sh
                    timeout 130 rabbitmq-upgrade --timeout 120 await_online_quorum_plus_one && timeout 60 rabbitmq-upgrade drain
          name: rabbitmq
          ports:
            - containerPort: 5672
              name: amqp
            - containerPort: 4369
              name: epmd
            - containerPort: 25672
              name: distribution
            - containerPort: 25670
              name: empty
            - containerPort: 15672
              name: management
            - containerPort: 15692
              name: metrics
          readinessProbe:
            exec:
              command:
                - bash
                - -c
                - |
                  # From cdk8s-stateful, src/constructs/engines/rabbitmq/ready.sh
                  client_port=5672
                  [ -e /tmp/prepared ] && : < "/dev/tcp/127.0.0.1/$client_port"
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 1024Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - mountPath: /var/lib/rabbitmq
              name: data
            - mountPath: /etc/rabbitmq-members
              name: configuration
              readOnly: true
            - mountPath: /etc/rabbitmq-settings
              name: settings
              readOnly: true
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostNetwork: false
      restartPolicy: Always
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 600
      volumes:
        - configMap:
            name: work-configuration
          name: configuration
        - configMap:
            name: work-settings
          name: settings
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
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
  name: work-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: work
      app.kubernetes.io/name: rabbitmq
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
  name: work-client
spec:
  ports:
    - name: amqp
      port: 5672
  selector:
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
  name: work-management
spec:
  ports:
    - name: management
      port: 15672
  selector:
    app.kubernetes.io/instance: work
    app.kubernetes.io/name: rabbitmq
  type: ClusterIP
