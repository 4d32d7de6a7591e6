import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { Database } from './database';

const FAILED = resolve(__dirname, '../../.cache/disasters/failed');

/** Keeps the history and the logs of a disaster that went wrong, and returns their folder. */
export function keep(
  { target, cluster }: Database,
  disaster: string,
  calls: readonly object[],
  error: unknown,
): string {
  const folder = `${FAILED}/${target.name}-${disaster.replace(/\W+/g, '-')}`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/error.txt`, String(error));
  writeFileSync(`${folder}/history.json`, JSON.stringify(calls).replaceAll('},', '},\n'));
  for (const pod of cluster.pods.values()) {
    for (const name of pod.containerNames) writeFileSync(`${folder}/${pod.name}-${name}.log`, pod.log(name));
  }
  return folder;
}
