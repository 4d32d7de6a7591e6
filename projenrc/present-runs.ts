/** Tells the runs of the manifests that the library writes now from those of earlier manifests. */
import { existsSync } from 'fs';
import { join } from 'path';
import { ROOT } from './files';
import { groupedBy } from '../src/manifest/grouped';
import { digestOf } from '../test/disasters/manifests';
import type { Target } from '../test/disasters/target';
import { ENGINES } from '../test/engines';
import { engineDigest } from '../test/engines/shared/digest';
import type { Run } from '../test/nodes/record';

/** The servers that the disasters run. */
export const TARGETS: readonly Target[] = ENGINES.map(({ name }) => join(ROOT, 'test/engines', name, 'target.ts'))
  .filter(existsSync)
  .flatMap((file) => Object.values<Target>(module.require(file)))
  .filter(({ server }) => server !== undefined);

function presentDigest({ table, server }: Run): string | undefined {
  if (table !== 'disasters') return engineDigest(server);
  const target = TARGETS.find((candidate) => candidate.server === server);
  return target && digestOf(target);
}

export function presentRuns(runs: readonly Run[]): Run[] {
  const identified = runs.filter(({ manifests }) => manifests !== undefined);
  const groups = groupedBy(identified, ({ table, server }) => `${table} ${server}`);
  return [...groups.values()].flatMap((group) => {
    const digest = presentDigest(group[0]);
    return group.filter(({ manifests }) => manifests === digest);
  });
}
