/** Goal: what an application's databases have stored in a cluster keeps its meaning. */
import { spawnSync } from 'child_process';
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { frozenObjects } from './frozen';
import { guarantees, overview } from '../../src/jest';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const pathOf = (release: string, name: string): string => join(__dirname, release, 'application', name);
const releasedObjects = (release: string): any[] => frozenObjects(pathOf(release, 'manifests.yaml.gz'));
const find = (objects: any[], kind: string, name: string): any =>
  objects.find((object) => object.kind === kind && object.metadata.name.startsWith(name));

/** The program of a release, after the steps of docs/how-to/update-the-library.md. */
const updatedProgram = (release: string): string =>
  readFileSync(pathOf(release, 'program.js.txt'), 'utf8')
    .replace(/defaults: Defaults\.V1_[34], /, '')
    .replace(
      /backup: \{ schedule: Cron\.daily\(\), claim: (.*) \},/,
      "backups: require('cdk8s-stateful').Backups.toClaim($1),",
    )
    .replace('guards: { ', '$&installedPolicies: true, ');

/** Runs that program with the present code. */
function presentObjects(release: string): any[] {
  const exported = { objects: [] };
  const load = (name: string): unknown => jest.requireActual(name === 'cdk8s-stateful' ? '../../src' : name);
  new Function('require', 'exports', updatedProgram(release))(load, exported);
  return exported.objects;
}

describe.each(['1.2.0', '1.3.0', '1.4.0', '1.5.0', '1.6.0', '1.7.0'])('release %s', (release) => {
  const released = releasedObjects(release);
  const present = presentObjects(release);

  test.each<[string, (objects: any[]) => unknown]>([
    [
      'the names and keys of generated Secrets',
      (objects) => find(objects, 'ConfigMap', 'orders-accounts').data.sources.split('\n').sort(),
    ],
    [
      'the keys that the application reads',
      (objects) =>
        find(objects, 'Deployment', 'api').spec.template.spec.containers[0].env.filter((each: any) => each.valueFrom),
    ],
    ['the marks of migrations', (objects) => find(objects, 'Job', 'orders-shop').metadata.annotations],
  ])('%s stay', (_, read) => {
    expect(read(released)).toBeDefined();
    expect(read(present)).toEqual(read(released));
  });
});

describe.each(['1.5.0', '1.6.0', '1.7.0'])('release %s', (release) => {
  const released = releasedObjects(release);

  test('its annotation of properties is read', () => {
    expect(overview(released)).toMatch(/^ {2}engine: postgresql\n {2}version: 17$/m);
  });

  test('SQL files keep the names and checksums under which its databases have recorded them', () => {
    const indexOf = (objects: any[]): string => objects.find(({ data }) => data?.['.index']).data['.index'];
    expect(indexOf(presentObjects(release))).toBe(indexOf(released));
  });
});

test('the PVCs that have grown under 1.7.0 keep their names and sizes', () => {
  const claimsOf = (objects: any[]): any[] => objects.filter(({ kind }) => kind === 'PersistentVolumeClaim');
  expect(claimsOf(releasedObjects('1.7.0'))).toHaveLength(3);
  expect(claimsOf(presentObjects('1.7.0'))).toEqual(claimsOf(releasedObjects('1.7.0')));
});

test('the statements of 1.7.0 about outages are read', () => {
  const stated = String(guarantees(releasedObjects('1.7.0')));
  expect(stated).toContain('survives the loss of a zone');
  expect(stated).toContain('loses at most 5 minutes after the loss of the cluster');
});

describe('the record that 1.3.0 wrote of a database', () => {
  const { metadata, data } = JSON.parse(readFileSync(pathOf('1.3.0', 'record.json'), 'utf8'));
  const present = presentObjects('1.3.0');

  test('keeps its owner, without which it would be garbage-collected', () => {
    const [{ kind, name }] = metadata.ownerReferences;
    expect(find(present, kind, name).metadata.name).toBe(name);
  });

  test('stops a present server from bootstrapping an empty database', () => {
    const { containers, volumes } = find(present, 'StatefulSet', 'orders').spec.template.spec;
    const variable = containers[0].env.find((each: any) => each.valueFrom?.configMapKeyRef?.name === metadata.name);
    const volume = volumes.find((each: any) => each.projected?.sources[0].configMap?.name === metadata.name);
    const { mountPath } = containers[0].volumeMounts.find((each: any) => each.name === volume.name);
    for (const [key, value] of Object.entries<string>(data)) writeFileSync(join(folder(), key), value);

    const guard = readFileSync(join(__dirname, '../../src/constructs/toolkit/bootstrap/may-found.sh'), 'utf8');
    const script = `refuse() { echo "$1 $server_labels"; }\n${guard.replaceAll(mountPath, folder())}\nmay_found`;
    const env = { PATH: process.env.PATH, [variable.name]: data[variable.valueFrom.configMapKeyRef.key] };
    expect(spawnSync('sh', ['-c', script], { env, encoding: 'utf8' })).toMatchObject({
      status: 1,
      stdout: 'data-lost app.kubernetes.io/name=postgresql,app.kubernetes.io/instance=orders\n',
    });
  });
});
