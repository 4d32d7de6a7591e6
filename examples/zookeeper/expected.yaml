apiVersion: v1
kind: Service
metadata:
  labels:
    app: zookeeper
  name: zk-headless
spec:
  clusterIP: None
  ports:
    - name: client
      port: 2181
  publishNotReadyAddresses: true
  selector:
    app: zookeeper
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app: zookeeper
  name: zk
spec:
  replicas: 3
  selector:
    matchLabels:
      app: zookeeper
  serviceName: zk-headless
  template:
    metadata:
      labels:
        app: zookeeper
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app: zookeeper
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - image: k8s.gcr.io/zookeeper:3.4.10
          imagePullPolicy: IfNotPresent
          livenessProbe:
            failureThreshold: 3
            tcpSocket:
              port: 2181
          name: zookeeper
          ports:
            - containerPort: 2181
              name: client
          readinessProbe:
            failureThreshold: 3
            tcpSocket:
              port: 2181
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          startupProbe:
            failureThreshold: 60
            tcpSocket:
              port: 2181
          volumeMounts:
            - mountPath: /var/lib/zookeeper
              name: data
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
      terminationGracePeriodSeconds: 30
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
            storage: 1Gi
        storageClassName: my-storage-class
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app: zookeeper
  name: zk-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: zookeeper
