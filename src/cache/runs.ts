import { join } from 'path';
import { deflateRawSync, inflateRawSync } from 'zlib';
import { codeDigest, readEntry, sha256, writeEntry } from './entries';
import { keepWithin } from './keep-within';
import { TOOL_VERSION } from '../base/version';

/** The output of an earlier run. */
export interface CachedRun {
  readonly exitCode: number;
  readonly shapes: number;
  readonly hits: number;
  /** The text of each output. */
  readonly texts: readonly string[];
}

/** The outputs of whole runs. The key covers everything that they depend on, so an unchanged input needs no proof. */
export interface RunCache {
  readonly read: (key: string) => CachedRun | undefined;
  readonly write: (key: string, run: CachedRun) => void;
}

/** Increase it when the format of entries changes. */
const FORMAT = 1;
/** The folders of code that decide the output of a run. A test compares them with the imports. */
export const CODE = [
  'admission',
  'advice',
  'base',
  'cache',
  'cli',
  'cluster',
  'diagnose',
  'environment',
  'images',
  'input',
  'kubernetes',
  'manifest',
  'operators',
  'plan',
  'prove',
  'report',
  'subject',
  'verify',
];
/** Dependencies that decide it too: the YAML parser. */
const MODULES = ['js-yaml'];
const ENTRY = /^[0-9a-f]{64}(\.[0-9a-f-]{36}\.tmp)?$/;

/** Runs have a folder and limit of their own: every change of a manifest adds one, and outcomes are more valuable. */
export function openRuns(folder: string, maxBytes: number): RunCache {
  let code: string | undefined;
  const fileOf = (key: string): string => {
    code ??= codeDigest(CODE, MODULES);
    return join(folder, sha256(JSON.stringify([FORMAT, TOOL_VERSION, code, key])));
  };
  return {
    read: (key) => cachedRunIn(readEntry(fileOf(key))),
    write: (key, run) => {
      writeEntry(fileOf(key), deflateRawSync(JSON.stringify(run)).toString('base64'));
      keepWithin([folder], ENTRY, maxBytes);
    },
  };
}

function cachedRunIn(text: string | undefined): CachedRun | undefined {
  try {
    const run =
      text === undefined
        ? {}
        : (JSON.parse(inflateRawSync(Buffer.from(text, 'base64')).toString('utf8')) as Partial<CachedRun>);
    return run.texts === undefined ? undefined : (run as CachedRun);
  } catch {
    return undefined;
  }
}
