/**
 * Keeps JSON patches of `env` working, although containers have got variables after release 1.3.0. A patch for that
 * release does not count them in an index, and may add one of the same name.
 */
import { ApiObject, JsonPatch } from 'cdk8s';
import { applyByEitherIndex } from './variable-indexes';
import { isOn } from '../../defaults/features';
import * as kplus from '../kplus';
import { Defaults } from '../model/options/defaults';
import { editRendered, overridePatching } from '../render/phases';
import { containersOf, containersOfConstruct, requirePod, Variable } from '../render/workloads';
import { isAddedLater } from '../workload/container-parts';

/** Without a patch of a variable, it changes nothing. */
export function keepVariablePatches(pod: kplus.AbstractPod, props: { readonly defaults?: Defaults }): void {
  const object = ApiObject.of(pod);
  /** By the names of their containers, as they are before the patches. */
  const later = new Map<string, Variable[]>();
  const listsIn = (json: object) =>
    containersOf(requirePod(object, json)).map(({ name, env = [] }) => ({ name, env, later: later.get(name) ?? [] }));

  const apply = (json: object, patches: readonly JsonPatch[]): object => {
    if (patches.length === 0) return json;
    for (const { name, env } of listsIn(json)) {
      const own = containersOfConstruct(pod).find((container) => container.name === name);
      later.set(name, structuredClone(env.filter((variable) => isAddedLater(own?.env.variables[variable.name]))));
    }
    const patched = isOn(props, 'presentVariableIndexes') ? undefined : applyByEitherIndex(pod, json, patches, listsIn);
    try {
      return patched ?? JsonPatch.apply(json, ...patches);
    } catch (error) {
      throw new Error(`${object.node.path}: a JSON patch does not apply: ${error}`, { cause: error });
    }
  };
  overridePatching(object, apply, (patch) => patch._toJson().path.includes('/env/'));
  editRendered(object, 'repair', (json) => {
    if (later.size > 0) for (const list of listsIn(json)) removeRepeated(list.env, list.later);
  });
}

/** Server-side apply refuses a name that stands twice. */
function removeRepeated(env: Variable[], own: readonly Variable[]): void {
  for (const variable of own) {
    const namesakes = env.filter(({ name }) => name === variable.name);
    // Of two equal ones the first stays, because variables between them may refer to it.
    const needless = namesakes.filter((each) => JSON.stringify(each) === JSON.stringify(variable)).at(-1);
    if (needless && namesakes.length > 1) env.splice(env.indexOf(needless), 1);
  }
}
