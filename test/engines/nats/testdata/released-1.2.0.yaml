# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: bus
    app.kubernetes.io/name: nats
  name: bus-headless
spec:
  clusterIP: None
  ports:
    - name: client
      port: 4222
    - name: cluster
      port: 6222
    - name: monitor
      port: 8222
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: bus
    app.kubernetes.io/name: nats
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: bus
    app.kubernetes.io/name: nats
  name: bus-configuration
data:
  routes: nats://bus-0.bus-headless:6222,nats://bus-1.bus-headless:6222,nats://bus-2.bus-headless:6222
immutable: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: bus
    app.kubernetes.io/name: nats
  name: bus-settings
data:
  nats.conf: |+
    server_name: $POD_NAME
    port: 4222
    http_port: 8222
    lame_duck_duration: 30s


    jetstream {
      store_dir: /data/jetstream
      # A message is on the disk before it is acknowledged. The default is to write every two minutes.
      sync_interval: always
      # prepare.sh: max_file_store
    }

    cluster {
      name: bus
      port: 6222
      # Clients have the name of the Service, and no use for addresses of pods.
      no_advertise: true
      # prepare.sh: authorization and routes
      
    }

    accounts {
      APPLICATIONS { jetstream: enabled, users: [{ user: application, password: $QUOTED_PASSWORD }] }
      SYSTEM { users: [{ user: system, password: $QUOTED_SYSTEM_PASSWORD }] }
    }
    system_account: SYSTEM

  prepare.sh: |
    # From cdk8s-stateful, src/constructs/engines/nats/prepare.sh
    file_store_line='# prepare.sh: max_file_store'
    routes_line='# prepare.sh: authorization and routes'
    set -eu
    umask 077
    kibibytes=$(df -Pk "$DATA" | awk 'NR == 2 { print $2 }')
    password=$(printf %s "${ROUTE_PASSWORD:-$SYSTEM_PASSWORD}" | sha256sum | cut -c 1-64)
    while IFS= read -r line; do
      case $line in
        *"$file_store_line") echo "  max_file_store: $((kibibytes / 10 * 9 * 1024))" ;;
        *"$routes_line")
          echo "  authorization { user: route, password: '$password' }"
          echo '  routes: ['
          for route in $(echo "$ROUTES" | tr , ' '); do echo "    'nats://route:$password@${route#nats://}'"; done
          echo '  ]' ;;
        *) printf '%s\n' "$line" ;;
      esac
    done < "$1" > "$2"
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/credentials: bus
    cdk8s-stateful/engine: nats
    cdk8s-stateful/quorum: majority
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: f458b8f6
  labels:
    app.kubernetes.io/instance: bus
    app.kubernetes.io/name: nats
  name: bus
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: bus
      app.kubernetes.io/name: nats
  serviceName: bus-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/configuration: 5bbe0a9cfab3425dbf08378af20438d17b6ba5d246d1a98fcc012083d5fa52cd
      labels:
        app.kubernetes.io/instance: bus
        app.kubernetes.io/name: nats
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: bus
                  app.kubernetes.io/name: nats
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - args:
            - --config=/run/nats/nats.conf
          command:
            - nats-server
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).bus-headless
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: bus
            - name: SYSTEM_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: system-password
                  name: bus
            - name: QUOTED_PASSWORD
              value: "'$(PASSWORD)'"
            - name: QUOTED_SYSTEM_PASSWORD
              value: "'$(SYSTEM_PASSWORD)'"
          image: nats:2.14.2
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - nats-server
                  - --signal
                  - ldm=1
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /healthz?js-enabled-only=true
              port: 8222
              scheme: HTTP
            timeoutSeconds: 5
          name: nats
          ports:
            - containerPort: 4222
              name: client
            - containerPort: 6222
              name: cluster
            - containerPort: 8222
              name: monitor
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /healthz?js-server-only=true
              port: 8222
              scheme: HTTP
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
            failureThreshold: 360
            httpGet:
              path: /healthz
              port: 8222
              scheme: HTTP
            timeoutSeconds: 5
          volumeMounts:
            - mountPath: /data
              name: data
            - mountPath: /run/nats
              name: prepared
              readOnly: true
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostNetwork: false
      initContainers:
        - command:
            - sh
            - /etc/nats-settings/prepare.sh
            - /etc/nats-settings/nats.conf
            - /run/nats/nats.conf
          env:
            - name: DATA
              value: /data
            - name: ROUTES
              valueFrom:
                configMapKeyRef:
                  key: routes
                  name: bus-configuration
            - name: SYSTEM_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: system-password
                  name: bus
            - name: ROUTE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: route-password
                  name: bus
                  optional: true
          image: nats:2.14.2-alpine
          imagePullPolicy: IfNotPresent
          name: prepare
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
            - mountPath: /etc/nats-settings
              name: settings
              readOnly: true
            - mountPath: /run/nats
              name: prepared
      restartPolicy: Always
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 60
      volumes:
        - emptyDir:
            medium: Memory
          name: prepared
        - configMap:
            name: bus-settings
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
    app.kubernetes.io/instance: bus
    app.kubernetes.io/name: nats
  name: bus-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: bus
      app.kubernetes.io/name: nats
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: bus
    app.kubernetes.io/name: nats
  name: bus-client
spec:
  ports:
    - name: client
      port: 4222
  selector:
    app.kubernetes.io/instance: bus
    app.kubernetes.io/name: nats
  type: ClusterIP
