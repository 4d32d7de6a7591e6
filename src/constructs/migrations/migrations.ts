import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { addRights, Metadata, Right } from '../connections/api-access';
import { labelFrom } from '../connections/names';
import { Servers } from '../connections/servers';
import { taskLabels } from '../tasks/task';

export const MIGRATION_ROLE = 'migration';

/**
 * The ServiceAccount and the marks that the migrations of one database share.
 *
 * A Job that has succeeded adds a key to a ConfigMap, and the new containers of the application take a variable from
 * that key, so the kubelet holds them back until then. That works under every tool, needs neither rights nor another
 * image in the application's pods, and lets old pods start after their Job was pruned. The ConfigMap is not in the
 * manifests, because a tool that replaces objects would empty it.
 */
export class Migrations extends Construct {
  /** Of the ServiceAccount, and of the ConfigMap with the marks. */
  public readonly metadata: Metadata;
  /** The objects that have to exist before a Job. */
  public readonly prerequisites: ApiObject[];
  private readonly rights = new Map<string, Right>();

  constructor(
    public readonly servers: Servers,
    id: string,
    public readonly database: string,
  ) {
    super(servers.scope, id);
    const { workload, props } = servers;
    const name = labelFrom(`${workload.name}-${database}`, 'migrations');
    const labels = { ...props.labels, ...taskLabels(workload, MIGRATION_ROLE) };
    this.metadata = { name, namespace: workload.metadata.namespace, labels };
    this.allow({ resources: ['configmaps'], resourceNames: [name], verbs: ['create', 'patch'] });
    this.prerequisites = addRights(this, this.metadata, () => [...this.rights.values()]);
  }

  public allow(right: Right): void {
    this.rights.set(JSON.stringify(right), right);
  }
}
