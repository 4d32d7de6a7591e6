/** JSON patches apply before the edits of phases.ts, so one that was written from the manifest can miss its target. */
import { ApiObject } from 'cdk8s';
import { patchesOf, withFirstPatches } from './overrides';
import { refuse, warn } from '../validation/refuse';

/** @throws an error that names the construct and the patch, if `render` fails for a patch */
export function renderWithPatches(object: ApiObject, render: () => object): object {
  try {
    return render();
  } catch (error) {
    const patches = patchesOf(object);
    const failsWith = (count: number): boolean => throws(() => withFirstPatches(object, count, render));
    const patch = patches.length === 0 || failsWith(0) ? undefined : patches.find((_, index) => failsWith(index + 1));
    if (patch === undefined || patch._toJson().op === 'test') throw error;
    const { op, path } = patch._toJson();
    return refuse(
      object,
      `the JSON patch '${op} ${path}' does not apply`,
      `the ${object.kind} lacks that path until the library completes it, which it does after the patches`,
      "Add the parent first, and count only what is there by then: a migration's own container is initContainers/0",
    );
  }
}

function throws(action: () => unknown): boolean {
  try {
    action();
    return false;
  } catch {
    return true;
  }
}

/** The library's own labels and annotations select pods and start rollouts. */
const REMOVABLE = /\/metadata\/(?:annotations|labels)\/(?!cdk8s-stateful~1)[^/]+$/;

/** RFC 6901 */
const keysOf = (pointer: string): string[] =>
  pointer
    .split('/')
    .slice(1)
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));

/**
 * Returns a function to call after each edit. It removes a label or annotation again that a patch has removed. For
 * another field it warns.
 *
 * @param json the object after its patches
 */
export function watchRemovals(object: ApiObject, json: object, removed: readonly string[]): () => void {
  const checks = removed.flatMap((path) => {
    const keys = keysOf(path);
    const field = keys.pop()!;
    const findParent = (): any => keys.reduce((parent: any, key) => parent?.[key], json);
    const parent = findParent();
    if (Array.isArray(parent) || parent?.[field] !== undefined) return [];
    if (REMOVABLE.test(path)) return () => delete findParent()?.[field];
    return () => {
      // Edits replace the metadata, and move containers.
      if ((keys.includes('metadata') ? findParent() : parent)?.[field] === undefined) return;
      const why = 'the library sets that field after the patches';
      warn(object, `the JSON patch 'remove ${path}' has no effect`, why, 'Leave it out, or give the field a value');
    };
  });
  return () => checks.forEach((check) => check());
}
