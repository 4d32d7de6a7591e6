/** Goal: the guides to passwords and diagnosis work as written, with PostgreSQL on real nodes. */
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

/** Applies a program with fewer servers and smaller volumes, and waits for its set. */
async function deploy(cluster: Cluster, program: string, replicas: number): Promise<void> {
  const small = program.replace('replicas: 3', `replicas: ${replicas}`).replace('gibibytes(10)', 'gibibytes(1)');
  cluster.apply(synthesized(small, cluster.namespace));
  await cluster.settled('orders');
}

/** Runs SQL in the shell of the superuser, and returns the last line of the output. */
async function sql(cluster: Cluster, pod: string, statements: string): Promise<string> {
  const shell = snippet('reference/engines/postgresql', 'kubectl exec -it', { 'orders-0': pod });
  return (await cluster.type(`${shell} -Atq -v ON_ERROR_STOP=1 shop`, statements)).trim().split('\n').at(-1)!;
}

/** Logs in over the network with the Secret of a login, and returns the user. */
const logIn = (cluster: Cluster, secret: string): Promise<string> =>
  cluster.type(`
  key() { kubectl get secret ${secret} -o jsonpath="{.data.$1}" | base64 -d; }
  kubectl exec orders-0 -c postgresql -- psql -Atc 'SELECT session_user' \
    "postgresql://$(key username):$(key password-urlencoded)@orders-read-write/shop"`);

test.concurrent(
  'the commands of the guides work with a running database',
  withCluster(async (cluster) => {
    await deploy(cluster, snippet('how-to/declare-databases-and-roles', 'const orders'), 1);
    expect(await cluster.type(snippet('reference/cluster-profile', 'kubectl get'))).toContain('storageclass');
    await cluster.type(`cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT; echo key | tee AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
    ${snippet('how-to/run-a-database', 'kubectl create secret')}`);
    const live = await cluster.type(
      snippet('how-to/unstick-a-rollout', 'kubectl get po,', { ' | npx --no cdk8s-stateful diagnose': '' }),
    );
    const { out, error } = runCli(['diagnose'], CORE, { stdin: () => Buffer.from(live), now: () => Date.now() / 1000 });
    expect({ error, isStuck: out.includes('STUCK') }).toEqual({ error: '', isStuck: false });
  }),
);

test.concurrent(
  'a role gets a new password',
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
    expect(await sql(cluster, 'orders-0', 'SELECT session_user')).toBe('postgres');
  }),
);
