apiVersion: v1
kind: Service
metadata:
  labels:
    app: shop
    tier: data
  name: shop-db-headless
spec:
  clusterIP: None
  ports:
    - name: sql
      port: 5432
  publishNotReadyAddresses: true
  selector:
    app: shop
    tier: data
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app: shop
    tier: data
  name: shop-db-settings
data:
  shop.conf: |
    mode = fast
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/accept: "order/update: Parallel was chosen on purpose"
    cdk8s-stateful/readiness: self
  labels:
    app: shop
    tier: data
  name: shop-db
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app: shop
      tier: data
  serviceName: shop-db-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/configuration: 3d6a9f37bbe9be33f5b2ce1f2411a0523b5fc8c87f0a86e501775a6e0e9e6c0c
      labels:
        app: shop
        tier: data
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app: shop
                    tier: data
                topologyKey: topology.kubernetes.io/zone
              weight: 100
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: shop
                  tier: data
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - image: shop-db:1.0
          imagePullPolicy: IfNotPresent
          name: main
          ports:
            - containerPort: 5432
              name: sql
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
            - mountPath: /wal
              name: wal
            - mountPath: /etc/shop-db
              name: settings
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostNetwork: false
      initContainers:
        - image: exporter:1.0
          imagePullPolicy: IfNotPresent
          name: metrics
          restartPolicy: Always
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
      restartPolicy: Always
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app: shop
              tier: data
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
      volumes:
        - configMap:
            name: shop-db-settings
          name: settings
  updateStrategy:
    rollingUpdate:
      partition: 1
    type: RollingUpdate
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
        storageClassName: fast
    - metadata:
        name: wal
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
        storageClassName: fast
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: shop
    tier: data
  name: shop-db-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: shop
      tier: data
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app: shop
    tier: data
  name: shop-db-clients
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: shop
              tier: data
      ports: []
    - from:
        - podSelector:
            matchLabels:
              role: client
      ports: []
  podSelector:
    matchLabels:
      app: shop
      tier: data
  policyTypes:
    - Ingress
