import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { isBuiltIn, asBuiltIn } from '../toolkit/base/built-in-engine';
import { FOUNDED_VARIABLE, START_EMPTY_ANNOTATION } from '../../manifest/annotations';
import { isImport } from '../backup/backup-model';
import * as kplus from '../kplus';
import { taskLabels } from '../model/names';
import { Servers } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { curlContainer } from '../pods/supporting-pod';
import { jobStem, nameJob } from '../render/names';
import { plainObject } from '../render/plain-object';
import { containersOfConstruct } from '../render/workloads';
import { script } from '../scripts/script';
import { ClaimRetention } from '../storage/claim-retention';
import { projectedVolume } from '../storage/projected-volume';
import { addRights, Right, TOKEN_FOLDER, TOKEN_MOUNT, TOKEN_VOLUME } from '../workload/api-access';
import { refuse, warn } from '../validation/refuse';
import { requireFreeNames } from '../workload/taken-names';

const ROLE = 'record';

/** The folder that may-found.sh reads. */
const FOLDER = '/etc/founding';

/** Whether a database gets a `FoundingRecord`. */
export function isRecorded(scope: Construct, props: StatefulDatabaseProps, hasBackups: boolean): boolean {
  const { engine, mayStartEmpty } = props;
  if (mayStartEmpty === undefined) {
    return isBuiltIn(engine) && !isDisposable(props, hasBackups);
  }
  if (mayStartEmpty || isBuiltIn(engine)) return !mayStartEmpty;
  return refuse(
    scope,
    `mayStartEmpty is false, and the engine ${engine.applicationName} is not one of this library`,
    'its servers would start empty all the same',
    'Leave mayStartEmpty out',
  );
}

/** The default of `mayStartEmpty`. */
export function isDisposable(props: StatefulDatabaseProps, hasBackups: boolean): boolean {
  const { claim, engine, persistentVolumeClaimRetentionPolicy } = props;
  if (claim?._isEphemeral) return true;
  if (hasBackups) return false;
  const { whenDeleted, whenScaled } = persistentVolumeClaimRetentionPolicy ?? {};
  return asBuiltIn(engine)?.isCache || whenDeleted === ClaimRetention.DELETE || whenScaled === ClaimRetention.DELETE;
}

/** For a database without a record. Patroni's ConfigMaps outlive the volumes, and empty servers then wait for the data. */
export function checkEmptyStart({ scope, profile, props }: Servers): void {
  if (!profile.server.awaitsLostData) return;
  const instead = 'For a preview or a test, write replicas: 1, and standalone: true in the options of the engine';
  if (props.claim?._isEphemeral && props.replicas === 1) {
    const why = 'once its pod is replaced, it would wait for the lost data';
    refuse(scope, 'the only server has failover and Claim.none()', why, instead);
  }
  const why = "after the loss of all volumes, its servers wait until you delete Patroni's ConfigMaps";
  const byClaims = props.claim?._isEphemeral ? 'Claim.none()' : 'a retention policy that deletes PVCs';
  const cause = props.mayStartEmpty ? 'mayStartEmpty' : byClaims;
  warn(scope, `with ${cause}, the database may start empty, and has failover`, why, instead);
}

/**
 * Records outside of the volumes that a database exists, so that its servers do not found it a second time.
 *
 * A Job writes a ConfigMap when most servers are ready, and the kubelet hands that to each later container. So the
 * servers need no token, and their start does not depend on the Job. The ConfigMap is not in the manifests, because a
 * tool that replaces objects would empty it. The Job's ServiceAccount owns it, so it is deleted with the app.
 */
export class FoundingRecord extends Construct {
  private readonly name: string;

  /** Call it when the engine has added its containers. */
  constructor(private readonly servers: Servers) {
    super(servers.scope, 'Record');
    this.name = jobStem(servers.workload.name, ROLE);
    this.showToServers();
    this.addJob();
    requireFreeNames(this);
  }

  /** A variable keeps the value from the start of its container, so the record does not stop the first founding. */
  private showToServers(): void {
    const { name } = this;
    const { workload } = this.servers;
    const record = kplus.ConfigMap.fromConfigMapName(this, 'ConfigMap', name);
    const fieldRef = { fieldPath: `metadata.annotations['${START_EMPTY_ANNOTATION}']` };
    const volume = projectedVolume(this, 'Volume', 'founding', () => [
      { configMap: { name, optional: true } },
      { downwardApi: { items: [{ path: 'start-empty', fieldRef }] } },
    ]);
    for (const container of containersOfConstruct(workload)) {
      container.env.addVariable(FOUNDED_VARIABLE, kplus.EnvValue.fromConfigMap(record, 'founded', { optional: true }));
      container.mount(FOLDER, volume, { readOnly: true });
    }
  }

  private addJob(): void {
    const { workload, props, pods } = this.servers;
    const labels = { ...props.labels, ...taskLabels(workload, ROLE) };
    const metadata = { name: this.name, namespace: workload.metadata.namespace, labels };
    const rights = addRights(this, metadata, () => this.rights());
    // Without servers, the Job would never end.
    if (props.replicas === 0) return;
    const job = plainObject(this, 'Job', 'batch/v1', 'Job', metadata, () => ({
      // A Job that has given up would leave the database without a record.
      backoffLimit: 1_000_000,
      template: { metadata: { labels }, spec: this.pod() },
    }));
    job.addDependency(...rights);
    pods.add(job, { role: ROLE, destination: 'api-server', isIdle: true });
    nameJob(job, 'helper');
  }

  private rights(): Right[] {
    const rights: Right[] = [
      { resources: ['configmaps'], resourceNames: [this.name], verbs: ['create', 'patch'] },
      { resources: ['serviceaccounts'], resourceNames: [this.name], verbs: ['get'] },
      { apiGroups: ['apps'], resources: ['statefulsets'], resourceNames: [this.servers.workload.name], verbs: ['get'] },
    ];
    const restore = this.restoreJobName();
    if (restore) rights.push({ apiGroups: ['batch'], resources: ['jobs'], resourceNames: [restore], verbs: ['get'] });
    return rights;
  }

  private pod(): object {
    const { workload, props } = this.servers;
    const labels = Object.entries(workload.matchLabels).map(([key, value]) => `${key}=${value}`);
    const variables = { RECORD: this.name, SET: workload.name, LABELS: labels.join(), RESTORE: this.restoreJobName() };
    const text = script('shared/record-founding.sh', { token_folder: TOKEN_FOLDER });
    return {
      restartPolicy: 'OnFailure',
      serviceAccountName: this.name,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      imagePullSecrets: props.imagePullSecretNames?.map((name) => ({ name })),
      containers: [{ ...curlContainer(this.servers, ROLE, text, variables), volumeMounts: [TOKEN_MOUNT] }],
      volumes: [TOKEN_VOLUME],
    };
  }

  /** Empty without a restore. An import does not count: its source is older than the data of a lost database. */
  private restoreJobName(): string {
    if (isImport(this.servers.props.initialData?._spec)) return '';
    const task = this.servers.workload.node.tryFindChild('restore');
    return task ? ApiObject.of(task).toJson().metadata.name : '';
  }
}
