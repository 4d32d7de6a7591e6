# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: elasticsearch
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
    app.kubernetes.io/name: elasticsearch
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: elasticsearch
  name: search-configuration
data:
  founders: search-0,search-1,search-2
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/credentials: search
    cdk8s-stateful/engine: elasticsearch
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: 677f646d68
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: elasticsearch
  name: search
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: search
      app.kubernetes.io/name: elasticsearch
  serviceName: search-headless
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: search
        app.kubernetes.io/name: elasticsearch
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: search
                  app.kubernetes.io/name: elasticsearch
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
            - name: ELASTIC_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: search
            - name: cluster.initial_master_nodes
              valueFrom:
                configMapKeyRef:
                  key: founders
                  name: search-configuration
                  optional: true
            - name: ES_JAVA_OPTS
              value: -Des.networkaddress.cache.ttl=1 -Des.networkaddress.cache.negative.ttl=1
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
            - name: xpack.security.enabled
              value: "true"
            - name: xpack.security.transport.ssl.enabled
              value: "true"
            - name: xpack.security.transport.ssl.certificate
              value: certificates/tls.crt
            - name: xpack.security.transport.ssl.key
              value: certificates/tls.key
            - name: xpack.security.transport.ssl.certificate_authorities
              value: certificates/ca.crt
            - name: xpack.security.http.ssl.enabled
              value: "true"
            - name: xpack.security.http.ssl.certificate
              value: certificates/tls.crt
            - name: xpack.security.http.ssl.key
              value: certificates/tls.key
            - name: xpack.security.http.ssl.certificate_authorities
              value: certificates/ca.crt
            - name: xpack.security.transport.ssl.verification_mode
              value: certificate
          image: docker.elastic.co/elasticsearch/elasticsearch:9.2.3
          imagePullPolicy: IfNotPresent
          name: elasticsearch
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
                  admin_user='elastic'
                  password_variable='ELASTIC_PASSWORD'
                  refuses_early='yes'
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
            - mountPath: /usr/share/elasticsearch/data
              name: data
            - mountPath: /usr/share/elasticsearch/config/certificates
              name: certificates
              readOnly: true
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
    app.kubernetes.io/name: elasticsearch
  name: search-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: search
      app.kubernetes.io/name: elasticsearch
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: elasticsearch
  name: search-client
spec:
  ports:
    - name: client
      port: 9200
  selector:
    app.kubernetes.io/instance: search
    app.kubernetes.io/name: elasticsearch
  type: ClusterIP
