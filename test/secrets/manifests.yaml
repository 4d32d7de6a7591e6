# A release with a value in each kind of place, and with mistakes, so that reports have findings and quote lines.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
  annotations: {note: first, example.com/owner: shop}
spec:
  replicas: 3
  serviceName: cache
  selector: {matchLabels: {app: cache}}
  template:
    metadata:
      labels: {app: cache}
      annotations: {note: first}
    spec:
      initContainers:
        - name: prepare
          image: busybox:1.37
          command: [sh, -c, 'rm -rf /data/*']
          volumeMounts: [{name: data, mountPath: /data}]
      containers:
        - name: redis
          image: redis:7.4
          command: [redis-server, /etc/redis/redis.conf]
          args: [--requirepass, first, --greeting=first, first]
          env:
            - {name: ROOT, value: first}
            - {name: REDIS_PASSWORD, value: first}
            - {name: PEERS, value: 'cache-0:6379,cache-1:6379'}
            - {name: UPSTREAM, value: 'redis://$(LATER):6379'}
            - {name: LATER, valueFrom: {secretKeyRef: {name: cache, key: host}}}
          envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: cache}}]
          lifecycle:
            postStart: {httpGet: {port: 6379, path: /warm}}
            preStop: {exec: {command: [redis-cli, -a, first, cluster, forget, first]}}
          readinessProbe: {exec: {command: [sh, -c, redis-cli ping]}}
          livenessProbe:
            httpGet: {port: 8080, path: /live, httpHeaders: [{name: X-Caller, value: first}]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: settings, mountPath: /etc/redis}
            - {name: vault, mountPath: /vault}
      volumes:
        - {name: settings, configMap: {name: settings}}
        - {name: vault, csi: {driver: vault.example.com, volumeAttributes: {login: first, extra: first}}}
  volumeClaimTemplates:
    - metadata: {name: data, annotations: {note: first}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: cache, annotations: {note: first}}
spec: {clusterIP: None, selector: {app: cache}, ports: [{name: redis, port: 6379}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  GREETING: first
  redis.conf: "dir /data\nappendonly yes\nmasterauth first\n"
---
apiVersion: v1
kind: Secret
metadata: {name: cache, annotations: {note: first}}
data: {password: Zmlyc3Q=}
stringData: {host: upstream, name: first}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: postgres
          image: postgres:17
          args: [-c, fsync=off, -c, primary_conninfo=first]
          env:
            - {name: POSTGRES_PASSWORD, value: first}
            - {name: HTTPS_PROXY, value: 'http://proxy:3128'}
            - {name: CACHE, value: 'redis://cache:6379'}
---
apiVersion: batch/v1
kind: Job
metadata: {name: seed}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: seed, image: 'postgres:17', args: [psql, first], env: [{name: ROOT, value: first}]}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: shared}
provisioner: example.com/shared
parameters: {account: first}
mountOptions: [first]
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders}
spec:
  instances: 3
  storage: {size: 10Gi}
  env: [{name: ROOT, value: first}]
  postgresql: {parameters: {app.greeting: first}, pg_hba: [first]}
  bootstrap: {initdb: {postInitSQL: [first]}}
  backup: {barmanObjectStore: {endpointURL: 'https://store', destinationPath: 's3://backups'}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: databases.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Database, plural: databases}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                storage: {type: object, x-kubernetes-preserve-unknown-fields: true}
                root: {type: string, pattern: '^[a-z]+$'}
                tier: {type: string, enum: [first, second]}
---
apiVersion: example.com/v1
kind: Database
metadata: {name: stock}
spec: {storage: {size: 1Gi, extra: first}, root: first, tier: first}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: queue}
spec:
  chart: {spec: {chart: queue, sourceRef: {kind: HelmRepository, name: charts}}}
  values: {root: first, auth: {admin: first}, persistence: {size: 1Gi}, extraFlags: [first]}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts}
spec: {url: 'https://charts.example.invalid'}
