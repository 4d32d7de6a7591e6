/** Creates the objects that follow from the properties of a StatefulDatabase. */
import { ApiObject } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { checkFollower } from './check-follower';
import { addClientServices } from './client-services';
import { addNetworkPolicy } from './network-policy';
import { requireQuorum } from './quorum';
import { createRequest } from './request';
import { addEngine, createServerWorkload, finishServerPods } from './server-workload';
import { Accounts } from '../accounts/accounts';
import { policyOf } from '../backup/backup-plans';
import { restoreJobOf } from '../backup/initial-data-plan';
import { DatabaseConnections } from '../connections/database-connections';
import { profileOf } from '../engines/profile-of';
import { Servers } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { metricsLabels } from '../monitoring/monitoring';
import { DatabasePods } from '../pods/database-pods';
import { resolveEmbeddedTokens } from '../render/resolvers';
import { createTasks } from '../tasks/database-tasks';
import { checkEmptyStart, FoundingRecord } from '../tasks/founding-record';
import { requireServerCount } from '../validation/require';
import { metricsService } from '../workload/services';
import { requireRoomToGrow } from '../workload/volume-growth';
import { volumeOptionOf } from '../bucket/check-options';
import { DatabaseEngine } from '../model/contract/database-engine';
import { asBuiltIn, isBuiltIn } from '../toolkit/base/built-in-engine';
import { BackedUpVolumes } from '../volume-backup/backed-up-volumes';
import { warnOfUnmetNeeds } from './unmet-needs';

export interface DatabaseParts {
  readonly servers: Servers;
  readonly accounts: Accounts;
  readonly connections: DatabaseConnections;
  readonly pods: DatabasePods;
  /** The constructs that were added to the database. */
  readonly children: readonly IConstruct[];
}

export interface PartsOptions {
  readonly name: string;
  /** It gets the names of the servers and their Services. */
  readonly certificateNames: string[];
}

/** @throws if the engine does not support these properties */
export function createParts(scope: Construct, props: StatefulDatabaseProps, options: PartsOptions): DatabaseParts {
  const { name, certificateNames } = options;
  const { engine } = props;
  const profile = profileOf(engine);
  checkFollower(scope, name, props);
  const ofVolumes = copiesVolumes(props);
  const backups = ofVolumes ? undefined : policyOf(scope, props);
  const model = { policy: backups, restoreJob: ofVolumes ? undefined : restoreJobOf(scope, props) };
  const otherChildren = scope.node.children;
  requireServerCount(scope, props.replicas);
  if (props.maxStorage !== undefined) requireRoomToGrow(scope, props.storage, props.maxStorage);
  if (engine.needsMajority) requireQuorum(scope, engine.applicationName, props);

  resolveEmbeddedTokens(scope);
  const workload = createServerWorkload(scope, name, props);
  scope.node.defaultChild = workload;
  const pods = new DatabasePods(scope, workload, props);
  const accounts = new Accounts(scope, workload, props, pods, certificateNames);
  const request = createRequest(scope, props, accounts, model);
  addEngine(scope, workload, props, request);

  const servers = { scope, props, accounts, pods, workload, engine, profile, request, certificateNames, backups };
  const services = addClientServices(servers);
  const connections = new DatabaseConnections(servers);
  accounts.connections = connections;

  if (request.recorded) new FoundingRecord(servers);
  else checkEmptyStart(servers);
  const metricsPort = addMetrics(servers);
  finishServerPods(servers, pods);
  const tasks = createTasks(servers, model);
  addNetworkPolicy(servers, { connections, services, tasks, metricsPort });
  if (profile.backups.method === 'continuous') pods.egress?.allowBuckets(request);
  if (ofVolumes) {
    new BackedUpVolumes(workload, ApiObject.of(workload), props);
    pods.egress?.allowVolumeBackups(request);
  }
  const ownChildren = (): IConstruct[] => scope.node.children.filter((child) => !otherChildren.includes(child));
  addLabels(ownChildren(), props.labels ?? {});
  accounts.start(request);
  if (props.follows ?? props.takeover) asBuiltIn(engine)!.addFollowerScripts!(workload);
  warnOfUnmetNeeds(servers, accounts);
  return { servers, accounts, connections, pods, children: ownChildren() };
}

/** An engine of the user that writes no dumps has the backups of a StatefulWorkload. */
function copiesVolumes({ backups, engine, initialData }: StatefulDatabaseProps): boolean {
  if (isBuiltIn(engine) || (backups ?? initialData) === undefined) return false;
  const { backup, restore } = DatabaseEngine.prototype;
  return (
    (engine.backup === backup && engine.restore === restore) ||
    (backups !== undefined && volumeOptionOf(backups) !== undefined)
  );
}

/** Returns the port of the metrics, if there are any. */
function addMetrics(servers: Servers): number | undefined {
  const { scope, props, workload, request } = servers;
  if (!props.metrics) return undefined;
  const port = props.engine.addMetrics(workload, request);
  if (port !== undefined) metricsService(scope, workload, port, metricsLabels(servers));
  return port;
}

function addLabels(children: readonly IConstruct[], labels: { [key: string]: string }): void {
  for (const object of children.flatMap(({ node }) => node.findAll()).filter(ApiObject.isApiObject)) {
    for (const [key, value] of Object.entries(labels)) object.metadata.addLabel(key, value);
  }
}
