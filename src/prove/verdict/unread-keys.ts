/** Keys of this package that nothing reads, because they are misspelt or misplaced. */
import { GUARANTEES_ANNOTATION } from '../../manifest/annotations';
import type { Diagnostic } from '../../manifest/diagnostic';
import { annotationOf } from '../../manifest/metadata';
import { allObjects, kindAndName, type Manifests, mayMention } from '../../manifest/objects';
import { FOR_STATEFUL_SETS, isKnownKey, meansGuarantees, ownKeysIn } from '../../manifest/own-keys';
import { statesRecoveryPoint } from './deployed-volumes';

const RULE = 'manifest/unknown-key';

export function unreadKeys(manifests: Manifests): Diagnostic[] {
  const { statefulSets } = manifests;
  // Kustomize's commonAnnotations copies an annotation to each object and each template.
  const isCopy = (key: string, value: unknown): boolean =>
    statefulSets.some(({ raw }) => annotationOf(raw, key) === value);
  return allObjects(manifests)
    .filter((object) => mayMention(object, /cdk8s.?stateful/i))
    .flatMap((object) => {
      const isSet = object.kind === 'StatefulSet';
      const keys = ownKeysIn(object.raw).filter(({ key }) => !(isSet && meansGuarantees(key)));
      return keys.flatMap(({ key, value, path }): Diagnostic[] => {
        const finding = { rule: RULE, severity: 'warning', where: object.at(...path, key) } as const;
        if (!isKnownKey(key)) {
          const advice = meansGuarantees(key)
            ? `write ${GUARANTEES_ANNOTATION}, on a StatefulSet`
            : 'correct it. If a newer release of the constructs has written it, update this package';
          return [{ ...finding, message: `${kindAndName(object)} has the key ${key}, which nothing reads`, advice }];
        }
        if (!FOR_STATEFUL_SETS.includes(key) || isCopy(key, value)) return [];
        if (
          key === GUARANTEES_ANNOTATION &&
          path.join() === 'metadata,annotations' &&
          statesRecoveryPoint(object, manifests)
        )
          return [];
        const message = `${kindAndName(object)} has ${key} in ${path.join('.')}, where nothing reads it`;
        return [{ ...finding, message, advice: 'move it to the annotations of a StatefulSet' }];
      });
    });
}
