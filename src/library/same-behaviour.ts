import { REMEMBERING } from '../cache/remembering';
import type { ClusterOptions } from '../environment/options';
import { inputFrom } from '../input';
import { objectsIn } from '../input/units/yaml-objects';
import type { Json, JsonObject } from '../manifest/objects';
import { object, same } from '../manifest/values';
import { plan, type PlanInput, type SetPlan } from '../plan';

/**
 * Labels and annotations that only describe an object. In a pod template or a selector they are behaviour: pods are
 * replaced for them.
 */
const DESCRIPTIONS: readonly string[] = [
  'app.kubernetes.io/version',
  'helm.sh/chart',
  'chart',
  'kubernetes.io/description',
  'kubernetes.io/change-cause',
];

function withoutDescriptions(whole: JsonObject): JsonObject {
  const { labels: _labels, annotations: _annotations, ...metadata } = object(whole, 'metadata');
  const kept = ['labels', 'annotations'].flatMap((field) => {
    const entries = Object.entries(object(object(whole, 'metadata'), field)).filter(
      ([key]) => !DESCRIPTIONS.includes(key),
    );
    return entries.length === 0 ? [] : [[field, Object.fromEntries(entries)]];
  });
  return { ...whole, metadata: { ...metadata, ...Object.fromEntries(kept) } };
}

/** The objects of valid manifests, without the labels and annotations that only describe them. */
function behaviourIn(yaml: string): PlanInput {
  const text = objectsIn(yaml)
    .map((each) => JSON.stringify(withoutDescriptions(each)))
    .join('\n---\n');
  return inputFrom([{ path: 'manifests.yaml', bytes: new TextEncoder().encode(`---\n${text}\n`) }]).input;
}

const VERBS = { created: 'is created', configured: 'changes', refused: 'is refused', left: 'is removed' } as const;

/** A phrase for each object that the API server does not store as before. */
export function changesBetween(oldYaml: string, newYaml: string, options: ClusterOptions): string[] {
  const [old, written] = [oldYaml, newYaml].map(behaviourIn);
  const { sets, objects } = plan(old, written, options, REMEMBERING);
  const metadataIn = ({ manifests }: PlanInput, set: SetPlan): Json => {
    const { raw = {} } =
      manifests.statefulSets.find(({ namespace, name }) => namespace === set.namespace && name === set.name) ?? {};
    return { ...object(raw, 'metadata'), namespace: set.namespace };
  };
  // kubectl reports every set with claim templates as configured, even if the API server stores it as it was.
  const isChanged = (set: SetPlan): boolean =>
    set.outcome !== 'configured' ||
    set.changes.length + set.consequences.length > 0 ||
    !same(metadataIn(old, set), metadataIn(written, set));
  return [...sets.filter(isChanged).map((set) => ({ ...set, kind: 'StatefulSet' })), ...objects].flatMap(
    ({ kind, namespace, name, outcome }) =>
      outcome === 'unchanged'
        ? []
        : `${kind} ${['default', ''].includes(namespace) ? '' : `${namespace}/`}${name} ${VERBS[outcome]}`,
  );
}
