apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: shop, uid: uid-db, generation: 2, creationTimestamp: "2026-03-02T09:00:00Z" }
spec:
  replicas: 3
  serviceName: db
  podManagementPolicy: OrderedReady
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 0 } }
  revisionHistoryLimit: 10
  selector: { matchLabels: { app: db } }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  template:
    metadata: { labels: { app: db } }
    spec: { containers: [{ name: server, image: "server:1.l", volumeMounts: [{ name: data, mountPath: /data }] }] }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], storageClassName: fast, resources: { requests: { storage: "10Gi" } } }
status:
  observedGeneration: 2
  replicas: 3
  readyReplicas: 2
  availableReplicas: 2
  updatedReplicas: 1
  currentReplicas: 2
  currentRevision: db-6f5b8c7d9f
  updateRevision: db-7c9d4b5f6d
  collisionCount: 0
---
apiVersion: v1
kind: Pod
metadata:
  name: db-0
  namespace: shop
  uid: uid-db-0
  creationTimestamp: "2026-03-02T09:00:00Z"
  labels: { app: db, controller-revision-hash: db-6f5b8c7d9f, statefulset.kubernetes.io/pod-name: db-0 }
  ownerReferences:
    - { apiVersion: apps/v1, kind: StatefulSet, name: db, uid: uid-db, controller: true, blockOwnerDeletion: true }
spec:
  nodeName: node-0
  containers: [{ name: server, image: "server:1.0", resources: { requests: { cpu: "2" } } }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data-db-0 } }]
status:
  phase: Running
  startTime: "2026-03-02T09:00:00Z"
  conditions:
    - { type: PodScheduled, status: "True" }
    - { type: Ready, status: "True", lastTransitionTime: "2026-03-02T09:00:00Z" }
  containerStatuses:
    - { name: server, image: "server:1.0", ready: true, state: { running: { startedAt: "2026-03-02T09:00:00Z" } } }
---
apiVersion: v1
kind: Pod
metadata:
  name: db-1
  namespace: shop
  uid: uid-db-1
  creationTimestamp: "2026-03-02T09:00:00Z"
  labels: { app: db, controller-revision-hash: db-6f5b8c7d9f, statefulset.kubernetes.io/pod-name: db-1 }
  ownerReferences:
    - { apiVersion: apps/v1, kind: StatefulSet, name: db, uid: uid-db, controller: true, blockOwnerDeletion: true }
spec:
  nodeName: node-1
  containers: [{ name: server, image: "server:1.0", resources: { requests: { cpu: "2" } } }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data-db-1 } }]
status:
  phase: Running
  startTime: "2026-03-02T09:00:00Z"
  conditions:
    - { type: PodScheduled, status: "True" }
    - { type: Ready, status: "True", lastTransitionTime: "2026-03-02T09:00:00Z" }
  containerStatuses:
    - { name: server, image: "server:1.0", ready: true, state: { running: { startedAt: "2026-03-02T09:00:00Z" } } }
---
apiVersion: v1
kind: Pod
metadata:
  name: db-2
  namespace: shop
  uid: uid-db-2
  creationTimestamp: "2026-03-02T09:00:00Z"
  labels: { app: db, controller-revision-hash: db-7c9d4b5f6d, statefulset.kubernetes.io/pod-name: db-2 }
  ownerReferences:
    - { apiVersion: apps/v1, kind: StatefulSet, name: db, uid: uid-db, controller: true, blockOwnerDeletion: true }
spec:
  nodeName: node-2
  containers: [{ name: server, image: "server:1.l", resources: { requests: { cpu: "2" } } }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data-db-2 } }]
status:
  phase: Pending
  startTime: "2026-03-02T09:00:00Z"
  conditions:
    - { type: PodScheduled, status: "True" }
    - type: Ready
      status: "False"
      lastTransitionTime: "2026-03-02T09:00:00Z"
      reason: ContainersNotReady
      message: "containers with unready status: [server]"
  containerStatuses:
    - name: server
      image: "server:1.l"
      ready: false
      state: { waiting: { reason: ImagePullBackOff, message: "Back-off pulling image \"server:1.l\"" } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-db-0
  namespace: shop
  uid: uid-data-0
  creationTimestamp: "2026-03-02T09:00:00Z"
  finalizers: [kubernetes.io/pvc-protection]
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: fast
  volumeName: pv-0
  resources: { requests: { storage: "10Gi" } }
status: { phase: Bound }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-db-1
  namespace: shop
  uid: uid-data-1
  creationTimestamp: "2026-03-02T09:00:00Z"
  finalizers: [kubernetes.io/pvc-protection]
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: fast
  volumeName: pv-1
  resources: { requests: { storage: "10Gi" } }
status: { phase: Bound }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-db-2
  namespace: shop
  uid: uid-data-2
  creationTimestamp: "2026-03-02T09:00:00Z"
  finalizers: [kubernetes.io/pvc-protection]
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: fast
  volumeName: pv-2
  resources: { requests: { storage: "10Gi" } }
status: { phase: Bound }
---
apiVersion: v1
kind: Node
metadata: { name: node-0, uid: uid-node-0, creationTimestamp: "2026-03-02T09:00:00Z" }
spec: {}
status:
  conditions:
    - type: Ready
      status: "True"
      lastHeartbeatTime: "2026-03-02T10:00:00Z"
      lastTransitionTime: "2026-03-02T09:00:00Z"
      reason: KubeletReady
      message: "kubelet is posting ready status"
---
apiVersion: v1
kind: Node
metadata: { name: node-1, uid: uid-node-1, creationTimestamp: "2026-03-02T09:00:00Z" }
spec: {}
status:
  conditions:
    - type: Ready
      status: "True"
      lastHeartbeatTime: "2026-03-02T10:00:00Z"
      lastTransitionTime: "2026-03-02T09:00:00Z"
      reason: KubeletReady
      message: "kubelet is posting ready status"
---
apiVersion: v1
kind: Node
metadata: { name: node-2, uid: uid-node-2, creationTimestamp: "2026-03-02T09:00:00Z" }
spec: {}
status:
  conditions:
    - type: Ready
      status: "True"
      lastHeartbeatTime: "2026-03-02T10:00:00Z"
      lastTransitionTime: "2026-03-02T09:00:00Z"
      reason: KubeletReady
      message: "kubelet is posting ready status"
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: db-6f5b8c7d9f
  namespace: shop
  ownerReferences:
    - { apiVersion: apps/v1, kind: StatefulSet, name: db, uid: uid-db, controller: true, blockOwnerDeletion: true }
  labels: { app: db }
revision: 1
data: { spec: { template: { name: db-6f5b8c7d9f } } }
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: db-7c9d4b5f6d
  namespace: shop
  ownerReferences:
    - { apiVersion: apps/v1, kind: StatefulSet, name: db, uid: uid-db, controller: true, blockOwnerDeletion: true }
  labels: { app: db }
revision: 2
data: { spec: { template: { name: db-7c9d4b5f6d } } }
---
apiVersion: v1
kind: Event
metadata: { name: db-2.failed.90, namespace: shop }
involvedObject: { kind: Pod, name: db-2, namespace: shop }
type: Warning
reason: Failed
message: "Failed to pull image \"server:1.l\": rpc error: code = NotFound desc = server:1.l: not found"
lastTimestamp: "2026-03-02T09:59:00Z"
