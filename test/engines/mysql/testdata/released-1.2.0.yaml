# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mysql
  name: shop-headless
spec:
  clusterIP: None
  ports:
    - name: server
      port: 3307
    - name: mysql
      port: 3306
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mysql
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mysql
  name: shop-configuration
data:
  databases.sh: |
    # From cdk8s-stateful, src/constructs/engines/mysql/databases.sh
    set -u
    client=$1 failed=0 single="'" double='"'
    tab=$(printf '\t')
    declared() { if [ -e /accounts/declared ]; then sed -n "s/^$1$tab//p" /accounts/declared; fi; }

    sql() {
      if output=$("$client" -NBr --binary-mode --default-character-set=utf8mb4 2>&1 <<< "SET sql_log_off = ON,
        lock_wait_timeout = 10, sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES'; $2"); then return 0; fi
      fail "$1" "$(grep ^ERROR <<< "$output")"
    }
    fail() { echo "$1 is not as declared, which is tried again: $2" >&2; failed=1; false; }
    text() { printf "'%s'" "${1//$single/$single$single}"; }

    set_password() {
      if [ "$client $1" != 'mariadb root' ] &&
        MYSQL_PWD=$2 "$client" --no-defaults -S /run/mysqld/mysqld.sock "--user=$1" -e '' 2> /dev/null; then return; fi
      if [ -z "$2" ]; then fail "The user $1" 'its password is empty.'; return; fi
      by=$(text "$2")
      if [ "$client" = mariadb ]; then
        by="PASSWORD '*$(printf "$(printf %s "$2" | sha1sum | cut -c 1-40 | sed 's/../\\x&/g')" | sha1sum | cut -c 1-40)'"
      fi
      account="$(text "$1")@'%' IDENTIFIED BY $by"
      sql "The user $1" "${3:+CREATE USER IF NOT EXISTS $account;} ALTER USER IF EXISTS $account ACCOUNT UNLOCK"
    }

    if password=$(cat /accounts/admin/password 2> /dev/null); then set_password root "$password"; fi
    if password=$(cat /accounts/admin/replication-password 2> /dev/null); then
      if [ "$client" = mysql ] && [ "$(printf %s "$password" | wc -c)" -gt 32 ]; then
        fail "The user $2" 'MySQL takes a replication-password of at most 32 bytes.'
      else
        set_password "$2" "$password"
      fi
    fi

    while IFS=$tab read -r name _; do
      sql "The database $name" "SELECT 1 FROM information_schema.schemata WHERE schema_name = $(text "$name")
        AND CAST(schema_name AS BINARY) = $(text "$name")" && [ -z "$output" ] &&
        sql "The database $name" "CREATE DATABASE IF NOT EXISTS \"${name//$double/$double$double}\""
    done < <(declared database)

    while IFS=$tab read -r user _ key; do
      password=$(cat "/accounts/$key" 2> /dev/null && echo .) && set_password "$user" "${password%.}" create || continue
      while IFS=$tab read -r grantee name access; do
        if [ "$grantee" != "$user" ]; then continue; fi
        case $access in
          owner) rights=ALL ;;
          read-write) rights='SELECT,SHOW VIEW,INSERT,UPDATE,DELETE,EXECUTE,LOCK TABLES,CREATE TEMPORARY TABLES' ;;
          *) rights='SELECT,SHOW VIEW' ;;
        esac
        pattern=$(sed 's/[\\_%]/\\&/g' <<< "$name")
        on="ON \"${pattern//$double/$double$double}\".*" account="$(text "$user")@'%'"
        sql "The access of $user to $name" "GRANT $rights $on TO $account;
          SELECT privilege_type FROM information_schema.schema_privileges WHERE '$rights' <> 'ALL'
          AND CAST(grantee AS BINARY) = $(text "'$user'@'%'") AND CAST(table_schema AS BINARY) = $(text "$pattern")
          AND NOT FIND_IN_SET(privilege_type, '$rights')" && [ -n "$output" ] &&
          sql "The access of $user to $name" "REVOKE ${output//$'\n'/,} $on FROM $account"
      done < <(declared grant)
    done < <(declared login)

    while IFS=$tab read -r user; do
      sql "The user $user" "ALTER USER IF EXISTS $(text "$user")@'%' ACCOUNT LOCK"
    done < <(declared revoked)

    if [ "$failed" = 0 ]; then echo 'The accounts are as declared.'; fi
    exit "$failed"
  haproxy.cfg: |
    global
      stats socket ipv4@127.0.0.1:3308 level admin
      maxconn 4000
      hard-stop-after 5s
    defaults
      mode tcp
      option tcpka
      timeout connect 3s
      retries 1
      timeout client 1d
      timeout server 1d
    listen primary
      bind :::3306 v4v6
      server server 127.0.0.1:3307 disabled
  member.sh: |
    # From cdk8s-stateful, src/constructs/engines/mysql/member.sh
    replicas_file='/scripts/replicas'
    umask 077
    members=performance_schema.replication_group_members
    state_query="SELECT MEMBER_STATE,
      IFNULL((SELECT MEMBER_HOST FROM $members WHERE MEMBER_ROLE = 'PRIMARY' AND MEMBER_STATE = 'ONLINE'
        AND (SELECT 2 * SUM(MEMBER_STATE = 'UNREACHABLE') < COUNT(*) FROM $members)), '-'),
      (SELECT REPLACE(CONCAT_WS(',', NULLIF(@@gtid_executed, ''), NULLIF(RECEIVED_TRANSACTION_SET, '')), '\n', '')
        FROM (SELECT 1) always
        LEFT JOIN performance_schema.replication_connection_status ON CHANNEL_NAME = 'group_replication_applier')
      FROM $members WHERE MEMBER_ID IN ('', @@server_uuid)"
    admin_password() { printf %s "$(cat "/accounts/admin/$1" 2> /dev/null || printf %s "$2")"; }

    quoted() { printf "'%s'" "$(printf %s "$1" | sed "s/\\\\/\\\\\\\\/g; s/'/''/g")"; }

    local_sql() { mysql -NB <<< "$1"; }
    query_peer() {
      MYSQL_PWD=$password timeout 10 mysql --no-defaults -u replication --connect-timeout=3 -h "$1" -P 3307 \
        -NBe "$state_query" 2> /dev/null
    }
    address_of() { timeout 3 getent hosts "$1" | { read -r found _ && echo "$found"; }; }

    read_password() {
      present=$(admin_password replication-password "$REPLICATION_PASSWORD")
      if [ "${password+=}$password" = "=$present" ] || [ "$state" = RECOVERING ]; then return; fi
      if [ "$(printf %s "$present" | wc -c)" -gt 32 ] && [ -n "$password" ]; then return; fi
      local_sql "SET sql_mode = ''; CHANGE REPLICATION SOURCE TO SOURCE_USER = 'replication',
        SOURCE_PASSWORD = $(quoted "$present") FOR CHANNEL 'group_replication_recovery'" && password=$present
    }

    set_own_password() {
      if [ -z "$password" ] || query_peer 127.0.0.1 > /dev/null; then return; fi
      local_sql "SET GLOBAL super_read_only = OFF; SET sql_log_bin = OFF, sql_mode = '';
        ALTER USER replication@'%' IDENTIFIED BY $(quoted "$password")"
      local_sql 'SET GLOBAL super_read_only = ON'
    }

    start_group_replication() {
      rm -f /var/lib/mysql/first
      if [ "$state" = ERROR ]; then local_sql 'STOP GROUP_REPLICATION'; fi
      if [ -z "$transactions" ]; then local_sql 'SET GLOBAL group_replication_clone_threshold = 1000'; fi
      local_sql "SET GLOBAL group_replication_group_seeds = '$seeds', GLOBAL group_replication_bootstrap_group = $1;
        START GROUP_REPLICATION"
      local_sql 'SET GLOBAL group_replication_bootstrap_group = OFF'
    }

    find_group() {
      if [ "$(local_sql "SELECT COUNT(*) > 0 FROM (
      SELECT CHANNEL_NAME, LAST_ERROR_NUMBER FROM performance_schema.replication_applier_status_by_coordinator UNION
      SELECT CHANNEL_NAME, LAST_ERROR_NUMBER FROM performance_schema.replication_applier_status_by_worker
    ) errors WHERE CHANNEL_NAME = 'group_replication_applier' AND LAST_ERROR_NUMBER = 13121")" = 1 ]; then
        echo 'A power cut has damaged the end of the relay log, which is deleted. The group has those transactions.'
        local_sql "STOP GROUP_REPLICATION; RESET REPLICA FOR CHANNEL 'group_replication_applier'"
        return
      fi
      set_own_password
      if [ -n "$POD_IP" ] && ! timeout 3 getent ahosts "$POD_HOST" | grep -qwF "$POD_IP"; then
        if [ "$((round++ % 30))" = 0 ]; then echo "Waiting until $POD_HOST leads to $POD_IP."; fi
        return
      fi
      ordinal=${POD_NAME##*-}
      replicas=$(cat "$replicas_file")
      seeds='' running='' answered=1 ahead=
      for other in $(seq 0 $((replicas - 1))); do
        host="$DATABASE-$other.$SERVICE"
        if [ "$other" = "$ordinal" ] || ! answer=$(query_peer "$host"); then continue; fi
        IFS=$'\t' read -r peer_state peer_primary peer_transactions <<< "$answer"
        if [ "$peer_primary" != - ]; then running=$host seeds="$seeds${seeds:+,}$host:3307"; fi
        if [ "$peer_state" != OFFLINE ] && [ "$peer_state" != ERROR ]; then continue; fi
        answered=$((answered + 1))
        if [ "$(local_sql "SELECT GTID_SUBSET('$peer_transactions', '$transactions')
          AND ($ordinal < $other OR NOT GTID_SUBSET('$transactions', '$peer_transactions'))")" != 1 ]; then
          ahead="$DATABASE-$other"
        fi
      done
      if [ -n "$running" ]; then
        echo "$running is in the group: this server joins it."
        start_group_replication OFF
      elif [ "$answered" = "$replicas" ] && [ -z "$ahead" ] || [ -e /var/lib/mysql/first ]; then
        echo 'This server founds the group: it has all that the others have.'
        start_group_replication ON
      elif [ "$((round++ % 30))" = 29 ]; then
        if [ -z "$transactions" ]; then
          echo 'This server is new. It waits for one that has data, or until all servers are there and new.'
        elif [ -n "$ahead" ]; then
          echo "No server is in the group. $ahead has no less than this one, and founds it when all $replicas servers" \
            'answer.'
        else
          echo "No server is in the group, and $answered of $replicas answer. This one has all that they have. If the" \
            'others never come back, let it go on without them, and delete their claims:' \
            "kubectl exec $POD_NAME -- touch /var/lib/mysql/first"
        fi
      fi
    }

    proxy_command() {
      if exec 3<> /dev/tcp/127.0.0.1/3308; then echo "$1" >&3; read -r -t 3 -d '' <&3; exec 3>&-; fi 2> /dev/null
    }

    point_proxy() {
      if [ "$primary" != "$proxied_primary" ]; then
        proxy_command 'set server primary/server state maint; shutdown sessions server primary/server'
        proxied_primary=$primary address=
      fi
      if [ "$primary" = - ]; then return; fi
      if resolved=$(address_of "$primary"); then address=$resolved; fi
      if [ -z "$address" ]; then return; fi
      proxy_command "set server primary/server addr $address port 3307; set server primary/server state ready"
    }

    purge_binary_logs() {
      total=0 kept=
      while read -r file bytes _; do
        total=$((total + bytes))
        if [ -n "$kept" ] && [ "$total" -gt "$LOG_BYTES" ]; then local_sql "PURGE BINARY LOGS TO '$kept'"; return; fi
        kept=$file
      done < <(local_sql 'SHOW BINARY LOGS' | tac)
    }

    round=0
    proxied_primary=
    purge_at=$SECONDS
    while sleep 1; do
      answer=$(local_sql "$state_query" 2> /dev/null) || continue
      IFS=$'\t' read -r state primary transactions <<< "$answer"
      point_proxy
      read_password
      if [ "$state" = OFFLINE ] || [ "$state" = ERROR ]; then find_group; fi
      if [ "$state" = ONLINE ] && [ -n "$LOG_BYTES" ] && [ "$purge_at" -le "$SECONDS" ]; then
        purge_binary_logs
        purge_at=$((SECONDS + 5))
      fi
    done
  replicas: "3"
  start.sh: |
    # From cdk8s-stateful, src/constructs/engines/mysql/start.sh
    exporter_account='nobody@localhost'
    set -eu
    umask 077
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
    tab=$(printf '\t')
    declared() { if [ -e /accounts/declared ]; then sed -n "s/^$1$tab//p" /accounts/declared; fi; }
    password_of() { cat "/accounts/$1" 2> /dev/null; }
    watch_accounts() {
      applied=
      while true; do
        present=$({ set +e; "$1"; cat /accounts/* /accounts/admin/*; } 2> /dev/null | cksum) || true
        if [ "$present" = "$applied" ] || "$2"; then applied=$present; else applied=; sleep 10; fi
        sleep 5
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
    admin_password() { printf %s "$(cat "/accounts/admin/$1" 2> /dev/null || printf %s "$2")"; }

    quoted() { printf "'%s'" "$(printf %s "$1" | sed "s/\\\\/\\\\\\\\/g; s/'/''/g")"; }
    here=$(dirname "$0")
    data=/var/lib/mysql/data
    set -- --no-defaults --socket=/var/run/mysqld/mysqld.sock "--server-id=$((${POD_NAME##*-} + 1))" "$@"

    trap 'exit 143' TERM

    if [ ! -d "$data" ]; then
      for_replication=$(admin_password replication-password "$REPLICATION_PASSWORD")
      if [ "${#for_replication}" -gt 32 ]; then
        echo "The replication-password has ${#for_replication} characters, and a group takes 32 at most: no server" \
          'could join. Write a shorter one into the Secret, and delete this pod.' >&2
        exit 1
      fi
      rm -rf "$data.new"
      mysqld "$@" "--datadir=$data.new" --initialize-insecure
      cat > /tmp/accounts.sql << END
    SET SQL_LOG_BIN = OFF;
    INSTALL PLUGIN auth_socket SONAME 'auth_socket.so';
    INSTALL PLUGIN clone SONAME 'mysql_clone.so';
    INSTALL PLUGIN group_replication SONAME 'group_replication.so';
    CREATE USER mysql@localhost IDENTIFIED WITH auth_socket;
    GRANT ALL ON *.* TO mysql@localhost WITH GRANT OPTION;
    DROP USER root@localhost;
    CREATE USER root@'%' IDENTIFIED BY $(quoted "$(admin_password password "$PASSWORD")");
    GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;
    CREATE USER replication@'%' IDENTIFIED BY $(quoted "$for_replication");
    GRANT PROCESS, REPLICATION CLIENT, REPLICATION SLAVE ON *.* TO replication@'%';
    GRANT CONNECTION_ADMIN, BACKUP_ADMIN, GROUP_REPLICATION_STREAM ON *.* TO replication@'%';
    GRANT SELECT ON performance_schema.* TO replication@'%';
    SHUTDOWN;
    END
      mysqld "$@" "--datadir=$data.new" --skip-networking --init-file=/tmp/accounts.sql
      rm /tmp/accounts.sql
      sync -f "$data.new"
      mv "$data.new" "$data"
    fi

    is_read_only() { timeout 30 mysql -NBe 'SELECT @@super_read_only' 2> /dev/null; }
    create_exporter() {
      if [ -z "${METRICS:-}" ]; then return; fi
      mysql -e "CREATE USER IF NOT EXISTS $exporter_account IDENTIFIED WITH auth_socket;
        GRANT REPLICATION CLIENT ON *.* TO $exporter_account;
        GRANT SELECT ON performance_schema.replication_group_members TO $exporter_account"
    }
    apply() {
      read_only=$(is_read_only) || return
      [ "$read_only" = 1 ] || { create_exporter && bash "$here/databases.sh" mysql replication; }
    }

    watch_certificates mysql -e 'ALTER INSTANCE RELOAD TLS'
    bash "$here/member.sh" &
    {
      until mysql -e '' 2> /dev/null; do sleep 1; done
      watch_accounts is_read_only apply
    } &
    supervise mysqld "$@" "--datadir=$data" --super-read-only=ON
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/applied-live: shop-accounts,shop-configuration/replicas
    cdk8s-stateful/credentials: shop
    cdk8s-stateful/engine: mysql
    cdk8s-stateful/leaving: any
    cdk8s-stateful/quorum: majority
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: 67c789bd76
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mysql
  name: shop
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: mysql
  serviceName: shop-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/scripts: bba1b9af456d51d443f8712de47b37df445baea600473cb6fa32907e0d3b87a0
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/name: mysql
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: shop
                  app.kubernetes.io/name: mysql
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - args:
            - --port=3307
            - --report_host=$(POD_HOST)
            - --skip_name_resolve=ON
            - --gtid_mode=ON
            - --enforce_gtid_consistency=ON
            - --loose_mysqlx=OFF
            - --binlog_expire_logs_seconds=172800
            - --max_binlog_size=26738688
            - --loose_group_replication_group_name=26315ce1-e935-8d67-8a11-2ad44afb5efc
            - --loose_group_replication_local_address=$(POD_HOST):3307
            - --loose_group_replication_communication_stack=MYSQL
            - --loose_group_replication_ssl_mode=REQUIRED
            - --loose_group_replication_recovery_use_ssl=ON
            - --loose_group_replication_start_on_boot=OFF
            - --loose_group_replication_autorejoin_tries=0
            - --loose_group_replication_exit_state_action=READ_ONLY
            - --loose_group_replication_member_expel_timeout=0
            - --loose_group_replication_unreachable_majority_timeout=30
            - --innodb_buffer_pool_size=128M
            - --loose_group_replication_message_cache_size=128M
            - --temptable_max_ram=64M
          command:
            - bash
            - /pinned-scripts/start.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).shop-headless
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: DATABASE
              value: shop
            - name: SERVICE
              value: shop-headless
            - name: LOG_BYTES
              value: "213909504"
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
            - name: REPLICATION_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: replication-password
                  name: shop
          image: mysql:9.7
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    # From cdk8s-stateful, src/constructs/engines/mysql/leave.sh
                    timeout 20 mysql -NBe "SELECT MEMBER_ID INTO @successor FROM performance_schema.replication_group_members
                      WHERE MEMBER_ROLE = 'SECONDARY' AND MEMBER_STATE = 'ONLINE' AND NOT @@super_read_only ORDER BY MEMBER_HOST LIMIT 1;
                      SELECT group_replication_set_as_primary(@successor, 5) FROM DUAL WHERE @successor IS NOT NULL" || true
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - mysqladmin ping
            failureThreshold: 4
            periodSeconds: 30
            timeoutSeconds: 30
          name: mysql
          ports:
            - containerPort: 3307
              name: server
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  # From cdk8s-stateful, src/constructs/engines/mysql/ready.sh
                  members=performance_schema.replication_group_members
                  state_query="SELECT MEMBER_STATE,
                    IFNULL((SELECT MEMBER_HOST FROM $members WHERE MEMBER_ROLE = 'PRIMARY' AND MEMBER_STATE = 'ONLINE'
                      AND (SELECT 2 * SUM(MEMBER_STATE = 'UNREACHABLE') < COUNT(*) FROM $members)), '-'),
                    (SELECT REPLACE(CONCAT_WS(',', NULLIF(@@gtid_executed, ''), NULLIF(RECEIVED_TRANSACTION_SET, '')), '\n', '')
                      FROM (SELECT 1) always
                      LEFT JOIN performance_schema.replication_connection_status ON CHANNEL_NAME = 'group_replication_applier')
                    FROM $members WHERE MEMBER_ID IN ('', @@server_uuid)"
                  mysql -NBe "$state_query" | grep -q '^ONLINE[[:space:]]*[^-]'
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 10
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
          startupProbe:
            exec:
              command:
                - sh
                - -c
                - mysqladmin ping
            failureThreshold: 720
            periodSeconds: 5
            timeoutSeconds: 30
          volumeMounts:
            - mountPath: /var/lib/mysql
              name: data
            - mountPath: /scripts
              name: configuration
              readOnly: true
            - mountPath: /pinned-scripts/start.sh
              name: configuration
              readOnly: true
              subPath: start.sh
            - mountPath: /pinned-scripts/member.sh
              name: configuration
              readOnly: true
              subPath: member.sh
            - mountPath: /pinned-scripts/databases.sh
              name: configuration
              readOnly: true
              subPath: databases.sh
            - mountPath: /accounts
              name: accounts
              readOnly: true
        - command:
            - haproxy
            - -db
            - -f
            - /scripts/haproxy.cfg
          image: haproxy:3.2
          imagePullPolicy: IfNotPresent
          name: proxy
          ports:
            - containerPort: 3306
              name: mysql
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 5
            tcpSocket:
              port: 3306
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 10m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - mountPath: /scripts
              name: configuration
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
      terminationGracePeriodSeconds: 300
      volumes:
        - configMap:
            name: shop-configuration
          name: configuration
        - name: accounts
          projected:
            sources:
              - configMap:
                  name: shop-accounts
                  optional: true
              - secret:
                  name: shop-accounts
                  optional: true
              - secret:
                  items:
                    - key: password
                      path: admin/password
                    - key: replication-password
                      path: admin/replication-password
                  name: shop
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
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mysql
  name: shop-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: mysql
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mysql
  name: shop-read-write
spec:
  ports:
    - name: mysql
      port: 3306
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mysql
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mysql
  name: shop-read-only
spec:
  ports:
    - name: mysql
      port: 3307
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mysql
  type: ClusterIP
