import { filesOf } from './files';
import { NO_FETCH } from '../../../src/input/fetch';
import type { Job } from '../../../src/input/render/render';
import type { Chosen } from '../../../src/input/units/chosen';
import { type ReadUnits, readUnits } from '../../../src/input/units/read-units';
import type { RepositoryAccess } from '../../../src/input/units/reader';

type Files = Parameters<typeof filesOf>[0];

export interface Around extends Partial<RepositoryAccess> {
  /** The output of kustomize or helm for each folder. */
  readonly outputs?: Files;
  /** Files outside of the folder that the user named. */
  readonly outside?: Files;
  readonly chosen?: readonly Chosen[];
}

/** The runs of kustomize and helm in this test. */
export const rendered: Job[] = [];
/** The files that each got. */
export const copies: Files[] = [];
beforeEach(() => {
  rendered.length = copies.length = 0;
});

export function read(files: Files, { outputs = {}, outside = {}, chosen, ...around }: Around = {}): ReadUnits {
  return readUnits(
    filesOf(files),
    {
      named: ['.'],
      repository: '.',
      bytesAt: (path) => (path in outside ? Buffer.from(outside[path]) : undefined),
      exists: (path) =>
        path === '.' ||
        Object.keys({ ...files, ...outside }).some((each) => each === path || each.startsWith(`${path}/`)),
      filesBelow: (folder) => Object.keys(files).filter((path) => folder === '.' || path.startsWith(`${folder}/`)),
      fetch: NO_FETCH,
      render: (job) => {
        rendered.push(job);
        copies.push(
          Object.fromEntries([...job.copy].map(([path, content]) => [path, Buffer.from(content).toString()])),
        );
        const output = outputs[job.folder];
        return output === undefined ? { reason: 'it is broken' } : { output: Buffer.from(output) };
      },
      ...around,
    },
    chosen,
  );
}

/** The names of the sets of each unit. */
export const setsIn = ({ units }: ReadUnits) =>
  Object.fromEntries(
    units.map(({ unit = '(all)', manifests }) => [unit, manifests.statefulSets.map(({ name }) => name)]),
  );
