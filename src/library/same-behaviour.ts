import { REMEMBERING } from '../cache/remembering';
import type { ClusterOptions } from '../environment/options';
import { inputFrom } from '../input';
import { objectsIn } from '../input/units/yaml-objects';
import { same } from '../manifest/compare';
import { type Json, type JsonObject, objectOrEmpty } from '../manifest/json';
import { CONSTRUCT_ANNOTATION, PROPERTIES_ANNOTATION } from '../manifest/annotations';
import { metadataOf, withMetadata } from '../manifest/metadata';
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
  CONSTRUCT_ANNOTATION,
  PROPERTIES_ANNOTATION,
];

function withoutDescriptions(object: JsonObject): JsonObject {
  const keep = (map: Json | undefined): JsonObject | undefined => {
    const entries = Object.entries(objectOrEmpty(map)).filter(([key]) => !DESCRIPTIONS.includes(key));
    return entries.length === 0 ? undefined : Object.fromEntries(entries);
  };
  // The values stay as they are written, because admission has yet to judge them.
  const { labels, annotations } = objectOrEmpty(object.metadata);
  return withMetadata(object, { labels: keep(labels), annotations: keep(annotations) });
}

/** The objects of valid manifests, without the labels and annotations that only describe them. */
function behaviourIn(yaml: string): PlanInput {
  const text = objectsIn(yaml)
    .map((object) => JSON.stringify(withoutDescriptions(object)))
    .join('\n---\n');
  return inputFrom([{ path: 'manifests.yaml', bytes: new TextEncoder().encode(`---\n${text}\n`) }]).input;
}

const VERBS = { created: 'is created', configured: 'changes', refused: 'is refused', left: 'is removed' } as const;

/** A phrase for each object that the API server does not store as before. */
export function changesBetween(oldYaml: string, newYaml: string, options: ClusterOptions): string[] {
  const before = behaviourIn(oldYaml);
  const after = behaviourIn(newYaml);
  const { sets, objects } = plan(before, after, options, REMEMBERING);
  const metadataIn = ({ manifests }: PlanInput, set: SetPlan): Json => {
    const { raw = {} } =
      manifests.statefulSets.find(({ namespace, name }) => namespace === set.namespace && name === set.name) ?? {};
    return { ...metadataOf(raw), namespace: set.namespace };
  };
  // kubectl reports every set with claim templates as configured, even if the API server stores it as it was.
  const isChanged = (set: SetPlan): boolean =>
    set.outcome !== 'configured' ||
    set.changes.length + set.consequences.length > 0 ||
    !same(metadataIn(before, set), metadataIn(after, set));
  return [...sets.filter(isChanged).map((set) => ({ ...set, kind: 'StatefulSet' })), ...objects].flatMap(
    ({ kind, namespace, name, outcome }) =>
      outcome === 'unchanged'
        ? []
        : `${kind} ${['default', ''].includes(namespace) ? '' : `${namespace}/`}${name} ${VERBS[outcome]}`,
  );
}
