/**
 * Edits an object each time that it is rendered, after its JSON patches. A JSON patch cannot do this: it cannot look
 * at the containers that are added later, and generated classes drop the patched fields that they do not know.
 * The rendered form is also the only one that all releases of cdk8s-plus, ApiObjects and included files share.
 */
import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { overrideToJson, patchesOf } from './overrides';
import { renderWithPatches, watchRemovals } from './patches';
import { editAndResolve } from './resolvers';
import { requireSize } from './size-limits';

/** The phases in their order. Within one, edits run in the order in which they were added. */
const PHASES = [
  'expand', // Restores the user's `$(NAME)` in settings. It reads the variables as the patches have left them.
  'complete', // Adds to the library's own objects: sidecars, resources, nodes, labels, and the gate of a migration.
  'seal', // Mounts the scripts of commands as files, and then ends the name of a Job with the checksum of its pod.
  'connect', // Gives access: variables, CAs, tokens and rules of NetworkPolicies, also in users' workloads.
  'finish', // Names the Job of a migration, whose checksum covers its connections, and writes that name into its pod.
] as const;
export type Phase = (typeof PHASES)[number];

interface Rendering {
  /** Renders the object with its JSON patches. */
  readonly patched: () => any;
  readonly edits: { readonly phase: Phase; readonly edit: (json: any) => void }[];
  readonly observers: ((json: any) => void)[];
}

const RENDERINGS = new WeakMap<ApiObject, Rendering>();

/** @param edit changes the rendered object in place */
export function editRendered(object: ApiObject, phase: Phase, edit: (json: any) => void): void {
  const { edits } = renderingOf(object);
  edits.push({ phase, edit });
  edits.sort((a, b) => PHASES.indexOf(a.phase) - PHASES.indexOf(b.phase));
}

/** Shows the finished object to `observe`, which recognizes it by identity among the objects of its chart. */
export function observeRendered(object: ApiObject, observe: (json: any) => void): void {
  renderingOf(object).observers.push(observe);
}

const LIMITED = new WeakSet<ApiObject>();

/** Each object in this scope gets the limits that `render` gives an object with edits. */
export function limitSizes(scope: IConstruct): void {
  const validate = (): string[] => {
    scope.node.findAll().filter(ApiObject.isApiObject).forEach(limitSize);
    return [];
  };
  scope.node.addValidation({ validate });
}

function limitSize(object: ApiObject): void {
  if (RENDERINGS.has(object) || LIMITED.has(object)) return;
  LIMITED.add(object);
  const toJson = overrideToJson(object, () => {
    const json = toJson();
    requireSize(object, json);
    return json;
  });
}

/** The object as its author wrote it. Edits may call this for any object, without a cycle. */
export const renderedWithoutEdits = (object: ApiObject): any => RENDERINGS.get(object)?.patched() ?? object.toJson();

function renderingOf(object: ApiObject): Rendering {
  if (!RENDERINGS.has(object)) {
    const toJson = overrideToJson(object, () => render(object));
    RENDERINGS.set(object, {
      patched: () => renderWithPatches(object, toJson),
      edits: [],
      observers: [],
    });
    if (object.kind === 'Job') object.node.addValidation({ validate: () => tryPatches(object) });
  }
  return RENDERINGS.get(object)!;
}

/** Other objects render a Job to learn its name, and cdk8s would report the error of its patch as theirs. */
function tryPatches(job: ApiObject): string[] {
  if (patchesOf(job).length > 0) renderedWithoutEdits(job);
  return [];
}

function render(object: ApiObject): object {
  const { patched, edits, observers } = renderingOf(object);
  // A copy, because the result may share values with the object's patches.
  const json = JSON.parse(JSON.stringify(patched()));
  const operations = patchesOf(object).map((patch) => patch._toJson());
  const removed = operations.filter(({ op }) => op === 'remove').map(({ path }) => path);
  const checkRemovals = watchRemovals(object, json, removed);
  for (const { edit } of edits) {
    editAndResolve(object, json, edit);
    checkRemovals();
  }
  // Fields that an edit has set to undefined are left out.
  const result = JSON.parse(JSON.stringify(json));
  requireSize(object, result);
  for (const observe of observers) observe(result);
  return result;
}
