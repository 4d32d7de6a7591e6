/** The last table of docs/reference/status.md. A row says what some test files try, and in which suite they run. */
import { unique } from '../../src/manifest/grouped';
import { markdownTable } from '../markdown-table';
import { SUITES } from '../suites/gate';
import { filesMatching, wholeFilesOf } from '../suites/part';

interface Area {
  readonly area: string;
  readonly tested: string;
  readonly untested: string;
  /** Globs below `test`, without `.suite.ts`. */
  readonly files: readonly string[];
}

const AREAS: readonly Area[] = [
  {
    area: 'official images',
    tested:
      'the examples for a laptop and for production, on kind. [A release waits for this suite](../../CONTRIBUTING.md#run-the-official-images)',
    untested: 'PostGIS',
    files: ['kind/examples'],
  },
  {
    area: 'certificates under faults, network partitions, upgrades, full volumes',
    tested: 'each engine but ClickHouse. Elasticsearch, Kafka and OpenSearch have [known issues](known-issues.md)',
    untested: '',
    files: ['engines/*/disasters'],
  },
  {
    area: 'updates of the library',
    tested: 'other modes, and the volumes of older releases',
    untested: '',
    files: ['updates/*'],
  },
  {
    area: 'clusters',
    tested: 'PostgreSQL on one and on several real nodes',
    untested: '**any cloud**, minikube, Docker Desktop, OpenShift, GKE Autopilot',
    files: ['engines/postgresql/@(engine|one-node)'],
  },
  {
    area: '[platforms](../how-to/run-on-your-platform.md)',
    tested:
      "PostgreSQL with Flux's variables, random user ids, Pod Security `restricted`, a quota, default-deny with kube-router, taints, and a mirror without a login",
    untested: 'Istio, Linkerd, Karpenter, the cluster autoscaler, a cloud identity',
    files: ['platforms/all-pods'],
  },
  {
    area: 'IPv6 only',
    tested:
      'Cassandra, Galera, MongoDB, the MySQL group, RabbitMQ, Valkey without Sentinel and ZooKeeper, in network namespaces without a kubelet',
    untested: 'the other engines',
    files: ['engines/ipv6'],
  },
  {
    area: 'a random user id',
    tested: 'Cassandra, Galera, MongoDB, the MySQL group, PostgreSQL, RabbitMQ, Valkey and ZooKeeper',
    untested: 'the other engines',
    files: ['engines/random-user'],
  },
  {
    area: '[`adopt`](../how-to/adopt-a-set.md)',
    tested:
      'each step and the rollback, while a client writes, for imitations of the charts of Elasticsearch, etcd, Kafka, MariaDB, MongoDB, MySQL, PostgreSQL, RabbitMQ, Redis and ZooKeeper. They include Galera, Sentinel, TLS and replicas. Helm and Argo CD are real',
    untested:
      "Bitnami's own charts and images, Flux's controllers, a Flux Kustomization, the removal of an Argo CD Application",
    files: ['adopt/bench/*'],
  },
  {
    area: 'backups of 1.2.0',
    tested: 'restores of PostgreSQL, MySQL and MariaDB',
    untested: '',
    files: ['drill/incidents'],
  },
  {
    area: '[buckets](backups.md#buckets)',
    tested:
      "dumps and continuous backups with MinIO (TLS, a private CA and the listed permissions), rclone's S3 server, Azurite (a key, and the listed SAS tokens) and fake-gcs-server",
    untested:
      "**any cloud's store**, a workload identity, the permissions of Google Cloud Storage. `Backups.toBucket` with Cassandra, RabbitMQ and the search engines",
    files: ['imports/buckets', 'continuous/stores'],
  },
  {
    area: '[continuous backups](continuous-backups.md)',
    tested: 'under load: a store that is down, failovers, a major upgrade and the loss of the cluster',
    untested: 'an endpoint with `http://`',
    files: ['continuous/*', 'drill/continuous'],
  },
  {
    area: '[backups of volumes](volume-backups.md)',
    tested:
      'with an S3 store, under writes: an application with SQLite and uploads, etcd, and shards. Backups and restores that are killed, and the loss of the namespace',
    untested: "Azure, Google Cloud Storage, the BusyBox of restic's image",
    files: ['volume-backups/*'],
  },
  {
    area: '[followers](../how-to/follow-and-take-over.md)',
    tested:
      'under writes, between namespaces: a database and a bucket as the source, both kinds of takeover, and the way back',
    untested: 'a second cluster, a pooler or logical slots across a takeover, a follower of a follower',
    files: ['followers/*'],
  },
  {
    area: '[runbooks](../how-to/recover-a-database.md)',
    tested: 'PostgreSQL, from the production example',
    untested: '',
    files: ['runbooks/*'],
  },
  {
    area: '[imports](../how-to/move-in-and-out.md)',
    tested: 'dumps and running servers of older releases of PostgreSQL, MySQL, MariaDB and MongoDB',
    untested: 'a managed service as the source, `mongodb+srv`',
    files: ['imports/@(postgresql|mysql|mongodb|nodes-*)'],
  },
  {
    area: '[applications](../how-to/run-an-application.md)',
    tested: 'Gitea, Liquibase, Miniflux, Synapse and WordPress',
    untested: 'their images and charts',
    files: ['applications/*'],
  },
  {
    area: '[outside clients](../how-to/connect-from-outside.md)',
    tested: 'PostgreSQL through node ports',
    untested: 'a load balancer, external-dns',
    files: ['platforms/outside'],
  },
  {
    area: '[drivers and migrations](../how-to/connect-an-application.md)',
    tested: 'real drivers, owners and other namespaces',
    untested: '',
    files: ['application/*'],
  },
  {
    area: 'certificates, alerts, [the dashboard](../how-to/work-with-a-database.md#add-a-dashboard)',
    tested:
      "PostgreSQL with cert-manager's controllers, Prometheus and kube-state-metrics. Grafana's SDK reads each dashboard",
    untested:
      "**Grafana itself**, the panels of other engines on real metrics, the Prometheus operator, cert-manager's webhook",
    files: ['add-ons/*'],
  },
  {
    area: 'ClickHouse',
    tested:
      'its configuration, replication, certificate checks and privileges, with the embedded engine `chdb-core` and ZooKeeper',
    untested: 'a server, and the commands of its page',
    files: ['engines/clickhouse/server'],
  },
  {
    area: 'Elasticsearch, OpenSearch',
    tested: 'servers without most modules and plugins of the images',
    untested: "ingestion, lifecycles, Elasticsearch's data streams",
    files: ['engines/*search/server'],
  },
  {
    area: 'etcd',
    tested: 'the commands that replace a membership, for scaling',
    untested: 'the same commands after the loss of two of five servers',
    files: ['engines/etcd/operation'],
  },
];

/** The suite that runs every test of a file, or else the pool. */
function placeOf(file: string): string {
  const suite = SUITES.find(({ parts }) => wholeFilesOf(parts).includes(file));
  return `\`${suite?.name ?? 'pool'}\``;
}

export function areasTable(): string {
  const rows = AREAS.map(({ area, tested, untested, files }) => {
    const places = files.flatMap((glob) => {
      const found = filesMatching([`${glob}.suite.ts`]);
      if (found.length === 0) throw new Error(`No file matches ${glob}: correct the row "${area}" in ${__filename}.`);
      return found.map(placeOf);
    });
    return [area, tested, unique(places).sort().join(', '), untested];
  });
  return markdownTable(['area', 'its tests', 'run in', 'has no test'], rows);
}
