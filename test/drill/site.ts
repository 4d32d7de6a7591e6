import { ApiObject, Chart, Cron, Size, Testing } from 'cdk8s';
import { DrillSubject } from './subject';
import { Access, BackupOptions, Credentials, Defaults, RestoreOptions, StatefulDatabase } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { engineOf } from '../engines/shared/descriptor';
import { startObjectStore } from '../engines/shared/drill';
import { toolImage } from '../engines/shared/tool-images';
import { Cluster } from '../nodes/cluster';
import { Pod } from '../nodes/pod';
import { Result } from '../nodes/processes';

/** The edits of the user's program. */
export interface Program {
  readonly passwordVersion?: number;
  readonly hasArchive?: boolean;
  readonly backup?: Partial<BackupOptions>;
  readonly restore?: Partial<RestoreOptions>;
}

const objectStore = { path: 'bucket/production', secretName: 'store' };
/** The tests start each Job themselves. */
const schedule = Cron.schedule({ minute: '0', hour: '0', day: '29', month: '2' });
const shell = (text: string): string[] => ['sh', '-ec', text.replaceAll('$', '$$$$')];

/** An S3 server in a namespace that no disaster reaches. */
export function startBucket(): Cluster {
  const bucket = new Cluster({ imageOf: (name) => toolImage(name)! });
  startObjectStore(bucket);
  return bucket;
}

/** A new namespace in place of a cluster. It has only the Secrets that the user keeps elsewhere. */
export class Site {
  public readonly cluster: Cluster;
  private jobs = 0;

  constructor(
    private readonly subject: DrillSubject,
    bucket: Cluster,
  ) {
    this.cluster = new Cluster({ imageOf: subject.imageOf, secrets: { auditor: { password: 'secret' } } });
    const { data } = JSON.parse(bucket.kubectl(['get', 'secret', 'store', '--output=json']));
    this.cluster.apply([{ kind: 'Secret', metadata: { name: 'store' }, data }]);
  }

  /** One `kubectl apply` of the database, its claims, two applications and a migration. */
  public apply(program: Program = {}): void {
    this.cluster.applyAsUser(this.synthesize(program));
  }

  public async rolledOut(): Promise<void> {
    await this.cluster.settled('db');
    for (const name of ['shop', 'auditor']) {
      await this.cluster.until(`${name} runs`, () => this.findPod(name)?.ready ?? false);
    }
  }

  /** The latest pod whose name begins like this. */
  public findPod(prefix: string): Pod | undefined {
    return this.cluster.podsNamed(prefix).at(-1);
  }

  public run(prefix: string, command: string): Promise<Result> {
    const { name, spec } = this.findPod(prefix)!;
    return this.cluster.exec(name, spec.containers[0].name, ['sh', '-ec', command], 200);
  }

  /** The output of a command that has to succeed. */
  public async output(prefix: string, command: string): Promise<string> {
    const { status, stdout, stderr } = await this.run(prefix, command);
    if (status !== 0) throw new Error(`${command}\n${stdout}${stderr}`);
    return stdout.trim();
  }

  /** Starts a Job of a CronJob. Returns `succeeded` or `failed` after its first attempt, and its logs. */
  public async runJob(role: string): Promise<string> {
    const name = `${role}-${++this.jobs}`;
    this.cluster.kubectl(['create', 'job', `--from=cronjob/db-${role}`, name]);
    const outcome = await this.outcomeOf(`${name}-`);
    this.cluster.kubectl(['delete', 'job', name]);
    return outcome;
  }

  public async outcomeOf(prefix: string): Promise<string> {
    await this.cluster.until(`${prefix} has a pod`, () => this.findPod(prefix) !== undefined);
    const pod = this.findPod(prefix)!;
    await this.cluster.until(`${pod.name} has ended`, () => pod.hasEnded || pod.restarts > 0);
    await this.cluster.until('its log is there', () => pod.containerNames.some((container) => pod.log(container)));
    await pod.logsEnded();
    const logs = pod.containerNames.map((container) => pod.log(container)).join('');
    return `${pod.status.phase === 'Succeeded' ? 'succeeded' : 'failed'}: ${logs}`;
  }

  private synthesize({ passwordVersion, hasArchive, backup, restore }: Program): any[] {
    const { descriptor, options, replicas, extensions, client } = this.subject;
    const chart = new Chart(Testing.app(), 'chart', { namespace: this.cluster.namespace });
    const storage = Size.gibibytes(1);
    const accessModes = [kplus.PersistentVolumeAccessMode.READ_WRITE_MANY];
    const addClaim = (name: string) =>
      new kplus.PersistentVolumeClaim(chart, name, { metadata: { name }, storage, accessModes });
    const claim = addClaim('backups');
    const servers = new StatefulDatabase(chart, 'db', {
      defaults: Defaults.V1_3,
      engine: engineOf(descriptor, { ...options, archive: hasArchive ? addClaim('archive') : undefined }),
      replicas,
      storage,
      credentials: Credentials.generated(),
      backup: { schedule, claim, objectStore, keep: 1, verify: { schedule }, ...backup },
      restore: restore && { claim, objectStore, ...restore },
    });
    const [{ image }] = servers.workload.containers;
    const addApplication = (name: string) => {
      const labels = { app: name };
      const containers = [{ name, image, command: shell("trap 'exit 0' TERM; sleep 3600 & wait") }];
      const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
      return new ApiObject(chart, name, { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec });
    };
    const shop = servers.addDatabase('shop', { passwordVersion, extensions });
    const application = addApplication('shop');
    shop.owner.connect(application);
    const command = shell(`${client.migrate}\necho "found $(${client.count}) orders"`);
    shop.addMigration({ image, command, before: [application] });
    const credentials = Credentials.fromSecretName('auditor');
    shop.addRole('auditor', { access: Access.READ_ONLY, credentials }).connect(addApplication('auditor'));
    return Testing.synth(chart);
  }
}
