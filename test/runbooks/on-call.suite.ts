/**
 * Goal: the commands of the page for the person on call show each cause, and repair it. The tests go on with one
 * database, and print the seconds that the page quotes.
 */
import { existsSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import {
  addNodeBeside,
  application,
  askAsApi,
  createSite,
  deploy,
  edited,
  EXAMPLE,
  expectNextWrite,
  objectsOf,
  rolesOf,
} from './production';
import { CORE } from '../../src/cli/core';
import { runCli } from '../cli/fake';
import { Store } from '../continuous/store';
import { snippet } from '../docs/manual';
import { changed } from '../docs/page';
import { ask, execute } from '../engines/postgresql/sql';
import { untilAnswer, untilLogged, untilNoStandby } from '../engines/postgresql/waits';
import { Fixture } from '../fixture/fixture';
import { readSecret } from '../fixture/secrets';
import { pause } from '../nodes/processes';

const ALL_NODES = '--selector=kubernetes.io/hostname';

let program = EXAMPLE + edited(application(), "'shop', {", "$& credentials: Credentials.fromSecretName('own'),");
let site: Fixture;
const rows: number[] = [];

beforeAll(async () => {
  site = createSite();
  site.cluster.setSecret('own', { password: 'first' });
  new Store(site.cluster);
  await deploy(site, program);
  await untilLogged(site, 'orders-', 'postgresql', /expire command end: completed/);
  await expectNextWrite(site, rows);
});
afterEach(() => expectNextWrite(site, rows));
afterAll(() => site?.end());

async function type(command: string): Promise<string> {
  const output = await site.cluster.type(command).catch((error) => {
    if (process.env.VERBOSE) process.stdout.write(`$ ${error.message}\n`);
    throw error;
  });
  if (process.env.VERBOSE) process.stdout.write(`$ ${command.trim()}\n${output.slice(-2500)}\n`);
  return output;
}

/** Types a command in a folder that has these files. */
function typeBeside(files: Readonly<Record<string, string>>, command: string): Promise<string> {
  const writes = Object.entries(files).map(([name, text]) => `printf %s '${text}' > ${name}`);
  return type([`cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT`, ...writes, command].join('\n'));
}

const succeeds = (command: string): Promise<boolean> =>
  type(command).then(
    () => true,
    () => false,
  );

function until(description: string, condition: () => Promise<boolean>): Promise<void> {
  return site.cluster.until(description, async () => (await condition()) || pause(1).then(() => false));
}

const untilShown = (command: string, text: RegExp): Promise<void> =>
  until(`${command} shows ${text}`, async () => text.test(await type(command).catch(() => '')));

async function timed(repair: string, steps: () => Promise<unknown>): Promise<void> {
  const start = Date.now();
  await steps();
  const seconds = Math.round((Date.now() - start) / 1000);
  process.stdout.write(`Repair: ${repair}: ${seconds} s, at a load average of ${loadavg()[0].toFixed(1)}\n`);
}

/** Types the page's first command, until it finds a fault and names this object or id. */
function untilDiagnosed(name: string): Promise<void> {
  const get = snippet('how-to/on-call', 'kubectl get po,', { ' | npx --no cdk8s-stateful diagnose': '' });
  return until(`diagnose names ${name}`, async () => {
    const live = Buffer.from(await site.cluster.type(get));
    const { exitCode, out } = runCli(['diagnose'], CORE, { stdin: () => live, now: () => Date.now() / 1000 });
    if (process.env.VERBOSE) process.stdout.write(`$ diagnose\n${out}\n`);
    // A node that has just failed is undecided, because it may come back.
    return [1, 3].includes(exitCode) && out.includes(name);
  });
}

/** Tries the login of a role from a server's pod, over the network. */
function logsIn(user: string, password: string, query = ''): Promise<boolean> {
  const url = `postgresql://${user}:${password}@orders-read-write/shop${query}`;
  return succeeds(`kubectl exec orders-0 -c postgresql -- psql '${url}' -c SELECT`);
}

const readLog = snippet('how-to/on-call', 'refused-logins');
const inApi = (command: string) => `kubectl exec deployment/api -c main -- sh -c '${command}'`;
const apiLogsIn = () => succeeds(inApi('psql "$DATABASE_URL" -c SELECT'));
const password = () => readSecret(site.cluster, 'own').password;

test('A standby lags', async () => {
  const { cluster } = site;
  const { other } = await rolesOf(site);
  // Patroni would end a pause or a delay of the replay.
  const pid = await ask(cluster, other, "SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup'");
  await type(`kubectl exec ${other} -c postgresql -- sh -c 'kill -STOP ${pid}'`);
  await askAsApi(site, 'CREATE TABLE IF NOT EXISTS numbers AS SELECT generate_series(1, 200000)');
  // The column before the tags has the lag of the replay.
  await untilShown(snippet('how-to/on-call', 'show-lag'), new RegExp(`^\\| ${other} .* [1-9]\\d* \\|[^|]*\\|$`, 'm'));
  await timed('the standby is rebuilt', async () => {
    await type(snippet('how-to/on-call', 'rebuild', { 'orders-2': other }));
    await untilAnswer(site, other, 'SELECT count(*) FROM numbers', '200000');
  });
});

test('Backups fail', async () => {
  const { cluster } = site;
  await rolesOf(site);
  const readBucket = snippet('how-to/on-call', 'read-bucket');
  await until('the bucket answers', () => succeeds(readBucket));
  const key = readSecret(cluster, 'store');
  cluster.setSecret('store', { ...key, AWS_SECRET_ACCESS_KEY: 'wrong' });
  await until('the key is rejected', async () => !(await succeeds(readBucket)));
  await expect(type(readBucket)).rejects.toThrow('403');
  await timed('the key is replaced', async () => {
    await typeBeside(key, snippet('how-to/on-call', 'write-key'));
    await until('the key is accepted', () => succeeds(readBucket));
  });
  await timed('a backup is taken', () => type(snippet('how-to/on-call', 'back-up')));
});

test('A pod or a rollout is stuck: the update is broken', async () => {
  await rolesOf(site);
  site.apply(objectsOf(site, edited(program, 'Cpu.millis(500)', 'Cpu.units(500)')));
  await untilShown(snippet('how-to/on-call', 'kubectl describe'), /FailedScheduling/);
  await untilDiagnosed('statefulset/orders');
  await timed('the update is reverted', async () => {
    site.apply(objectsOf(site, program));
    await type(snippet('how-to/on-call', 'kubectl delete pod'));
    await rolesOf(site);
  });
});

test('Logins are refused: a password was changed in its Secret', async () => {
  await rolesOf(site);
  site.cluster.setSecret('own', { password: 'second' });
  await until('the application is refused', async () => !(await apiLogsIn()));
  await untilShown(readLog, /password authentication failed/);
  await until(
    'the login is published',
    async () => readSecret(site.cluster, 'orders-login-shop').password === 'second',
  );
  await timed('the application is restarted', async () => {
    await type(snippet('how-to/on-call', 'kubectl rollout restart deployment'));
    await expectNextWrite(site, rows);
  });
});

test('Logins are refused: the client does not use TLS', async () => {
  expect(await logsIn('shop', password(), '?sslmode=disable')).toBe(false);
  await untilShown(readLog, /no pg_hba\.conf entry .*"shop", no encryption/);
  expect(await logsIn('shop', password())).toBe(true);
});

test('No primary', async () => {
  const { cluster } = site;
  const { primary, synchronous, other } = await rolesOf(site);
  const standbys = [synchronous, other].map((name) => cluster.pod(name));
  for (const standby of standbys) standby.setCutOff(true);
  await untilNoStandby(site, primary);
  // The primary stays away, as if its volume were on the lost node.
  await type(`kubectl cordon ${ALL_NODES}`);
  try {
    await cluster.delete(primary, 0);
    for (const standby of standbys) standby.setCutOff(false);
    const { length } = standbys[0].log('postgresql');
    const declines = () => standbys[0].log('postgresql').slice(length).includes('not the healthiest node');
    await cluster.until('the standby declines to take over', declines);
    const members = await type(snippet('how-to/on-call', 'list', { 'orders-1': other }));
    expect(members.match(/Replica .* \d+\/[\dA-F]+ /g)).toHaveLength(2);
    const showRoles = snippet('how-to/on-call', 'show-roles');
    await untilShown(showRoles, new RegExp(`^${primary} .* Pending `, 'm'));
    const roles = await type(showRoles);
    expect(roles.match(/\b(primary|replica)$/gm)).toEqual(['replica', 'replica']);
    await untilDiagnosed('orders-read-write');
    await timed('a standby is promoted', async () => {
      await type(snippet('how-to/on-call', 'promote', { 'orders-1': synchronous }));
      await expectNextWrite(site, rows);
    });
  } finally {
    await type(`kubectl uncordon ${ALL_NODES}`);
  }
  expect(await rolesOf(site)).toMatchObject({ primary: synchronous });
});

test('A volume is full', async () => {
  const { cluster } = site;
  const { primary } = await rolesOf(site);
  const claims = site.pods.map((pod) => `data-${pod}`);
  const fill = () => claims.map((claim) => cluster.fillClaim(claim, 0));
  const hasReserve = (claim: string) => existsSync(join(cluster.claim(claim), 'wal-reserve'));
  await cluster.until('each server has its reserve', () => claims.every(hasReserve));
  const growers = fill();
  await cluster.until('each has freed it', () => !claims.some(hasReserve));
  growers.push(...fill());
  await cluster.until('the primary has crashed', async () => {
    const { stderr } = await execute(cluster, primary, 'SELECT txid_current(); SELECT pg_switch_wal()');
    return stderr.includes('connection');
  });
  await untilShown(snippet('how-to/on-call', 'free-space'), /100% \/var\/lib\/postgresql/);
  await untilDiagnosed('volume-full');
  const allowGrowth = (isAllowed: boolean) =>
    type(`kubectl patch storageclass standard -p '{"allowVolumeExpansion":${isAllowed}}'`);
  await allowGrowth(true);
  try {
    program = changed(program, snippet('how-to/on-call', '-  storage'));
    site.apply(objectsOf(site, program));
    // This class cannot grow a volume, so the removal of the ballast stands in. growth/by-merge has a class that can.
    for (const grow of growers) grow();
    await expectNextWrite(site, rows);
  } finally {
    await allowGrowth(false);
  }
  const sizes = await type(`kubectl get pvc -o jsonpath='{.items[*].spec.resources.requests.storage}'`);
  expect(sizes).toBe('20Gi 20Gi 20Gi');
  await rolesOf(site);
});

test('Logins are refused: the server has too many clients', async () => {
  const { primary } = await rolesOf(site);
  const limit = Number(await ask(site.cluster, primary, 'SHOW max_connections'));
  const hold = 'sleep 3600 | psql "$DATABASE_URL"';
  await type(inApi(`for each in $(seq ${limit}); do (${hold}) > /dev/null 2>&1 & done`));
  await until('a login is refused', async () => !(await logsIn('shop', password())));
  await untilShown(readLog, /remaining connection slots are reserved|too many clients/);
  const connections = await type(snippet('how-to/on-call', 'count-connections'));
  const [user, address] = connections.split('\n')[2].match(/[\w.]+/g)!;
  expect(user).toBe('shop');
  expect(await type(snippet('how-to/on-call', 'find-client', { ADDRESS: address }))).toContain(' api-');
  await timed('the application is scaled down', async () => {
    await type(snippet('how-to/on-call', 'kubectl scale'));
    await until('a login succeeds', () => logsIn('shop', password()));
  });
  await type('kubectl scale deployment/api --replicas=1');
});

test('Logins are refused: a Secret is missing', async () => {
  site.apply(
    objectsOf(site, `${program}shop.addReader('bi', { credentials: Credentials.fromSecretName('bi-password') });`),
  );
  await untilShown(snippet('how-to/on-call', 'kubectl logs deployment/orders-accounts -c passwords'), /bi-password/);
  await timed('the Secret is created', async () => {
    await typeBeside({ password: 'third' }, snippet('how-to/on-call', 'write-password'));
    await until('the role logs in', () => logsIn('bi', 'third'));
  });
  await untilShown(snippet('how-to/on-call', 'kubectl logs deployment/orders-accounts -c check'), /\bbi\b/);
});

test('A pod or a rollout is stuck: the volume of one server is lost', async () => {
  const { other } = await rolesOf(site);
  const volume = () => type(`kubectl get pvc data-${other} -o jsonpath={.spec.volumeName}`);
  const lost = await volume();
  // The volume keeps its pod in a zone that has no nodes.
  await type(`kubectl label pv ${lost} topology.kubernetes.io/zone=gone && kubectl delete pod ${other}`);
  await untilShown(snippet('how-to/on-call', 'kubectl describe', { 'orders-2': other }), /FailedScheduling/);
  await untilDiagnosed('zone=gone');
  await timed('the volume is replaced', async () => {
    await type(snippet('how-to/on-call', 'replace-lost', { 'orders-2': other }));
    await rolesOf(site);
  });
  expect(await volume()).not.toBe(lost);
});

test('Logins are refused: the servers are restarted for a certificate, or after ALTER ROLE', async () => {
  const { primary } = await rolesOf(site);
  await ask(site.cluster, primary, "ALTER ROLE shop PASSWORD 'by-hand'");
  expect(await logsIn('shop', password())).toBe(false);
  const before = site.runs;
  await timed('the servers are restarted', async () => {
    await type(snippet('how-to/on-call', 'kubectl rollout restart statefulset'));
    await rolesOf(site);
  });
  expect(site.runs.filter((run) => before.includes(run))).toEqual([]);
  await until('the password of the Secret works again', () => logsIn('shop', password()));
  expect(await logsIn('shop', 'by-hand')).toBe(false);
});

test('A pod or a rollout is stuck: the node is lost', async () => {
  const { cluster } = site;
  const node = cluster.pod((await rolesOf(site)).primary).spec.nodeName;
  const pods = [...cluster.pods.values()].filter(({ spec, hasEnded }) => spec.nodeName === node && !hasEnded);
  const taint = snippet('how-to/on-call', 'kubectl taint', { NODE: node });
  addNodeBeside(site, node);
  cluster.setKubeletFrozen(node, true);
  try {
    for (const pod of pods) pod.kill();
    await type(`kubectl wait node/${node} --for=condition=Ready=Unknown --timeout=3m`);
    await untilDiagnosed(node);
    await timed('the node is tainted', async () => {
      await type(taint);
      await cluster.until('its pods are gone', () => pods.every(({ hasEnded }) => hasEnded));
      await rolesOf(site);
    });
  } finally {
    cluster.setKubeletFrozen(node, false);
    await succeeds(`${taint}-`);
  }
});
