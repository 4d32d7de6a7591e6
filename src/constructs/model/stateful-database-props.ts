import { Duration, Size } from 'cdk8s';
import { DatabaseEngine } from './contract/database-engine';
import { AccountsOptions } from './options/accounts-options';
import { Backups } from '../bucket/backups';
import { Claim } from './options/claim';
import { Credentials } from './options/credentials';
import { Defaults } from './options/defaults';
import { InitialData } from '../bucket/initial-data';
import { Source, Takeover } from './options/source';
import { Zones } from './options/zones';
import * as kplus from '../kplus';
import { PersistentVolumeClaimRetentionPolicy } from '../storage/claim-retention';
import { AntiAffinity } from '../workload/options/anti-affinity';
import { ClientServiceOptions } from '../workload/options/client-service';
import { DisruptionBudget } from '../workload/options/disruption-budget';
import { GoverningService } from '../workload/options/governing-service';
import { KubernetesVersion } from '../workload/options/kubernetes-version';
import { TopologySpreadConstraint } from '../workload/options/topology-spread';
import { UpdateStrategy } from '../workload/options/update-strategy';
import { Guards } from '../workload/options/guards';

/**
 * Properties of a StatefulDatabase.
 */
export interface StatefulDatabaseProps {
  /** The database engine, such as `Engine.postgresql({ version: '17' })`. */
  readonly engine: DatabaseEngine;

  /**
   * The number of servers. At least 0; with 0 the database is stopped and keeps its data. An engine that needs a
   * majority accepts only odd numbers.
   */
  readonly replicas: number;

  /** The storage of each server. PVCs never shrink. To grow them, write `maxStorage`, or the old size in `initialStorage`. */
  readonly storage: Size;

  /**
   * It selects nothing, so leave it out.
   *
   * @default - the same manifests
   */
  readonly defaults?: Defaults;

  /**
   * The `storage` with which the database was created. The volumeClaimTemplate keeps this size, because the API server
   * rejects any change of it. Settings that depend on the storage keep their values, too. The PVCs with the data become
   * objects of the chart, and grow to `storage` without a restart.
   *
   * @default - the same as `storage`, and the chart has no PVCs
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/grow-claims.md
   */
  readonly initialStorage?: Size;

  /**
   * Lets each PVC of the servers grow by itself up to this size: it doubles when two thirds of it are used. The servers
   * get a sidecar, and the right to change these PVCs. The storage class needs `allowVolumeExpansion: true`.
   *
   * @default - the PVCs keep their size
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/grow-claims.md
   */
  readonly maxStorage?: Size;

  /**
   * The name of the StatefulSet. All other names begin with it. At most 52 lower-case letters, digits and hyphens.
   *
   * @default - the id of the construct in lower case, without path and hash
   */
  readonly name?: string;

  /**
   * The labels by which the StatefulSet, its Services and its PodDisruptionBudget select the pods. They cannot be
   * changed once the StatefulSet exists. Write them to keep the selector of a StatefulSet that the database replaces.
   *
   * @default - `app.kubernetes.io/name` with the engine, and `app.kubernetes.io/instance` with the name of the
   * StatefulSet
   */
  readonly matchLabels?: { [key: string]: string };

  /**
   * The headless Service that gives the servers their DNS names. It cannot be changed once the StatefulSet exists.
   *
   * @default GoverningService.create()
   */
  readonly service?: GoverningService;

  /**
   * Where the data is stored: `Claim.template({ labels })`, `Claim.existing(name)`, or `Claim.none()` for a cache.
   *
   * @default - `Claim.template()`, and `Claim.none()` for a Valkey with `cacheMemory`
   */
  readonly claim?: Claim;

  /**
   * The name of the volumeClaimTemplate for the data. Its PVCs are called `<claimName>-<name>-<ordinal>`. If you change
   * it, the servers get new, empty PVCs.
   *
   * @default 'data'
   */
  readonly claimName?: string;

  /**
   * The storage class of every PVC.
   *
   * @default - the default class of the cluster
   */
  readonly storageClassName?: string;

  /**
   * Requests and limits of each server. All other containers of the database get the kinds of limits that you write
   * here, as a ResourceQuota requires.
   *
   * @default - requests of 100m CPU and, by engine, 256 MiB to 2 GiB
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The passwords of the servers themselves, such as the administrator's password. With `Credentials.generated()`, the
   * first apply needs no Secret. The documentation of the engine lists the keys that any other Secret must have.
   *
   * @default - `Credentials.generated()` for an engine that needs passwords
   */
  readonly credentials?: Credentials;

  /**
   * The image and the nodes of the Deployment `<name>-accounts`, which needs to reach the API server. Generated
   * passwords, `addDatabase`, `database` and `addPooler` add it.
   *
   * @default - the image of curl, on the nodes of the servers
   */
  readonly accounts?: AccountsOptions;

  /**
   * Whether the servers have a certificate. Write `false` to keep a running database as it is. Nothing is encrypted then.
   * etcd and ZooKeeper then admit everybody who reaches them, and Galera, Cassandra and Keeper know no peer by a key.
   *
   * @default true
   */
  readonly tls?: boolean;

  /**
   * The name of an existing Secret with the certificate of the servers, in the namespace of the chart: `tls.crt`,
   * `tls.key` and `ca.crt`, as cert-manager writes them. The certificate must be valid for the names in
   * `certificateNames`. Engines with `reloadsCertificates` load a renewed one by themselves. The others need a restart,
   * and have the annotation with which Reloader does that, if it is installed: https://github.com/stakater/Reloader
   *
   * @default - `<name>-certificate` with `addCertificate`. Otherwise the database issues its own, unless the
   * settings of the engine name one
   */
  readonly tlsSecretName?: string;

  /**
   * The keys of the Secret `tlsSecretName`, if they have other names:
   * `{ 'tls.crt': 'cert.pem', 'tls.key': 'key.pem' }`. The servers get only the files that are named here.
   *
   * @default - `tls.crt`, `tls.key` and `ca.crt`
   */
  readonly tlsSecretKeys?: { [key: string]: string };

  /**
   * Whether the servers expose metrics for Prometheus, which finds them through the headless Service `<name>-metrics`.
   *
   * @default - true with `addMonitor`, otherwise false
   */
  readonly metrics?: boolean;

  /**
   * The pods or namespaces that the NetworkPolicy admits to the metrics port, such as the namespace of Prometheus.
   * Admit no others: the exporters of PostgreSQL, MySQL and MariaDB connect to any address that a caller names.
   *
   * @default - nobody, with a warning at synthesis
   */
  readonly metricsClients?: kplus.INetworkPolicyPeer[];

  /**
   * The backups, such as `Backups.toBucket(bucket, { retention: Duration.days(14) })`.
   *
   * @default - no backups: the data is lost if its volume is lost, or if somebody deletes it by mistake
   */
  readonly backups?: Backups;

  /**
   * The data that a new database starts with, from backups, a dump or a running server: see `InitialData`.
   *
   * @default - the database starts empty
   */
  readonly initialData?: InitialData;

  /**
   * Makes this PostgreSQL a read-only copy of another, which is never promoted by itself. To swap the roles of two
   * databases without a lost write, move `follows` to the other one.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/follow-and-take-over.md
   * @default - the database takes writes
   */
  readonly follows?: Source;

  /**
   * Promotes a follower. Beside `Source.backups`, keep `follows`. For `Source.database`, write it in its place.
   *
   * @default - a follower stays one
   */
  readonly takeover?: Takeover;

  /**
   * Whether the servers create an empty database when all volumes are lost, as a cache should. If not, the Job
   * `<name>-record-*` notes in a ConfigMap that the database exists, and empty servers accept no connections until it
   * is restored. Even with `true`, PostgreSQL with failover waits until you delete Patroni's ConfigMaps.
   *
   * With `true` and no `backups`, the database is disposable: `plan` lets a change remove it.
   *
   * @default - false, except with `Claim.none()` or an engine of your own.
   * Without `backups`, it is also true if the retention policy deletes PVCs, and for a Valkey with an `allkeys-*`
   * eviction policy or without persistence
   */
  readonly mayStartEmpty?: boolean;

  /**
   * The clients that may connect: pods, namespaces or addresses. A NetworkPolicy admits them to the client ports, the
   * servers to all ports, and `metricsClients` to the metrics port. Needs a network plug-in that enforces
   * NetworkPolicies. Workloads that you `connect` are clients, too. For a workload that is not from cdk8s-plus, write
   * `Peer.of(deployment)`, and for a whole chart `Peer.allOf(chart)`.
   *
   * @default - `[]`: only the workloads that you pass to `connect` may connect
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly clients?: kplus.INetworkPolicyPeer[];

  /**
   * Whether a NetworkPolicy of the namespace denies all ingress and egress. The database then adds policies that let
   * its own pods, and the workloads that you `connect`, reach the servers and DNS.
   * Its pods that need the API server, an object store or the source of an import may use those ports.
   *
   * Do not set it where egress is open: the connected workloads could then reach nothing else.
   *
   * @default false
   */
  readonly defaultDeny?: boolean;

  /**
   * The type and the annotations of the Services for clients.
   *
   * @default - Services with an address within the cluster
   */
  readonly clientServices?: ClientServiceOptions;

  /**
   * Options for single Services, by their suffix: `{ 'read-write': { type: ServiceType.LOAD_BALANCER } }`. Each option
   * replaces the same option of `clientServices`, and annotations are merged.
   *
   * @default - all Services have `clientServices`
   */
  readonly clientServicesByName?: { [service: string]: ClientServiceOptions };

  /**
   * The names of existing Secrets with the credentials for private registries, for the pods of the database.
   *
   * @default - the pull secrets of the service account
   */
  readonly imagePullSecretNames?: string[];

  /**
   * The service account of the servers, backups and restores. It gets no RBAC permissions, and its token is not
   * mounted, unless the servers themselves use the API server: with PostgreSQL's `failover`, and with `Zones.fromNode`.
   *
   * @default - the account `default` of the namespace; for servers that use the API server, one of their own
   */
  readonly serviceAccount?: kplus.IServiceAccount;

  /**
   * The time that a server has to answer a probe, in whole seconds. Raise it if busy servers are restarted or leave
   * their Services.
   *
   * @default - depends on the engine and the probe: see `timeoutSeconds` in the manifests
   */
  readonly probeTimeout?: Duration;

  /**
   * The time that a server may take to start, including its recovery, before it is restarted. Engines without a startup
   * probe never restart a server that starts.
   *
   * @default - a week, and an hour for etcd and ZooKeeper. In PostgreSQL with failover, it limits only the start of
   * Patroni, by default to five minutes
   */
  readonly startupTimeout?: Duration;

  /**
   * When the PVCs of removed servers are deleted.
   *
   * @default - left to the API server: never
   */
  readonly persistentVolumeClaimRetentionPolicy?: PersistentVolumeClaimRetentionPolicy;

  /**
   * Whether servers start one after the other or all at once.
   *
   * @default - Parallel if a server needs a majority or its former peers to become ready, and for PostgreSQL with
   * failover. Otherwise OrderedReady
   */
  readonly podManagementPolicy?: kplus.PodManagementPolicy;

  /**
   * The order and pace in which servers are replaced when the pod template changes.
   *
   * @default - left to the API server: RollingUpdate over all servers, from the highest ordinal down
   */
  readonly updateStrategy?: UpdateStrategy;

  /**
   * The number of servers that may be unavailable during a drain or another voluntary disruption.
   *
   * @default - at most 1 unavailable; no PodDisruptionBudget for a database of at most one server
   */
  readonly disruptionBudget?: DisruptionBudget;

  /**
   * Whether two servers may share a node or another topology domain.
   *
   * @default - depends on the engine: AntiAffinity.REQUIRED for all engines of this library, because servers on one
   * node are lost together
   */
  readonly antiAffinity?: AntiAffinity;

  /**
   * Spreads the servers evenly, for example over zones.
   *
   * @default - over the zones, as far as nodes and volumes allow
   */
  readonly topologySpreadConstraints?: TopologySpreadConstraint[];

  /**
   * Tells each server its zone, so that the copies of the same data are placed in different zones. For Cassandra,
   * Kafka, OpenSearch, Elasticsearch, and PostgreSQL with failover. Except for PostgreSQL with `fromPodLabel`, a server
   * that cannot learn its zone does not start.
   *
   * @default - servers do not know their zones: with more servers than copies, one zone may have all copies
   */
  readonly zones?: Zones;

  /**
   * The PriorityClass of the servers.
   *
   * @default - the default class of the cluster
   */
  readonly priorityClassName?: string;

  /**
   * Leaves out the annotations that keep autoscalers from evicting running backups, restores and migrations. GKE
   * Autopilot takes one of them as a request for an extended run time, and raises the pod's requests.
   *
   * @default false
   */
  readonly evictableJobs?: boolean;

  /**
   * Lets the API server enforce the order of updates and scale-downs, and refuse to delete the PVCs.
   *
   * @default - both guards, unless the database may start empty. They need `GuardPolicies` in the cluster
   */
  readonly guards?: Guards;

  /**
   * The version of the cluster. Properties that this version would silently drop are refused.
   *
   * @default - unknown: no property is refused because of the version
   */
  readonly kubernetes?: KubernetesVersion;

  /**
   * The time that a server gets to stop cleanly before it is killed.
   *
   * @default - depends on the engine
   */
  readonly terminationGracePeriod?: Duration;

  /**
   * The user and groups of the servers. Needed if `image` has another user or other groups than the image of the
   * engine. With `{}`, no pod of the database sets a user or group id, so that OpenShift can choose them.
   *
   * @default - depends on the engine
   */
  readonly securityContext?: kplus.PodSecurityContextProps;

  /**
   * The image of the servers. It must have the same environment variables and paths as the image of the engine.
   *
   * @default - the image of the engine
   */
  readonly image?: string;

  /**
   * Labels of all objects and of the pods.
   *
   * @default - only `app.kubernetes.io/name` and `app.kubernetes.io/instance`
   */
  readonly labels?: { [key: string]: string };
}
