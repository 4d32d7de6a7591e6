import { execFileSync } from 'node:child_process';
import { dump, loadAll } from 'js-yaml';

/** The objects after `postBuild` of a Kustomization. `flux envsubst` calls the same library as the controller. */
export function substituted(objects: readonly any[], variables: { readonly [name: string]: string }): any[] {
  const input = objects.map((object) => dump(object, { lineWidth: -1, noRefs: true })).join('---\n');
  const env = { PATH: process.env.PATH, ...variables };
  return loadAll(
    execFileSync('flux', ['envsubst', '--strict'], { input, env, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 26 }),
  );
}
