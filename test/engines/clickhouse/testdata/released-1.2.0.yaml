# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  name: facts-headless
spec:
  clusterIP: None
  ports:
    - name: client
      port: 9000
    - name: http
      port: 8123
    - name: interserver
      port: 9009
    - name: keeper
      port: 9181
    - name: raft
      port: 9234
    - name: metrics
      port: 9363
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  name: facts-configuration
data:
  facts-0.xml: |
    <clickhouse>
      <remote_servers>
        <facts>
          <secret from_env="INTERSERVER_PASSWORD" hide_in_preprocessed="true"/>
          <shard>
            <internal_replication>true</internal_replication>
            <replica><host>facts-0.facts-headless</host><port>9000</port></replica>
            <replica><host>facts-1.facts-headless</host><port>9000</port></replica>
            <replica><host>facts-2.facts-headless</host><port>9000</port></replica>
          </shard>
        </facts>
      </remote_servers>
      <keeper_server>
        <tcp_port>9181</tcp_port>
        <server_id>1</server_id>
        <enable_reconfiguration>true</enable_reconfiguration>
        <log_storage_path>/var/lib/clickhouse/keeper-of-3/log</log_storage_path>
        <snapshot_storage_path>/var/lib/clickhouse/keeper-of-3/snapshots</snapshot_storage_path>
        <coordination_settings>
          <!-- An hour: the others may have to be pulled first. -->
          <startup_timeout>3600000</startup_timeout>
        </coordination_settings>
        <raft_configuration>
          <server><id>1</id><hostname>facts-0.facts-headless</hostname><port>9234</port></server>
          <server><id>2</id><hostname>facts-1.facts-headless</hostname><port>9234</port></server>
          <server><id>3</id><hostname>facts-2.facts-headless</hostname><port>9234</port></server>
        </raft_configuration>
      </keeper_server>
    </clickhouse>
  facts-1.xml: |
    <clickhouse>
      <remote_servers>
        <facts>
          <secret from_env="INTERSERVER_PASSWORD" hide_in_preprocessed="true"/>
          <shard>
            <internal_replication>true</internal_replication>
            <replica><host>facts-0.facts-headless</host><port>9000</port></replica>
            <replica><host>facts-1.facts-headless</host><port>9000</port></replica>
            <replica><host>facts-2.facts-headless</host><port>9000</port></replica>
          </shard>
        </facts>
      </remote_servers>
      <keeper_server>
        <tcp_port>9181</tcp_port>
        <server_id>2</server_id>
        <enable_reconfiguration>true</enable_reconfiguration>
        <log_storage_path>/var/lib/clickhouse/keeper-of-3/log</log_storage_path>
        <snapshot_storage_path>/var/lib/clickhouse/keeper-of-3/snapshots</snapshot_storage_path>
        <coordination_settings>
          <!-- An hour: the others may have to be pulled first. -->
          <startup_timeout>3600000</startup_timeout>
        </coordination_settings>
        <raft_configuration>
          <server><id>1</id><hostname>facts-0.facts-headless</hostname><port>9234</port></server>
          <server><id>2</id><hostname>facts-1.facts-headless</hostname><port>9234</port></server>
          <server><id>3</id><hostname>facts-2.facts-headless</hostname><port>9234</port></server>
        </raft_configuration>
      </keeper_server>
    </clickhouse>
  facts-2.xml: |
    <clickhouse>
      <remote_servers>
        <facts>
          <secret from_env="INTERSERVER_PASSWORD" hide_in_preprocessed="true"/>
          <shard>
            <internal_replication>true</internal_replication>
            <replica><host>facts-0.facts-headless</host><port>9000</port></replica>
            <replica><host>facts-1.facts-headless</host><port>9000</port></replica>
            <replica><host>facts-2.facts-headless</host><port>9000</port></replica>
          </shard>
        </facts>
      </remote_servers>
      <keeper_server>
        <tcp_port>9181</tcp_port>
        <server_id>3</server_id>
        <enable_reconfiguration>true</enable_reconfiguration>
        <log_storage_path>/var/lib/clickhouse/keeper-of-3/log</log_storage_path>
        <snapshot_storage_path>/var/lib/clickhouse/keeper-of-3/snapshots</snapshot_storage_path>
        <coordination_settings>
          <!-- An hour: the others may have to be pulled first. -->
          <startup_timeout>3600000</startup_timeout>
        </coordination_settings>
        <raft_configuration>
          <server><id>1</id><hostname>facts-0.facts-headless</hostname><port>9234</port></server>
          <server><id>2</id><hostname>facts-1.facts-headless</hostname><port>9234</port></server>
          <server><id>3</id><hostname>facts-2.facts-headless</hostname><port>9234</port></server>
        </raft_configuration>
      </keeper_server>
    </clickhouse>
  users.xml: |
    <clickhouse>
      <profiles><default/></profiles>
      <quotas><default/></quotas>
      <users hide_in_preprocessed="true">
        <default>
          <password from_env="CLICKHOUSE_PASSWORD"/>
          <networks><ip>::/0</ip></networks>
          <profile>default</profile>
          <quota>default</quota>
          <access_management>1</access_management>
          <named_collection_control>1</named_collection_control>
        </default>
      </users>
    </clickhouse>
immutable: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  name: facts-settings
data:
  server.xml: |
    <clickhouse>
      <listen_host>::</listen_host>
      <listen_host>0.0.0.0</listen_host>
      <listen_try>1</listen_try>
      <logger>
        <console>true</console>
        <log remove="remove"/>
        <errorlog remove="remove"/>
      </logger>
      <prometheus>
        <endpoint>/metrics</endpoint>
        <port>9363</port>
      </prometheus>

      <include_from from_env="MEMBER"/>
      <remote_servers replace="replace" incl="remote_servers"/>
      <keeper_server incl="keeper_server" optional="true"/>
      <zookeeper>
        <node><host>facts-0.facts-headless</host><port>9181</port></node>
        <node><host>facts-1.facts-headless</host><port>9181</port></node>
        <node><host>facts-2.facts-headless</host><port>9181</port></node>
        <!-- With it, only the servers can read and change what they create in Keeper. -->
        <identity from_env="KEEPER_IDENTITY" optional="true" hide_in_preprocessed="true"/>
      </zookeeper>

      <!-- An insert is on the disk before it is answered. -->
      <merge_tree>
        <fsync_after_insert>1</fsync_after_insert>
        <fsync_part_directory>1</fsync_part_directory>
      </merge_tree>

      <!-- With these, ENGINE = ReplicatedMergeTree is enough. A table that is made again, on a server that is new, is the same one. -->
      <macros>
        <shard>1</shard>
        <replica from_env="POD_NAME"/>
      </macros>
      <default_replica_path>/clickhouse/tables/{shard}/{database}/{table}</default_replica_path>
      <distributed_ddl>
        <path>/clickhouse/task_queue/ddl</path>
      </distributed_ddl>

      <interserver_http_host from_env="POD_HOST"/>
      <interserver_http_credentials hide_in_preprocessed="true">
        <user>interserver</user>
        <password from_env="INTERSERVER_PASSWORD"/>
      </interserver_http_credentials>

      <!-- Users that are made with SQL are known to all servers. -->
      <user_directories replace="replace">
        <users_xml><path>/etc/clickhouse-members/users.xml</path></users_xml>
        <replicated><zookeeper_path>/clickhouse/access</zookeeper_path></replicated>
      </user_directories>
    </clickhouse>
  settings.xml: |
    <clickhouse>

    </clickhouse>
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/credentials: facts
    cdk8s-stateful/engine: clickhouse
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: 84f559599c
  labels:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  name: facts
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: facts
      app.kubernetes.io/name: clickhouse
  serviceName: facts-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/configuration: 1b4a7f933b98f13c7a4fd9fb7bee1ea866701db6a40b1ec4657cb829c8aef9f0
      labels:
        app.kubernetes.io/instance: facts
        app.kubernetes.io/name: clickhouse
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: facts
                  app.kubernetes.io/name: clickhouse
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - command:
            - clickhouse-server
            - --config-file=/etc/clickhouse-server/config.xml
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).facts-headless
            - name: CLICKHOUSE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: facts
            - name: INTERSERVER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: interserver-password
                  name: facts
            - name: KEEPER_IDENTITY
              valueFrom:
                secretKeyRef:
                  key: keeper-identity
                  name: facts
                  optional: true
            - name: MEMBER
              value: /etc/clickhouse-members/$(POD_NAME).xml
            - name: CLICKHOUSE_WATCHDOG_ENABLE
              value: "0"
          image: clickhouse/clickhouse-server:25.8
          imagePullPolicy: IfNotPresent
          livenessProbe:
            failureThreshold: 6
            tcpSocket:
              port: 9000
          name: clickhouse
          ports:
            - containerPort: 9000
              name: client
            - containerPort: 8123
              name: http
            - containerPort: 9009
              name: interserver
            - containerPort: 9181
              name: keeper
            - containerPort: 9234
              name: raft
            - containerPort: 9363
              name: metrics
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /ping
              port: 8123
              scheme: HTTP
            periodSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          startupProbe:
            failureThreshold: 360
            tcpSocket:
              port: 9000
          volumeMounts:
            - mountPath: /var/lib/clickhouse
              name: data
            - mountPath: /etc/clickhouse-members
              name: configuration
              readOnly: true
            - mountPath: /etc/clickhouse-server/config.d
              name: settings
              readOnly: true
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostNetwork: false
      restartPolicy: Always
      securityContext:
        fsGroup: 101
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 101
        runAsNonRoot: true
        runAsUser: 101
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 120
      volumes:
        - configMap:
            name: facts-configuration
          name: configuration
        - configMap:
            name: facts-settings
          name: settings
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
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  name: facts-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: facts
      app.kubernetes.io/name: clickhouse
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  name: facts-client
spec:
  ports:
    - name: client
      port: 9000
  selector:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  name: facts-http
spec:
  ports:
    - name: http
      port: 8123
  selector:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: facts
    app.kubernetes.io/name: clickhouse
  name: facts
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: facts
              app.kubernetes.io/name: clickhouse
    - ports:
        - endPort: 9180
          port: 1
          protocol: TCP
        - endPort: 9233
          port: 9182
          protocol: TCP
        - endPort: 65535
          port: 9235
          protocol: TCP
        - protocol: UDP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: facts
      app.kubernetes.io/name: clickhouse
  policyTypes:
    - Ingress
