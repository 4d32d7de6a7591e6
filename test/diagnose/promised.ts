/** Running StatefulSets with promises, as the suites that type their repairs have recorded them with REWRITE=1. */
import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { gunzipSync, gzipSync } from 'zlib';
import type { Diagnosis } from '../../src/diagnose';

const FOLDER = join(__dirname, 'promised');

export const promisedObjects = (name: string): any[] =>
  JSON.parse(gunzipSync(readFileSync(join(FOLDER, `${name}.json.gz`))).toString());

/** Long fields, and those that describe this machine. */
const LEFT_OUT = /^(images|imageID|hostPath|local|csi|ca\.crt|.*last-applied-configuration)$/;

/** Keeps the objects of one namespace. Of each script, it keeps the first line, by which the checker knows it. */
export function keepObjects(name: string, namespace: string, objects: readonly any[]): void {
  if (!process.env.REWRITE) return;
  const own = objects.filter(({ spec }) => (spec?.claimRef?.namespace ?? namespace) === namespace);
  const text = JSON.stringify(own, (key, value) => {
    if (LEFT_OUT.test(key)) return undefined;
    return /\.(sh|py|sql)$/.test(key) ? value.split('\n')[0] : value;
  });
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(join(FOLDER, `${name}.json.gz`), gzipSync(text));
}

/** The verdict of each promise of the first StatefulSet, by its words. */
export const verdictsOf = ({ sets: [{ promises = [] }] }: Diagnosis): { [promise: string]: string } =>
  Object.fromEntries(promises.map(({ promise, verdict }) => [promise, verdict]));

/** All commands about the first StatefulSet, in the order of the report. */
export const commandsOf = ({ sets: [{ steps, promises = [] }] }: Diagnosis): string[] =>
  [...steps, ...promises.flatMap((promise) => promise.steps)].flatMap(({ command }) => command ?? []);
