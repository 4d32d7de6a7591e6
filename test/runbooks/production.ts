/** The production example of the manual on real nodes, with an application that has only what `connect` gives it. */
import { Store, withTestStore } from '../continuous/store';
import { snippet } from '../docs/manual';
import { synthesized } from '../docs/program';
import { awaitJob } from '../drill/jobs';
import { patroniRoles } from '../engines/postgresql/replication';
import { PSQL } from '../engines/postgresql/sql';
import { POSTGRESQL } from '../engines/postgresql/target';
import { Fixture } from '../fixture/fixture';

/** Without `maxStorage`, because the default class of the nodes cannot expand. test/growth has that property. */
export const EXAMPLE = withTestStore(snippet('how-to/run-a-database', 'const bucket')).replace(/ *maxStorage:.*\n/, '');

/** The example has deletion protection, so a test that stages the loss of volumes begins with this command. */
export const RELEASE_PVCS = 'kubectl annotate pvc --all cdk8s-stateful/may-be-deleted=true';

/** Replaces a text that has to be there. */
export function edited(program: string, before: string | RegExp, after: string): string {
  expect(program).toMatch(before);
  return program.replace(before, after);
}

/** Gives the first database of a program one more property. */
export const withProperty = (program: string, property: string): string =>
  edited(program, '  replicas:', `  ${property},\n$&`);

/** The application and its migration, connected to the database in this variable of the program. */
export const application = (database = 'orders'): string => `
const api = new Deployment(chart, 'api', {
  metadata: { name: 'api' },
  replicas: 1,
  terminationGracePeriod: Duration.seconds(1),
  securityContext: { user: 1000 },
  containers: [{
    image: 'postgres:17-trixie',
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    resources: {},
    command: ['sh', '-c'],
    args: ['sleep infinity'],
  }],
});
const shop = ${database}.addDatabase('shop', { extensions: ['pg_trgm'] });
shop.connect(api, { url: 'DATABASE_URL' });
shop.migrate(api, { args: ['psql "$DATABASE_URL" -c "CREATE TABLE IF NOT EXISTS items (id int PRIMARY KEY)"'] });
`;

/** @param store one in another namespace */
export function createSite(store?: Store): Fixture {
  const site = new Fixture(POSTGRESQL, { props: { name: 'orders' } });
  site.cluster.enforcesPolicies = true;
  store?.connect(site.cluster);
  return site;
}

export const objectsOf = ({ cluster }: Fixture, program: string): any[] => synthesized(program, cluster.namespace);

/** Applies a program, and waits for one of its StatefulSets. */
export async function deploy(site: Fixture, program: string, name = site.name): Promise<void> {
  site.apply(objectsOf(site, program));
  await site.cluster.settled(name);
}

/** Waits until a StatefulSet of the program is rolled out, and replicates under Patroni. */
export async function rolesOf({ cluster, objects }: Fixture, name = 'orders') {
  const servers = new Fixture(POSTGRESQL, { cluster, props: { name } });
  servers.adopt(objects);
  await cluster.settled(name);
  const [primary, synchronous, other] = await patroniRoles(servers);
  return { primary, synchronous, other };
}

/** Runs SQL in the application's pod until it succeeds. */
export async function askAsApi({ cluster }: Fixture, sql: string): Promise<string> {
  const command = ['sh', '-c', `${PSQL.join(' ')} "$DATABASE_URL" -c "$0"`, sql];
  await cluster.type('kubectl rollout status deployment/api').catch((error) => {
    throw new Error(`${error.message}\n${cluster.describe()}`);
  });
  return cluster.untilSucceeds(`the application runs ${sql}`, () =>
    cluster.exec(cluster.podsNamed('api-').at(-1)?.name ?? 'api', 'main', command, 15),
  );
}

/** The example spreads its servers over zones, so a lost node is replaced in its own zone. */
export function addNodeBeside({ cluster }: Fixture, node: string): void {
  cluster.ensureNodes(4);
  const key = 'topology.kubernetes.io/zone';
  const zone = JSON.parse(cluster.kubectl(['get', 'node', node, '-o', 'json'])).metadata.labels[key];
  cluster.kubectl(['label', 'node', 'node-4', `${key}=${zone}`, '--overwrite']);
}

/** The end of each runbook: the application writes a row, adds it to `rows`, and reads exactly those. */
export async function expectNextWrite(site: Fixture, rows: number[]): Promise<void> {
  const id = Date.now() % 1e9;
  await askAsApi(site, `INSERT INTO items VALUES (${id}) ON CONFLICT DO NOTHING`);
  rows.push(id);
  const stored = await askAsApi(site, 'TABLE items');
  expect(new Set(stored.split('\n').map(Number))).toEqual(new Set(rows));
}

/** Takes a backup as the manual does. Returns the name of its file, if it is a dump. */
export async function backUp(site: Fixture, name = site.name): Promise<string> {
  const { cluster } = site;
  await cluster.type(snippet('how-to/run-a-database', 'kubectl create job', { orders: name }));
  await awaitJob(site, 'backup');
  const log = await cluster.type(`kubectl logs --selector=job-name=${name}-backup-now -c backup --tail=-1`);
  await cluster.type(`kubectl delete job ${name}-backup-now --cascade=foreground`);
  return /Wrote (\S+)\./.exec(log)?.[1] ?? '';
}
