import { ApiObject, Lazy } from 'cdk8s';
import { allowGate, gateContainer, turnVariables } from './gate';
import { derivedPod, MIGRATE, MigrationPod, ownPod, sourceContainer } from './migration-pod';
import { MIGRATION_ROLE, Migrations } from './migrations';
import { MigrationRequest, requireMigration } from './require-migration';
import { SqlFiles } from './sql-files';
import { MIGRATED_VARIABLE, MIGRATION_ANNOTATION, SQL_MIGRATION_KEY } from '../../manifest/annotations';
import { ConnectOptions } from '../model/options/connect-options';
import { curlContainer } from '../pods/supporting-pod';
import { jobStem, nameJob, shortHash } from '../render/names';
import { editRendered } from '../render/phases';
import { Container, containersOf, requirePod, workloadObject } from '../render/workloads';
import { script } from '../scripts/script';
import { TOKEN_FOLDER, TOKEN_MOUNT, TOKEN_VOLUME } from '../workload/api-access';
import { addDefaults } from '../toolkit/logins/variables';
import { refuse, warn } from '../validation/refuse';

/** The Job of one migration, and its marks on the workloads. */
export class Migration {
  public readonly job: ApiObject;
  /** The workloads of `before`, and then the workloads of `after`. The Job follows the first workload. */
  public readonly workloads: readonly ApiObject[];
  public readonly isDerived: boolean;
  private readonly after: readonly ApiObject[];
  private readonly sql?: SqlFiles;
  /** The application may have a volume `token` itself. */
  private readonly tokenVolume: string;

  /** @param connect gives the Job its login, and returns the address of the servers */
  constructor(
    public readonly migrations: Migrations,
    private readonly options: MigrationRequest,
    connect: (migration: Migration) => string,
  ) {
    const { props, pods } = migrations.servers;
    const before = [...new Set(options.before?.map(workloadObject))];
    this.after = [...new Set(options.after?.map(workloadObject))];
    requireMigration(migrations, options, before, this.after);
    if (props.claim?._isEphemeral) warnOfLostTables(migrations);
    this.workloads = [...before, ...this.after];
    this.sql = options.sql && new SqlFiles(migrations, options.sql);
    this.isDerived = options.image === undefined && !this.sql;
    this.tokenVolume = this.isDerived ? 'migration-token' : TOKEN_VOLUME.name;

    const job = this.createJob();
    this.job = job;
    const address = connect(this);
    editRendered(job, 'complete', (json) =>
      requirePod(job, json).spec.initContainers!.unshift(this.waitContainer(address)),
    );
    const followsApplication = this.workloads.length > 0;
    pods.add(job, { role: MIGRATION_ROLE, destination: 'api-server', followsApplication, scripts: migrations.scripts });
    nameJob(job, 'migration');

    for (const workload of before) editRendered(workload, 'connect', (json) => this.holdBack(workload, json));
    for (const workload of this.after) editRendered(workload, 'connect', (json) => this.markRelease(json));
    allowGate(migrations, this.after);
    migrations.currentJobs.push(job);
    editRendered(job, 'finish', (json) => this.requireTurn(json));
  }

  /** Whether a connection of the workload from which this migration is derived reaches its container. */
  public inherits({ containers = [] }: ConnectOptions): boolean {
    return containers.length === 0 || containers.includes(sourceContainer(this.workloads[0], this.options).name);
  }

  private createJob(): ApiObject {
    const { migrations } = this;
    const { name: configMap, namespace, labels } = migrations.metadata;
    const origin =
      this.sql?.checksum ??
      this.options.image ??
      [this.workloads[0].node.path, this.options.container].filter(Boolean).join('/');
    const id = this.keyOf(origin);
    if (migrations.node.tryFindChild(id)) {
      refuse(
        migrations,
        `the migration of ${origin} is added twice`,
        'both Jobs would change the same tables at once',
        'Add it once, with all of its workloads in before',
      );
    }
    const name = jobStem(`${migrations.servers.workload.name}-${migrations.database}`, MIGRATE);
    const mark = Lazy.any({ produce: () => `${configMap}/${this.key()}` });
    const job = new ApiObject(migrations, id, {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name, namespace, labels, annotations: { [MIGRATION_ANNOTATION]: mark } },
      spec: { template: { metadata: { labels }, spec: Lazy.any({ produce: () => this.podSpec() }) } },
    });
    job.addDependency(...migrations.prerequisites);
    if (this.sql) job.addDependency(this.sql.configMap);
    return job;
  }

  /** The key of its mark. The image of a workload is known only at synthesis. */
  private key(): string {
    if (this.sql) return SQL_MIGRATION_KEY + this.sql.checksum;
    return this.keyOf(this.options.image ?? sourceContainer(this.workloads[0], this.options).image);
  }

  private keyOf(image: string | undefined): string {
    const identity = [image, this.options.command, this.options.args];
    if (this.after.length > 0) identity.push('after');
    return `migration-${shortHash(identity)}`;
  }

  private userPod(): MigrationPod {
    const { options, workloads } = this;
    if (this.sql) return this.sql.pod();
    if (options.image === undefined) return derivedPod(options, workloads[0]);
    return ownPod(options.image, options, workloads.at(0));
  }

  private podSpec(): object {
    const { servers, metadata } = this.migrations;
    const application = this.workloads.at(0);
    const model = application && requirePod(application).spec;
    const { container, volumes, podAffinity } = this.userPod();
    const nodeAffinity = model?.affinity?.nodeAffinity;
    const record = script('shared/record-migration.sh', { token_folder: TOKEN_FOLDER });
    return {
      restartPolicy: 'Never',
      serviceAccountName: metadata.name,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      securityContext: model?.securityContext,
      imagePullSecrets: model?.imagePullSecrets ?? servers.props.imagePullSecretNames?.map((name) => ({ name })),
      nodeSelector: model?.nodeSelector,
      affinity: (nodeAffinity ?? podAffinity) && { nodeAffinity, podAffinity },
      tolerations: model?.tolerations,
      initContainers: [container],
      containers: [this.withToken(curlContainer(servers, 'record', record, this.markVariables()))],
      volumes: [{ ...TOKEN_VOLUME, name: this.tokenVolume }, ...volumes],
    };
  }

  private waitContainer(address: string): Container {
    const { migrations } = this;
    return this.withToken(gateContainer(migrations, this.after, { ADDRESS: address, ...this.markVariables() }));
  }

  private markVariables(): { [name: string]: string } {
    const { metadata, servers } = this.migrations;
    return { CONFIG_MAP: metadata.name, KEY: this.key(), SET: servers.workload.name };
  }

  private withToken(container: Container): Container {
    return { ...container, volumeMounts: [{ ...TOKEN_MOUNT, name: this.tokenVolume }] };
  }

  private requireTurn(json: any): void {
    const container = containersOf(requirePod(this.job, json)).find((each) => each.name === MIGRATE)!;
    addDefaults(container, turnVariables(this.migrations, json.metadata.name));
  }

  private holdBack(workload: ApiObject, json: any): void {
    const valueFrom = { configMapKeyRef: { key: this.key(), name: this.migrations.metadata.name } };
    for (const container of containersOf(requirePod(workload, json))) {
      const { env = [] } = container;
      const number = env.filter((each) => each.name.startsWith(MIGRATED_VARIABLE)).length + 1;
      container.env = [...env, { name: MIGRATED_VARIABLE + number, valueFrom }];
    }
  }

  /** Lets the gate tell the rollout of this release from the last one. */
  private markRelease({ metadata }: any): void {
    metadata.annotations = { ...metadata.annotations, [`cdk8s-stateful/${this.key()}`]: 'follows' };
  }
}

function warnOfLostTables({ servers }: Migrations): void {
  warn(
    servers.scope,
    'there is a migration, and Claim.none()',
    'a replaced server starts without the tables, and the migration does not run again',
    'Leave claim out. For a preview, use a namespace of its own, and delete that with the branch',
  );
}
