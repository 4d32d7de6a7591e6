import { refusedConfigs } from './config-values';
import { keysMadeBy, makersOfSecret } from './made-secrets';
import { POD, containersOf, found, podOf } from './pods';
import type { Path } from './pods';
import type { StaticRule } from './rule';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { JsonObject, Manifests } from '../../manifest/objects';
import { list, object, text } from '../../manifest/values';
import type { Subject } from '../../subject';
import { type ConfigKind, IN_VARIABLES, IN_VOLUMES, configNamed, keysOf } from '../../subject/names/configs';

const id = 'hygiene/config-keys';

/** A key of a ConfigMap or Secret that a pod needs to start. */
interface Wanted {
  readonly kind: ConfigKind;
  readonly name: string;
  readonly key: string;
  readonly path: Path;
}

const inVariables = (subject: Subject): Wanted[] =>
  containersOf(subject).flatMap(({ container: { env = [] }, path }) =>
    env.flatMap(({ valueFrom = {} }, index) =>
      IN_VARIABLES.flatMap(([field, kind]) => {
        const { optional } = object(valueFrom, field);
        const [name, key] = ['name', 'key'].map((each) => text(object(valueFrom, field), each));
        return name === '' || optional === true
          ? []
          : [{ kind, name, key, path: [...path, 'env', index, 'valueFrom', field, 'key'] }];
      }),
    ),
  );

const inVolumes = (subject: Subject): Wanted[] =>
  (podOf(subject).volumes ?? []).flatMap((volume: JsonObject, index) =>
    IN_VOLUMES.flatMap(([field, kind, nameField]) =>
      object(volume, field).optional === true
        ? []
        : list(object(volume, field), 'items').map((item, at) => ({
            kind,
            name: text(object(volume, field), nameField),
            key: text(item, 'key'),
            path: [...POD, 'volumes', index, field, 'items', at, 'key'],
          })),
    ),
  );

const PROJECTED = [
  ['secret', 'Secret'],
  ['configMap', 'ConfigMap'],
] as const;

const inProjections = (subject: Subject): Wanted[] =>
  (podOf(subject).volumes ?? []).flatMap((volume: JsonObject, index) =>
    list(object(volume, 'projected'), 'sources').flatMap((source, place) =>
      PROJECTED.flatMap(([field, kind]) => {
        const reference = object(source, field);
        const path = [...POD, 'volumes', index, 'projected', 'sources', place, field, 'items'];
        return reference.optional === true
          ? []
          : list(reference, 'items').map((item, at) => ({
              kind,
              name: text(reference, 'name'),
              key: text(item, 'key'),
              path: [...path, at, 'key'],
            }));
      }),
    ),
  );

/**
 * Checks only objects whose keys are in the files, or in the SealedSecret or ExternalSecret that makes them. An empty
 * one is filled by another tool, such as an operator.
 */
function missing(subject: Subject, manifests: Manifests, { kind, name, key, path }: Wanted): Diagnostic[] {
  const config = configNamed(manifests, subject.namespace, kind, name);
  const makers = kind === 'Secret' ? makersOfSecret(manifests, subject.namespace, name) : [];
  const lists = [config ? keysOf(config) : [], ...makers.map(keysMadeBy)];
  const keys = lists.includes(undefined) ? [] : [...new Set(lists.flatMap((each) => each!))];
  const source = makers.length > 0 ? `${makers[0].kind} ${makers[0].name}` : kind;
  if (keys.length === 0 || keys.includes(key)) return [];
  return [
    found(id, subject, path, {
      severity: 'error',
      message: `no pod of StatefulSet ${subject.name} starts: ${kind} ${name} has no key ${key}`,
      reason: path.includes('env')
        ? 'the container waits with CreateContainerConfigError until the key is there'
        : 'the pod stays in ContainerCreating until the key is there',
      advice: `write one of its keys (${keys.join(', ')}), or add ${key} to the ${source}`,
    }),
  ];
}

export const configKeys: StaticRule = {
  id,
  title: 'the ConfigMaps and Secrets have the keys that the pods read',
  check: (subject, manifests) => [
    ...refusedConfigs(subject, manifests, id),
    ...[...inVariables(subject), ...inVolumes(subject), ...inProjections(subject)].flatMap((wanted) =>
      missing(subject, manifests, wanted),
    ),
  ],
};
