/** Prometheus Operator. Sources are files of github.com/prometheus-operator/prometheus-operator at 6adcebc50. */
import { same } from '../../manifest/compare';
import type { JsonObject } from '../../manifest/json';
import { below, isSameSize, nameOf, numberAt, numbered, textAt, valueAt } from '../fields';
import type { ClaimGroup, FieldChange, FieldRule, Resource } from '../resource';

const TEMPLATE = 'spec.storage.volumeClaimTemplate';
const SIZE = `${TEMPLATE}.spec.resources.requests.storage`;
const POLICY = 'spec.persistentVolumeClaimRetentionPolicy';

/** The operator deletes its StatefulSet, with the pods, when the API server refuses an update. */
const RECREATION = 'pkg/k8s/statefulset.go:ForceUpdateStatefulSet';
const ALL_STOP = 'all pods at once: the operator deletes its StatefulSet and creates it again';

const stopsAll = (): string[] => ['spec'];

const hasClaims = (server: JsonObject): boolean =>
  valueAt(server, TEMPLATE) !== undefined &&
  ['emptyDir', 'ephemeral'].every((other) => valueAt(server, `spec.storage.${other}`) === undefined);

const setOf = (server: JsonObject): string => `${textAt(server, 'kind').toLowerCase()}-${nameOf(server)}`;

/** pkg/prometheus/common.go:VolumeClaimName. Empty without claims. */
const templateOf = (server: JsonObject): string =>
  hasClaims(server) ? textAt(server, `${TEMPLATE}.metadata.name`) || `${setOf(server)}-db` : '';

function claimsOf(server: JsonObject): ClaimGroup[] {
  if (!hasClaims(server)) return [];
  const sets = [setOf(server), ...numbered(`${setOf(server)}-shard`, numberAt(server, 'spec.shards') - 1, 1)];
  return sets.map((set) => ({
    names: numbered(`${templateOf(server)}-${set}`, numberAt(server, 'spec.replicas')),
    storageClass: textAt(server, `${TEMPLATE}.spec.storageClassName`),
    isDeletedWithObject: deletes(server, 'whenDeleted'),
    isDeletedWhenUnused: deletes(server, 'whenScaled'),
  }));
}

const deletes = (server: JsonObject, when: 'whenDeleted' | 'whenScaled'): boolean =>
  textAt(server, `${POLICY}.${when}`) === 'Delete';

const keepsTemplate = ({ old, new: now }: FieldChange): boolean => templateOf(old) === templateOf(now);

const withoutData = ({ old }: FieldChange): string =>
  hasClaims(old) ? '' : '; they have no PVCs, so they start without their data';

const restarted = (change: FieldChange): string => `its pods, one at a time${withoutData(change)}`;

const storageRules = (source: string): FieldRule[] => [
  { paths: [SIZE], when: isSameSize, effect: 'none', says: '', source },
  { paths: [`${TEMPLATE}.metadata.name`], when: keepsTemplate, effect: 'none', says: '', source },
  {
    paths: [`${TEMPLATE}.spec.accessModes`],
    when: (change) => keepsTemplate(change) && same(change.from ?? ['ReadWriteOnce'], change.to ?? ['ReadWriteOnce']),
    effect: 'none',
    says: '',
    source,
  },
  {
    paths: ['spec.storage.disableMountSubPath'],
    when: (change) => hasClaims(change.old) && keepsTemplate(change) && (change.from === true) !== (change.to === true),
    effect: 'breaks',
    says: 'the pods mount another directory of their PVCs, so they start empty',
    instead: 'keep the old value, or move the files',
    source: 'pkg/prometheus/common.go:SubPathForStorage',
  },
  { paths: ['spec.storage.disableMountSubPath'], effect: 'none', says: '', source },
  {
    paths: [SIZE, `${TEMPLATE}.metadata.name`, ...below('spec', 'storage podManagementPolicy serviceName')],
    when: ({ old }) => hasClaims(old) && deletes(old, 'whenDeleted'),
    effect: 'wipes',
    stopsAll,
    says: 'the operator deletes its StatefulSet to change this, and whenDeleted is Delete; the new pods start empty',
    instead: 'first merge persistentVolumeClaimRetentionPolicy.whenDeleted: Retain',
    source: RECREATION,
  },
  {
    paths: [`${TEMPLATE}.metadata.name`, 'spec.storage'],
    when: (change) => hasClaims(change.old) && !keepsTemplate(change),
    effect: 'detaches',
    stopsAll,
    says: ({ new: now }) =>
      'the operator deletes its StatefulSet and creates it again; the new pods start empty, ' +
      (hasClaims(now) ? `with PVCs of the template ${templateOf(now)}` : 'without PVCs'),
    instead: 'keep the volumeClaimTemplate and its name, or copy the data',
    source: RECREATION,
  },
  {
    paths: [SIZE],
    when: (change) => hasClaims(change.old) && keepsTemplate(change),
    effect: 'restarts',
    stopsAll,
    says: ({ from }) => `${ALL_STOP}. Existing PVCs are not resized: they keep ${from} until you change each of them`,
    source: 'Documentation/platform/storage.md, "Resizing volumes"',
  },
  {
    paths: [`${TEMPLATE}.spec.storageClassName`, 'spec.storage'],
    when: ({ new: now }) => hasClaims(now),
    effect: 'restarts',
    stopsAll,
    says: ({ old }) =>
      `${ALL_STOP}. ${hasClaims(old) ? 'Existing PVCs stay as they are' : 'They start with empty PVCs'}`,
    source: RECREATION,
  },
  {
    paths: below('spec', 'podManagementPolicy serviceName'),
    effect: 'restarts',
    stopsAll,
    says: (change) => ALL_STOP + withoutData(change),
    source: RECREATION,
  },
  {
    paths: ['spec.replicas'],
    when: ({ from, to, new: now }) => Number(to) < Number(from) && hasClaims(now) && deletes(now, 'whenScaled'),
    effect: 'abandons',
    says: 'pods are removed, and whenScaled is Delete',
    instead: 'write persistentVolumeClaimRetentionPolicy.whenScaled: Retain',
    source,
  },
  {
    paths: ['spec.replicas'],
    effect: 'scales',
    says: ({ from, to }) => `pods are ${Number(to) > Number(from) ? 'added' : 'removed'}; each has data of its own`,
    source,
  },
  {
    paths: [`${POLICY}.*`],
    effect: 'online',
    says: ({ path, to }) =>
      `from now on, PVCs ${to === 'Delete' ? 'are deleted' : 'stay'} when ${
        path[2] === 'whenScaled' ? 'their pod is scaled away' : 'the StatefulSet is deleted, also by the operator'
      }`,
    source,
  },
];

/** Fields of both kinds that are part of the pod template. */
const OF_PODS = `image version tag sha baseImage imagePullPolicy imagePullSecrets podMetadata resources nodeSelector
  affinity tolerations topologySpreadConstraints securityContext serviceAccountName automountServiceAccountToken
  priorityClassName schedulerName containers initContainers volumes volumeMounts secrets configMaps hostAliases
  hostNetwork dnsConfig dnsPolicy logLevel logFormat externalUrl routePrefix listenLocal portName enableFeatures
  additionalArgs terminationGracePeriodSeconds`;

const serverOf = (kind: string, source: string, ofPods: string, others: readonly FieldRule[]): Resource => ({
  operator: 'Prometheus Operator',
  group: 'monitoring.coreos.com',
  kind,
  defaults: {
    'spec.replicas': 1,
    'spec.podManagementPolicy': 'Parallel',
    [`${POLICY}.whenDeleted`]: 'Retain',
    [`${POLICY}.whenScaled`]: 'Retain',
  },
  claims: { of: claimsOf, keep: 'first merge persistentVolumeClaimRetentionPolicy.whenDeleted: Retain', source },
  fields: [
    {
      paths: ['spec'],
      when: ({ new: now }) => valueAt(now, 'spec.paused') === true,
      effect: 'ignored',
      says: 'the operator applies nothing while paused is true',
      source: 'pkg/apis/monitoring/v1, field paused',
    },
    ...storageRules(source),
    { paths: below('spec', `${OF_PODS} ${ofPods}`), effect: 'restarts', says: restarted, source },
    ...others,
  ],
});

const reloaded = (fields: string, source: string): FieldRule => ({
  paths: below('spec', fields),
  effect: 'online',
  says: 'the pods reload their configuration',
  source,
});

const selectors = (kinds: string): string =>
  kinds
    .split(' ')
    .map((kind) => `${kind}Selector ${kind}NamespaceSelector`)
    .join(' ');

const PROMETHEUS_SET = 'pkg/prometheus/server/statefulset.go';

export const PROMETHEUS_OPERATOR: readonly Resource[] = [
  serverOf('Prometheus', PROMETHEUS_SET, 'enableAdminAPI enableRemoteWriteReceiver walCompression', [
    {
      paths: below('spec', 'retention retentionSize'),
      effect: 'online',
      says: 'samples beyond the new limit are deleted; before Prometheus 3.11 the pods restart for it',
      source: PROMETHEUS_SET,
    },
    reloaded(
      `${selectors('serviceMonitor podMonitor probe scrapeConfig')} scrapeInterval scrapeTimeout
      evaluationInterval externalLabels remoteWrite remoteRead alerting additionalScrapeConfigs`,
      'pkg/prometheus/promcfg.go',
    ),
  ]),
  serverOf('Alertmanager', 'pkg/alertmanager/statefulset.go', 'retention additionalPeers clusterAdvertiseAddress', [
    reloaded(`${selectors('alertmanagerConfig')} alertmanagerConfigMatcherStrategy`, 'pkg/alertmanager/operator.go'),
  ]),
];
