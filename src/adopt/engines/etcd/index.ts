/** Bitnami's chart etcd: github.com/bitnami/charts, etcd/templates. */
import { dataPathOf, takeOverInPlace, findObstacle, SCRIPT_VARIABLES } from './in-place';
import { anyOf } from '../../../base/patterns';
import { call, unlessEmpty } from '../../program/code';
import type { ChartWorkload } from '../../release/chart-workload';
import type { Adopter, AsWorkload, AsEmptyDatabase } from '../adopter';
import { isYes } from '../shared/bitnami';
import {
  markChartScripts,
  takeSettings,
  hasMetrics,
  newCertificate,
  supportedVersion,
  variableSettings,
  voters,
} from '../shared/carried-settings';

const MANAGED_SETTINGS = anyOf(
  /^(?:name|data-dir|initial-.*|(?:advertise|listen)-.*|auth-token)$/,
  /^(?:peer-)?(?:cert-file|key-file|trusted-ca-file|client-cert-auth|auto-tls)$/,
);

export const etcd: Adopter = {
  images: ['etcd'],
  takeOver([server]): AsWorkload | AsEmptyDatabase {
    const obstacle = findObstacle(server);
    return obstacle === undefined ? takeOverInPlace(server) : asEmptyDatabase(server, obstacle);
  },
};

function asEmptyDatabase(server: ChartWorkload, obstacle: string): AsEmptyDatabase {
  const settings = variableSettings(server, 'ETCD_', (rest) =>
    SCRIPT_VARIABLES.test(`ETCD_${rest}`) ? undefined : rest.toLowerCase().replaceAll('_', '-'),
  );
  server.markVariables(
    /ETCD_ROOT_PASSWORD\w*/,
    'open',
    'the new cluster has no users, and asks for no password until you create them with etcdctl',
  );
  server.markVariables(/ETCD_CONFIG_FILE/, 'open', 'the file was not read. Add its settings to `configuration`');
  if (isYes(server.peek('ETCD_DISASTER_RECOVERY'))) {
    server.markVariables(/ETCD_DISASTER_RECOVERY/, 'open', 'for snapshots, write `backup`');
  }
  const configuration = takeSettings(settings, MANAGED_SETTINGS);
  markChartScripts(server, /ETCD(?:CTL)?_\w+|ALLOW_NONE_AUTHENTICATION/, /init-snapshot/);
  const hasTls = server.peek('ETCD_LISTEN_CLIENT_URLS')?.startsWith('https:');
  return {
    primary: server,
    dataPath: dataPathOf(server),
    engine: call('Engine.etcd', {
      version: supportedVersion(server, '3.6', '3.6.7'),
      configuration: unlessEmpty(configuration),
    }),
    replicas: voters(server),
    props: { ...(hasTls ? newCertificate(server) : { tls: false }), metrics: hasMetrics(server) },
    manualCopyAdvice:
      `Its PVCs cannot be reused, because ${obstacle}. ` +
      'Deploy the new cluster, run `etcdctl make-mirror` from the old one to it, and switch the clients when it has ' +
      'caught up. That copies keys, but no leases, revisions or users.',
  };
}
