# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
  name: locks-headless
spec:
  clusterIP: None
  ports:
    - name: client
      port: 2379
    - name: peer
      port: 2380
    - name: metrics
      port: 8080
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
  name: locks-configuration
data:
  members: locks-0=http://locks-0.locks-headless:2380,locks-1=http://locks-1.locks-headless:2380,locks-2=http://locks-2.locks-headless:2380
  state: new
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/applied-live: locks-configuration/members
    cdk8s-stateful/engine: etcd
    cdk8s-stateful/founds-without: isFormed
    cdk8s-stateful/leaving: minority
    cdk8s-stateful/quorum: majority
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: f469b45d8
  labels:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
  name: locks
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: locks
      app.kubernetes.io/name: etcd
  serviceName: locks-headless
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: locks
        app.kubernetes.io/name: etcd
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: locks
                  app.kubernetes.io/name: etcd
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - args:
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/etcd/data
            - --listen-client-urls=http://0.0.0.0:2379
            - --advertise-client-urls=http://$(POD_HOST):2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --initial-advertise-peer-urls=http://$(POD_HOST):2380
            - --listen-metrics-urls=http://0.0.0.0:8080
            - --max-learners=2
            - --auto-compaction-retention=1h
            - --initial-cluster-token=locks.$(POD_NAMESPACE)
          command:
            - etcd
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).locks-headless
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: ETCD_INITIAL_CLUSTER
              valueFrom:
                configMapKeyRef:
                  key: members
                  name: locks-configuration
            - name: ETCD_INITIAL_CLUSTER_STATE
              valueFrom:
                configMapKeyRef:
                  key: state
                  name: locks-configuration
          image: gcr.io/etcd-development/etcd:v3.7.1
          imagePullPolicy: IfNotPresent
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /livez
              port: 8080
              scheme: HTTP
            timeoutSeconds: 5
          name: etcd
          ports:
            - containerPort: 2379
              name: client
            - containerPort: 2380
              name: peer
            - containerPort: 8080
              name: metrics
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /readyz
              port: 8080
              scheme: HTTP
            periodSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          startupProbe:
            failureThreshold: 360
            httpGet:
              path: /livez
              port: 8080
              scheme: HTTP
            timeoutSeconds: 5
          volumeMounts:
            - mountPath: /var/lib/etcd
              name: data
        - command:
            - /shell/sh
            - -c
            - |
              # From cdk8s-stateful, src/constructs/engines/etcd/remove-members.sh
              shell_folder='/shell'
              data_folder='/data'
              members_file='/configuration/members'
              client_port=2379
              metrics_port=8080
              export PATH="$shell_folder:$PATH"
              sync() { fsync "$@" 2> /dev/null || command sync "$@"; }
              save() { cat > "$1.new" && sync "$1.new" && mv "$1.new" "$1" && sync "${1%/*}"; }
              trap 'exit 0' TERM
              cd "$data_folder" || exit
              ask() { etcdctl --endpoints="$SCHEME://$POD_NAME.$SERVICE:$client_port" --dial-timeout=5s --command-timeout=10s "$@"; }
              is_wanted() { echo "$wanted" | grep -qxF "$1"; }

              remove() {
                if timeout 5 wget -Y off -qO /dev/null "http://$1.$SERVICE:$metrics_port/livez" 2> /dev/null; then return 1; fi
                members=$(ask member list) || return
                id=$(echo "$members" | grep -F "://$1.$SERVICE:" | cut -d , -f 1)
                [ -z "$id" ] || ask member remove "$id"
              }

              while true; do
                wanted=$(tr , '\n' < "$members_file" | cut -d = -f 1)
                if is_wanted "$POD_NAME"; then
                  before=$(cat listed 2> /dev/null) pending=
                  for name in $before; do is_wanted "$name" || remove "$name" || pending="$pending $name"; done
                  if [ "$wanted$pending" != "$before" ]; then echo "$wanted$pending" | save ./listed; fi
                fi
                sleep 5 &
                wait $!
              done
            - members
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: SCHEME
              value: http
            - name: SERVICE
              value: locks-headless
          image: gcr.io/etcd-development/etcd:v3.7.1
          imagePullPolicy: IfNotPresent
          name: members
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
            - mountPath: /data
              name: data
            - mountPath: /configuration
              name: configuration
              readOnly: true
            - mountPath: /shell
              name: shell
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostNetwork: false
      initContainers:
        - command:
            - sh
            - -c
            - |
              # From cdk8s-stateful, src/constructs/engines/shared/copy-shell.sh
              shell_folder='/shell'
              set -e
              cp /bin/busybox "$shell_folder"
              "$shell_folder/busybox" --install -s "$shell_folder"
          image: busybox:1.37.0-musl
          imagePullPolicy: IfNotPresent
          name: shell
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - mountPath: /shell
              name: shell
        - command:
            - /shell/sh
            - -c
            - |
              # From cdk8s-stateful, src/constructs/engines/etcd/join.sh
              shell_folder='/shell'
              data_folder='/var/lib/etcd'
              client_port=2379
              metrics_port=8080
              set -eu
              export PATH="$shell_folder:$PATH"
              sync() { fsync "$@" 2> /dev/null || command sync "$@"; }
              urls=$(echo "$MEMBERS" | tr , '\n' | cut -d = -f 2)
              host_of() { echo "$1" | cut -d / -f 3 | cut -d : -f 1; }
              fetch() { timeout 5 wget -Y off -qO- "http://$1:$metrics_port/$2" 2> /dev/null; }
              others=$(for url in $urls; do if [ "$url" != "$URL" ]; then host_of "$url"; fi; done)

              await_own_name() {
                mkdir -p /tmp/name
                echo "$POD_NAME" > /tmp/name/name
                httpd -f -p "$metrics_port" -h /tmp/name &
                deadline=$(($(date +%s) + 45))
                while sleep 1 && [ "$(date +%s)" -lt "$deadline" ]; do
                  if is_own_name && is_own_name && is_own_name; then break; fi
                done
              }
              is_own_name() { [ "$(fetch "$(host_of "$URL")" name)" = "$POD_NAME" ]; }
              trap 'exit 143' TERM
              cd "$data_folder"
              has_data() { ls data/member/wal/*.wal > /dev/null 2>&1; }
              if has_data; then
                if [ -n "$others" ]; then await_own_name; fi
                exit 0
              fi

              etcdctl_at() { to=$1; shift; etcdctl --endpoints="$SCHEME://$to:$client_port" --dial-timeout=5s --command-timeout=10s "$@"; }

              mkdir -p /tmp/empty
              echo 'etcd_debugging_mvcc_current_revision 0' > /tmp/empty/metrics
              httpd -f -p "$metrics_port" -h /tmp/empty &

              are_all_new() {
                for host in $others; do fetch "$host" metrics | grep -x 'etcd_debugging_mvcc_current_revision [01]' > /dev/null || return 1; done
              }

              have_same_members() {
                for host in $others; do [ "$(etcdctl_at "$host" member list 2> /dev/null)" = "$members" ] || return 1; done
              }

              may_start() {
                why='the others have no leader, and are not all new. If more than half of the volumes are lost, restore a backup'
                members=
                for peer in $others; do
                  if ! fetch "$peer" readyz > /dev/null; then continue; fi
                  if members=$(etcdctl_at "$peer" member list 2> /tmp/error); then break; fi
                  why="it cannot list the members; with users, write rootSecretName. $(tail -n 1 /tmp/error)"
                done
                if [ -z "$members" ]; then [ "$STATE" = new ] && are_all_new; return; fi

                own=$(echo "$members" | grep -F ", $URL, " | tr -d ' ')
                id=$(echo "$own" | cut -d , -f 1) has_run=$(echo "$own" | cut -d , -f 5)
                if [ "$STATE" = new ]; then
                  why='the cluster exists. Write isFormed: true, and delete this pod'
                  [ -z "$has_run" ] && [ "$id" = "$(printf %s "$URL$FOUNDING_NAME" | sha1sum | cut -c 1-16 | sed 's/^0*//')" ]
                elif [ -n "$has_run" ]; then
                  why='it has lost its volume, and replaces itself only while all others run. By hand: etcdctl member remove, then member add --learner, then member promote'
                  [ "$(echo "$members" | wc -l)" = "$(echo "$urls" | wc -l)" ] && have_same_members || return 1
                  echo 'This server has lost its volume. It leaves the cluster, and joins it as a new member.'
                  touch replacing
                  sync .
                  etcdctl_at "$peer" member remove "$id"
                  return 1
                elif [ -z "$own" ]; then
                  why="it is not a member. Run: etcdctl member add $POD_NAME --learner --peer-urls=$URL"
                  if [ -e replacing ]; then etcdctl_at "$peer" member add "$POD_NAME" --peer-urls="$URL" > /dev/null; fi
                  return 1
                fi
              }

              round=0
              until may_start; do
                if [ "$((round % 30))" = 5 ]; then echo "This server has no data, and waits: $why"; fi
                round=$((round + 1))
                sleep 1
              done
              rm -f replacing
            - join
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: FOUNDING_NAME
              value: locks.$(POD_NAMESPACE)
            - name: MEMBERS
              valueFrom:
                configMapKeyRef:
                  key: members
                  name: locks-configuration
            - name: STATE
              valueFrom:
                configMapKeyRef:
                  key: state
                  name: locks-configuration
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: SCHEME
              value: http
            - name: URL
              value: http://$(POD_NAME).locks-headless:2380
          image: gcr.io/etcd-development/etcd:v3.7.1
          imagePullPolicy: IfNotPresent
          name: join
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - mountPath: /var/lib/etcd
              name: data
            - mountPath: /shell
              name: shell
      restartPolicy: Always
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
      volumes:
        - configMap:
            name: locks-configuration
          name: configuration
        - emptyDir: {}
          name: shell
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
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
  name: locks-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: locks
      app.kubernetes.io/name: etcd
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
  name: locks-client
spec:
  ports:
    - name: client
      port: 2379
  selector:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
  type: ClusterIP
