/** Goal: the programs of the README and for a laptop, typed in a fresh clone, give their application a row on real nodes. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Yaml } from 'cdk8s';
import { substituted } from './flux';
import { applyAsItIs, DEFAULT_DENY, QUOTA, RANDOM_USER, withRandomUser } from './namespaces';
import { HELPERS } from '../../src/images/helpers';
import { Store, withTestStore } from '../continuous/store';
import { snippet, snippets } from '../docs/manual';
import { changed, shows } from '../docs/page';
import { postgresqlImage } from '../engines/postgresql/images';
import { Cluster } from '../nodes/cluster';
import { Image } from '../nodes/image';
import { ENV, freshClone, INSTALL_COMMANDS, newProject, typeIn } from '../package/readme-project';
import { run } from '../package/shell';
import { patroniImageOf } from '../../src/constructs/engines/postgresql/server/patroni-copy';
import { withRegistry } from '../../src/constructs/toolkit/images/default-image';

const PROGRAM = snippet('how-to/run-on-your-platform', 'import ');
const README_PROGRAM = snippet('README', 'import ');
const clone = freshClone();

/** It does not try again after an error of SQL, so it prints its row only if the migration came first. */
const APPLICATION = `if [ "$0" = migrate ]; then exec psql "$DATABASE_URL" -c "CREATE TABLE items AS SELECT 'a teapot' AS name"; fi
until pg_isready -q -d "$DATABASE_URL"; do sleep 1; done
psql "$DATABASE_URL" -Atc "SELECT 'user $(id -u) reads ' || name FROM items"
exec sleep infinity`;

function imageOf(name: string): Image {
  if (name !== 'shop:42') return postgresqlImage(name);
  return { ...postgresqlImage('postgres:17'), user: 1000, entrypoint: ['sh', '-c', APPLICATION], command: ['serve'] };
}

let cluster: Cluster;
let folder: string;

const type = (command: string) => typeIn(folder, command);
const apply = () => cluster.type(`cd ${folder} && ${snippet('README', 'kubectl apply')}`);
const leaveOneNode = () => cluster.kubectl(['cordon', '--selector=kubernetes.io/hostname!=node-1']);

/** Takes all CPU of that node but what kind with two CPUs has free, beside the 950m of its own pods. */
async function leaveTwoCpus(): Promise<void> {
  const cpus = Number(cluster.kubectl(['get', 'node', 'node-1', '--output=jsonpath={.status.allocatable.cpu}']));
  const resources = { requests: { cpu: `${(cpus - 2) * 1000 + 950}m` } };
  const containers = [{ name: 'idle', image: HELPERS.curl.image, command: ['sleep', '86400'], resources }];
  cluster.apply([{ kind: 'Pod', metadata: { name: 'others' }, spec: { containers } }]);
  await cluster.until('the other pods run', () => cluster.areReady('others'));
}

function synthesize(program: string): void {
  writeFileSync(join(folder, 'main.ts'), program);
  // Only the README's program has this chart.
  rmSync(join(folder, 'dist/platform.k8s.yaml'), { force: true });
  type(snippet('README', 'npm run synth'));
}

async function firstOutput(): Promise<string> {
  const output = () =>
    [...cluster.pods.values()]
      .find(({ name }) => name.startsWith('shop-api'))
      ?.log('main')
      .trim() ?? '';
  await cluster.until('the application prints', () => output() !== '');
  return output();
}

beforeEach(() => {
  cluster = new Cluster({ imageOf });

  cluster.load(
    'shop:42',
    HELPERS.curl.image,
    withRegistry('postgres:17-trixie'),
    withRegistry(HELPERS.curl.image),
    withRegistry(HELPERS.haproxy.image),
    patroniImageOf({ version: '17' }),
  );
});

afterEach(async () => {
  cluster.kubectl(['uncordon', '--selector=kubernetes.io/hostname']);
  await cluster.end();
});

describe.each(Object.entries(INSTALL_COMMANDS))('with %s', (_manager, install) => {
  beforeAll(() => {
    folder = newProject(clone, install);
  });

  test('it runs on one node with two CPUs', async () => {
    leaveOneNode();
    await leaveTwoCpus();
    synthesize(PROGRAM);
    await apply();
    expect(await firstOutput()).toBe('user 1000 reads a teapot');
  });

  test("the README's commands print what it shows", () => {
    writeFileSync(join(folder, 'main.ts'), README_PROGRAM);
    type(snippet('README', 'printf'));
    type(snippet('README', 'git init'));
    type(snippet('README', 'npm run synth'));
    for (const proof of snippets('README', 'console', 'npx cdk8s-stateful prove')) {
      expect(shows(proof.output, `${type(proof.text).trimEnd()}\n`)).toBe(true);
    }
    writeFileSync(join(folder, 'main.ts'), README_PROGRAM.replace(/.*topologySpreadConstraints.*\n/, ''));
    const [{ text, output }] = snippets('README', 'console', 'npx cdk8s-stateful plan');
    const { status, stdout, stderr } = run('bash', ['-c', text], folder, ENV);
    if (!shows(output, stdout)) expect(stdout + stderr).toBe(output);
    expect(status).toBe(1);
  });

  test('it runs on three under substitution, a random user, a quota and default-deny, and `prove` asks for those lines', async () => {
    const prove = () => run('npx', ['cdk8s-stateful', 'prove', 'dist'], folder, ENV);
    synthesize(PROGRAM);
    Yaml.save(join(folder, 'dist/namespace.yaml'), [QUOTA, DEFAULT_DENY]);
    expect(prove()).toMatchObject({ status: 1, stdout: expect.stringMatching(/defaultDeny:\s+true/) });
    synthesize(changed(PROGRAM, snippet('how-to/run-on-your-platform', '-const resources')));
    expect(prove()).toMatchObject({ status: 0 });
    rmSync(join(folder, 'dist/namespace.yaml'));

    cluster.enforcesPolicies = true;
    applyAsItIs(cluster, [QUOTA, DEFAULT_DENY]);
    applyAsItIs(
      cluster,
      withRandomUser(substituted(Yaml.load(join(folder, 'dist/shop.k8s.yaml')), { DOMAIN: 'example.com' })),
    );
    expect(await firstOutput()).toBe(`user ${RANDOM_USER} reads a teapot`);
    await cluster.settled('db');
    expect(new Set(['db-0', 'db-1', 'db-2'].map((name) => cluster.pod(name).spec.nodeName)).size).toBe(3);
  });
});

test("the README's program puts a server into each zone, and its application reaches them", async () => {
  cluster.load(HELPERS.rclone.image);
  new Store(cluster);
  // The image is only on the nodes, and cdk8s-plus would pull it.
  const local = "image: 'shop:42', imagePullPolicy: require('cdk8s-plus-28').ImagePullPolicy.IF_NOT_PRESENT";
  synthesize(`declare const require: any;\n${withTestStore(README_PROGRAM).replace("image: 'shop:42'", local)}`);
  await apply();
  await cluster.settled('db');
  const zoneOf = (pod: string): string =>
    JSON.parse(cluster.kubectl(['get', 'node', cluster.pod(pod).spec.nodeName!, '--output=json'])).metadata.labels[
      'topology.kubernetes.io/zone'
    ];
  expect(new Set(['db-0', 'db-1', 'db-2'].map(zoneOf)).size).toBe(3);
  const sql = ['sh', '-c', 'psql "$DATABASE_URL" -Atc "SELECT current_database()"'];
  const answer = await cluster.untilSucceeds('the application connects', () =>
    cluster.exec(cluster.podsNamed('shop-api')[0].name, 'main', sql, 15),
  );
  expect(answer.trim()).toBe('shop');
});

test('three servers on one node say why they wait, and open after the steps', async () => {
  const remedy = snippet('how-to/run-on-your-platform', 'kubectl delete pod');
  const describePod = (pod: string) =>
    cluster.type(snippet('how-to/run-on-your-platform', 'kubectl describe', { 'db-1': pod }));
  leaveOneNode();
  synthesize(PROGRAM.replace('replicas: 1', 'replicas: 3'));
  await apply();
  const pending = () => cluster.kubectl(['get', 'pod', '--field-selector=spec.nodeName=', '--output=name']);
  await cluster.until('two servers find no node', () => pending().match(/db-\d$/gm)?.length === 2);
  const [pod] = /db-\d$/m.exec(pending())!;
  await cluster.until(`${pod} has the event`, async () => (await describePod(pod)).includes('anti-affinity'));

  synthesize(
    PROGRAM.replace('replicas: 1', 'replicas: 3, antiAffinity: AntiAffinity.PREFERRED').replace(
      '{ Engine',
      '{ AntiAffinity, Engine',
    ),
  );
  await apply();
  await cluster.type(remedy);
  expect(await firstOutput()).toBe('user 1000 reads a teapot');
});
