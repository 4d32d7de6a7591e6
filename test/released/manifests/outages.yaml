# The first StatefulSet keeps its statements about outages. The second lacks the rules of placement for them.
apiVersion: v1
kind: Service
metadata: {name: index, namespace: spread}
spec: {clusterIP: None, selector: {app: index}, ports: [{name: http, port: 80}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: index, namespace: spread}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: index}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: index
  namespace: spread
  annotations:
    cdk8s-stateful/guarantees: |
      at least 2 ready after the loss of a zone
      survives the loss of a node
      node upgrades finish
spec:
  serviceName: index
  replicas: 3
  selector: {matchLabels: {app: index}}
  template:
    metadata: {labels: {app: index}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: index}}}
      topologySpreadConstraints:
        - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, minDomains: 3, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: index}}}
      containers:
        - name: index
          image: example.com/index:1.0
          readinessProbe: {httpGet: {path: /ready, port: 80}}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: index, namespace: together}
spec: {clusterIP: None, selector: {app: index}, ports: [{name: http, port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: index
  namespace: together
  annotations:
    cdk8s-stateful/guarantees: |
      at least 2 ready after the loss of a zone
      survives the loss of a node
spec:
  serviceName: index
  replicas: 3
  selector: {matchLabels: {app: index}}
  template:
    metadata: {labels: {app: index}}
    spec:
      containers:
        - name: index
          image: example.com/index:1.0
          readinessProbe: {httpGet: {path: /ready, port: 80}}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
