/** CloudNativePG. Sources are files of github.com/cloudnative-pg/cloudnative-pg at a95a534db. */
import { tagOf } from '../../images/reference';
import { same } from '../../manifest/compare';
import type { Json, JsonObject } from '../../manifest/json';
import {
  below,
  compareSizes,
  isAdded,
  isRemoved,
  itemsAt,
  nameOf,
  numberAt,
  numbered,
  textAt,
  valueAt,
} from '../fields';
import type { ClaimGroup, FieldChange, FieldRule, Resource } from '../resource';

const WEBHOOK = 'internal/webhook/v1/cluster_webhook.go';
const CLAIMS = 'pkg/reconciler/persistentvolumeclaim';
const UPGRADES = 'docs/src/postgres_upgrades.md';

const VOLUMES = ['spec.storage', 'spec.walStorage', 'spec.tablespaces.*.storage'];
const SIZES = VOLUMES.flatMap((volume) => below(volume, 'size pvcTemplate.resources.requests.storage'));
const SYNCHRONOUS = 'spec.postgresql.synchronous';
const IMAGE = ['spec.imageName', 'spec.imageCatalogRef'];

/** The volume in which a changed field lies. */
const volumeIn = (cluster: JsonObject, { path }: FieldChange): Json | undefined =>
  valueAt(cluster, path.slice(0, path[1] === 'tablespaces' ? 4 : 2));

/** api/v1/cluster_funcs.go:GetSizeOrNil. */
const sizeOf = (volume: Json | undefined): string =>
  textAt(volume, 'size') || textAt(volume, 'pvcTemplate.resources.requests.storage');

const growthOf = (change: FieldChange): number =>
  compareSizes(sizeOf(volumeIn(change.new, change)), sizeOf(volumeIn(change.old, change)));

const tagIn = (cluster: JsonObject): string => tagOf(textAt(cluster, 'spec.imageName'));

/** api/v1/cluster_funcs.go:GetPostgresqlMajorVersion. NaN for the operator's default image. */
const majorOf = (cluster: JsonObject): number =>
  numberAt(cluster, 'spec.imageCatalogRef.major') || Number.parseInt(tagIn(cluster), 10);

const isUpgrade = (change: FieldChange): boolean => majorOf(change.new) > majorOf(change.old);

/** The release of Debian or of Red Hat's base image. Empty if the tag does not name it. */
const systemOf = (cluster: JsonObject): string =>
  /\b(?:buster|bullseye|bookworm|trixie|forky|ubi\d+)\b/.exec(tagIn(cluster))?.[0] ?? '';

const systemsOf = (change: FieldChange): string[] => [change.old, change.new].map(systemOf);

const parameterOf = (cluster: JsonObject, name: string): string =>
  textAt(cluster, ['spec', 'postgresql', 'parameters', name]);

/** A row of the webhook, which the annotation switches off (internal/webhook/v1/common.go:isValidationEnabled). */
const refusal = ({ when, source, ...rule }: Omit<FieldRule, 'effect'>): FieldRule => ({
  ...rule,
  effect: 'refused',
  when: (change) =>
    textAt(change.new, 'metadata.annotations.cnpg.io/validation') !== 'disabled' && (when?.(change) ?? true),
  source: `${WEBHOOK}:${source}`,
});

const REFUSALS: readonly FieldRule[] = [
  refusal({
    paths: SIZES,
    when: (change) => growthOf(change) < 0,
    says: 'a smaller size',
    instead: 'keep the size; for smaller volumes, create another Cluster from this one (bootstrap.pg_basebackup)',
    source: 'validateStorageConfigurationChange',
  }),
  refusal({
    paths: ['spec.walStorage'],
    when: isRemoved,
    says: 'to remove the volume for the WAL',
    instead: 'keep walStorage',
    source: 'validateWalStorageChange',
  }),
  refusal({
    paths: ['spec.tablespaces.*'],
    when: isRemoved,
    says: 'to remove a tablespace',
    instead: 'keep the tablespace',
    source: 'validateTablespacesChange',
  }),
  refusal({
    paths: IMAGE,
    when: (change) => majorOf(change.new) < majorOf(change.old),
    says: (change) => `a downgrade from PostgreSQL ${majorOf(change.old)} to ${majorOf(change.new)}`,
    instead: 'keep the major version, unless this reverts a failed upgrade; or import the data into a new Cluster',
    source: 'validateImageChange',
  }),
  refusal({
    paths: IMAGE,
    when: (change) => isUpgrade(change) && majorOf(change.new) < 16,
    says: 'a major upgrade to a version below 16',
    instead: 'upgrade to 16 or later',
    source: 'validateImageChange',
  }),
  refusal({
    paths: ['spec.imageName'],
    when: ({ old, new: now }) =>
      textAt(now, 'spec.primaryUpdateMethod') === 'switchover' &&
      !same(valueAt(old, 'spec.postgresql.parameters'), valueAt(now, 'spec.postgresql.parameters')),
    says: 'a new image together with new parameters, because primaryUpdateMethod is switchover',
    instead: 'change the image and the parameters in two merges',
    source: 'validateConfigurationChange',
  }),
  refusal({
    paths: below('spec', 'postgresUID postgresGID'),
    says: 'another user or group',
    instead: 'keep the old value',
    source: 'validateUnixPermissionIdentifierChange',
  }),
  refusal({
    paths: ['spec.postgresql.parameters.wal_level'],
    when: ({ to }) => to === 'minimal',
    says: 'wal_level minimal for an existing cluster',
    instead: 'write replica or logical',
    source: 'validateWALLevelChange',
  }),
  refusal({
    paths: ['spec.replicationSlots.highAvailability.slotPrefix'],
    when: ({ old }) => valueAt(old, 'spec.replicationSlots.highAvailability.enabled') === true,
    says: 'another prefix of replication slots that are in use',
    instead: 'first merge highAvailability.enabled: false',
    source: 'validateReplicationSlotsChange',
  }),
  refusal({
    paths: below('spec', 'instances maxSyncReplicas'),
    when: ({ new: now }) => numberAt(now, 'spec.maxSyncReplicas') >= Math.max(1, numberAt(now, 'spec.instances')),
    says: 'a cluster that has no more instances than maxSyncReplicas',
    instead: 'keep maxSyncReplicas below instances',
    source: 'validateMaxSyncReplicas',
  }),
  refusal({
    paths: below('spec', 'instances postgresql.synchronous.number'),
    when: ({ new: now }) =>
      numberAt(now, `${SYNCHRONOUS}.number`) >= Math.max(1, numberAt(now, 'spec.instances')) &&
      ['Pre', 'Post'].every((end) => valueAt(now, `${SYNCHRONOUS}.standbyNames${end}`) === undefined),
    says: 'more synchronous replicas than the cluster has replicas',
    instead: 'keep postgresql.synchronous.number below instances',
    source: 'validateSynchronousReplicaConfiguration',
  }),
  refusal({
    paths: below('spec', 'instances primaryUpdateStrategy'),
    when: ({ new: now }) => numberAt(now, 'spec.instances') === 1 && isSupervised(now),
    says: 'supervised updates of a single instance',
    instead: 'write primaryUpdateStrategy: unsupervised',
    source: 'validatePrimaryUpdateStrategy',
  }),
  {
    paths: ['spec.serviceAccountName'],
    when: (change) => !isAdded(change) && !isRemoved(change),
    effect: 'refused',
    says: 'another service account',
    instead: 'keep the old name',
    source: 'api/v1/cluster_types.go:ClusterSpec, a rule of the definition',
  },
];

const isSupervised = (cluster: JsonObject): boolean => textAt(cluster, 'spec.primaryUpdateStrategy') === 'supervised';

/** internal/controller/cluster_upgrade.go:rolloutRequiredInstances, updatePrimaryPod. */
function rollingUpdate({ new: cluster }: FieldChange): string {
  if (numberAt(cluster, 'spec.instances') === 1) return 'the only instance; the database is down meanwhile';
  if (isSupervised(cluster)) return 'the replicas, one at a time; the primary waits for your switchover (supervised)';
  return textAt(cluster, 'spec.primaryUpdateMethod') === 'switchover'
    ? 'the replicas, one at a time; then the primary, after a switchover'
    : 'the replicas, one at a time; then the primary, without a switchover: writes fail meanwhile';
}

const IMAGES: readonly FieldRule[] = [
  {
    paths: IMAGE,
    when: (change) => isUpgrade(change) && !systemsOf(change).includes('') && new Set(systemsOf(change)).size > 1,
    effect: 'breaks',
    says: (change) =>
      'all instances stop for pg_upgrade, which is not supported between images of different ' +
      `operating system distributions (${systemsOf(change).join(' -> ')}); if it fails, they are down until a revert`,
    instead: 'upgrade to an image of the same distribution, and change the distribution in another merge',
    source: `${UPGRADES}, "Offline In-Place Major Upgrades"`,
  },
  {
    paths: IMAGE,
    when: (change) =>
      isUpgrade(change) &&
      /^17\.[0-5]\b/.test(tagIn(change.new)) &&
      !['', '-1'].includes(parameterOf(change.new, 'max_slot_wal_keep_size')),
    effect: 'breaks',
    says: 'all instances stop, and pg_upgrade of 17.0 to 17.5 fails unless max_slot_wal_keep_size is -1',
    instead: 'upgrade to 17.6 or later',
    source: `${UPGRADES}, "Offline In-Place Major Upgrades"`,
  },
  {
    paths: IMAGE,
    when: isUpgrade,
    effect: 'converts',
    says: (change) =>
      'all instances stop, and the database is offline while pg_upgrade converts the data ' +
      `from ${majorOf(change.old)} to ${majorOf(change.new)} (operator ` +
      '1.26 or later); replicas are then cloned again. Take a backup before, and a new base backup afterwards' +
      (systemsOf(change).includes('') ? '. Both images must have the same operating system distribution' : ''),
    source: `${UPGRADES}, "Upgrade Process"`,
  },
  {
    paths: IMAGE,
    when: (change) => majorOf(change.new) === majorOf(change.old),
    effect: 'restarts',
    says: rollingUpdate,
    source: 'internal/controller/cluster_upgrade.go:checkPodImageIsOutdated',
  },
];

const STORAGE: readonly FieldRule[] = [
  {
    paths: ['spec.walStorage', 'spec.tablespaces.*'],
    when: isAdded,
    effect: 'restarts',
    says: rollingUpdate,
    source: 'internal/controller/cluster_upgrade.go:checkHasMissingPVCs',
  },
  { paths: SIZES, when: (change) => growthOf(change) === 0, effect: 'none', says: '', source: `${CLAIMS}/existing.go` },
  {
    paths: SIZES,
    when: (change) => growthOf(change) > 0 && valueAt(change.new, 'spec.storage.resizeInUseVolumes') === true,
    effect: 'online',
    says: 'the operator grows each PVC, if its storage class allows expansion',
    source: `${CLAIMS}/existing.go:reconcilePVCQuantity`,
  },
  {
    paths: SIZES,
    when: (change) => !Number.isNaN(growthOf(change)),
    effect: 'ignored',
    says: 'existing PVCs keep their size; only new instances get the new one',
    source: `${CLAIMS}/existing.go:reconcileExistingPVCs`,
  },
  {
    paths: VOLUMES.flatMap((volume) =>
      below(volume, 'storageClass pvcTemplate.storageClassName pvcTemplate.accessModes'),
    ),
    effect: 'ignored',
    says: 'existing PVCs keep their class and access modes; only new instances get the new ones',
    source: `${CLAIMS}/existing.go:reconcileExistingPVCs`,
  },
];

/** Common parameters that PostgreSQL reads only at its start (context `postmaster` in pg_settings). */
const AT_START = below(
  'spec.postgresql.parameters',
  `
  autovacuum_freeze_max_age autovacuum_multixact_freeze_max_age huge_pages max_connections max_files_per_process
  max_locks_per_transaction max_logical_replication_workers max_pred_locks_per_transaction max_prepared_transactions
  max_replication_slots max_wal_senders max_worker_processes shared_buffers track_activity_query_size
  track_commit_timestamp wal_buffers wal_level wal_log_hints`,
);

const OTHERS: readonly FieldRule[] = [
  {
    paths: ['metadata.annotations.cnpg.io/hibernation'],
    when: ({ to }) => to === 'on',
    effect: 'restarts',
    says: 'all instances stop until the annotation is off or removed; the PVCs stay',
    source: 'pkg/reconciler/hibernation',
  },
  {
    paths: ['spec.instances'],
    effect: 'scales',
    says: ({ from, to }) =>
      Number(to) > Number(from)
        ? 'new replicas copy the data of the primary'
        : 'replicas are removed with their PVCs; the primary keeps the data',
    source: 'internal/controller/cluster_scale.go:scaleDownCluster, replicas.go:findDeletableInstance',
  },
  {
    paths: [
      ...below(
        'spec',
        `resources affinity topologySpreadConstraints schedulerName env envFrom projectedVolumeTemplate
        ephemeralVolumeSource ephemeralVolumesSizeLimit seccompProfile podSecurityContext securityContext stopDelay
        startDelay livenessProbeTimeout`,
      ),
      'spec.postgresql.extensions',
    ],
    effect: 'restarts',
    says: rollingUpdate,
    source: 'pkg/specs/podspec_diff.go; docs/src/rolling_update.md',
  },
  {
    paths: [...AT_START, 'spec.postgresql.shared_preload_libraries'],
    effect: 'restarts',
    says: rollingUpdate,
    source: 'docs/src/postgresql_conf.md, "Changing configuration"',
  },
  {
    paths: ['spec.postgresql.parameters.*'],
    effect: 'online',
    says: 'the instances reload their configuration, and restart one at a time only if the parameter needs that',
    source: 'docs/src/postgresql_conf.md, "Changing configuration"',
  },
  {
    paths: below('spec.postgresql', 'pg_hba pg_ident'),
    effect: 'online',
    says: 'the instances reload their configuration',
    source: 'docs/src/postgresql_conf.md, "Changing configuration"',
  },
  {
    paths: ['spec.bootstrap'],
    effect: 'ignored',
    says: 'bootstrap fills only a new Cluster; the data of this one are not restored or initialized again',
    source: 'internal/controller/cluster_create.go:createPrimaryInstance',
  },
  {
    paths: [
      ...below(
        'spec',
        `primaryUpdateMethod primaryUpdateStrategy enablePDB inheritedMetadata failoverDelay
        switchoverDelay nodeMaintenanceWindow enableSuperuserAccess managed.roles`,
      ),
      ...below('spec.backup', 'retentionPolicy target'),
      ...below('spec.monitoring', 'enablePodMonitor customQueriesConfigMap customQueriesSecret disableDefaultQueries'),
    ],
    effect: 'online',
    says: 'the operator applies it without a restart',
    source: 'pkg/specs/pods.go puts none of them into the spec of a pod',
  },
  { paths: ['spec.description'], effect: 'none', says: '', source: 'api/v1/cluster_types.go:ClusterSpec' },
];

function claimsOf(cluster: JsonObject): ClaimGroup[] {
  const volumes: [suffix: string, volume: Json | undefined][] = [
    ['', valueAt(cluster, 'spec.storage') ?? {}],
    ['-wal', valueAt(cluster, 'spec.walStorage')],
    ...itemsAt(cluster, 'spec.tablespaces').map((each): [string, Json | undefined] => [
      `-tbs-${textAt(each, 'name').replaceAll('_', '-').toLowerCase()}`,
      each.storage,
    ]),
  ];
  return volumes
    .filter(([, volume]) => volume !== undefined)
    .map(([suffix, volume]) => ({
      names: numbered(nameOf(cluster), numberAt(cluster, 'spec.instances'), 1, suffix),
      storageClass: textAt(volume, 'storageClass') || textAt(volume, 'pvcTemplate.storageClassName'),
      isDeletedWithObject: true,
      isDeletedWhenUnused: true,
    }));
}

export const CLOUDNATIVE_PG: readonly Resource[] = [
  {
    operator: 'CloudNativePG',
    group: 'postgresql.cnpg.io',
    kind: 'Cluster',
    // api/v1/cluster_types.go
    defaults: {
      'spec.instances': 1,
      'spec.postgresUID': 26,
      'spec.postgresGID': 26,
      'spec.primaryUpdateMethod': 'restart',
      'spec.primaryUpdateStrategy': 'unsupervised',
      'spec.enablePDB': true,
      'spec.startDelay': 3600,
      'spec.stopDelay': 1800,
      'spec.storage.resizeInUseVolumes': true,
      'spec.replicationSlots.highAvailability.enabled': true,
      'spec.replicationSlots.highAvailability.slotPrefix': '_cnpg_',
      'spec.postgresql.parameters.wal_level': 'logical',
    },
    claims: { of: claimsOf, areExamples: true, source: `${CLAIMS}/build.go:Build makes the Cluster their owner` },
    isRestored: (cluster) =>
      ['recovery', 'pg_basebackup', 'initdb.import'].some(
        (way) => valueAt(cluster, `spec.bootstrap.${way}`) !== undefined,
      ),
    fields: [...REFUSALS, ...IMAGES, ...STORAGE, ...OTHERS],
  },
];
