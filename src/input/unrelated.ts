import type { Diagnostic } from '../manifest/diagnostic';
import { REMOVED_API } from '../manifest/findings';
import type { JsonObject, WrittenObject } from '../manifest/objects';
import type { ReadResult } from '../manifest/read';
import { selects } from '../manifest/selector';
import { object, pairs } from '../manifest/values';

/**
 * In a repository, a removed API version fails a run only for a StatefulSet, its budget or its autoscaler. The same
 * file can have hundreds of other objects, such as those of a service mesh.
 */
export function withUnrelatedAsWarnings<R extends ReadResult>(read: R): R {
  const {
    removed = [],
    manifests: { statefulSets },
  } = read;
  const labelsOf = ({ raw }: WrittenObject) =>
    Object.fromEntries(pairs(object(object(object(raw, 'spec'), 'template'), 'metadata'), 'labels'));
  const isRelated = (raw: JsonObject): boolean => {
    const byLabels = { matchLabels: Object.fromEntries(pairs(object(object(raw, 'spec'), 'selector'), 'matchLabels')) };
    return (
      raw.kind === 'StatefulSet' ||
      object(object(raw, 'spec'), 'scaleTargetRef').kind === 'StatefulSet' ||
      (raw.kind === 'PodDisruptionBudget' && statefulSets.some((set) => selects(byLabels, labelsOf(set))))
    );
  };
  const related = new Set(removed.filter((each) => isRelated(each.object.raw)).map((each) => each.diagnostic.message));
  const judged = (each: Diagnostic): Diagnostic =>
    each.rule === REMOVED_API && !related.has(each.message) ? { ...each, severity: 'warning' } : each;
  return { ...read, diagnostics: read.diagnostics.map(judged) };
}
