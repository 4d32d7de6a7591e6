/** Markers and PVCs that leave data unprotected, or that keep a pod from returning. */
import { type GuardFinding, PROTECTION, stateOf, titleOf } from './finding';
import { PROTECTED_CLAIMS, PROTECTION_LABEL, RELEASE_ANNOTATION } from '../../../manifest/guards/names';
import { claimPatternsOf } from '../../../manifest/guards/objects';
import { entriesIn, listsClaim, markersIn } from '../../../manifest/guards/recognize';
import { labelOf } from '../../../manifest/metadata';
import { allObjects, type Manifests, type WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { claimNames, isWorkload, podSpec } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { enforcedMarkers, markersOf, releasedClaimOf, releasedTemplateOf } from '../../../subject/guards';

export function protectionFindings(subject: Subject, manifests: Manifests): GuardFinding[] {
  // In a plan, the state also counts a marker that has left the manifests.
  const markers = markersOf(subject.manifest, manifests);
  if (markers.length === 0 || ['off', 'unavailable'].includes(subject.guards.deletionProtection)) return [];
  const enforced = enforcedMarkers(manifests, subject.namespace, subject.cluster);
  const isEnforced = markers.some((marker) => enforced.includes(marker));
  if (stateOf(subject, 'deletionProtection') === 'off' && !isEnforced)
    return refusedRetention(subject).map((finding) => ({ ...finding, severity: 'warning' }));
  return [...unlisted(subject, manifests), ...released(subject, manifests), ...refusedRetention(subject)];
}

const listFor = ({ manifest }: Subject): string => `${PROTECTED_CLAIMS}: ${claimPatternsOf(manifest.raw).join(' ')}`;

function unlisted(subject: Subject, manifests: Manifests): GuardFinding[] {
  const markers = markersOf(subject.manifest, manifests);
  const missing = claimPatternsOf(subject.manifest.raw).filter(
    (claim) => !markers.some((each) => listsClaim(each, claim)),
  );
  if (missing.length === 0) return [];
  return [
    {
      severity: 'error',
      message: `${titleOf(PROTECTION, subject)} is not in force for ${missing.join(', ')}`,
      reason: 'its marker does not list these PVCs, so the API server deletes them on request',
      advice: `give the marker the annotation ${listFor(subject)}`,
      where: markers[0].at('metadata', 'annotations', PROTECTED_CLAIMS),
    },
  ];
}

function released(subject: Subject, manifests: Manifests): GuardFinding[] {
  const template = releasedTemplateOf(subject.manifest);
  if (template >= 0) {
    return [
      {
        severity: 'error',
        message: `${titleOf(PROTECTION, subject)} is not in force, because a volumeClaimTemplate has ${RELEASE_ANNOTATION}`,
        reason: 'each PVC gets that annotation when it is created, so the API server deletes it on request',
        advice: 'remove the annotation from the template, and from the PVCs that exist',
        where: subject.manifest.at(
          'spec',
          'volumeClaimTemplates',
          template,
          'metadata',
          'annotations',
          RELEASE_ANNOTATION,
        ),
      },
    ];
  }
  const claim = releasedClaimOf(subject.manifest, manifests);
  if (claim === undefined) return [];
  return [
    {
      severity: 'error',
      message: `${titleOf(PROTECTION, subject)} is not in force for ${claim.name}, which has ${RELEASE_ANNOTATION}`,
      reason: 'the pods use that PVC, and the API server deletes it on request',
      advice: 'remove the annotation from the PVC',
      where: claim.at('metadata', 'annotations', RELEASE_ANNOTATION),
    },
  ];
}

const REFUSED_RETENTIONS = [
  {
    field: 'whenScaled',
    severity: 'error',
    reason: 'after a scale-down, a pod does not return while its old PVC waits for that deletion',
  },
  {
    field: 'whenDeleted',
    severity: 'warning',
    reason: 'a foreground deletion of the StatefulSet, as by Argo CD, waits for that deletion',
  },
] as const;

function refusedRetention(subject: Subject): GuardFinding[] {
  const { manifest, claims } = subject;
  const retention = manifest.object.spec.persistentVolumeClaimRetentionPolicy;
  return REFUSED_RETENTIONS.filter(({ field }) => claims.length > 0 && retention?.[field] === 'Delete').map(
    ({ field, severity, reason }) => ({
      severity,
      message: `${titleOf(PROTECTION, subject)} refuses the deletions that ${field}: Delete asks for`,
      reason,
      advice: `write ${field}: Retain`,
      where: manifest.at('spec', 'persistentVolumeClaimRetentionPolicy', field),
    }),
  );
}

/** The markers that list no PVC of the manifests, each with the StatefulSet that it was most likely meant for. */
const strayIn = perObject((manifests: Manifests) => {
  const { statefulSets, others } = manifests;
  const markers = [...markersIn(others).values()].flat();
  if (markers.length === 0) return [];
  const owned = new Set(statefulSets.flatMap((set) => markersOf(set, manifests).filter(() => hasClaims(set))));
  const unprotected = statefulSets.filter((set) => hasClaims(set) && markersOf(set, manifests).length === 0);
  return markers
    .filter((marker) => !owned.has(marker) && !claimsIn(manifests, marker).some((claim) => listsClaim(marker, claim)))
    .map((marker) => {
      const isBeside = ({ namespace }: WrittenObject): boolean => namespace === marker.namespace;
      const isNamed = ({ name }: WrittenObject): boolean => name.includes(labelOf(marker.raw, PROTECTION_LABEL)!);
      const beside = unprotected.filter(isBeside);
      const meant = beside.find(isNamed) ?? unprotected.find(isNamed) ?? beside[0];
      return { marker, meant, reportedAt: meant ?? statefulSets.find(isBeside) ?? statefulSets[0] };
    });
});

const hasClaims = ({ raw }: WrittenObject): boolean => claimPatternsOf(raw).length > 0;

function claimsIn(manifests: Manifests, { namespace }: WrittenObject): string[] {
  const objects = allObjects(manifests).filter((object) => object.namespace === namespace);
  return [
    ...manifests.claims.filter((claim) => claim.namespace === namespace).map(({ name }) => name),
    ...objects.filter(isWorkload).flatMap(({ raw }) => claimNames(podSpec(raw))),
  ];
}

/** Kustomize's namePrefix and nameSuffix rename a StatefulSet and its PVCs, and leave the list of the marker as it is. */
export const strayMarkers = (subject: Subject, manifests: Manifests): GuardFinding[] =>
  strayIn(manifests)
    .filter(({ reportedAt }) => reportedAt.name === subject.name && reportedAt.namespace === subject.namespace)
    .map(({ marker, meant }) => {
      const listed = entriesIn(marker).join(' ') || 'nothing';
      const where = marker.at('metadata', 'annotations', PROTECTED_CLAIMS);
      const message = `the marker ${marker.name} of deletion protection lists no PVC of these manifests`;
      if (meant === undefined) {
        return {
          // It may protect the PVCs that a removed StatefulSet has left.
          severity: 'warning',
          message,
          reason: `it lists ${listed}, which no workload here uses`,
          advice:
            'correct the list, or remove the marker from the manifests. The cluster keeps it until you release it',
          where,
        };
      }
      const isBeside = marker.namespace === subject.namespace;
      return {
        severity: 'error',
        message,
        reason: isBeside
          ? `it lists ${listed}, so the PVCs of StatefulSet ${subject.name} are not protected. A namePrefix or nameSuffix of Kustomize does not change that list`
          : `it is in the namespace ${marker.namespace}, so the PVCs of StatefulSet ${subject.name} are not protected`,
        advice: isBeside
          ? `give the marker the annotation ${listFor(subject)}, with a patch if Kustomize renames the StatefulSet`
          : `move the marker to the namespace ${subject.namespace}, with the annotation ${listFor(subject)}`,
        where,
      };
    });
