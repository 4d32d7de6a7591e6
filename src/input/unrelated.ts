import { typed } from '../manifest/api/typed';
import type { Diagnostic } from '../manifest/diagnostic';
import { REMOVED_API } from '../manifest/findings';
import type { WrittenObject } from '../manifest/objects';
import type { ReadResult } from '../manifest/read';
import { selects } from '../manifest/selector';
import { podLabels } from '../manifest/workloads';

/**
 * In a repository, a removed API version fails a run only for a StatefulSet, its budget or its autoscaler. The same
 * file can have hundreds of other objects, such as the objects of a service mesh.
 */
export function withUnrelatedAsWarnings<R extends ReadResult>(read: R): R {
  const { removed = [], manifests } = read;
  const related = removed.filter(({ object }) => isRelated(object, manifests.statefulSets));
  const messages = new Set(related.map(({ diagnostic }) => diagnostic.message));
  const diagnostics = read.diagnostics.map((diagnostic): Diagnostic => {
    const isUnrelated = diagnostic.rule === REMOVED_API && !messages.has(diagnostic.message);
    return isUnrelated ? { ...diagnostic, severity: 'warning' } : diagnostic;
  });
  return { ...read, diagnostics };
}

function isRelated({ kind, raw }: WrittenObject, sets: readonly WrittenObject[]): boolean {
  if (kind === 'HorizontalPodAutoscaler') return typed(raw, kind).spec?.scaleTargetRef.kind === 'StatefulSet';
  if (kind !== 'PodDisruptionBudget') return kind === 'StatefulSet';
  const matchLabels = typed(raw, kind).spec?.selector?.matchLabels;
  return sets.some((set) => selects({ matchLabels }, podLabels(set.raw)));
}
