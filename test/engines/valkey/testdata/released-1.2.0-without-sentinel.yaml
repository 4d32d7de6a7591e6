# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
  name: cache-headless
spec:
  clusterIP: None
  ports:
    - name: valkey
      port: 6379
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
  name: cache-configuration
data:
  alive.sh: |
    # From cdk8s-stateful, src/constructs/engines/valkey/alive.sh
    . "$(dirname "$0")/library.sh"
    [ -n "$(send_command 127.0.0.1 6379 ping)" ]
  library.sh: |
    # From cdk8s-stateful, src/constructs/engines/valkey/library.sh
    replicas_file='/scripts/replicas'
    set -eu
    umask 077
    save() { cat > "$1.new" && sync "$1.new" && mv "$1.new" "$1" && sync "${1%/*}"; }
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

    digest() { sha256sum | cut -c 1-64; }

    acl_rules() {
      declared login | while IFS=$tab read -r user _ key; do
        if [ -e "/accounts/$key" ]; then echo "$user reset on #$(password_of "$key" | digest) $(rights_of "$user")"; fi
      done
    }

    apply_users() {
      latest=$(read_password)
      answers=$({
        acl_rules | sed 's/^/acl setuser /'
        declared revoked | sed 's/.*/acl setuser & off resetpass/'
        if [ "${latest:-$password}" != "$password" ]; then echo "acl setuser default #$(printf %s "$latest" | digest)"; fi
        echo 'acl whoami'
      } | send_command 127.0.0.1 "$1" | grep -vxE 'OK|')
      if [ "$answers" = default ]; then return 0; fi
      if [ -n "$answers" ]; then echo "The users are not as declared, which is tried again: ${answers%default}" >&2; fi
      return 1
    }
    server=$(command -v valkey-server || command -v redis-server)
    cli=$(command -v valkey-cli || command -v redis-cli)
    read_password() { { cat /accounts/admin/password 2> /dev/null || printf %s "${PASSWORD:-}"; } | tr -d '\r'; }
    use_password() { if [ -n "$1" ]; then export REDISCLI_AUTH="$1" VALKEYCLI_AUTH="$1"; fi; }
    password=$(read_password)
    use_password "$password"

    send_command() {
      host=$1 port=$2
      shift 2
      timeout 3 "$cli" --raw -h "$host" -p "$port" ${CERTIFICATES:+--tls --cacert "$CERTIFICATES/ca.crt"} "$@" \
        2> /dev/null | tr -d '\r'
    }
    quote() { printf '"%s"' "$(printf %s "$1" | sed 's/["\\]/\\&/g')"; }

    listen_settings() {
      if [ -n "$CERTIFICATES" ]; then
        printf '%s\n' 'port 0' "tls-port $1" "tls-cert-file $CERTIFICATES/tls.crt" "tls-key-file $CERTIFICATES/tls.key" \
          "tls-ca-cert-file $CERTIFICATES/ca.crt" 'tls-auth-clients no' 'tls-replication yes'
      else
        echo "port $1"
      fi
      printf '%s\n' 'protected-mode no' "requirepass $(quote "$password")"
    }
    saved_users() {
      missing=$(
        declared login | while IFS=$tab read -r user _ key; do [ -e "/accounts/$key" ] || echo "$user"; done
        env | sed -n 's/^DATABASE_[0-9]*_USER=//p'
      )
      for_missing='index("\n" ENVIRON["missing"] "\n", "\n" $2 "\n")'
      grep -s '^user ' "$1" | missing=$missing awk "$for_missing"
    }

    sent=$password
    change_password() {
      if [ "${latest:-$sent}" = "$sent" ]; then return 0; fi
      for each in $(other_hosts); do
        if (use_password "$latest"; send_command "$each" 6379 ping; send_command "$each" 26379 ping) | grep -q NOAUTH; then
          return 1
        fi
      done
      own_port=$1
      shift
      for command; do
        [ "$(printf '%s %s\n' "$command" "$(quote "$latest")" | send_command 127.0.0.1 "$own_port")" = OK ] || return 1
      done
      sent=$latest
      echo 'The new password is in force. The old one is valid until this container restarts.'
    }

    here=$(dirname "$0")
    me="$POD_NAME.$SERVICE"
    primary_name=${PRIMARY_NAME:-$DATABASE}
    replicas=$(cat "$replicas_file")
    waiting_port=26380

    sentinel() { verb=$1; shift; send_command 127.0.0.1 26379 sentinel "$verb" "$primary_name" "$@"; }

    other_hosts() {
      ordinal=0
      while [ "$ordinal" -lt "$(cat "$replicas_file")" ]; do
        if [ "$DATABASE-$ordinal" != "$POD_NAME" ]; then echo "$DATABASE-$ordinal.$SERVICE"; fi
        ordinal=$((ordinal + 1))
      done
    }

    trap 'exit 143' TERM INT
    pause() { sleep 1 & wait "$!"; }
  ready.sh: |
    # From cdk8s-stateful, src/constructs/engines/valkey/ready.sh
    . "$(dirname "$0")/library.sh"
    send_command 127.0.0.1 6379 info replication | grep -qxE 'role:master|master_link_status:up'
  replicas: "3"
  start.sh: |
    # From cdk8s-stateful, src/constructs/engines/valkey/start-fixed.sh
    lines_file='/scripts/more.conf'
    . "$(dirname "$0")/library.sh"
    image_modules() {
      named=$(cat)
      for module in /usr/local/lib/redis/modules/*.so; do
        case $named in *"/${module##*/}"*) continue ;; esac
        if [ -s "$module" ] && [ -x "$module" ]; then echo "loadmodule $module"; fi
      done
    }

    case $("$server" --version) in *' v=6.'*) functions= ;; *) functions=-function ;; esac

    rights_of() {
      printf %s "resetchannels +@all -@admin -@dangerous $functions -script +script|load +script|exists +role +info"
      declared grant | user=$1 awk -F '\t' '
        $1 "" != ENVIRON["user"] { next }
        $3 == "read-only" { printf " %%R~%s:* (resetchannels &%s:* +subscribe +psubscribe)", $2, $2; next }
        { printf " ~%s:* &%s:*", $2, $2; writes = 1 }
        END { if (!writes) printf " -@write" }'
    }

    for file in "$DATA"/appendonlydir/*.incr.aof "$DATA/appendonly.aof"; do
      if [ ! -s "$file" ] || [ "$(tail -c 1 "$file" | tr '\0' 0)" != 0 ]; then continue; fi
      echo "$file ends with a write that a power cut has interrupted, which is removed."
      echo y | "$(command -v valkey-check-aof || command -v redis-check-aof)" --fix "$file"
    done

    reload_certificates() { [ "$(send_command 127.0.0.1 6379 config set tls-cert-file "$CERTIFICATES/tls.crt")" = OK ]; }

    run_server() {
      watch_certificates reload_certificates
      {
        listen_settings 6379
        printf '%s\n' "dir $DATA" "$1"
        { echo "$*"; cat "$lines_file" 2> /dev/null || true; } | image_modules
        acl_rules | sed 's/^/user /'
      } > "$DATA/server.conf"
      shift
      watch_accounts true apply_accounts &
      supervise "$server" "$DATA/server.conf" "$@"
    }

    configure() { until [ "$(send_command 127.0.0.1 6379 config set "$@")" = OK ]; do sleep 1; done; }
    apply_accounts() { apply_users 6379 && change_password 6379 'config set masterauth'; }

    is_connecting() { send_command 127.0.0.1 6379 role | grep -qxE 'connect(ing)?'; }
    watch_link() {
      while sleep 2; do
        if ! is_connecting; then continue; fi
        usual=$(send_command 127.0.0.1 6379 config get repl-timeout | grep -x '[0-9][0-9]*') || continue
        configure repl-timeout 2
        while is_connecting; do sleep 1; done
        configure repl-timeout "$usual"
      done
    }

    run_member() {
      lines=$(
        printf '%s\n' "$1" "masterauth $(quote "$password")" "replica-announce-ip $me"
        saved_users "$DATA/server.conf"
      )
      shift
      echo "$primary" | save "$DATA/primary"
      watch_link &
      run_server "$lines" "$@"
    }
    primary="$DATABASE-0.$SERVICE"

    if [ "$me" = "$primary" ]; then
      has_logged=
      while [ ! -e "$DATA/primary" ]; do
        holder=$(for each in $(other_hosts); do
          if send_command "$each" 6379 info | grep -qE '^(db[0-9]|loading:1)'; then echo "$each"; fi
        done | head -n 1)
        if [ -z "$holder" ]; then break; fi
        if [ -z "$has_logged" ]; then
          echo "The data of this server is lost, and $holder has it. Copy the files in $DATA of that pod to this one, with the file primary last. To start empty: kubectl exec $POD_NAME -- touch $DATA/primary" >&2
        fi
        has_logged=yes
        pause
      done
    fi
    if [ "$me" = "$primary" ]; then run_member '' "$@"; fi
    run_member "replicaof $DATABASE-read-write 6379" "$@"
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/applied-live: cache-accounts,cache-configuration/replicas
    cdk8s-stateful/authentication: "true"
    cdk8s-stateful/credentials: cache
    cdk8s-stateful/engine: valkey
    cdk8s-stateful/fixed-options: |-
      domain=
      primaryName=cache
    cdk8s-stateful/readiness: ordinal-0
    cdk8s-stateful/start: 799fb87bff
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
  name: cache
spec:
  podManagementPolicy: OrderedReady
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: valkey
  serviceName: cache-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/scripts: f1c11f6574c4e6054c215b60f9d3a12924e55285c2f4f950bbeb0643817c162b
      labels:
        app.kubernetes.io/instance: cache
        app.kubernetes.io/name: valkey
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: cache
                  app.kubernetes.io/name: valkey
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - args:
            - --appendonly
            - "yes"
          command:
            - sh
            - /pinned-scripts/start.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: SERVICE
              value: cache-headless
            - name: DATABASE
              value: cache
            - name: DATA
              value: /data
            - name: CERTIFICATES
              value: ""
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cache
          image: valkey/valkey:9.1
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - sh
                - /pinned-scripts/alive.sh
            failureThreshold: 6
            periodSeconds: 10
            timeoutSeconds: 5
          name: valkey
          ports:
            - containerPort: 6379
              name: valkey
          readinessProbe:
            exec:
              command:
                - sh
                - /pinned-scripts/ready.sh
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 5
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
                - /pinned-scripts/alive.sh
            failureThreshold: 360
            periodSeconds: 10
            timeoutSeconds: 5
          volumeMounts:
            - mountPath: /data
              name: data
            - mountPath: /accounts
              name: accounts
              readOnly: true
            - mountPath: /scripts
              name: configuration
              readOnly: true
            - mountPath: /pinned-scripts/library.sh
              name: configuration
              readOnly: true
              subPath: library.sh
            - mountPath: /pinned-scripts/start.sh
              name: configuration
              readOnly: true
              subPath: start.sh
            - mountPath: /pinned-scripts/alive.sh
              name: configuration
              readOnly: true
              subPath: alive.sh
            - mountPath: /pinned-scripts/ready.sh
              name: configuration
              readOnly: true
              subPath: ready.sh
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
      terminationGracePeriodSeconds: 120
      volumes:
        - name: accounts
          projected:
            sources:
              - configMap:
                  name: cache-accounts
                  optional: true
              - secret:
                  name: cache-accounts
                  optional: true
              - secret:
                  items:
                    - key: password
                      path: admin/password
                  name: cache
        - configMap:
            name: cache-configuration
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
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
  name: cache-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: valkey
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
  name: cache-read-write
spec:
  ports:
    - name: valkey
      port: 6379
  selector:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
    statefulset.kubernetes.io/pod-name: cache-0
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
  name: cache-read-only
spec:
  ports:
    - name: valkey
      port: 6379
  selector:
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: valkey
  type: ClusterIP
