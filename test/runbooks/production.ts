/** The production example of the manual on real nodes, with an application that has only what `connect` gives it. */
import { Yaml } from 'cdk8s';
import { detailsOf } from '../cluster-bench/trial';
import { snippet } from '../docs/manual';
import { changed } from '../docs/page';
import { synthesized } from '../docs/program';
import { postgresqlImage } from '../engines/postgresql/images';
import { ask, execute, PSQL } from '../engines/postgresql/sql';
import { withRenewal } from '../engines/shared/authority';
import { Cluster, Secrets } from '../nodes/cluster';
import { pause } from '../nodes/processes';
import { planOf } from '../plan/manifests';

export const EXAMPLE = snippet('how-to/run-a-database', 'const backups');
export const WITH_ARCHIVE = changed(EXAMPLE, snippet('how-to/recover-a-database', 'add-archive'));

/** Replaces a text that has to be there. */
export function edited(program: string, before: string | RegExp, after: string): string {
  expect(program).toMatch(before);
  return program.replace(before, after);
}

/** Gives the first database of a program one more property. */
export const withProperty = (program: string, property: string): string =>
  edited(program, '  credentials:', `  ${property},\n$&`);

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

/** The nodes have neither cert-manager nor the Prometheus operator. */
const CUSTOM_RESOURCES = ['Certificate', 'ServiceMonitor', 'PrometheusRule'];

export class Production {
  public readonly cluster = new Cluster({ imageOf: postgresqlImage });
  /** The rows whose insert the application saw succeed, and that the database therefore has to have. */
  public rows: number[] = [];
  /** The next certificate for each Secret, from the same authority. */
  public readonly renewals = new Map<string, Secrets[string]>();
  private applied: any[] = [];

  constructor() {
    this.cluster.enforcesPolicies = true;
  }

  /** Applies a program, and prunes what only the last one had. */
  public apply(program: string): void {
    const objects = this.objectsOf(program);
    if (program.includes('orders-archive')) this.cluster.claim('orders-archive');
    this.cluster.applyAsUser(objects);
    this.cluster.prune(this.applied, objects);
    this.applied = objects;
  }

  public async deploy(program: string, set = 'orders'): Promise<void> {
    this.apply(program);
    await this.cluster.settled(set);
  }

  /** Types the steps that `plan` prints for an edit, and applies the edit where they say so. */
  public async followPlan(program: string): Promise<void> {
    const plan = planOf(Yaml.stringify(...this.applied), Yaml.stringify(...this.objectsOf(program)));
    const commands = detailsOf(plan).flatMap((detail) => detail.commands ?? []);
    const merge = commands.findIndex((line) => line.startsWith('# merge'));
    expect(merge).toBeGreaterThan(0);
    await this.cluster.type(['set -e', ...commands.slice(0, merge)].join('\n'));
    this.apply(program);
    await this.cluster.type(['set -e', ...commands.slice(merge)].join('\n'));
  }

  /** Runs SQL in the application's pod until it succeeds. */
  public async asApplication(sql: string): Promise<string> {
    const pods = () => this.cluster.podsNamed('api-');
    const command = ['sh', '-c', `${PSQL.join(' ')} "$DATABASE_URL" -c "$0"`, sql];
    await this.cluster.type('kubectl rollout status deployment/api').catch((error) => {
      throw new Error(`${error.message}\n${this.cluster.describe()}`);
    });
    return this.cluster.untilSucceeds(`the application runs ${sql}`, () =>
      this.cluster.exec(pods().at(-1)?.name ?? 'api', 'main', command, 15),
    );
  }

  /** The end of each runbook: the application writes a row, and reads it back with all earlier ones. */
  public async expectNextWrite(): Promise<void> {
    const id = Date.now() % 1e9;
    await this.asApplication(`INSERT INTO items VALUES (${id}) ON CONFLICT DO NOTHING`);
    this.rows = [...this.rows, id];
    const found = await this.asApplication('TABLE items');
    expect(new Set(found.split('\n').map(Number))).toEqual(new Set(this.rows));
  }

  public sql(pod: string, sql: string): Promise<string> {
    return ask(this.cluster, pod, sql, 'shop');
  }

  public untilAnswer(pod: string, sql: string, answer: string): Promise<void> {
    return this.cluster.until(`${pod} answers ${answer} to ${sql}`, async () => {
      await pause(0.5);
      return (await execute(this.cluster, pod, sql, 'shop')).stdout.trim() === answer;
    });
  }

  public untilLogged(pod: string, container: string, text: string): Promise<void> {
    const hasLogged = () => this.cluster.podsNamed(pod).some((each) => each.log(container).includes(text));
    return this.cluster.until(`${pod} logs ${text}`, hasLogged);
  }

  /** Waits until three servers replicate under Patroni. */
  public async roles(set = 'orders'): Promise<{ primary: string; synchronous: string; other: string }> {
    await this.cluster.settled(set);
    const standbys = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming' ORDER BY sync_state";
    let roles = { primary: '', synchronous: '', other: '' };
    await this.cluster.until('a standby is synchronous', async () => {
      await pause(1);
      const stored = await this.cluster.type(`kubectl get configmap ${set}-sync --ignore-not-found -o json`);
      const { leader: primary, sync_standby } = JSON.parse(stored || '{}').metadata?.annotations ?? {};
      if (!sync_standby) return false;
      const [other, synchronous] = (await execute(this.cluster, primary, standbys)).stdout.split('\n');
      roles = { primary, synchronous, other };
      return synchronous === sync_standby;
    });
    return roles;
  }

  /** Waits until the Jobs with this role are complete. */
  public async awaitJob(role: string): Promise<void> {
    const wait = `kubectl wait job --selector=app.kubernetes.io/name=${role} --for=condition=Complete --timeout=5s`;
    const isComplete = () => this.cluster.type(wait).then(Boolean, () => false);
    await this.cluster.until(`the Job ${role} is complete`, isComplete);
  }

  /** Takes a backup as the manual does, and returns the name of its file. */
  public async backUp(set = 'orders'): Promise<string> {
    await this.cluster.type(snippet('how-to/run-a-database', 'kubectl create job', { orders: set }));
    await this.awaitJob('backup');
    const log = await this.cluster.type(`kubectl logs --selector=job-name=${set}-backup-now -c backup --tail=-1`);
    await this.cluster.type(`kubectl delete job ${set}-backup-now --cascade=foreground`);
    return /Wrote (\S+)\./.exec(log)![1];
  }

  public end(): Promise<void> {
    return this.cluster.end();
  }

  private objectsOf(program: string): any[] {
    const objects = synthesized(program, this.cluster.namespace);
    for (const { kind, spec } of objects) {
      // The tests start each Job themselves, also if they run at midnight.
      if (kind === 'CronJob') spec.suspend = true;
      if (kind === 'Certificate') this.issue(spec);
    }
    return objects.filter(({ kind }) => !CUSTOM_RESOURCES.includes(kind));
  }

  private issue({ secretName, dnsNames }: { secretName: string; dnsNames: string[] }): void {
    if (this.renewals.has(secretName)) return;
    const [first, renewal] = withRenewal(dnsNames.map((name) => `DNS:${name}`).join(','));
    this.cluster.setSecret(secretName, first);
    this.renewals.set(secretName, renewal);
  }
}
