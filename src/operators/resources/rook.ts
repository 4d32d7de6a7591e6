/** Rook. Sources are files of github.com/rook/rook at d0c3b9ce6. */
import { versionOf } from '../../images/reference';
import { below, isRemoved, textAt } from '../fields';
import type { FieldChange, Resource } from '../resource';

const CLUSTER = 'pkg/operator/ceph/cluster';
const TYPES = 'pkg/apis/ceph.rook.io/v1/types.go';
const KEYS = 'Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md';

const CONFIRMATION = 'spec.cleanupPolicy.confirmation';
const DESTROYS = 'yes-really-destroy-data';

/** NaN if the tag of the image shows no version. */
const majorOf = (image: FieldChange['from']): number => versionOf(textAt(image, []))?.[0] ?? NaN;

export const ROOK: readonly Resource[] = [
  {
    operator: 'Rook',
    group: 'ceph.rook.io',
    kind: 'CephCluster',
    contents: {
      of: (cluster) => (textAt(cluster, CONFIRMATION) === DESTROYS ? 'each disk of the Ceph cluster' : undefined),
      keep: 'first merge the cluster without cleanupPolicy.confirmation',
      source: `${CLUSTER}/controller.go:reconcileDelete`,
    },
    removal: {
      says: 'Rook holds the deletion back while pools or other objects of Ceph remain, and then stops all daemons',
      source: `${CLUSTER}/dependents.go`,
    },
    fields: [
      {
        paths: ['spec.dataDirHostPath'],
        when: ({ from, to }) => from !== undefined && to !== undefined,
        effect: 'refused',
        says: 'another dataDirHostPath',
        instead: 'keep the old path',
        source: TYPES,
      },
      {
        paths: ['spec.security.cephx.*.keyGeneration'],
        when: ({ from, to }) => Number(to) < Number(from),
        effect: 'refused',
        says: 'a lower keyGeneration',
        instead: 'keep the old number',
        source: TYPES,
      },
      {
        paths: [CONFIRMATION],
        when: ({ to }) => to === DESTROYS,
        effect: 'breaks',
        says: 'Rook no longer configures the cluster, and wipes its disks as soon as the object is deleted',
        instead: 'leave the confirmation out, unless the cluster is to be destroyed',
        source: `${CLUSTER}/controller.go:reconcileCephCluster`,
      },
      {
        paths: ['spec.cephVersion.image'],
        when: ({ from, to }) => majorOf(to) < majorOf(from),
        effect: 'breaks',
        says: 'Rook restarts the daemons with an older major release, which Ceph does not support',
        instead: 'keep the major release',
        source: `${CLUSTER}/version.go:diffImageSpecAndClusterRunningVersion`,
      },
      {
        paths: ['spec.cephVersion.image'],
        effect: 'restarts',
        says: 'all daemons in turn; unless skipUpgradeChecks is true, only while Ceph is healthy',
        source: `${CLUSTER}/version.go:validateCephVersion`,
      },
      {
        paths: ['spec.security.cephx.daemon'],
        when: (change) => !isRemoved(change) && textAt(change.to, 'keyRotationPolicy') === 'KeyGeneration',
        effect: 'restarts',
        says: 'most daemons, if their keys are of a lower generation or another type',
        source: KEYS,
      },
      {
        paths: ['spec.security.cephx.csi'],
        effect: 'online',
        says: 'rotated keys only apply to new mounts; keys of the type aes256k need Linux 7.0 on every node',
        source: KEYS,
      },
      {
        paths: below('spec', 'resources.* priorityClassNames.*'),
        effect: 'restarts',
        says: 'the daemons that these settings are for, in turn',
        source: 'Documentation/CRDs/Cluster/ceph-cluster-crd.md',
      },
      {
        paths: ['spec.mgr.modules.*'],
        when: isRemoved,
        effect: 'ignored',
        says: 'a module that leaves the list stays as it is; enabled: false switches it off',
        source: `${CLUSTER}/mgr/mgr.go:configureMgrModules`,
      },
      {
        paths: ['spec.mgr.modules.*'],
        effect: 'online',
        says: 'the managers switch the module on or off',
        source: `${CLUSTER}/mgr/mgr.go:configureMgrModules`,
      },
    ],
  },
];
