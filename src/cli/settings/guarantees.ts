/** The guarantees that the settings file states for StatefulSets whose manifests a team cannot change. */
import type { Settings } from '.';
import { GUARANTEES_ANNOTATION } from '../../manifest/annotations';
import type { Diagnostic } from '../../manifest/diagnostic';
import { unique } from '../../manifest/grouped';
import { deepMerge } from '../../manifest/json';
import { annotationOf } from '../../manifest/metadata';
import { isNamed } from '../../manifest/named';
import type { WrittenManifests, WrittenObject } from '../../manifest/objects';

/** Adds the lines to the annotation of each StatefulSet that they name, so that all checks find them there. */
export function withGuarantees<Unit extends { readonly manifests: WrittenManifests }>(
  unit: Unit,
  { guarantees = [] }: Pick<Settings, 'guarantees'> = {},
): Unit {
  if (guarantees.length === 0) return unit;
  const statefulSets = unit.manifests.statefulSets.map((object): WrittenObject => {
    const lines = guarantees.flatMap(({ set, require }) => (isNamed(object, set) ? require : []));
    if (lines.length === 0) return object;
    const own = annotationOf(object.raw, GUARANTEES_ANNOTATION)?.trim();
    const annotations = { [GUARANTEES_ANNOTATION]: unique([...(own ? [own] : []), ...lines]).join('\n') };
    return { ...object, raw: deepMerge(object.raw, { metadata: { annotations } }) };
  });
  return { ...unit, manifests: { ...unit.manifests, statefulSets } };
}

/** @param statefulSets all StatefulSets below the settings file */
export const unmatchedGuarantees = (
  { guarantees = [] }: Settings,
  statefulSets: readonly WrittenObject[],
): Diagnostic[] =>
  guarantees
    .filter(({ set }) => !statefulSets.some((object) => isNamed(object, set)))
    .map(({ set = '*', where }) => ({
      rule: 'settings/guarantees',
      severity: 'warning',
      message: `no StatefulSet matches ${set}`,
      reason: 'these guarantees are not checked',
      advice: 'write NAME or NAMESPACE/NAME, such as prod-*/*. A manifest without a namespace counts as default',
      where,
    }));
