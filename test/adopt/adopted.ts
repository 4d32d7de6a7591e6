import * as cdk8s from 'cdk8s';
import { loadAll } from 'js-yaml';
import * as constructs from '../../src';
import { adopt, Adopted, AdoptOptions } from '../../src/adopt';
import { Fate } from '../../src/adopt/release/ledger';
import * as kplus from '../../src/constructs/kplus';
import type { WrittenObject } from '../../src/manifest/objects';
import { readManifests } from '../../src/manifest/read';

const objectsIn = (bytes: Uint8Array): WrittenObject[] =>
  Object.values<readonly WrittenObject[]>(readManifests([{ path: 'release.yaml', bytes }]).manifests as any).flat();

export function adopted(objects: readonly any[], options?: AdoptOptions): Adopted {
  const bytes = new TextEncoder().encode(objects.map((each) => JSON.stringify(each)).join('\n---\n'));
  return adopt(objectsIn(bytes), { ...cdk8s, ...constructs, kplus }, options);
}

/** The new objects. */
export const manifestOf = ({ adoption, files }: Adopted): any[] => loadAll(files[adoption.manifest]);

export const find = (objects: readonly any[], kind: string, name?: string): any =>
  objects.find((each) => each.kind === kind && (name === undefined || each.metadata.name === name));

export const setIn = (objects: readonly any[]): any => find(objects, 'StatefulSet');
export const podIn = (objects: readonly any[]): any => setIn(objects).spec.template.spec;

/** The first container of a StatefulSet or Deployment. */
export const serverOf = (objects: readonly any[], name?: string): any =>
  (find(objects, 'StatefulSet', name) ?? find(objects, 'Deployment', name)).spec.template.spec.containers[0];

export const fieldsOf = ({ adoption }: Adopted, wanted: Fate): string[] =>
  adoption.account.filter(({ fate }) => fate === wanted).map(({ field }) => field);
