apiVersion: v1
kind: Namespace
metadata:
  name: mysql
spec: {}
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: mysql
    environment: test
  name: mysql-headless
  namespace: mysql
spec:
  clusterIP: None
  ports:
    - port: 3306
  publishNotReadyAddresses: true
  selector:
    app: mysql
    environment: test
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app: mysql
    environment: test
  name: mysql-stateful
  namespace: mysql
spec:
  replicas: 3
  selector:
    matchLabels:
      app: mysql
      environment: test
  serviceName: mysql-headless
  template:
    metadata:
      labels:
        app: mysql
        environment: test
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app: mysql
                    environment: test
                namespaces:
                  - mysql
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MYSQL_ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: root-password
                  name: mysql-secret
            - name: MYSQL_USER
              valueFrom:
                secretKeyRef:
                  key: user
                  name: mysql-secret
            - name: MYSQL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: mysql-secret
          image: mysql:8.2.0
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - mysqladmin
                - ping
                - --host=127.0.0.1
            failureThreshold: 3
            timeoutSeconds: 5
          name: mysql
          ports:
            - containerPort: 3306
          readinessProbe:
            exec:
              command:
                - mysqladmin
                - ping
                - --host=127.0.0.1
            failureThreshold: 3
            timeoutSeconds: 5
          resources:
            limits:
              memory: 1024Mi
            requests:
              cpu: 500m
              memory: 1024Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          startupProbe:
            failureThreshold: 360
            periodSeconds: 10
            tcpSocket:
              port: 3306
          volumeMounts:
            - mountPath: /var/lib/mysql
              name: mysql-data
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
      terminationGracePeriodSeconds: 30
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: mysql-data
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
    app: mysql
    environment: test
  name: mysql-stateful-disruption-budget
  namespace: mysql
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: mysql
      environment: test
