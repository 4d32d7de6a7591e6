/** Labels that were meant to ask for a guard. No policy selects them, and nothing in the cluster says so. */
import { distance as editDistance } from 'fastest-levenshtein';
import { type GuardFinding, ORDER_GUARD, PROTECTION, titleOf } from './finding';
import { ORDER_GUARD_LABEL, PROTECTED_CLAIMS, PROTECTION_LABEL } from '../../../manifest/guards/names';
import { claimPatternsOf } from '../../../manifest/guards/objects';
import { isMarker } from '../../../manifest/guards/recognize';
import { annotationsOf, labelsOf } from '../../../manifest/metadata';
import { kindAndName, type Manifests, type WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { rawPodTemplate } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';

const MOST_EDITS = 3;

const lettersOf = (key: string): string => key.toLowerCase().replace(/\.io\/|[^a-z0-9]/g, '');

/** The key itself, or one with other letter case, other punctuation, a domain, or a few wrong letters. */
const resembles = (key: string, meant: string): boolean =>
  Math.abs(key.length - meant.length) <= 2 * MOST_EDITS && editDistance(lettersOf(key), lettersOf(meant)) <= MOST_EDITS;

interface Written {
  readonly place: string;
  readonly key: string;
  readonly value: string;
}

function writtenLike(meant: string, { raw }: WrittenObject): Written | undefined {
  const pod = rawPodTemplate(raw);
  const places = {
    'label': labelsOf(raw),
    'annotation': annotationsOf(raw),
    'pod label': labelsOf(pod),
    'pod annotation': annotationsOf(pod),
  };
  return Object.entries(places)
    .flatMap(([place, map]) => Object.entries(map).map(([key, value]) => ({ place, key, value })))
    .find(({ key }) => resembles(key, meant));
}

export const misspeltRequests = (subject: Subject, manifests: Manifests): GuardFinding[] => [
  ...misspeltOrderGuard(subject),
  ...misspeltProtection(subject, manifests),
];

export function misspeltOrderGuard(subject: Subject): GuardFinding[] {
  const written = subject.guards.order === 'off' ? writtenLike(ORDER_GUARD_LABEL, subject.manifest) : undefined;
  if (written === undefined || written.value.toLowerCase() === 'false') return [];
  return [
    {
      severity: 'error',
      message: `${titleOf(ORDER_GUARD, subject)} is not in force`,
      reason: `no policy reads the ${written.place} ${written.key}: "${written.value}"`,
      advice: `give the StatefulSet itself the label ${ORDER_GUARD_LABEL}: "true"`,
    },
  ];
}

const almostMarkers = perObject(({ others }: Manifests) =>
  others
    .filter((object) => ['ServiceAccount', 'ConfigMap'].includes(object.kind) && !isMarker(object))
    .flatMap((object) => {
      const written = [PROTECTION_LABEL, PROTECTED_CLAIMS].flatMap((meant) => writtenLike(meant, object) ?? []);
      return written.length === 0 ? [] : [{ object, written }];
    }),
);

export function misspeltProtection(subject: Subject, manifests: Manifests): GuardFinding[] {
  if (subject.guards.deletionProtection !== 'off') return [];
  const claims = claimPatternsOf(subject.manifest.raw);
  const isAboutSet = ({ value }: Written): boolean =>
    value === subject.name || claims.some((claim) => value.includes(claim));
  const onSet = writtenLike(PROTECTION_LABEL, subject.manifest);
  const [found] = [
    ...almostMarkers(manifests).filter(
      ({ object, written }) => object.namespace === subject.namespace && written.some(isAboutSet),
    ),
    ...(onSet && onSet.value.toLowerCase() !== 'false' ? [{ object: subject.manifest, written: [onSet] }] : []),
  ];
  if (found === undefined || claims.length === 0) return [];
  const [{ place, key }] = found.written;
  return [
    {
      severity: 'error',
      message: `${titleOf(PROTECTION, subject)} is not in force`,
      reason: `${kindAndName(found.object)} has the ${place} ${key}, but it is no marker, so the API server deletes the PVCs`,
      advice:
        `write a ServiceAccount with the label ${PROTECTION_LABEL}: ${subject.name},` +
        ` and the annotation ${PROTECTED_CLAIMS}: ${claims.join(' ')}`,
      where: found.object.at('metadata', 'name'),
    },
  ];
}
