# The first StatefulSet has its stated guarantees. The second lacks the budget and the retention policy for them.
apiVersion: v1
kind: Service
metadata: {name: ledger, namespace: kept}
spec: {clusterIP: None, selector: {app: ledger}, ports: [{name: http, port: 80}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: kept}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: ledger}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ledger
  namespace: kept
  annotations:
    cdk8s-stateful/guarantees: |
      at least 2 ready
      keeps volumes
      updates in order
spec:
  serviceName: ledger
  replicas: 3
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      containers:
        - name: ledger
          image: registry.example/ledger:1.0
          readinessProbe: {httpGet: {path: /, port: 80}}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: ledger, namespace: broken}
spec: {clusterIP: None, selector: {app: ledger}, ports: [{name: http, port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ledger
  namespace: broken
  annotations:
    cdk8s-stateful/guarantees: |
      at least 2 ready during drain
      keeps volumes
spec:
  serviceName: ledger
  replicas: 3
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      containers:
        - name: ledger
          image: registry.example/ledger:1.0
          readinessProbe: {httpGet: {path: /, port: 80}}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
