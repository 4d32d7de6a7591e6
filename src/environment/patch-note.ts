import { versionIn } from '../kubernetes/version';

/**
 * The first patch release of each minor version with the modelled controller. Earlier ones delete and recreate a failed
 * pod in one sync, and have an older logic for the owner references of claims (diffs of pkg/controller/statefulset
 * between the patch releases).
 */
const MODELLED_FROM: ReadonlyMap<number, number> = new Map([
  [28, 13],
  [29, 8],
  [30, 4],
]);

/** A note on a patch release that differs slightly from the modelled one. */
export function patchNote(version: string): string | undefined {
  const { minor, patch } = versionIn(version)!;
  const from = MODELLED_FROM.get(minor);
  if (from === undefined || patch >= from) return undefined;
  return (
    `the controller of Kubernetes ${version} replaces failed pods and sets the` +
    ` owners of PVCs slightly differently; the report is about 1.${minor}.${from}`
  );
}
