/** Goal: the limits of synthesis are the limits of kubectl, the API server, etcd and Linux. */
import { spawnSync } from 'child_process';
import { Bench } from './bench';
import { appliedAnnotationBytes, MAX_SIZE } from '../../src/manifest/object-size';
import { ON_SERVER, withApplications, withFile } from '../constructs/large-programs';
import { asText, run } from '../own-databases/program';

let bench: Bench;
beforeAll(async () => {
  bench = await Bench.start();
  await bench.type('kubectl create namespace shop');
});
afterAll(() => bench.end());

const apply = (objects: readonly object[], options = ''): Promise<string> =>
  bench.type(`kubectl apply ${options} -f -`, asText(objects));
const configMap = (name: string, text: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'shop' },
  data: { a: text },
});

test('kubectl apply takes an object up to the byte that we compute', async () => {
  const start = '<&> ä \u2028 "\n';
  const room = MAX_SIZE.annotations - appliedAnnotationBytes(configMap('a', start));
  await apply([configMap('a', start + 'x'.repeat(room))]);
  await expect(apply([configMap('b', start + 'x'.repeat(room + 1))])).rejects.toThrow('metadata.annotations: Too long');
});

test('a server-side apply takes the values of a ConfigMap up to their limit', async () => {
  await apply([configMap('c', 'x'.repeat(MAX_SIZE.data))], '--server-side');
  await expect(apply([configMap('d', 'x'.repeat(MAX_SIZE.data + 1))], '--server-side')).rejects.toThrow('Too long');
  await apply(run(`${withFile(MAX_SIZE.data)} files.${ON_SERVER}`).objects, '--server-side');
});

test('etcd takes an object just below its limit', async () => {
  const template = (name: string, bytes: number) => ({
    apiVersion: 'v1',
    kind: 'PodTemplate',
    metadata: { name, namespace: 'shop' },
    template: { spec: { containers: [{ name: 'a', image: 'a', args: ['x'.repeat(bytes)] }] } },
  });
  await apply([template('a', MAX_SIZE.request - 2048)], '--server-side');
  await expect(apply([template('b', MAX_SIZE.request)], '--server-side')).rejects.toThrow('request is too large');
});

test('the merged policies of many applications are applied', async () => {
  const policies = run(withApplications(200)).objects.filter(({ kind }) => kind === 'NetworkPolicy');
  expect(await apply(policies)).toMatch(/db created[^]*db-pooler created/);
});

test('Linux starts a program with an argument or a variable up to the limit', () => {
  const errorWith = (bytes: number) => [
    spawnSync('/bin/true', ['x'.repeat(bytes)]).error?.message,
    spawnSync('/bin/true', { env: { A: 'x'.repeat(bytes - 'A='.length) } }).error?.message,
  ];
  expect(errorWith(MAX_SIZE.argument)).toEqual([undefined, undefined]);
  expect(errorWith(MAX_SIZE.argument + 1)).toEqual(Array(2).fill(expect.stringContaining('E2BIG')));
});
