/** Strimzi. Sources are classes and pages of github.com/strimzi/strimzi-kafka-operator at 8541da1e33. */
import { compared, parsed } from '../../images/versions';
import type { Json, JsonObject } from '../../manifest/json';
import {
  below,
  grows,
  isAdded,
  isRemoved,
  isSameSize,
  itemsAt,
  nameOf,
  numberAt,
  numbered,
  shrinks,
  textAt,
  valueAt,
} from '../fields';
import type { ClaimGroup, FieldChange, FieldRule, Resource } from '../resource';

const STRIMZI = { operator: 'Strimzi', group: 'kafka.strimzi.io' };

const CLUSTER = 'metadata.labels.strimzi.io/cluster';
const KEEP = 'first merge deleteClaim: false';
const STATIC_QUORUM =
  'documentation/assemblies/deploying/assembly-kraft-mode.adoc, "Limitations with static controller quorums"';

/** PersistentVolumeClaimUtils, VolumeUtils.createVolumePrefix. */
function claimsOf(storage: Json | undefined, pods: string, replicas: number): ClaimGroup[] {
  const volumes: [prefix: string, volume: Json | undefined][] =
    textAt(storage, 'type') === 'jbod'
      ? itemsAt(storage, 'volumes').map((volume) => [`data-${textAt(volume, 'id')}`, volume])
      : [['data', storage]];
  return volumes
    .filter(([, volume]) => textAt(volume, 'type') === 'persistent-claim')
    .map(([prefix, volume]) => ({
      names: numbered(`${prefix}-${pods}`, replicas),
      storageClass: textAt(volume, 'class'),
      isDeletedWithObject: valueAt(volume, 'deleteClaim') === true,
      isDeletedWhenUnused: valueAt(volume, 'deleteClaim') === true,
    }));
}

const ofVolumes = (fields: string): string[] => [
  ...below('spec.storage', fields),
  ...below('spec.storage.volumes.*', fields),
];

/** Whether the field belongs to a volume that both sides have. */
const isOfSameVolume = ({ path, old, new: now }: FieldChange): boolean =>
  [old, now].every((pool) => valueAt(pool, path.slice(0, -1)) !== undefined);

const hasRole = (pool: JsonObject, role: string): boolean => [valueAt(pool, 'spec.roles')].flat().includes(role);

const ROLLING = 'the pods, one at a time, as far as partitions and the quorum stay available';

/** The labels of the object are copied to its pods. */
const LABELS: FieldRule = {
  paths: ['metadata.labels.*'],
  when: ({ path }) =>
    !/^(?:app\.kubernetes\.io\/(?!part-of)|kustomize\.toolkit\.fluxcd\.io|strimzi\.io\/)/.test(path[2]),
  effect: 'restarts',
  says: ROLLING,
  source: 'Labels.STRIMZI_LABELS_EXCLUSION_PATTERN, PodRevision',
};

const IGNORED_STORAGE = {
  effect: 'blocked',
  says: 'the API server accepts it, but Strimzi then ignores all changes of this storage, even a larger size',
  instead: 'keep this storage; add a jbod volume or a pool of brokers with the new one, and move the partitions there',
  source: 'StorageDiff, KafkaPool.fromCrd',
} as const;

const POOL: Resource = {
  ...STRIMZI,
  kind: 'KafkaNodePool',
  claims: {
    of: (pool) =>
      claimsOf(
        valueAt(pool, 'spec.storage'),
        `${textAt(pool, CLUSTER)}-${nameOf(pool)}`,
        numberAt(pool, 'spec.replicas'),
      ),
    areExamples: true,
    keep: KEEP,
    source: 'PersistentVolumeClaimUtils makes the pool their owner; PvcReconciler.deletePersistentClaims',
  },
  fields: [
    { ...IGNORED_STORAGE, paths: ofVolumes('type class selector sizeLimit'), when: isOfSameVolume },
    { ...IGNORED_STORAGE, paths: ofVolumes('size'), when: shrinks },
    {
      paths: [CLUSTER],
      effect: 'breaks',
      says: 'the nodes get other names, and with them new, empty PVCs',
      instead: 'keep the name of the Kafka cluster',
      source: 'KafkaPool.componentName',
    },
    {
      paths: below('spec', 'replicas roles'),
      when: ({ path, old, new: now }) =>
        path[1] === 'replicas' ? hasRole(old, 'controller') : hasRole(old, 'controller') !== hasRole(now, 'controller'),
      effect: 'breaks',
      says: 'the quorum of KRaft controllers is static: Strimzi does not support adding or removing controllers',
      instead: 'keep the controllers, and scale a node pool that has only the role broker',
      source: STATIC_QUORUM,
    },
    {
      paths: ['spec.storage.volumes.*'],
      when: (change) => isRemoved(change) && textAt(change.from, 'type') === 'persistent-claim',
      effect: 'abandons',
      says: 'the brokers restart without the volume, and without the partitions on it',
      instead: 'first move its partitions to other volumes (KafkaRebalance with mode: remove-disks)',
      source: 'documentation/modules/configuring/con-config-storage-kraft.adoc, "Adding or removing volumes"',
    },
    { paths: ['spec.storage.volumes.*'], when: isAdded, effect: 'restarts', says: ROLLING, source: 'PodRevision' },
    { paths: ofVolumes('size'), when: isSameSize, effect: 'none', says: '', source: 'StorageDiff' },
    {
      paths: ofVolumes('size'),
      when: grows,
      effect: 'online',
      says: 'the operator grows each PVC, if its storage class allows expansion; pods restart only if needed',
      source: 'PvcReconciler.resizePvc',
    },
    {
      paths: ofVolumes('deleteClaim'),
      effect: 'online',
      says: ({ to }) => `from now on, PVCs ${to === true ? 'are deleted with' : 'outlast'} their node or this pool`,
      source: 'PersistentVolumeClaimUtils',
    },
    {
      paths: ['spec.replicas'],
      effect: 'scales',
      says: ({ from, to }) =>
        Number(to) > Number(from)
          ? 'new brokers have no partitions until you rebalance'
          : 'brokers are removed only once they have no partitions, unless the Kafka has the annotation ' +
            'strimzi.io/skip-broker-scaledown-check',
      source: 'KafkaClusterCreator.brokerRemovalCheck',
    },
    {
      paths: [...below('spec', 'resources jvmOptions'), ...below('spec.template', 'pod kafkaContainer')],
      effect: 'restarts',
      says: ROLLING,
      source: 'PodRevision, KafkaRoller',
    },
    LABELS,
  ],
};

const KAFKA: Resource = {
  ...STRIMZI,
  kind: 'Kafka',
  claims: {
    // Node pools own their claims. Only clusters without them have storage here.
    of: (kafka) =>
      ['kafka', 'zookeeper']
        .filter((part) => part !== 'kafka' || textAt(kafka, 'metadata.annotations.strimzi.io/node-pools') !== 'enabled')
        .flatMap((part) =>
          claimsOf(
            valueAt(kafka, `spec.${part}.storage`),
            `${nameOf(kafka)}-${part}`,
            numberAt(kafka, `spec.${part}.replicas`),
          ),
        ),
    keep: KEEP,
    source: 'KafkaPool and ZookeeperCluster at 4179606eab',
  },
  fields: [
    {
      paths: ['spec.kafka.version'],
      when: ({ from, to }) => compared(parsed(String(to)).slice(0, 2), parsed(String(from))) < 0,
      effect: 'restarts',
      says: `${ROLLING}; but Strimzi does not downgrade if the metadata version in use is newer than this release`,
      source: 'KRaftVersionChangeCreator',
    },
    {
      paths: below('spec.kafka', 'version image resources jvmOptions template.pod template.kafkaContainer'),
      effect: 'restarts',
      says: ROLLING,
      source: 'PodRevision, KafkaRoller',
    },
    {
      paths: ['spec.kafka.config.*'],
      effect: 'online',
      says: 'the nodes are configured while they run, and restart one at a time only if the option needs that',
      source: 'KafkaRoller',
    },
    { ...LABELS, says: 'the pods that get the labels of this object, such as the entity operator' },
  ],
};

const topicOf = (topic: JsonObject): string => textAt(topic, 'spec.topicName') || nameOf(topic);

const isManaged = (topic: JsonObject): boolean => textAt(topic, 'metadata.annotations.strimzi.io/managed') !== 'false';

const TOPIC: Resource = {
  ...STRIMZI,
  kind: 'KafkaTopic',
  contents: {
    of: (topic) => (isManaged(topic) ? `topic ${topicOf(topic)}` : undefined),
    keep: 'first merge the annotation strimzi.io/managed: "false"',
    source: 'BatchingTopicController.deleteManagedTopics',
  },
  fields: [
    {
      paths: ['metadata.annotations.strimzi.io/managed'],
      effect: 'online',
      says: ({ new: now }) => `from now on, the topic ${isManaged(now) ? 'is deleted with' : 'outlasts'} this object`,
      source: 'BatchingTopicController.deleteInternal',
    },
    {
      paths: ['spec'],
      when: ({ new: now }) => !isManaged(now),
      effect: 'ignored',
      says: 'the topic stays as it is, because of the annotation strimzi.io/managed',
      source: 'BatchingTopicController',
    },
    {
      paths: ['spec.topicName'],
      when: ({ old, new: now }) => topicOf(old) !== topicOf(now),
      effect: 'blocked',
      says: 'the API server accepts it, but Strimzi refuses to rename a topic',
      instead: 'add another KafkaTopic',
      source: 'BatchingTopicController.validateUnchangedTopicName',
    },
    { paths: ['spec.topicName'], effect: 'none', says: '', source: 'BatchingTopicController' },
    {
      paths: ['spec.partitions'],
      when: shrinks,
      effect: 'blocked',
      says: 'the API server accepts it, but Strimzi refuses fewer partitions',
      instead: 'keep the number, or add another topic',
      source: 'BatchingTopicController.partitionChanges',
    },
    {
      paths: ['spec.partitions'],
      when: grows,
      effect: 'online',
      says: 'partitions are added, so that new records of a key can go to another partition than its old ones',
      source: 'BatchingTopicController.partitionChanges',
    },
    {
      paths: ['spec.config.*'],
      effect: 'online',
      says: ({ path }) =>
        /^(?:retention\.|cleanup\.policy)/.test(path[2])
          ? 'the topic is configured while it is in use; records beyond the new retention are deleted'
          : 'the topic is configured while it is in use',
      source: 'BatchingTopicController',
    },
  ],
};

export const STRIMZI_KAFKA: readonly Resource[] = [KAFKA, POOL, TOPIC];
