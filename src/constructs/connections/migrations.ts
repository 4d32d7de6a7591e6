import { ApiObject, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { addRights, curlContainer, Metadata, RESTRICTED, TOKEN_FOLDER, TOKEN_MOUNT, TOKEN_VOLUME } from './api-access';
import { labelFrom, shortHash } from './names';
import { MigrationOptions } from './options';
import { renderContainer } from './render-container';
import { Servers } from './servers';
import { containersOf, differ, requirePod } from './workloads';
import { MIGRATED_VARIABLE, MIGRATION_ANNOTATION } from '../../manifest/annotations';
import { Defaults, hasDefaults } from '../database/defaults';
import { script } from '../engines/shared/script';
import { editRendered } from '../overrides';
import { taskLabels } from '../tasks/task';
import { refuse } from '../validation/refuse';

/** The container with the user's image. */
export const MIGRATE = 'migrate';

const ROLE = 'migration';

/** The name of a Job is a label of its pods, and ends with a hyphen and a checksum. */
const MAX_NAME = 63 - 9;

/**
 * The migrations of one database.
 *
 * A Job that has succeeded adds a key to a ConfigMap, and the new containers of the application take a variable from
 * that key, so the kubelet holds them back until then. That works under every tool, needs neither rights nor another
 * image in the application's pods, and lets old pods start after their Job was pruned. The ConfigMap is not in the
 * manifests, because a tool that replaces objects would empty it.
 */
export class Migrations extends Construct {
  private readonly metadata: Metadata;
  private readonly rights: ApiObject[];

  constructor(
    private readonly servers: Servers,
    id: string,
    private readonly database: string,
  ) {
    super(servers.scope, id);
    const { workload, props } = servers;
    const name = labelFrom(`${workload.name}-${database}`, 'migrations');
    const labels = { ...props.labels, ...taskLabels(workload, ROLE) };
    this.metadata = { name, namespace: workload.metadata.namespace, labels };
    this.rights = addRights(this, this.metadata, () => [
      { resources: ['configmaps'], resourceNames: [name], verbs: ['create', 'patch'] },
    ]);
  }

  /**
   * Adds a Job, and makes the workloads wait for it.
   *
   * @param connect gives the Job its login, and returns the address of the servers
   */
  public add(options: MigrationOptions, before: readonly ApiObject[], connect: (job: ApiObject) => string): ApiObject {
    const key = this.requireKey(options);
    const { name: configMap, namespace, labels } = this.metadata;
    const name = labelFrom(`${this.servers.workload.name}-${this.database}`, MIGRATE, MAX_NAME);
    const spec = Lazy.any({ produce: () => this.pod(options, key, before[0]) });
    const job = new ApiObject(this, key, {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name, namespace, labels, annotations: { [MIGRATION_ANNOTATION]: `${configMap}/${key}` } },
      spec: { template: { metadata: { labels }, spec } },
    });
    job.addDependency(...this.rights);
    const wait = curlContainer(this.servers, 'wait', script('shared/await-port.sh'), { ADDRESS: connect(job) });
    editRendered(job, (json) => json.spec.template.spec.initContainers.unshift(wait));
    this.servers.pods.add(job, { role: ROLE, destination: 'api-server', followsApplication: before.length > 0 });
    // A Job is immutable, so a change of its pod has to change its name.
    editRendered(job, (json) => (json.metadata.name += `-${shortHash(json.spec)}`));
    for (const workload of before) this.holdBack(workload, key);
    return job;
  }

  private requireKey({ image, command, args }: MigrationOptions): string {
    if (!/^\S+$/.test(image ?? '')) {
      refuse(this, `the image of a migration is '${image}'`, 'no pod could start', "Write one such as 'shop:42'");
    }
    const key = `migration-${shortHash([image, command, args])}`;
    if (!this.node.tryFindChild(key)) return key;
    return refuse(
      this,
      `the migration of ${image} is added twice`,
      'both Jobs would change the same tables at once',
      'Add it once, with all of its workloads in before',
    );
  }

  private pod(options: MigrationOptions, key: string, application: ApiObject | undefined): object {
    const { image, command, args, envVariables, resources } = options;
    const model = application && requirePod(application).spec;
    const container = model?.containers.find((each) => each.image === image) ?? model?.containers[0];
    const followsServers = !application && hasDefaults(this.servers.props, Defaults.V1_3);
    const securityContext = followsServers ? { ...RESTRICTED, runAsNonRoot: undefined } : container?.securityContext;
    const record = script('shared/record-migration.sh', { token_folder: TOKEN_FOLDER });
    const variables = { CONFIG_MAP: this.metadata.name, KEY: key, SET: this.servers.workload.name };
    return {
      restartPolicy: 'Never',
      serviceAccountName: this.metadata.name,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      securityContext: model?.securityContext,
      imagePullSecrets: model?.imagePullSecrets ?? this.servers.props.imagePullSecretNames?.map((name) => ({ name })),
      nodeSelector: model?.nodeSelector,
      affinity: model?.affinity?.nodeAffinity && { nodeAffinity: model.affinity.nodeAffinity },
      tolerations: model?.tolerations,
      initContainers: [
        {
          ...renderContainer({ name: MIGRATE, image, command, args, envVariables, resources }),
          imagePullPolicy: container?.imagePullPolicy,
          // The Job lacks the volumes to which the application writes.
          securityContext: securityContext && { ...securityContext, readOnlyRootFilesystem: false },
        },
      ],
      containers: [{ ...curlContainer(this.servers, 'record', record, variables), volumeMounts: [TOKEN_MOUNT] }],
      volumes: [TOKEN_VOLUME],
    };
  }

  private holdBack(workload: ApiObject, key: string): void {
    const { name, namespace } = this.metadata;
    if (differ(namespace, workload.metadata.namespace)) {
      refuse(
        workload,
        `it is in the namespace '${workload.metadata.namespace}', and waits for a migration in '${namespace}'`,
        'its pods could not see that the migration is complete, and would never start',
        `Move it to '${namespace}', or leave it out of before`,
      );
    }
    editRendered(workload, (json) => {
      for (const container of containersOf(requirePod(workload, json))) {
        const { env = [] } = container;
        const number = env.filter((each) => each.name.startsWith(MIGRATED_VARIABLE)).length + 1;
        container.env = [...env, { name: MIGRATED_VARIABLE + number, valueFrom: { configMapKeyRef: { key, name } } }];
      }
    });
  }
}
