/** Reads the changes of StatefulSet manifests from the history of a git repository, for history.ts. */
import { execFileSync } from 'node:child_process';
import { BadInput } from './recordings';
import { parseBlobs } from '../src/input/git/commit';

interface HistoryChange {
  readonly commit: string;
  readonly path: string;
  readonly old: string;
  readonly new: string;
}

interface Edit {
  readonly commit: string;
  readonly path: string;
  readonly blobs: readonly [old: string, written: string];
}

const MOST = 2 ** 30;
/** Files read at once, which limits the memory for a large repository. */
const BATCH = 1000;

function git(repository: string, args: readonly string[], input = ''): Buffer {
  try {
    return execFileSync('git', ['-C', repository, ...args], {
      input,
      maxBuffer: MOST,
      stdio: ['pipe', 'pipe', 'ignore'],
    });
  } catch {
    throw new BadInput(`${repository}: git cannot read this repository`);
  }
}

/** Each pair of old and new content once, even if several commits make the same change. */
function editsIn(repository: string): Edit[] {
  const log = git(repository, [
    'log',
    '--no-merges',
    '--diff-filter=M',
    '--raw',
    '--no-abbrev',
    '--format=%H',
    '--',
    '*.yaml',
    '*.yml',
  ]);
  const edits = new Map<string, Edit>();
  let commit = '';
  for (const line of log.toString('utf8').split('\n')) {
    const [fields, path] = line.split('\t');
    if (path === undefined) {
      commit = line === '' ? commit : line;
    } else {
      const [, , old, written] = fields.split(' ');
      edits.set(`${old} ${written}`, { commit, path, blobs: [old, written] });
    }
  }
  return [...edits.values()];
}

/** A manifest with a StatefulSet, not a Helm template. */
const isApplied = (text: string): boolean => /^kind: StatefulSet/m.test(text) && !text.includes('{{');

function textsOf(repository: string, blobs: readonly string[]): Map<string, string> {
  const contents = parseBlobs(git(repository, ['cat-file', '--batch'], blobs.map((blob) => `${blob}\n`).join('')));
  const texts = [...contents].map(([blob, content]) => [blob, content.toString('utf8')] as const);
  return new Map(texts.filter(([, text]) => isApplied(text)));
}

export function* changesIn(repository: string): Generator<HistoryChange> {
  const edits = editsIn(repository);
  for (let first = 0; first < edits.length; first += BATCH) {
    const some = edits.slice(first, first + BATCH);
    const texts = textsOf(repository, [...new Set(some.flatMap(({ blobs }) => blobs))]);
    for (const {
      commit,
      path,
      blobs: [old, written],
    } of some) {
      const [before, after] = [texts.get(old), texts.get(written)];
      if (before !== undefined && after !== undefined) yield { commit, path, old: before, new: after };
    }
  }
}
