import { ApiObject, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { accountsName, slugOf, taskLabels } from '../model/names';
import { Servers } from '../model/servers';
import { labelFrom } from '../render/names';
import { Metadata } from '../render/plain-object';
import { differ } from '../render/workloads';
import { ScriptsConfigMap } from '../workload/scripts-config-map';
import { addRights, bindRights, Right } from '../workload/api-access';
import { limitSizes } from '../render/phases';

export const MIGRATION_ROLE = 'migration';

/**
 * The ServiceAccount and the marks that the migrations of one database share.
 *
 * A Job that has succeeded adds a key to a ConfigMap, and the new containers of the application take a variable from
 * that key, so the kubelet holds them back until then. That works under every tool, needs neither rights nor another
 * image in the application's pods, and lets old pods start after their Job was pruned. The ConfigMap is not in the
 * manifests, because a tool that replaces objects would empty it.
 *
 * Both are in the namespace of the application, and so are the Jobs, which take its variables and volumes.
 */
export class Migrations extends Construct {
  /** Of the ServiceAccount, and of the ConfigMap with the marks. */
  public readonly metadata: Metadata;
  /** The objects that have to exist before a Job. */
  public readonly prerequisites: ApiObject[];
  /** Whether the application is in another namespace than the servers. */
  public readonly isElsewhere: boolean;
  /** The ConfigMap with a key for each Job that the manifests have. */
  public readonly jobsConfigMap: string;
  /** The Jobs that have such a key. */
  public readonly currentJobs: ApiObject[];
  /** Undefined if the Jobs can mount the servers' ConfigMap of scripts. */
  public readonly scripts?: ScriptsConfigMap;
  /** The names of the SQL files of all migrations. */
  public readonly sqlFiles = new Set<string>();
  private hasRoleAtServers = false;
  private readonly rights = new Map<string, Right>();

  /** @param application the first workload of the first migration, if that has one */
  constructor(
    public readonly servers: Servers,
    public readonly database: string,
    application: ApiObject | undefined,
  ) {
    const { workload, props, accounts } = servers;
    const { namespace } = workload.metadata;
    const isElsewhere = differ(namespace, application?.metadata.namespace);
    const prefix = isElsewhere ? `${namespace}.${workload.name}-` : '';
    super(isElsewhere ? application!.chart : servers.scope, `Migrations-${prefix}${slugOf(database)}`);
    if (isElsewhere) limitSizes(this);
    this.isElsewhere = isElsewhere;
    const ownName = labelFrom(`${workload.name}-${database}`, 'migrations');
    const name = isElsewhere ? `${namespace}.${ownName}` : ownName;
    const labels = { ...props.labels, ...taskLabels(workload, MIGRATION_ROLE) };
    this.metadata = { name, namespace: isElsewhere ? application!.metadata.namespace : namespace, labels };
    this.jobsConfigMap = isElsewhere ? `${name}-jobs` : accountsName(workload.name);
    this.currentJobs = isElsewhere ? [] : accounts.currentJobs;
    this.allow({ resources: ['configmaps'], resourceNames: [name], verbs: ['create', 'patch'] });
    this.prerequisites = addRights(this, this.metadata, () => [...this.rights.values()]);
    if (isElsewhere) this.prerequisites.push(this.addJobsConfigMap());
    if (isElsewhere) this.scripts = new ScriptsConfigMap(this, this.metadata);
  }

  public allow(right: Right): void {
    this.rights.set(JSON.stringify(right), right);
  }

  /** Gives the Jobs one right in the namespace of the servers. Its Role is in their chart. */
  public allowAtServers(right: Right): void {
    if (!this.isElsewhere) return this.allow(right);
    if (this.hasRoleAtServers) return;
    this.hasRoleAtServers = true;
    const { scope, workload } = this.servers;
    const { name, namespace, labels } = this.metadata;
    const role = { name: `${namespace}.${name}`, namespace: workload.metadata.namespace, labels };
    bindRights(scope, role, { name, namespace }, () => [right]);
  }

  /** A pod can take a variable only from a ConfigMap of its own namespace. */
  private addJobsConfigMap(): ApiObject {
    return new ApiObject(this, 'Jobs', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { ...this.metadata, name: this.jobsConfigMap },
      data: Lazy.any({ produce: () => this.servers.accounts.jobKeys(this.currentJobs) }),
    });
  }
}
