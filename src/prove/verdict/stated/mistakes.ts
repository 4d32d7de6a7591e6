/** Guarantees that an author has written, and that would go unchecked. */
import { GUARANTEES_ANNOTATION } from '../../../manifest/annotations';
import type { Diagnostic } from '../../../manifest/diagnostic';
import { annotationOf } from '../../../manifest/metadata';
import type { Manifests, WrittenObject } from '../../../manifest/objects';
import { meansGuarantees, ownKeysIn } from '../../../manifest/own-keys';
import {
  MOST_STATED_LINES,
  STATED_LINES,
  statedBy,
  swallowedIn,
  UNKNOWN_STATED,
  wrongPartOf,
} from '../../../manifest/stated';
import type { Subject } from '../../../subject';
import { servicesSelecting } from '../../../subject/surroundings';

export type Mistake = Omit<Diagnostic, 'severity'>;

const UNCHECKED = { rule: UNKNOWN_STATED, reason: 'no stated guarantee is checked until that is corrected' };

export function mistakesIn(subject: Subject, manifests: Manifests): Mistake[] {
  const { stated, unknown } = statedBy(subject.manifest.raw);
  const objects = [subject.manifest, ...servicesSelecting(subject.manifest, manifests), ...subject.budgets];
  return [
    ...(stated.length > MOST_STATED_LINES ? [tooMany()] : unknown.slice(0, MOST_STATED_LINES).map(unknownLine)),
    ...folded(subject.manifest),
    ...objects.flatMap((object) => misplaced(object, subject)),
  ];
}

function adviseWrongPart(line: string): string | undefined {
  const wrong = wrongPartOf(line);
  if (wrong === undefined) return undefined;
  return wrong.part === 'time'
    ? `instead of "${wrong.text}", write a whole number and one unit, such as "90 minutes", of at most a year`
    : `instead of "${wrong.text}", write "a node" or "a zone", or for "loses" also "a volume" or "the cluster"`;
}

const unknownLine = (line: string): Mistake => ({
  ...UNCHECKED,
  message: `the annotation ${GUARANTEES_ANNOTATION} has a line that is no guarantee: ${line.slice(0, 100)}`,
  advice:
    adviseWrongPart(line) ??
    `write one of these on each line: ${Object.values(STATED_LINES).join('; ')}. After "at least N ready", you can add "during update, scale-down, drain". T is a time such as "5 minutes". X is "a node" or "a zone", and for "loses" also "a volume" or "the cluster"`,
});

const tooMany = (): Mistake => ({
  ...UNCHECKED,
  message: `the annotation ${GUARANTEES_ANNOTATION} has more than ${MOST_STATED_LINES} lines`,
  advice: 'keep only the strictest line of each guarantee',
});

/** A renderer may write the folded text in another style, so a single line counts too. */
function folded({ raw, source }: WrittenObject): Mistake[] {
  const annotation = annotationOf(raw, GUARANTEES_ANNOTATION) ?? '';
  const swallowed = swallowedIn(annotation);
  if (swallowed === undefined) return [];
  const isFolded =
    !annotation.trim().includes('\n') || /guarantees["']?: *>/.test(new TextDecoder().decode(source?.bytes));
  if (!isFolded) return [];
  return [
    {
      ...UNCHECKED,
      message: `the annotation ${GUARANTEES_ANNOTATION} has the guarantee "${swallowed}" in a comment`,
      advice: 'write | after the key, because > folds the lines into one; or remove the comment',
    },
  ];
}

function misplaced(object: WrittenObject, { manifest, name }: Subject): Mistake[] {
  const stated = annotationOf(manifest.raw, GUARANTEES_ANNOTATION);
  return ownKeysIn(object.raw).flatMap(({ key, value, path }): Mistake[] => {
    const isInPlace = object === manifest && path.join() === 'metadata,annotations';
    // Kustomize's commonAnnotations copies the annotation to each object.
    const isCopy = object !== manifest && key === GUARANTEES_ANNOTATION && value === stated;
    if (!meansGuarantees(key) || isCopy || (isInPlace && key === GUARANTEES_ANNOTATION)) return [];
    const where = object.at(...path, key);
    if (key !== GUARANTEES_ANNOTATION) {
      const advice = `write ${GUARANTEES_ANNOTATION}${isInPlace ? '' : `, in the annotations of StatefulSet ${name}`}`;
      return [{ ...UNCHECKED, message: `the key ${key} is not known`, advice, where }];
    }
    const place = object !== manifest ? `on ${object.kind} ${object.name}` : placeOf(path);
    const message = `the annotation ${GUARANTEES_ANNOTATION} is ${place}`;
    return [{ ...UNCHECKED, message, advice: 'move it to the metadata of the StatefulSet', where }];
  });
}

function placeOf(path: readonly (string | number)[]): string {
  if (path.includes('template')) return 'in the pod template';
  return path.includes('volumeClaimTemplates') ? 'in a volumeClaimTemplate' : 'among the labels';
}
