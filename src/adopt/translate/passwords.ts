/** Moves the passwords that are written in variables to a Secret, so that the program does not repeat them. */
import { same } from '../../manifest/compare';
import { textsOf } from '../../manifest/secrets/known-secrets';
import type { Container, EnvVar } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { podSpec, setSpec } from '../../manifest/workloads';
import { isLiteralSecret, PUBLIC_VARIABLES } from '../../prove/rules/literal-secret';
import { POD } from '../release/chart-workload';
import { CONTAINER_LISTS } from '../release/fields';
import type { Release } from '../release/release';

/** A variable of a running workload. A step copies its value from the cluster, so no step has the value in it. */
export interface MovedPassword {
  readonly workload: Pick<WrittenObject, 'kind' | 'name'>;
  readonly list: (typeof CONTAINER_LISTS)[number];
  readonly container: string;
  readonly variable: string;
  readonly secret: string;
  readonly key: string;
}

/** Whether these fields of a container have a secret itself, and not a switch, a path or a reference to one. */
const hasPassword = (fields: JsonObject): boolean =>
  [...textsOf([fields]).secret].some((text) => isLiteralSecret('PASSWORD', text));

/** etcd's ETCD_AUTH_TOKEN names a kind of tokens. */
const holdsPassword = (variable: EnvVar): boolean =>
  variable.value !== undefined && !PUBLIC_VARIABLES.has(variable.name) && hasPassword({ env: [variable] });

/** The fields with a command line or a request. Only the user can rewrite them to read a variable. */
const COMMANDS = ['command', 'args', 'startupProbe', 'livenessProbe', 'readinessProbe', 'lifecycle'] as const;

/** The kubelet replaces `$(NAME)` and `$$` in a value, and not in a Secret. Not each name is a valid key. */
const canMove = (variable: EnvVar, { env = [] }: Container): boolean =>
  holdsPassword(variable) &&
  !/\$[$(]/.test(variable.value!) &&
  /^\w{1,180}$/.test(variable.name) &&
  env.filter(({ name }) => name === variable.name).length === 1;

const containersOf = (set: JsonObject) =>
  CONTAINER_LISTS.flatMap((list) => (podSpec(set)[list] ?? []).map((container, index) => ({ list, container, index })));

/**
 * The new set with references in the place of its passwords.
 *
 * @param old the running workload, which has the passwords
 */
export function movePasswords(
  set: JsonObject,
  old: WrittenObject,
  { objects, ledger }: Release,
): { readonly set: JsonObject; readonly passwords: readonly MovedPassword[] } {
  let secret = `${old.name}-variables`;
  while (objects.some(({ kind, name }) => kind === 'Secret' && name === secret)) secret += '-new';
  const sources = containersOf(old.raw).flatMap(({ list, container, index }) =>
    (container.env ?? []).flatMap((variable, at) => {
      if (!canMove(variable, container)) return [];
      const key = `${container.name}.${variable.name}`;
      const moved = { workload: old, list, container: container.name, variable: variable.name, secret, key };
      return [{ moved, value: variable.value, path: [...POD, list, index, 'env', at] }];
    }),
  );
  const passwords = new Set<MovedPassword>();
  const withReference = (variable: EnvVar, container: Container): EnvVar => {
    const equal = holdsPassword(variable) ? sources.filter(({ value }) => value === variable.value) : [];
    const source = equal.find(({ moved }) => moved.key === `${container.name}.${variable.name}`) ?? equal.at(0);
    if (source === undefined) return variable;
    passwords.add(source.moved);
    ledger.mark(old, source.path, 'replaced', `a step copies its value to the Secret ${secret}`);
    return { name: variable.name, valueFrom: { secretKeyRef: { name: secret, key: source.moved.key } } };
  };
  const pod = { ...podSpec(set) };
  for (const list of CONTAINER_LISTS.filter((each) => pod[each] !== undefined)) {
    pod[list] = pod[list]!.map((container) =>
      container.env ? { ...container, env: container.env.map((each) => withReference(each, container)) } : container,
    );
  }
  if (passwords.size === 0) return { set, passwords: [] };
  const spec = setSpec(set);
  return { set: { ...set, spec: { ...spec, template: { ...spec.template, spec: pod } } }, passwords: [...passwords] };
}

const STAYS =
  'its password is written in the cdk8s app and its manifests: after the steps, and before you commit them, ' +
  'move it to a Secret';

/** Marks the passwords of the old workload that the new set still has in its variables, commands and probes. */
export function noteWrittenPasswords(set: JsonObject, old: WrittenObject, { ledger }: Release): void {
  const written = containersOf(set).map(({ container }) => container);
  const values = new Set(written.flatMap(({ env = [] }) => env.filter(holdsPassword).map(({ value }) => value)));
  for (const { list, container, index } of containersOf(old.raw)) {
    container.env?.forEach(({ value }, at) => {
      if (values.has(value)) ledger.mark(old, [...POD, list, index, 'env', at], 'open', STAYS);
    });
    for (const field of COMMANDS) {
      // The program decides which of its options takes a password.
      const value =
        field === 'args' && container.args
          ? [...(container.command?.slice(0, 1) ?? []), ...container.args]
          : container[field];
      const isKept = hasPassword({ [field]: value }) && written.some((each) => same(each[field], container[field]));
      if (isKept) ledger.mark(old, [...POD, list, index, field], 'open', STAYS);
    }
  }
}

/** The Secrets after the steps, for `plan` and `prove`. Each value is `copied` in base64. */
export const secretsOf = (passwords: readonly MovedPassword[], namespace: string): JsonObject[] =>
  [...new Set(passwords.map(({ secret }) => secret))].map((name) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace },
    data: Object.fromEntries(passwords.filter(({ secret }) => secret === name).map(({ key }) => [key, 'Y29waWVk'])),
  }));
