import { found, POD, podOf } from './pods';
import { hardLimits, quotasFor } from './quota';
import { claimNeeds } from './quota-needs';
import type { StaticRule } from './rule';
import { readStorageClass } from '../../environment';
import { classOf } from '../../environment/placement/refused-claim';
import { typed } from '../../manifest/api/typed';
import type { Diagnostic } from '../../manifest/diagnostic';
import { deepMerge, type JsonObject } from '../../manifest/json';
import { ARGO_IGNORES } from '../../manifest/keep-marks';
import { annotationOf, objectName } from '../../manifest/metadata';
import { nearby, ofKind } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { quantityText } from '../../manifest/quantity';
import { claimTemplates } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { claimOfPod, type GrowthLimits, growthLimits } from '../../subject/growth';

const id = 'hygiene/growth';
const SIDECAR = [...POD, 'initContainers'];
const FILLS = 'the volumes then keep their size, and a full volume stops its server';

export const growth: StaticRule = {
  id,
  title: 'the PVCs with maxStorage can grow to that size',
  check: (subject, manifests) => {
    const volumes = growthLimits(subject.manifest, manifests);
    if (volumes.length === 0) return [];
    const near = nearby(manifests, subject.namespace);
    return [
      ...volumes.flatMap((volume) => withoutLimit(volume, subject) ?? fixedClass(volume, subject, manifests) ?? []),
      ...smallQuotas(volumes, subject, manifests),
      ...withoutRights(volumes, subject, near),
      ...writtenClaims(volumes, subject, near),
    ];
  },
};

const templateOf = ({ name }: GrowthLimits, { manifest }: Subject): JsonObject | undefined =>
  claimTemplates(manifest.raw).find((template) => objectName(template) === name);

const claimsOf = (volumes: readonly GrowthLimits[], { name, start, replicas }: Subject): string[] =>
  volumes.flatMap((volume) => Array.from({ length: replicas }, (_, at) => claimOfPod(volume, `${name}-${start + at}`)));

function withoutLimit({ name, maxStorage }: GrowthLimits, subject: Subject): Diagnostic | undefined {
  if (maxStorage !== undefined) return undefined;
  return found(id, subject, SIDECAR, {
    severity: 'error',
    message: `the PVCs ${name} of StatefulSet ${subject.name} are to grow, and no ConfigMap among the files has their limit`,
    reason: FILLS,
    advice: 'apply all objects that the program writes',
  });
}

function fixedClass(volume: GrowthLimits, subject: Subject, manifests: Manifests): Diagnostic | undefined {
  const template = templateOf(volume, subject);
  const ofCluster = template && classOf(subject, template);
  // In a plan, both versions have the cluster of the new version.
  const written = manifests.storageClasses.find(({ name }) => name === ofCluster?.name);
  const storageClass = written ? readStorageClass(written) : ofCluster;
  if (storageClass?.expands !== false) return undefined;
  return found(id, subject, ['spec', 'volumeClaimTemplates'], {
    severity: 'error',
    message:
      `the PVCs ${volume.name} of StatefulSet ${subject.name} are to grow to ${volume.maxStorage},` +
      ` and the storage class ${storageClass.name} cannot expand a volume`,
    reason: FILLS,
    advice:
      'if its driver can expand volumes, write allowVolumeExpansion: true in the StorageClass. Otherwise leave maxStorage out',
  });
}

function smallQuotas(volumes: readonly GrowthLimits[], subject: Subject, manifests: Manifests): Diagnostic[] {
  const grown = volumes.map((volume) =>
    deepMerge(templateOf(volume, subject) ?? {}, {
      spec: { resources: { requests: { storage: volume.maxStorage ?? 0 } } },
    }),
  );
  const needs = claimNeeds(grown, subject.cluster);
  return quotasFor(subject, manifests).flatMap((quota) =>
    hardLimits(quota).flatMap(([resource, hard]): Diagnostic[] => {
      const nanos = (needs.get(resource) ?? 0n) * BigInt(subject.replicas);
      if (!resource.endsWith('requests.storage') || nanos <= hard.nanos) return [];
      const needed = quantityText({ nanos, format: 'BinarySI' });
      return [
        {
          rule: id,
          severity: 'warning',
          message:
            `ResourceQuota ${quota.name} stops the PVCs of StatefulSet ${subject.name} before maxStorage:` +
            ` ${resource} is ${quantityText(hard)}, and together they can ask for ${needed}`,
          reason: 'the API server refuses each step that would pass the quota',
          advice: `raise ${resource} to ${needed} and what the rest of the namespace takes, or lower maxStorage`,
          where: quota.at('spec', 'hard', resource),
        },
      ];
    }),
  );
}

const roles = ofKind('rbac.authorization.k8s.io/v1 Role');
const roleBindings = ofKind('rbac.authorization.k8s.io/v1 RoleBinding');

/** Kustomize renames a StatefulSet, and with it its PVCs, but not the names in a Role. */
function withoutRights(volumes: readonly GrowthLimits[], subject: Subject, near: Manifests): Diagnostic[] {
  const account = podOf(subject).serviceAccountName || 'default';
  const bound = roleBindings(near)
    .map(({ raw }) => typed(raw, 'RoleBinding'))
    .filter(({ subjects = [] }) => subjects.some(({ kind, name }) => kind === 'ServiceAccount' && name === account))
    .map(({ roleRef }) => roleRef?.name);
  const rules = roles(near)
    .filter(({ name }) => bound.includes(name))
    .flatMap(({ raw }) => typed(raw, 'Role').rules ?? [])
    .filter(
      ({ resources = [], verbs = [] }) => resources.includes('persistentvolumeclaims') && verbs.includes('patch'),
    );
  if (rules.some(({ resourceNames = [] }) => resourceNames.length === 0)) return [];
  const allowed = new Set(rules.flatMap(({ resourceNames = [] }) => resourceNames));
  const claim = claimsOf(volumes, subject).find((name) => !allowed.has(name));
  if (claim === undefined) return [];
  return [
    found(id, subject, SIDECAR, {
      severity: 'error',
      message: `no Role among the files lets the ServiceAccount ${account} grow the PVC ${claim}`,
      reason: FILLS,
      advice:
        'write the name, the replicas and the ServiceAccount in the program, and not in a patch,' +
        ' so that the Role follows them',
    }),
  ];
}

/** A plan also has the PVCs that `initialStorage` has left in the cluster. Their marks keep them there. */
const isLeftBehind = ({ raw }: WrittenObject): boolean =>
  Object.entries(ARGO_IGNORES).every(([key, value]) => annotationOf(raw, key) === value);

function writtenClaims(volumes: readonly GrowthLimits[], subject: Subject, near: Manifests): Diagnostic[] {
  const growing = new Set(claimsOf(volumes, subject));
  return near.claims
    .filter((claim) => growing.has(claim.name) && !isLeftBehind(claim))
    .slice(0, 1)
    .map((claim) => ({
      rule: id,
      severity: 'error',
      message: `the PVC ${claim.name} grows by itself, and the files write its size`,
      reason: 'after a growth, each apply tries to shrink it, which the API server refuses',
      advice: 'leave maxStorage out, or take the PVC out of the files without deleting it',
      where: claim.at('spec', 'resources'),
    }));
}
