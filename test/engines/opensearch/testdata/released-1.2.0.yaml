# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: opensearch
  name: search-headless
spec:
  clusterIP: None
  ports:
    - name: client
      port: 9200
    - name: transport
      port: 9300
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: opensearch
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: opensearch
  name: search-configuration
data:
  founders: search-0,search-1,search-2
immutable: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: opensearch
  name: search-users
data:
  internal_users.yml: |
    _meta: { type: internalusers, config_version: 2 }
    admin: { hash: "${envbc.OPENSEARCH_INITIAL_ADMIN_PASSWORD}", backend_roles: [admin] }
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/credentials: search
    cdk8s-stateful/engine: opensearch
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: 7988c7dc5b
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: opensearch
  name: search
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: search
      app.kubernetes.io/name: opensearch
  serviceName: search-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/configuration: 5fe248ca8d24858fca44753618776b3a828a1ef4d4b0decee08dffb63d760f4d
      labels:
        app.kubernetes.io/instance: search
        app.kubernetes.io/name: opensearch
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: search
                  app.kubernetes.io/name: opensearch
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).search-headless
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: OPENSEARCH_INITIAL_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: search
            - name: cluster.initial_cluster_manager_nodes
              valueFrom:
                configMapKeyRef:
                  key: founders
                  name: search-configuration
                  optional: true
            - name: DISABLE_INSTALL_DEMO_CONFIG
              value: "true"
            - name: DISABLE_PERFORMANCE_ANALYZER_AGENT_CLI
              value: "true"
            - name: OPENSEARCH_JAVA_OPTS
              value: -Dopensearch.networkaddress.cache.ttl=1 -Dopensearch.networkaddress.cache.negative.ttl=1
            - name: cluster.name
              value: search
            - name: node.name
              value: $(POD_NAME)
            - name: network.host
              value: 0.0.0.0
            - name: network.publish_host
              value: $(POD_IP)
            - name: discovery.seed_hosts
              value: search-headless
            - name: node.store.allow_mmap
              value: "false"
            - name: plugins.security.ssl.transport.pemcert_filepath
              value: certificates/tls.crt
            - name: plugins.security.ssl.transport.pemkey_filepath
              value: certificates/tls.key
            - name: plugins.security.ssl.transport.pemtrustedcas_filepath
              value: certificates/ca.crt
            - name: plugins.security.ssl.http.pemcert_filepath
              value: certificates/tls.crt
            - name: plugins.security.ssl.http.pemkey_filepath
              value: certificates/tls.key
            - name: plugins.security.ssl.http.pemtrustedcas_filepath
              value: certificates/ca.crt
            - name: plugins.security.ssl.http.enabled
              value: "true"
            - name: plugins.security.nodes_dn
              value: "*"
            - name: plugins.security.ssl.transport.enforce_hostname_verification
              value: "false"
            - name: plugins.security.allow_default_init_securityindex
              value: "true"
            - name: plugins.security.restapi.roles_enabled
              value: all_access
            - name: plugins.security.ssl.certificates_hot_reload.enabled
              value: "true"
            - name: plugins.security.ssl.http.enforce_cert_reload_dn_verification
              value: "false"
            - name: plugins.security.ssl.transport.enforce_cert_reload_dn_verification
              value: "false"
          image: opensearchproject/opensearch:3.4.0
          imagePullPolicy: IfNotPresent
          name: opensearch
          ports:
            - containerPort: 9200
              name: client
            - containerPort: 9300
              name: transport
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  # From cdk8s-stateful, src/constructs/engines/search/ready.sh
                  admin_user='admin'
                  password_variable='OPENSEARCH_INITIAL_ADMIN_PASSWORD'
                  refuses_early=''
                  authorization() { echo "Authorization: Basic $(printf %s "$1:$2" | base64 | tr -d '\n')"; }
                  if [ -n "$admin_user" ]; then
                    scheme=https password=
                    eval "password=\${$password_variable}"
                    http_get() { authorization "$admin_user" "$password" | curl -H @- -sk -m 4 -w '%{http_code}' "https://localhost:9200/$1"; }
                  else
                    scheme=http
                    http_get() { curl -sk -m 4 -w '%{http_code}' "http://localhost:9200/$1"; }
                  fi
                  if [ -e /tmp/joined ]; then http_get '' > /dev/null; exit; fi
                  case $(http_get '_cluster/health?wait_for_events=high&timeout=3s&filter_path=timed_out,delayed_unassigned_shards,number_of_in_flight_fetch') in
                    '{"timed_out":false,"delayed_unassigned_shards":0,"number_of_in_flight_fetch":0}200')
                      planned=$(http_get '_cluster/allocation/explain?filter_path=can_allocate')
                      shards=$(http_get '_cat/shards?h=state,node')
                      case $shards in *200) ;; *) exit 1;; esac
                      if echo "$shards" | grep -q "^INITIALIZING *$POD_NAME *$"; then exit 1; fi
                      if echo "$planned $shards" | grep -qE 'INITIALIZING|"(yes|throttled|awaiting_info)"' &&
                        curl -sk -m 1 -o /dev/null "$scheme://${POD_NAME%-*}-client:9200"; then exit 1; fi;;
                    *401)
                      if [ -n "$refuses_early" ]; then
                        echo refused >> /tmp/refused
                        if [ "$(grep -c . /tmp/refused)" -lt 12 ]; then exit 1; fi
                      fi;;
                    *) exit 1;;
                  esac
                  touch /tmp/joined
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 10
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - mountPath: /usr/share/opensearch/data
              name: data
            - mountPath: /usr/share/opensearch/config/certificates
              name: certificates
              readOnly: true
            - mountPath: /usr/share/opensearch/config/opensearch-security/internal_users.yml
              name: users
              readOnly: true
              subPath: internal_users.yml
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
      terminationGracePeriodSeconds: 120
      volumes:
        - name: certificates
          secret:
            defaultMode: 288
            secretName: certificate
        - configMap:
            name: search-users
          name: users
      shareProcessNamespace: true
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
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: opensearch
  name: search-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: search
      app.kubernetes.io/name: opensearch
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: opensearch
  name: search-client
spec:
  ports:
    - name: client
      port: 9200
  selector:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: opensearch
  type: ClusterIP
