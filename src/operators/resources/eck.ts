/** Elastic Cloud on Kubernetes. Sources are in pkg/controller of github.com/elastic/cloud-on-k8s at 7b93383d8. */
import { type Version, compared, parsed } from '../../images/versions';
import { same } from '../../manifest/compare';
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
import type { ClaimGroup, FieldChange, Resource } from '../resource';

const VALIDATION = 'elasticsearch/validation';
const DRIVER = 'elasticsearch/driver/stateful';

const DATA = 'elasticsearch-data';
const TEMPLATES = 'spec.nodeSets.*.volumeClaimTemplates';
const SIZE = `${TEMPLATES}.*.spec.resources.requests.storage`;
const NEW_NAME = 'give the node set a new name too: the operator then moves the shards to new nodes and PVCs';

const versionIn = (value: Json | undefined): Version => parsed(String(value).replace(/-.*/, ''));

/** The oldest release from which a major version can be reached (elasticsearch/version/supported_versions.go). */
const OLDEST: { readonly [major: number]: string | undefined } = { 8: '7.17', 9: '8.18' };

const oldestFor = ({ to }: FieldChange): string => OLDEST[versionIn(to)[0]] ?? '0';

const isDowngrade = ({ from, to }: FieldChange): boolean => compared(versionIn(to), versionIn(from)) < 0;

/** A node without roles has all of them. The key can be written flat or nested. */
const rolesOf = (set: JsonObject): Json =>
  valueAt(set, ['config', 'node.roles']) ?? valueAt(set, 'config.node.roles') ?? 'master';

const mastersOf = (cluster: JsonObject): number =>
  itemsAt(cluster, 'spec.nodeSets')
    .filter((set) => [rolesOf(set)].flat().includes('master'))
    .reduce((sum, set) => sum + numberAt(set, 'count'), 0);

/** common/defaults/pvc.go:AppendDefaultPVCs. */
function templatesOf(set: JsonObject): JsonObject[] {
  const own = itemsAt(set, 'volumeClaimTemplates');
  const hasVolume = valueAt(set, `podTemplate.spec.volumes.${DATA}`) !== undefined;
  return own.length > 0 || hasVolume ? own : [{ metadata: { name: DATA } }];
}

const claimsOf = (cluster: JsonObject): ClaimGroup[] =>
  itemsAt(cluster, 'spec.nodeSets').flatMap((set) =>
    templatesOf(set).map((template) => ({
      names: numbered(`${nameOf(template)}-${nameOf(cluster)}-es-${textAt(set, 'name')}`, numberAt(set, 'count')),
      storageClass: textAt(template, 'spec.storageClassName'),
      isDeletedWithObject: textAt(cluster, 'spec.volumeClaimDeletePolicy') !== 'DeleteOnScaledownOnly',
      isDeletedWhenUnused: true,
    })),
  );

const DRAINED =
  'nodes are removed with their PVCs once their shards have moved; the operator waits if these find no place';
const canRoll = ({ old, new: now }: FieldChange): boolean => Math.max(mastersOf(old), mastersOf(now)) > 2;

const ROLLING = 'the nodes, one at a time by default, as far as the health of the cluster allows';

export const ECK: readonly Resource[] = [
  {
    operator: 'ECK',
    group: 'elasticsearch.k8s.elastic.co',
    kind: 'Elasticsearch',
    defaults: { 'spec.volumeClaimDeletePolicy': 'DeleteOnScaledownAndClusterDeletion' },
    claims: {
      of: claimsOf,
      keep: 'first merge volumeClaimDeletePolicy: DeleteOnScaledownOnly',
      source: `${DRIVER}/pvc_owner.go:reconcilePVCOwnerRefs, pvc_gc.go:GarbageCollectPVCs`,
    },
    fields: [
      {
        paths: ['spec.version'],
        when: (change) =>
          isDowngrade(change) &&
          textAt(change.new, 'metadata.annotations.eck.k8s.elastic.co/disable-downgrade-validation') !== 'true',
        effect: 'refused',
        says: 'a downgrade',
        instead: 'keep the version, or restore a snapshot of the older version into a new cluster',
        source: `${VALIDATION}/validations.go:noDowngrades`,
      },
      {
        paths: ['spec.version'],
        when: (change) => compared(versionIn(change.from), parsed(oldestFor(change))) < 0,
        effect: 'refused',
        says: (change) => `an upgrade to ${change.to} from a version before ${oldestFor(change)}`,
        instead: 'first upgrade to the last minor release of each major version on the way',
        source: `${VALIDATION}/validations.go:validUpgradePath`,
      },
      {
        paths: ['spec.nodeSets.*'],
        when: (change) => isAdded(change) || isRemoved(change),
        effect: 'scales',
        says: (change) => (isAdded(change) ? 'new nodes join the cluster' : DRAINED),
        source: `${DRIVER}/downscale.go:HandleDownscale`,
      },
      {
        paths: [SIZE],
        when: shrinks,
        effect: 'refused',
        says: 'a smaller size',
        instead: NEW_NAME,
        source: `${VALIDATION}/volume_validation.go:validPVCModification`,
      },
      { paths: [SIZE], when: isSameSize, effect: 'none', says: '', source: `${VALIDATION}/volume_validation.go` },
      {
        paths: [SIZE],
        when: grows,
        effect: 'online',
        says: 'the operator grows each PVC; its webhook refuses that if the storage class does not allow expansion',
        source: 'common/volume/pvc_expansion.go:HandleVolumeExpansion',
      },
      {
        paths: [TEMPLATES],
        effect: 'refused',
        says: 'any change of volumeClaimTemplates but a larger size',
        instead: NEW_NAME,
        source: `${VALIDATION}/volume_validation.go:validPVCModification`,
      },
      {
        paths: ['spec.version'],
        when: (change) => !isDowngrade(change),
        effect: 'restarts',
        stopsAll: (change) => (canRoll(change) ? undefined : ['spec']),
        says: (change) =>
          canRoll(change)
            ? ROLLING
            : 'all nodes at once, because fewer than three can be master: the cluster is down meanwhile',
        source: `${DRIVER}/upgrade.go:isNonHACluster`,
      },
      {
        paths: ['spec.nodeSets.*.count'],
        effect: 'scales',
        says: ({ from, to }) => (Number(to) > Number(from) ? 'new nodes join the cluster' : DRAINED),
        source: `${DRIVER}/downscale.go:HandleDownscale`,
      },
      {
        paths: ['spec.image', ...below('spec.nodeSets.*', 'config podTemplate resources')],
        // Another volume for the data is more than a restart.
        when: ({ path, from, to }) =>
          path[3] !== 'podTemplate' || same(valueAt(from, `spec.volumes.${DATA}`), valueAt(to, `spec.volumes.${DATA}`)),
        effect: 'restarts',
        says: ROLLING,
        source: `elasticsearch/nodespec/podspec.go; ${DRIVER}/upgrade.go`,
      },
      {
        paths: ['spec.volumeClaimDeletePolicy'],
        effect: 'online',
        says: ({ to }) =>
          `from now on, PVCs ${to === 'DeleteOnScaledownOnly' ? 'outlast' : 'are deleted with'} this object`,
        source: `${DRIVER}/pvc_owner.go:reconcilePVCOwnerRefs`,
      },
    ],
  },
];
