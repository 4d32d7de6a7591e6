/** Goal: what an application's databases have stored in a cluster, and in its snapshots, keeps its meaning. */
import { spawnSync } from 'child_process';
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { format } from 'pretty-format';
import { frozenObjects, frozenText } from './frozen';
import { guarantees, overview, scriptSerializer } from '../../src/jest';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const pathOf = (release: string, name: string): string => join(__dirname, release, 'application', name);
const releasedObjects = (release: string): any[] => frozenObjects(pathOf(release, 'manifests.yaml.gz'));
const find = (objects: any[], kind: string, name: string): any =>
  objects.find((object) => object.kind === kind && object.metadata.name.startsWith(name));

/** Runs the program of a release with the present code. */
function presentObjects(release: string): any[] {
  const exported = { objects: [] };
  const load = (name: string): unknown => jest.requireActual(name === 'cdk8s-stateful' ? '../../src' : name);
  new Function('require', 'exports', readFileSync(pathOf(release, 'program.js.txt'), 'utf8'))(load, exported);
  return exported.objects;
}

describe.each(['1.2.0', '1.3.0', '1.4.0', '1.5.0', '1.6.0'])('release %s', (release) => {
  const stored = (name: string): string => frozenText(pathOf(release, `${name}.gz`));
  const released = releasedObjects(release);
  const present = presentObjects(release);

  test('scriptSerializer prints the released manifests as it did', () => {
    expect(format(released, { plugins: [scriptSerializer] })).toBe(stored('objects.snap.txt'));
    expect(format(stored('manifests.yaml'), { plugins: [scriptSerializer] })).toBe(stored('yaml.snap.txt'));
  });

  test.each<[string, (objects: any[]) => unknown]>([
    [
      'the names and keys of generated Secrets',
      (objects) => find(objects, 'ConfigMap', 'orders-accounts').data.sources,
    ],
    [
      'the keys that the application reads',
      (objects) => find(objects, 'Deployment', 'api').spec.template.spec.containers[0].env,
    ],
    ['the marks of migrations', (objects) => find(objects, 'Job', 'orders-shop').metadata.annotations],
  ])('%s stay', (_, read) => {
    expect(read(released)).toBeDefined();
    expect(read(present)).toEqual(read(released));
  });
});

test.each(['1.3.0', '1.4.0', '1.5.0', '1.6.0'])('`overview` prints the manifests of %s as it did', (release) => {
  expect(overview(releasedObjects(release))).toBe(readFileSync(pathOf(release, 'overview.txt'), 'utf8'));
});

describe.each(['1.5.0', '1.6.0'])('release %s', (release) => {
  const released = releasedObjects(release);
  const present = presentObjects(release);

  test('the complete `overview` reads its annotation of properties', () => {
    expect(overview(released, { complete: true })).toBe(frozenText(pathOf(release, 'overview-complete.txt.gz')));
  });

  test('SQL files keep the names and checksums under which its databases have recorded them', () => {
    const indexOf = (objects: any[]): string => objects.find(({ data }) => data?.['.index']).data['.index'];
    expect(indexOf(present)).toBe(indexOf(released));
  });
});

describe('the snapshot of `guarantees`', () => {
  const stored = (release: string): string => readFileSync(pathOf(release, 'guarantees.txt'), 'utf8');

  test('of 1.5.0 still matches, but for the tick that was false', () => {
    const corrected = /(?:, except with| or) a broken image at the first install$/gm;
    const present = String(guarantees(presentObjects('1.5.0')));
    expect(present.match(corrected)).toHaveLength(2);
    expect(present.replace(corrected, '')).toBe(stored('1.5.0'));
  });

  test('of 1.6.0 still matches, but for the exceptions and the race that "at least 2 ready" had left out', () => {
    const corrected = stored('1.6.0')
      .replace('a scale-down below 2 pods', 'a scale-down to 2 pods or fewer, which leaves no spare pod')
      .replace(
        /^ {2}✓ stated {4}at least 2 ready.*/m,
        '$& or a preemption by pods of higher priority or an eviction in the very moment of a deletion\n' +
          '  ! stated    a drain during an update can stop one pod too many, in the moment when a pod becomes ready',
      );
    expect(String(guarantees(presentObjects('1.6.0')))).toBe(corrected);
  });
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
