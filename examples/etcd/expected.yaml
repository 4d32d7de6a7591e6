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
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/construct: etcd/locks
    cdk8s-stateful/defaults: "1.7"
    cdk8s-stateful/engine: etcd
    cdk8s-stateful/quorum: majority
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/default-guards: order deletionProtection
  labels:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
    cdk8s-stateful/order-guard: "true"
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
      annotations:
        sidecar.istio.io/nativeSidecar: "true"
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        config.beta.linkerd.io/proxy-enable-native-sidecar: "true"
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
            - etcd
            - --name=$(POD_NAME)
            - --data-dir=/data/etcd
            - --listen-client-urls=http://0.0.0.0:2379
            - --advertise-client-urls=http://$(POD_HOST):2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --initial-advertise-peer-urls=http://$(POD_HOST):2380
            - --listen-metrics-urls=http://0.0.0.0:8080
            - --initial-cluster=$(MEMBERS)
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).locks-headless
            - name: MEMBERS
              value: locks-0=http://locks-0.locks-headless:2380,locks-1=http://locks-1.locks-headless:2380,locks-2=http://locks-2.locks-headless:2380
          image: quay.io/coreos/etcd:v3.5.15
          imagePullPolicy: IfNotPresent
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /livez
              port: 8080
              scheme: HTTP
            initialDelaySeconds: 60
          name: etcd
          ports:
            - containerPort: 2379
              name: client
            - containerPort: 2380
              name: peer
            - containerPort: 8080
              name: metrics
          readinessProbe:
            failureThreshold: 30
            httpGet:
              path: /readyz
              port: 8080
              scheme: HTTP
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 200m
              memory: 512Mi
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
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostNetwork: false
      restartPolicy: Always
      securityContext:
        fsGroup: 1001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1001
        runAsNonRoot: true
        runAsUser: 1001
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: locks
              app.kubernetes.io/name: etcd
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 2Gi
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
kind: ServiceAccount
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    argocd.argoproj.io/sync-wave: "-1"
    cdk8s-stateful/protected-pvcs: data-locks-*
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    cdk8s-stateful/deletion-protection: locks
  name: locks-deletion-protection
automountServiceAccountToken: false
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
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
    cdk8s-stateful/metrics-of: locks
  name: locks-metrics
spec:
  clusterIP: None
  ports:
    - name: metrics
      port: 8080
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: locks
    app.kubernetes.io/name: etcd
  name: locks
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: locks
              app.kubernetes.io/name: etcd
      ports: []
    - from:
        - podSelector:
            matchLabels:
              app: shop
      ports:
        - port: 2379
          protocol: TCP
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
          podSelector: {}
      ports:
        - port: 8080
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: locks
      app.kubernetes.io/name: etcd
  policyTypes:
    - Ingress
