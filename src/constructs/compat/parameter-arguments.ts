/**
 * Keeps JSON patches of a standalone PostgreSQL's `args` working. In release 1.4.0 all parameters were arguments, and
 * since 1.5.0 most are in a file that the server reloads. They become arguments again if the patches need that.
 */
import { ApiObject, JsonPatch } from 'cdk8s';
import { formatParameters, ParameterLine, PARAMETERS_KEY, parseParameters } from '../../manifest/parameters-file';
import * as kplus from '../kplus';
import { allPatchesOf, editRendered, overridePatching, renderedWithoutEdits } from '../render/phases';
import { requirePod } from '../render/workloads';
import { literal } from '../workload/container-parts';
import { StatefulWorkload } from '../workload/stateful-workload';

const ARGUMENT_PATH = /^\/spec\/template\/spec\/containers\/0\/args(?:\/(\d+|-))?$/;

const isOfArguments = (patch: JsonPatch): boolean => ARGUMENT_PATH.test(patch._toJson().path);
const nameOf = (argument: unknown): string => String(argument).split('=')[0];

/** The ConfigMap with the reloaded parameters, if the server is a standalone PostgreSQL that has them. */
function findParameters(workload: StatefulWorkload): kplus.ConfigMap | undefined {
  const map = workload.node.tryFindChild('Configuration');
  const hasFile = map instanceof kplus.ConfigMap && PARAMETERS_KEY in map.data;
  return hasFile && workload.containers[0].args !== undefined ? map : undefined;
}

/** Call it before anything else collects patches, so that the arguments are there for all of them. */
export function keepArgumentPatches(workload: StatefulWorkload): void {
  const set = ApiObject.of(workload);

  /** The parameters that have to be arguments. */
  const findMoved = (): ParameterLine[] => {
    const map = findParameters(workload);
    const patches = allPatchesOf(set).filter(isOfArguments);
    if (map === undefined || patches.length === 0) return [];
    const lines = parseParameters(renderedWithoutEdits(ApiObject.of(map)).data[PARAMETERS_KEY] ?? '');
    const present = workload.containers[0].args!;
    const namesOtherFile = patches.some((patch) => /config[-_]file=/i.test(String(patch._toJson().value)));
    return namesOtherFile || fitOf(withArguments(present, lines), patches) > fitOf(present, patches) ? lines : [];
  };

  const apply = (json: object, patches: readonly JsonPatch[]): object => {
    const moved = findMoved();
    if (moved.length > 0) {
      const [server] = requirePod(set, json).spec.containers;
      server.args = withArguments(server.args ?? [], moved);
    }
    try {
      return patches.length === 0 ? json : JsonPatch.apply(json, ...patches);
    } catch (error) {
      throw new Error(`${set.node.path}: a JSON patch does not apply: ${error}`, { cause: error });
    }
  };
  overridePatching(set, apply, (patch) => isOfArguments(patch) && findParameters(workload) !== undefined);

  // A parameter that a patch removes must not return from the file. The engine adds the ConfigMap after this call.
  workload.node.addValidation({
    validate: () => {
      if (findMoved().length === 0) return [];
      editRendered(ApiObject.of(findParameters(workload)!), 'repair', ({ data }) => {
        data[PARAMETERS_KEY] = formatParameters([]);
      });
      return [];
    },
  });
}

/** The arguments of 1.4.0. The lines without a value stand for the last of the present arguments. */
function withArguments(present: readonly string[], lines: readonly ParameterLine[]): string[] {
  const args = [...present];
  const marked = args.splice(args.length - 2 * lines.filter(([, value]) => value === undefined).length);
  for (const [name, value] of lines) {
    args.push(...(value === undefined ? marked.splice(0, 2) : ['-c', `${name}=${literal(value)}`]));
  }
  return args;
}

/** The number of patches that name the parameter at their index, or -1 if an index is missing. */
function fitOf(before: readonly string[], patches: readonly JsonPatch[]): number {
  const args = [...before];
  let fit = 0;
  for (const { op, path, value } of patches.map((patch) => patch._toJson())) {
    const [, place] = ARGUMENT_PATH.exec(path)!;
    // Later patches count the user's own list.
    if (place === undefined) break;
    const index = place === '-' ? args.length : Number(place);
    if (index > args.length || (index === args.length && op !== 'add')) return -1;
    if (op === 'add') args.splice(index, 0, value);
    else if (op === 'remove') args.splice(index, 1);
    else if (nameOf(value) === nameOf(args[index])) fit++;
  }
  return fit;
}
