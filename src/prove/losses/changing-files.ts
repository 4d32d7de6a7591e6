import type { Manifests } from '../../manifest/objects';
import { isWithin, plainPath } from '../../manifest/volume-backups';
import type { Pods } from '../../subject/pods';
import type { Sidecar } from '../../subject/volume-backups';
import { storesOf } from '../rules/data-fate';

/** Programs that only copy files, which is no snapshot of a running server. */
const COPIES = /^(?:\S*\/)?(?:cp|rsync|tar|cat)$/;

/** The reason why a copy may not open, if a known server is changing its files. */
export function whyChanging({ immutablePaths, runner }: Sidecar, pods: Pods, manifests: Manifests): string | undefined {
  for (const { engine, folders } of storesOf(pods, manifests).filter((store) => store.engine.keepsData)) {
    const overlaps = (path: string): boolean =>
      folders.length === 0 ||
      folders.some((folder) => isWithin(plainPath(folder.path), path) || isWithin(path, plainPath(folder.path)));
    const path = immutablePaths.find(overlaps);
    if (path !== undefined) return `${engine.name} can change its files in ${path}, so a copy of them may not open`;
    const [program = ''] = runner?.args ?? [];
    if (COPIES.test(program))
      return `${program} copies the files that ${engine.name} is changing, so they may not open`;
  }
  return undefined;
}
