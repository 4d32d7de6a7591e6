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
    - name: client
      port: 3306
    - name: replication
      port: 4567
    - name: increments
      port: 4568
    - name: copies
      port: 4444
    - name: positions
      port: 4569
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
  member.sh: |
    # From cdk8s-stateful, src/constructs/engines/mariadb/member.sh
    replicas_file='/scripts/replicas'
    server=$1 first=$2
    hosts() { for ordinal in $(seq 0 $(($(cat "$replicas_file") - 1))); do echo "$DATABASE-$ordinal.$SERVICE"; done; }

    addresses() {
      names=$(hosts)
      { printf '%s\n' 127.0.0.1 127.0.0.6 "$POD_IP"; timeout 10 getent ahosts $names | cut -d ' ' -f 1; } \
        | sort -u | paste -sd ,
    }

    allowlist_sql() {
      echo "INSERT IGNORE INTO mysql.wsrep_allowlist VALUES ('${1//,/\'),(\'}');"
      echo "DELETE FROM mysql.wsrep_allowlist WHERE NOT FIND_IN_SET(ip, '$1');"
    }

    local_sql() { timeout 10 mariadb -NBe "SET wsrep_on = OFF, sql_log_bin = OFF; $1" 2> /dev/null; }

    is_peer_running() {
      for host in $(hosts); do
        if socat -T 2 /dev/null "TCP:$host:3306,connect-timeout=2" 2> /dev/null; then return 0; fi
      done
      return 1
    }

    majority_timeout=60
    since=$SECONDS
    allowed=
    while sleep 1; do
      answer=$(local_sql "SHOW STATUS WHERE Variable_name IN ('wsrep_cluster_status', 'wsrep_gcomm_uuid')")
      component='' id=
      while read -r name value; do
        if [ "$name" = wsrep_cluster_status ]; then component=$value; else id=$value; fi
      done <<< "$answer"
      if [ -e /var/lib/mysql/data/sst_in_progress ] && [ ! -e /var/lib/mysql/copying ]; then
        touch /var/lib/mysql/copying
        sync /var/lib/mysql
      fi
      if [ -n "$component" ]; then
        if [ -e /var/lib/mysql/copying ]; then sync -f /var/lib/mysql; rm /var/lib/mysql/copying; sync /var/lib/mysql; fi
        first='done'
        echo "$id" > /tmp/id.new
        mv /tmp/id.new /tmp/id
        wanted=$(addresses)
        if [ -e /var/lib/mysql/guarded ] && [ "$wanted" != "$allowed" ] && local_sql "$(allowlist_sql "$wanted")"; then
          allowed=$wanted
        fi
      fi
      case $component in
        Primary) since=$SECONDS ;;
        '') if [ "$first" != no ] || is_peer_running; then since=$SECONDS; fi ;;
      esac
      if [ "$((SECONDS - since))" -ge "$majority_timeout" ]; then
        echo "This server has had no majority for $majority_timeout seconds. It starts again, to compare its data with" \
          'the others.'
        if [ -z "$component" ]; then kill -KILL "$server"; else kill -TERM "$server"; fi
        exit
      fi
    done
  replicas: "3"
  start.sh: |
    # From cdk8s-stateful, src/constructs/engines/mariadb/start.sh
    replicas_file='/scripts/replicas'
    create_exporter='CREATE USER IF NOT EXISTS nobody@localhost IDENTIFIED VIA unix_socket; GRANT SLAVE MONITOR ON *.* TO nobody@localhost'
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
    data=/var/lib/mysql/data
    replicas=$(cat "$replicas_file")
    hosts() { for ordinal in $(seq 0 $(($(cat "$replicas_file") - 1))); do echo "$DATABASE-$ordinal.$SERVICE"; done; }

    addresses() {
      names=$(hosts)
      { printf '%s\n' 127.0.0.1 127.0.0.6 "$POD_IP"; timeout 10 getent ahosts $names | cut -d ' ' -f 1; } \
        | sort -u | paste -sd ,
    }

    allowlist_sql() {
      echo "INSERT IGNORE INTO mysql.wsrep_allowlist VALUES ('${1//,/\'),(\'}');"
      echo "DELETE FROM mysql.wsrep_allowlist WHERE NOT FIND_IN_SET(ip, '$1');"
    }
    hosts=$(hosts)

    has_allowlist=yes
    for setting; do case $setting in wsrep[-_]allowlist=*) has_allowlist=no ;; esac; done

    {
      echo '[mariadbd]'
      for setting in "datadir=$data" "socket=/run/mysqld/mysqld.sock" "wsrep_node_name=$POD_NAME" \
        "wsrep_node_address=$POD_IP" "wsrep_cluster_address=gcomm://$(echo $hosts | tr ' ' ,)" "$@"; do
        value=$(printf %s "${setting#*=}" | sed -z 's/[\\"]/\\&/g; s/\n/\\n/g')
        printf '%s="%s"\n' "${setting%%=*}" "$value"
      done
      if [ -e /certificates ]; then printf '[sst]\nencrypt=4\n'; fi
    } > /tmp/server.cnf

    if [ -e "$data/sst_in_progress" ] || [ -e /var/lib/mysql/copying ]; then
      echo 'The copy of another server was cut short: it is made anew.'
      rm -rf "$data"
      rm -f /var/lib/mysql/copying
    fi
    position=
    seqno=-1
    if [ -d "$data/mysql" ]; then
      mariadbd --defaults-extra-file=/tmp/server.cnf --wsrep-recover --skip-networking --log-error=/tmp/recovery.err || true
      position=$(sed -n 's/.*Recovered position: *//p' /tmp/recovery.err | tail -n 1)
      if [ -z "$position" ]; then cat /tmp/recovery.err >&2; exit 1; fi
      seqno=${position##*:}
    fi
    echo "$POD_NAME $seqno" > /tmp/position

    trap 'exit 143' TERM

    : > /tmp/id
    socat -T 5 TCP-LISTEN:4569,fork,reuseaddr SYSTEM:'if read -r request; then cat /tmp/id; else cat /tmp/position; fi' &

    while [ "$replicas" -gt 1 ] && ! timeout 5 getent ahosts "$POD_NAME.$SERVICE" | grep -qwF "$POD_IP"; do
      echo "Waiting until $POD_NAME.$SERVICE leads to $POD_IP."
      sleep 2
    done

    first=
    round=0
    while [ -z "$first" ]; do
      answered=0
      known=
      best=
      highest_seqno=-2
      running=
      is_known_member=no
      for host in $hosts; do
        if [ "${host%%.*}" = "$POD_NAME" ]; then
          answer=$(cat /tmp/position)
        else
          answer=$(socat -t 2 -T 2 - "TCP:$host:4569,connect-timeout=2" < /dev/null 2> /dev/null || true)
        fi
        if [ -n "$answer" ]; then
          answered=$((answered + 1))
          known="$known${known:+,} $answer"
          if [ "${answer#* }" -gt "$highest_seqno" ]; then highest_seqno=${answer#* } best=${answer% *}; fi
        elif socat -T 2 /dev/null "TCP:$host:3306,connect-timeout=2" 2> /dev/null; then
          running=$host
          id=$(echo id | socat -t 2 -T 2 - "TCP:$host:4569,connect-timeout=2" 2> /dev/null) || true
          if [ -n "$id" ] && grep -qs "^member: $id " "$data/gvwstate.dat"; then is_known_member=yes; fi
        fi
      done
      if [ -n "$running" ]; then
        echo "$running runs: this server joins it."
        first=no
      elif [ "$answered" = "$replicas" ] && [ "$best" = "$POD_NAME" ] || [ -e /var/lib/mysql/first ]; then
        first=yes
      else
        if [ "$((round % 30))" = 29 ]; then
          echo "No server runs, and $answered of $replicas have said how far their data goes:$known. If one never comes" \
            'back, its last writes are lost. Then let the server with the highest number start without it:' \
            'kubectl exec POD -- touch /var/lib/mysql/first'
        fi
        round=$((round + 1))
        sleep 1
      fi
    done
    : > /tmp/position
    rm -f /var/lib/mysql/first

    if [ "$is_known_member" = no ]; then rm -f "$data/gvwstate.dat"; fi

    if [ "$first" = yes ]; then
      if [ ! -d "$data/mysql" ]; then
        echo 'All servers are new: this one makes the database.'
        rm -rf "$data.new"
        mariadb-install-db --no-defaults --datadir="$data.new" --auth-root-authentication-method=socket \
          --auth-root-socket-user=mysql --skip-test-db > /dev/null
        printf '%s\n' 'FLUSH PRIVILEGES;' \
          "CREATE USER root@'%' IDENTIFIED BY $(quoted "$(admin_password password "$PASSWORD")");" \
          "GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;" \
          | mariadbd --no-defaults --datadir="$data.new" --bootstrap --log-warnings=0
        sync -f "$data.new"
        rm -rf "$data"
        mv "$data.new" "$data"
      elif [ "$answered" != "$replicas" ]; then
        position="$(cat /proc/sys/kernel/random/uuid):$((highest_seqno + 1000000000))"
        echo "This server starts without all others, and begins a new history at $position."
        rm -f "$data/galera.cache"
        printf '# GALERA saved state\nversion: 2.1\nuuid: %s\nseqno: %s\nsafe_to_bootstrap: 1\n' \
          "${position%:*}" "${position#*:}" > "$data/grastate.dat"
      else
        echo "This server has the most data, up to transaction $highest_seqno: it goes first."
        sed -i 's/^safe_to_bootstrap: .*/safe_to_bootstrap: 1/' "$data/grastate.dat" 2> /dev/null || true
      fi
    fi
    mkdir -p "$data"

    offline_sql() {
      mariadbd --defaults-extra-file=/tmp/server.cnf --wsrep-on=OFF --wsrep-provider=none --skip-log-bin --bootstrap \
        --log-warnings=0
    }
    has_table() { [ -e "$data/mysql/wsrep_allowlist.frm" ]; }
    if [ "$has_allowlist" = yes ]; then
      touch /var/lib/mysql/guarded
      allowed=$(addresses)
      echo "wsrep_allowlist=$allowed" >> /tmp/server.cnf
      if has_table; then allowlist_sql "$allowed" | offline_sql; fi
    elif [ -e /var/lib/mysql/guarded ]; then
      if has_table; then echo 'DELETE FROM mysql.wsrep_allowlist;' | offline_sql; fi
      rm /var/lib/mysql/guarded
    fi

    set -- --defaults-extra-file=/tmp/server.cnf
    if [ "$first" = yes ]; then set -- "$@" --wsrep-new-cluster; fi
    if [ -n "$position" ]; then set -- "$@" "--wsrep-start-position=$position"; fi
    watch_certificates mariadb -e 'FLUSH LOCAL SSL'
    is_ready() {
      mariadb -NBe "SHOW STATUS LIKE 'wsrep_ready'" | grep -qw ON
    }
    serve() {
      server=$BASHPID
      bash "$(dirname "$0")/member.sh" "$server" "$first" &
      exec mariadbd "$@"
    }
    {
      until is_ready 2> /dev/null; do sleep 1; done
      if [ -n "${METRICS:-}" ]; then until mariadb -e "$create_exporter"; do sleep 30; done; fi
      apply() { bash "$(dirname "$0")/databases.sh" mariadb; }
      watch_accounts true apply
    } &
    supervise serve "$@"
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/applied-live: shop-accounts,shop-configuration/replicas
    cdk8s-stateful/credentials: shop
    cdk8s-stateful/engine: mariadb
    cdk8s-stateful/leaving: any
    cdk8s-stateful/quorum: majority
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: 94964b55f
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
  name: shop
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: mariadb
  serviceName: shop-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/scripts: 533ba491988fff40d340fa67878f44ea509e8b239cc1a8e8960a9836e3ae6eab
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
            - wsrep_on=ON
            - wsrep_provider=/usr/lib/galera/libgalera_smm.so
            - wsrep_cluster_name=shop
            - wsrep_sst_method=mariabackup
            - "wsrep_sst_auth=mysql:"
            - wsrep_sync_wait=1
            - binlog_format=ROW
            - innodb_autoinc_lock_mode=2
            - skip_name_resolve=ON
            - innodb_buffer_pool_size=256M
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
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
          image: mariadb:11.8
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - mariadb-admin ping
            failureThreshold: 4
            periodSeconds: 30
            timeoutSeconds: 30
          name: mariadb
          ports:
            - containerPort: 3306
              name: client
            - containerPort: 4567
              name: replication
            - containerPort: 4568
              name: increments
            - containerPort: 4444
              name: copies
            - containerPort: 4569
              name: positions
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  # From cdk8s-stateful, src/constructs/engines/mariadb/ready.sh
                  mariadb -NBe "SHOW STATUS LIKE 'wsrep_ready'" | grep -qw ON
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
                - mariadb-admin ping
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
  name: shop-client
spec:
  ports:
    - name: client
      port: 3306
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mariadb
  type: ClusterIP
