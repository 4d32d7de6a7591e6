/** Goal: the guides to passwords, backups and recovery work as written, with PostgreSQL on real nodes. */
import { snippet } from './manual';
import { changed } from './page';
import { synthesized } from './program';
import { CORE } from '../../src/cli/core';
import { runCli } from '../cli/fake';
import { postgresqlImage } from '../engines/postgresql/images';
import { Cluster } from '../nodes/cluster';

function withCluster(check: (cluster: Cluster) => Promise<void>): () => Promise<void> {
  return async () => {
    const cluster = new Cluster({ imageOf: postgresqlImage });
    try {
      await check(cluster);
    } catch (error) {
      throw new Error(`${(error as Error).stack}\n${cluster.describe()}`);
    } finally {
      await cluster.end();
    }
  };
}

/** Applies a program with fewer servers and smaller volumes, and waits for a set. */
async function deploy(cluster: Cluster, program: string, replicas: number, set = 'orders'): Promise<void> {
  const small = program.replace('replicas: 3', `replicas: ${replicas}`).replace('gibibytes(10)', 'gibibytes(1)');
  cluster.apply(synthesized(small, cluster.namespace));
  await cluster.settled(set);
}

/** Runs SQL in the shell of the superuser, and returns the last line of the output. */
async function sql(cluster: Cluster, pod: string, statements: string): Promise<string> {
  const shell = snippet('reference/engines/postgresql', 'kubectl exec -it', { 'orders-0': pod });
  return (await cluster.type(`${shell} -Atq -v ON_ERROR_STOP=1 shop`, statements)).trim().split('\n').at(-1)!;
}

/** Logs in over the network with the Secret of a login, and returns the user. */
const logIn = (cluster: Cluster, secret: string, set = 'orders'): Promise<string> =>
  cluster.type(`
  key() { kubectl get secret ${secret} -o jsonpath="{.data.$1}" | base64 -d; }
  kubectl exec ${set}-0 -c postgresql -- psql -Atc 'SELECT session_user' \
    "postgresql://$(key username):$(key password-urlencoded)@${set}-read-write/shop"`);

test.concurrent(
  'a database is recovered to a point in time',
  withCluster(async (cluster) => {
    const program = snippet('how-to/recover-a-database', 'const logs');
    cluster.claim('orders-backups');
    await deploy(cluster, program, 1);
    await sql(cluster, 'orders-0', 'CREATE TABLE items AS SELECT 1 AS id');
    await cluster.type(snippet('how-to/run-a-database', 'kubectl create job'));
    await cluster.type('kubectl wait --for=condition=complete job/orders-backup-now --timeout=120s');
    const time = await sql(cluster, 'orders-0', 'INSERT INTO items VALUES (2); SELECT now();');
    const segment = await sql(cluster, 'orders-0', 'DELETE FROM items; SELECT pg_walfile_name(pg_switch_wal());');
    await cluster.until(
      'the log is archived',
      async () =>
        (await sql(cluster, 'orders-0', `SELECT last_archived_wal >= '${segment}' FROM pg_stat_archiver`)) === 't',
    );

    const second = snippet('how-to/recover-a-database', "new StatefulDatabase(chart, 'orders-again'");
    await deploy(cluster, `${program}${second}`, 1, 'orders-again');
    await cluster.type(
      snippet('how-to/recover-a-database', 'kubectl exec orders-again-0', { '2026-01-02 03:04:05+00': time }),
    );
    const rows = 'SELECT count(*) FROM items WHERE NOT pg_is_in_recovery()';
    await cluster.until(
      'both rows are back',
      async () => (await sql(cluster, 'orders-again-0', rows).catch(() => '')) === '2',
    );
    await cluster.until(
      'the owner has the new password',
      async () => (await logIn(cluster, 'orders-again-login-shop', 'orders-again').catch(() => '')) === 'shop\n',
    );

    const vacuum = snippet('reference/engines/postgresql', 'vacuumdb');
    expect(await cluster.type(`kubectl exec orders-again-0 -c postgresql -- ${vacuum}`)).toContain('database "shop"');
    expect(
      await cluster.type(snippet('how-to/recover-a-database', 'kubectl exec orders-0 -c postgresql -- df')),
    ).toContain('/var/lib/postgresql');
    expect(await cluster.type(snippet('reference/cluster-profile', 'kubectl get'))).toContain('storageclass');
    await cluster.type(`cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT; echo key | tee ACCESS_KEY_ID > SECRET_ACCESS_KEY
    ${snippet('how-to/run-a-database', 'kubectl create secret')}`);
    const live = await cluster.type(
      snippet('how-to/unstick-a-rollout', 'kubectl get all', { ' | npx --no cdk8s-stateful diagnose': '' }),
    );
    const { out, error } = runCli(['diagnose'], CORE, { stdin: () => Buffer.from(live), now: () => Date.now() / 1000 });
    expect({ error, isStuck: out.includes('STUCK') }).toEqual({ error: '', isStuck: false });
    expect(await cluster.type(snippet('how-to/run-a-database', 'kubectl rollout restart'))).toContain('restarted');
  }),
);

test.concurrent(
  'a role gets a new password, and a lost primary is replaced',
  withCluster(async (cluster) => {
    const program = snippet('how-to/declare-databases-and-roles', 'const orders');
    await deploy(cluster, program, 2);
    await deploy(cluster, changed(program, snippet('how-to/declare-databases-and-roles', '-const shop')), 2);
    await cluster.type(snippet('how-to/declare-databases-and-roles', 'kubectl rollout status'));
    expect([await logIn(cluster, 'orders-login-shop'), await logIn(cluster, 'orders-login-shop.v2')]).toEqual([
      'shop\n',
      'shop_v2\n',
    ]);
    await cluster.type(
      snippet('how-to/declare-databases-and-roles', 'kubectl logs deployment/orders-accounts -c passwords'),
    );
    await cluster.type(
      snippet('how-to/declare-databases-and-roles', 'kubectl logs deployment/orders-accounts -c check'),
    );

    await sql(cluster, 'orders-0', 'CREATE TABLE items AS SELECT 7 AS id');
    const has = (pod: string) => async () => (await sql(cluster, pod, 'SELECT id FROM items').catch(() => '')) === '7';
    await cluster.until('the standby has the row', has('orders-1'));
    await cluster.type(snippet('how-to/recover-a-database', 'replace-claim'));
    await cluster.until(
      'the primary is closed',
      () => cluster.pods.get('orders-0')?.log('postgresql').includes('(primary-behind)') ?? false,
    );
    await cluster.type(snippet('how-to/recover-a-database', 'take-over-postgresql'));
    await cluster.until('the primary has the row', has('orders-0'));
  }),
);
