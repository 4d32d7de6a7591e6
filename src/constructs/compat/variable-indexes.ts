/** Decides whether JSON patches count the variables of a container as release 1.3.0 did, or as later ones do. */
import { JsonPatch } from 'cdk8s';
import { IConstruct } from 'constructs';
import { Variable } from '../render/workloads';
import { warn } from '../validation/refuse';
import { linear } from '../../manifest/linear';

/** The `env` of a container, and the variables in it that 1.3.0 did not have. */
interface VariableList {
  readonly env: Variable[];
  readonly later: readonly Variable[];
}

/** The variable that a patch names by its index. */
interface Target {
  readonly path: string;
  readonly name: string;
  /** Whether the patch has that name. */
  readonly isNamed: boolean;
  /** Whether the patch writes a value of the form that the variable has. */
  readonly keepsForm: boolean;
}

interface Reading {
  readonly result: object;
  readonly targets: readonly Target[];
}

const VARIABLE_PATH = linear(/^(.*\/env\/\d+)(\/.*)?$/);
/** A small number, a large one, a size, and options. */
const FORMS = [/^\d{1,2}$/, /^\d+$/, /^\d+[kmg]$/i, /^-/];

/**
 * The indexes of 1.3.0 hold unless the patches fit the present ones better: only that release's manual did not warn of
 * indexes. Undefined if they fit neither.
 */
export function applyByEitherIndex(
  scope: IConstruct,
  json: object,
  patches: readonly JsonPatch[],
  listsIn: (json: object) => VariableList[],
): object | undefined {
  const present = read(copyOf(json), patches);
  const copy = copyOf(json);
  const lists = listsIn(copy);
  for (const { env, later } of lists) {
    const kept = env.filter(({ name }) => !later.some((variable) => variable.name === name));
    env.splice(0, env.length, ...kept);
  }
  const earlier = read(copy, patches);
  for (const { env, later } of lists) env.push(...later);
  return (earlier && present ? choose(scope, earlier, present) : (earlier ?? present))?.result;
}

const copyOf = (json: object): object => JSON.parse(JSON.stringify(json));

function choose(scope: IConstruct, earlier: Reading, present: Reading): Reading {
  const index = earlier.targets.findIndex(({ name }, at) => name !== present.targets[at].name);
  if (index < 0) return present;
  const bestBy = (sign: 'isNamed' | 'keepsForm'): Reading | undefined => {
    const [old, now] = [earlier, present].map(({ targets }) => targets.filter((target) => target[sign]).length);
    if (old === now) return undefined;
    return old > now ? earlier : present;
  };
  const named = bestBy('isNamed');
  if (named) return named;
  const chosen = bestBy('keepsForm') ?? earlier;
  const { path, name } = chosen.targets[index];
  warn(
    scope,
    `a JSON patch names a variable by its index, and is applied to ${name}`,
    `that index was ${earlier.targets[index].name} in release 1.3.0, and ${present.targets[index].name} in 1.4.0`,
    `Name the variable that you mean in a patch before it: JsonPatch.test('${path}/name', '${name}')`,
  );
  return chosen;
}

/** Applies the patches in place. Undefined if one fails, or names a variable or a field that is not there. */
function read(json: object, patches: readonly JsonPatch[]): Reading | undefined {
  const targets: Target[] = [];
  let result = json;
  for (const patch of patches) {
    const { op, path: destination, from, value } = patch._toJson();
    const [whole, path, field] = VARIABLE_PATH.exec(from ?? destination) ?? [];
    const isInsertion = op === 'add' && field === undefined;
    if (whole !== undefined && !isInsertion) {
      if (valueAt(result, op === 'add' ? path : whole) === undefined) return undefined;
      const { name, value: old } = valueAt(result, path) as Variable;
      const keepsForm = field === '/value' && formOf(value) === formOf(old);
      targets.push({ path, name, isNamed: value?.name === name, keepsForm });
    }
    try {
      result = JsonPatch.apply(result, patch);
    } catch {
      return undefined;
    }
  }
  return { result, targets };
}

const formOf = (value = ''): number => FORMS.findIndex((form) => form.test(value));

function valueAt(json: object, path: string): unknown {
  let value: unknown = json;
  for (const key of path.split('/').slice(1)) value = Object(value)[key];
  return value;
}
