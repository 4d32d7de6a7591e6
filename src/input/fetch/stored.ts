/**
 * Fetched content in the cache: one entry under the digest of the content, and one that leads from the source to it.
 */
import { createHash } from 'crypto';
import { gunzipSync, gzipSync } from 'zlib';
import { type Content, isPinned, type Source } from './source';

/** Texts by key. An entry that is damaged counts as absent. */
export interface Store {
  readonly read: (key: string) => string | undefined;
  readonly write: (key: string, text: string) => void;
}

/** The time for which a range, a branch or a moving tag keeps its content. */
const FRESH_MS = 60 * 60 * 1000;

/** The number changes with the format of the entries. */
const sourceKey = (source: Source): string => `source 1 ${JSON.stringify(source)}`;

export function readStored(source: Source, store: Store): Content | undefined {
  const entry = store.read(sourceKey(source));
  if (entry === undefined) return undefined;
  const { content, digest, time } = JSON.parse(entry) as { content: string; digest?: string; time: number };
  const isFresh = isPinned(source) || Date.now() - time < FRESH_MS;
  if (!isFresh) return undefined;
  const packed = store.read(content);
  if (packed === undefined) return undefined;
  const files = JSON.parse(gunzipSync(Buffer.from(packed, 'base64')).toString()) as [string, string][];
  return {
    files: new Map(files.map(([name, bytes]) => [name, Buffer.from(bytes, 'latin1')])),
    ...(digest && { digest }),
  };
}

export function writeStored(source: Source, { files, digest }: Content, store: Store): void {
  const text = JSON.stringify([...files].map(([name, bytes]) => [name, Buffer.from(bytes).toString('latin1')]));
  const content = `sha256:${createHash('sha256').update(text).digest('hex')}`;
  store.write(content, gzipSync(text, { level: 1 }).toString('base64'));
  store.write(sourceKey(source), JSON.stringify({ content, digest, time: Date.now() }));
}
