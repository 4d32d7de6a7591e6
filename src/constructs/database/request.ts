import { Construct } from 'constructs';
import { Accounts } from '../accounts/accounts';
import { BackupModel } from '../backup/backup-model';
import * as kplus from '../kplus';
import { DatabaseRequest } from '../model/contract/request-and-tasks';
import { Zones } from '../model/options/zones';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { serverResources } from '../pods/resources';
import { isRecorded } from '../tasks/founding-record';
import { isBuiltIn } from '../toolkit/base/built-in-engine';
import { withRegistry } from '../toolkit/images/default-image';
import { refuse } from '../validation/refuse';
import { checkSecretName } from '../validation/require';

/**
 * The properties of a database in the form that its engine gets.
 *
 * @throws if the engine does not support certificates or zones, and they are asked for
 */
export function createRequest(
  scope: Construct,
  props: StatefulDatabaseProps,
  accounts: Accounts,
  { policy, restoreJob }: BackupModel,
): DatabaseRequest {
  return {
    replicas: props.replicas,
    storage: props.initialStorage ?? props.storage,
    grownStorage: props.maxStorage ?? (props.initialStorage && props.storage),
    storageClassName: props.storageClassName,
    image: serverImage(props),
    resources: serverResources(props),
    credentials: accounts.secretForEngine(),
    generatedCredentials: accounts.credentials?.isGenerated,
    tls: certificateSecret(scope, props),
    generatedCertificate: accounts.issuance !== undefined,
    zones: checkedZones(scope, props),
    metrics: props.metrics,
    restore: restoreJob !== undefined,
    recorded: isRecorded(scope, props, policy !== undefined),
    mayStartEmpty: props.mayStartEmpty,
    backupClaim: policy?.claim,
    restoreClaim: restoreJob?.claim,
    backups: props.backups?._inClaim ? undefined : props.backups,
    initialData: props.initialData,
    follows: props.follows,
    takeover: props.takeover,
  };
}

function serverImage(props: StatefulDatabaseProps): string {
  const { engine, image } = props;
  return image ?? (isBuiltIn(engine) && !engine.hasImageOfUser ? withRegistry(engine.image) : engine.image);
}

function certificateSecret(scope: Construct, props: StatefulDatabaseProps): kplus.ISecret | undefined {
  const { engine, tlsSecretName } = props;
  if (tlsSecretName === undefined) return undefined;
  if (props.tls === false) {
    const instead = 'Leave tls out, or write neither tlsSecretName nor addCertificate';
    refuse(scope, 'tls is false, and the servers are given a certificate', 'they would not use it', instead);
  }
  if (!engine.supportsTls) {
    refuse(
      scope,
      `the engine ${engine.applicationName} does not support certificates`,
      'connections would not be encrypted',
      'Leave tlsSecretName out and mount the Secret as the engine needs it, or, in an engine of your own, ' +
        'set supportsTls and use request.tls',
    );
  }
  checkSecretName(scope, 'tlsSecretName', tlsSecretName);
  return kplus.Secret.fromSecretName(scope, 'Certificate', tlsSecretName);
}

function checkedZones(scope: Construct, props: StatefulDatabaseProps): Zones | undefined {
  const { engine, zones, kubernetes } = props;
  if (zones === undefined) return undefined;
  if (!engine.supportsZones) {
    refuse(
      scope,
      `the engine ${engine.applicationName} does not place copies by zone`,
      'zones would have no effect',
      'Leave zones out, and spread the servers with topologySpreadConstraints: [{ topology: Topology.ZONE }]',
    );
  }
  if (zones.image === undefined && kubernetes?._isBefore(35)) {
    refuse(
      scope,
      `Kubernetes ${kubernetes.version} does not copy the zone of a node to its pods`,
      'no server would start',
      'Write zones: Zones.fromNode()',
    );
  }
  return zones;
}
