/**
 * Goal: the sidecar of `maxStorage` hides no finding, and brings none. It prepares no volume, probes no server, and its
 * script says nothing about the server. Each manifest is judged with and without it.
 */
import { existsSync, readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { parseAllDocuments } from 'yaml';
import { find, LIMIT, workload } from './program';
import { affectedBy } from '../../src/plan/report';
import { prove } from '../../src/prove';
import { STATIC_RULES } from '../../src/prove/rules';
import { blocksOf, manifestsOf } from '../docs/page';
import { completePage } from '../docs/rule-page';
import { textOf } from '../guards/program';
import { planOf, read } from '../plan/manifests';

/** These judge the sidecar as a container of its own. The longest name depends on the hash of the whole template. */
const ABOUT_SIDECAR = ['growth', 'quota', 'limit-range', 'volume-mode', 'image-mirror', 'name-length'].map(
  (name) => `hygiene/${name}`,
);
const RULES = STATIC_RULES.map(({ id }) => id).filter((id) => !ABOUT_SIDECAR.includes(id));

const REAL = workload(LIMIT);
const objectsIn = (text: string): any[] => parseAllDocuments(text).flatMap((each) => each.toJS() ?? []);
const isSetWithClaim = (object: any): boolean =>
  object.kind === 'StatefulSet' && object.spec?.volumeClaimTemplates?.[0]?.metadata?.name !== undefined;

/** Gives each StatefulSet the sidecar and the ConfigMap that the construct writes, for its first claim template. */
function withSidecar(objects: readonly any[]): any[] {
  return structuredClone(objects).flatMap((object) => {
    if (!isSetWithClaim(object)) return object;
    const { name } = object.spec.volumeClaimTemplates[0].metadata;
    const limits = { name: `${object.metadata.name}-growth`, namespace: object.metadata.namespace };
    const { initContainers, volumes } = structuredClone(find(REAL, 'StatefulSet').spec.template.spec);
    Object.assign(initContainers[0].volumeMounts[0], { name, mountPath: `/volumes/${name}` });
    const own = volumes.filter((volume: any) => volume.name.startsWith('growth-'));
    own.find(({ configMap }: any) => configMap).configMap.name = limits.name;
    const pod = object.spec.template.spec;
    pod.initContainers = [...initContainers, ...(pod.initContainers ?? [])];
    pod.volumes = [...(pod.volumes ?? []), ...own];
    const data = { [`${name}.storage`]: '1Mi', [`${name}.maxStorage`]: '100Ti' };
    return [object, { apiVersion: 'v1', kind: 'ConfigMap', metadata: limits, data }];
  });
}

function findingsOf(objects: readonly any[]): string[] {
  const { sets } = prove({ ...read(textOf(objects)), files: 1 }, { guarantees: RULES });
  return sets
    .flatMap(({ cells, diagnostics }) => [...diagnostics, ...cells.flatMap(({ diagnostic }) => diagnostic ?? [])])
    .map(({ rule, severity }) => `${rule} ${severity}`);
}

const PAGES = RULES.flatMap((id) => {
  const page = completePage(id);
  if (!blocksOf(page).some(({ name }) => name === 'broken')) return [];
  const objects = objectsIn(manifestsOf(page).get('broken')!);
  return objects.some(isSetWithClaim) ? [{ id, objects }] : [];
});

test.each(PAGES)('the page of $id', ({ objects }) =>
  expect(findingsOf(withSidecar(objects))).toEqual(findingsOf(objects)),
);

test('a StatefulWorkload without fsGroup and without a probe keeps both warnings', () =>
  expect(findingsOf(REAL)).toEqual(
    expect.arrayContaining(['hygiene/new-volume warning', 'hygiene/readiness-probe warning']),
  ));

const CASES = join(__dirname, '../plan/testdata');
const MERGES = readdirSync(CASES).flatMap((name) => {
  const files = ['old.yaml', 'new.yaml'].map((file) => join(CASES, name, file));
  if (!files.every((file) => existsSync(file))) return [];
  const [old, next] = files.map((file) => objectsIn(readFileSync(file, 'utf8')));
  const claims = (objects: any[]): string =>
    objects.filter(isSetWithClaim).map(({ spec }) => spec.volumeClaimTemplates[0].metadata.name)[0];
  return claims(old) !== undefined && claims(old) === claims(next) ? [{ name, old, next }] : [];
});

/** The rules of `plan` that fail or warn. The helper writes no Role, so `prove` has a finding for a new StatefulSet. */
const objectionsTo = (old: readonly any[], next: readonly any[]): string[] =>
  affectedBy(planOf(textOf(old), textOf(next)))
    .flatMap(({ consequences }) => consequences)
    .filter(({ fails, headline, rule }) => fails || (headline === 'WARNING' && rule !== 'finding'))
    .map(({ rule, headline }) => `${rule} ${headline}`);

test.each(MERGES)('the merge $name', ({ old, next }) =>
  expect(objectionsTo(withSidecar(old), withSidecar(next))).toEqual(objectionsTo(old, next)),
);
