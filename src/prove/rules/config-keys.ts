import type { Pods } from '../../subject/pods';
import { refusedConfigs } from './config-values';
import { keysMadeBy, makersOfSecret } from './made-secrets';
import { found, POD, podOf, workloadTitle } from './pods';
import type { Path } from './pods';
import { workloadRule } from './rule';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import { type ConfigKind, configNamed, keysOf } from '../../subject/names/configs';
import { configReferences } from '../../subject/names/references';

const id = 'hygiene/config-keys';

/** A key of a ConfigMap or Secret that a pod needs to start. */
interface RequiredKey {
  readonly kind: ConfigKind;
  readonly name: string;
  readonly key: string;
  readonly path: Path;
}

function requiredKeys(subject: Pods): RequiredKey[] {
  const references = configReferences(podOf(subject)).filter(({ isOptional }) => !isOptional);
  return references.flatMap(({ kind, name, required = [], path }) =>
    required.map((key, index) => {
      const field = path[0] === 'volumes' ? ['items', index, 'key'] : ['key'];
      return { kind, name, key, path: [...POD, ...path, ...field] };
    }),
  );
}

/**
 * Checks only objects whose keys are in the files, or in the SealedSecret or ExternalSecret that makes them. An empty
 * one is filled by another tool, such as an operator.
 */
function missing(subject: Pods, manifests: Manifests, { kind, name, key, path }: RequiredKey): Diagnostic[] {
  const config = configNamed(manifests, subject.namespace, kind, name);
  const makers = kind === 'Secret' ? makersOfSecret(manifests, subject.namespace, name) : [];
  const lists = [config ? keysOf(config) : [], ...makers.map(keysMadeBy)];
  const keys = lists.includes(undefined) ? [] : [...new Set(lists.flatMap((list) => list!))];
  const source = makers.length > 0 ? `${makers[0].kind} ${makers[0].name}` : kind;
  if (keys.length === 0 || keys.includes(key)) return [];
  return [
    found(id, subject, path, {
      severity: 'error',
      message: `no pod of ${workloadTitle(subject)} starts: ${kind} ${name} has no key ${key}`,
      reason: path.includes('env')
        ? 'the container waits with CreateContainerConfigError until the key is there'
        : 'the pod stays in ContainerCreating until the key is there',
      advice: `write one of its keys (${keys.join(', ')}), or add ${key} to the ${source}`,
    }),
  ];
}

export const configKeys = workloadRule({
  id,
  title: 'the ConfigMaps and Secrets have the keys that the pods read',
  check: (subject, manifests) => [
    ...refusedConfigs(subject, manifests, id),
    ...requiredKeys(subject).flatMap((wanted) => missing(subject, manifests, wanted)),
  ],
});
