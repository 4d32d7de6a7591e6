# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
  name: shop-headless
spec:
  clusterIP: None
  ports:
    - name: mysql
      port: 3306
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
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
  my.cnf: |
    [client]
    user=root
    socket=/run/mysqld/mysqld.sock
  replica.sh: |
    # From cdk8s-stateful, src/constructs/engines/mysql/replica.sh
    client='mariadb'
    dump='mariadb-dump'
    position_option='--master-data'
    change='CHANGE MASTER TO'
    source='MASTER'
    replica='SLAVE'
    public_key=''
    retries=''
    threads=''
    replication_user='replicator'
    set -euo pipefail
    admin_password() { printf %s "$(cat "/accounts/admin/$1" 2> /dev/null || printf %s "$2")"; }

    quoted() { printf "'%s'" "$(printf %s "$1" | sed "s/\\\\/\\\\\\\\/g; s/'/''/g")"; }
    replication_password() { quoted "$(admin_password replication-password "$REPLICATION_PASSWORD")"; }

    copy() {
      primary=$DATABASE-read-write
      echo "This replica is new, and copies $primary." >&2
      remote=(--no-defaults -h "$primary" -u root)
      encrypted=$public_key
      if [ -e /certificates ]; then
        if [ "$client" = mysql ]; then
          remote+=(--ssl-mode=REQUIRED)
        else
          remote+=(--ssl --skip-ssl-verify-server-cert)
        fi
        encrypted=", ${source}_SSL = 1, ${source}_SSL_VERIFY_SERVER_CERT = 0"
      fi
      export MYSQL_PWD
      until MYSQL_PWD=$(admin_password password "$PASSWORD") && "$client" "${remote[@]}" --connect-timeout=5 <<< "
        SET sql_mode = ''; CREATE USER IF NOT EXISTS $replication_user@'%' IDENTIFIED BY $(replication_password);
        GRANT REPLICATION SLAVE ON *.* TO $replication_user@'%'" 2>&1 | { grep ^ERROR >&2 || true; }; do sleep 2; done
      echo "SET sql_mode = ''; $change ${source}_HOST = '$primary', ${source}_USER = '$replication_user',"
      echo "${source}_PASSWORD = $(replication_password)$encrypted;"
      "$dump" "${remote[@]}" "$position_option" --all-databases --single-transaction --routines --events --hex-blob \
        --max-allowed-packet=1G
    }

    follow() {
      [ "$("$client" -E -e "SHOW $replica STATUS" | grep -cE '_Running: (Yes|Connecting|Preparing)')" = 2 ]
      trap '"$client" -e "START $replica $threads"' EXIT
      "$client" --binary-mode <<< "SET sql_mode = ''; STOP $replica $threads;
        $change ${source}_PASSWORD = $(replication_password), ${source}_CONNECT_RETRY = 2,
        ${source}_HEARTBEAT_PERIOD = 2$retries" 2>&1 | { grep ^ERROR >&2 || true; }
    }

    "$1"
  start.sh: |
    # From cdk8s-stateful, src/constructs/engines/mysql/asynchronous-start.sh
    server='mariadbd'
    client='mariadb'
    install='mariadb-install-db'
    install_options='--auth-root-authentication-method=normal --skip-test-db'
    create_exporter='CREATE USER IF NOT EXISTS nobody@localhost IDENTIFIED VIA unix_socket; GRANT SLAVE MONITOR ON *.* TO nobody@localhost'
    replication_user='replicator'
    local_user='mysql.local'
    set -eo pipefail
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
    here=$(dirname "$0") ordinal=${POD_NAME##*-} new=$DATA.new

    install -d -m 700 /tmp/local
    secret=$(head -c 18 /dev/urandom | base64)aA1-
    printf '[client]\nuser=%s\npassword=%s\nsocket=/run/mysqld/mysqld.sock\n' "$local_user" "$secret" > /tmp/local/my.cnf
    account="'$local_user'@localhost"
    printf '%s;\n' 'SET sql_log_bin = OFF' {'CREATE USER IF NOT EXISTS',"ALTER USER"}" $account IDENTIFIED BY '$secret'" \
      "GRANT ALL ON *.* TO $account WITH GRANT OPTION" 'SET sql_log_bin = ON' > /tmp/local/init.sql
    for option; do
      case ${option//-/_} in
        __lower_case_table_names=* | __innodb_page_size=*) layout+=("$option") ;;
        __init_file=*) cat "${option#*=}" >> /tmp/local/init.sql ;;
      esac
    done

    set -- "--defaults-file=$MYSQL_HOME/my.cnf" "$@" --socket=/run/mysqld/mysqld.sock "--server-id=$((1000 + ordinal))"
    if [ "$ordinal" != 0 ]; then set -- "$@" --read-only=ON --event-scheduler=OFF --relay-log-recovery=ON; fi
    if [ "$client" = mysql ] && [ -n "$METRICS" ]; then set -- "$@" --plugin-load-add=auth_socket.so; fi

    trap 'exit 143' TERM

    print_data() {
      if [ "$ordinal" != 0 ]; then bash "$here/replica.sh" copy; return; fi
      echo "SET sql_mode = ''; CREATE USER root@'%' IDENTIFIED BY $(quoted "$(admin_password password "$PASSWORD")");
        GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;
        DROP USER IF EXISTS root@localhost, root@'127.0.0.1', root@'::1', root@'$HOSTNAME';"
    }

    if [ ! -d "$DATA/mysql" ]; then
      if [ "$ordinal" = 0 ] && timeout 5 bash -c ": < /dev/tcp/$DATABASE-1.$SERVICE/3306" 2> /dev/null; then
        echo "The primary has no data, but $DATABASE-1 has. An empty database would replace yours. Dump the replica, and" \
          'restore that to a new database.' >&2
        exit 1
      fi
      rm -rf "$new"
      mkdir -p "$new"
      "$install" --no-defaults "--datadir=$new" $install_options "${layout[@]}" > /dev/null
      "$server" "$@" "--datadir=$new" --skip-networking --socket=/tmp/setup.sock --max-allowed-packet=1G & setup_pid=$!
      setup() { "$client" --socket=/tmp/setup.sock --binary-mode --max-allowed-packet=1G "$@"; }
      until setup -e '' 2> /dev/null; do kill -0 "$setup_pid"; sleep 0.5; done
      ({ echo 'SET sql_log_bin = OFF;'; print_data; } | setup) & wait "$!"
      kill "$setup_pid"
      wait "$setup_pid"
      sync -f "$new" 2> /dev/null || sync
      mv -T "$new" "$DATA"
    fi

    apply() {
      if [ "$ordinal" != 0 ]; then bash "$here/replica.sh" follow; return; fi
      bash "$here/databases.sh" "$client" "$replication_user"
    }
    {
      export MYSQL_HOME=/tmp/local
      until "$client" -e '' 2> /dev/null; do sleep 1; done
      if [ -n "$METRICS" ]; then "$client" -e "SET sql_log_bin = OFF; $create_exporter" || true; fi
      watch_accounts true apply
    } &
    supervise "$server" "$@" "--datadir=$DATA" --init-file=/tmp/local/init.sql
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/applied-live: shop-accounts
    cdk8s-stateful/credentials: shop
    cdk8s-stateful/engine: mariadb
    cdk8s-stateful/readiness: ordinal-0
    cdk8s-stateful/start: 65ff86b5b
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
  name: shop
spec:
  podManagementPolicy: OrderedReady
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: mariadb
  serviceName: shop-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/scripts: 8463c9179c62df9a0da8ed06f8d92bc99eb6fe3283341b0f94ee70520131f01d
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/name: mariadb
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: shop
                  app.kubernetes.io/name: mariadb
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - args:
            - --skip_name_resolve
            - --log_bin=mysql-bin
            - --relay_log=mysql-relay-bin
            - --binlog_format=ROW
            - --sync_binlog=1
            - --expire_logs_days=30
            - --slave_net_timeout=10
            - --innodb_buffer_pool_size=256M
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
            - name: DATABASE
              value: shop
            - name: SERVICE
              value: shop-headless
            - name: DATA
              value: /var/lib/mysql/data
            - name: MYSQL_HOME
              value: /scripts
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
          image: mariadb:11.8
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  # From cdk8s-stateful, src/constructs/engines/mysql/asynchronous-alive.sh
                  admin='mariadb-admin'
                  MYSQL_HOME=/tmp/local "$admin" ping
            failureThreshold: 4
            periodSeconds: 30
            timeoutSeconds: 30
          name: mariadb
          ports:
            - containerPort: 3306
              name: mysql
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  # From cdk8s-stateful, src/constructs/engines/mysql/asynchronous-ready.sh
                  admin='mariadb-admin'
                  client='mariadb'
                  replica='SLAVE'
                  export MYSQL_HOME=/tmp/local
                  case $POD_NAME in *-0) exec "$admin" ping ;; esac
                  [ "$("$client" -E -e "SHOW $replica STATUS" | grep -cE '_Running: (Yes|Connecting|Preparing)')" = 2 ]
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 10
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
          startupProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  # From cdk8s-stateful, src/constructs/engines/mysql/asynchronous-alive.sh
                  admin='mariadb-admin'
                  MYSQL_HOME=/tmp/local "$admin" ping
            failureThreshold: 120960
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
            - mountPath: /pinned-scripts/databases.sh
              name: configuration
              readOnly: true
              subPath: databases.sh
            - mountPath: /pinned-scripts/replica.sh
              name: configuration
              readOnly: true
              subPath: replica.sh
            - mountPath: /accounts
              name: accounts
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
    app.kubernetes.io/name: mariadb
  name: shop-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: mariadb
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
  name: shop-read-write
spec:
  ports:
    - name: mysql
      port: 3306
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
    statefulset.kubernetes.io/pod-name: shop-0
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
  name: shop-read-only
spec:
  ports:
    - name: mysql
      port: 3306
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
  type: ClusterIP
