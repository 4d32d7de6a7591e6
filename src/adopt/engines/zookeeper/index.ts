/** Bitnami's chart zookeeper: github.com/bitnami/charts, zookeeper/templates. */
import { DATA, takeOverInPlace, findObstacle, settingOf } from './in-place';
import { anyOf } from '../../../base/patterns';
import { call, unlessEmpty } from '../../program/code';
import type { ChartWorkload } from '../../release/chart-workload';
import type { Adopter, AsWorkload, AsEmptyDatabase } from '../adopter';
import { isYes } from '../shared/bitnami';
import {
  markChartScripts,
  takeSettings,
  hasMetrics,
  fileSettings,
  newCertificate,
  supportedVersion,
  variableSettings,
  voters,
} from '../shared/carried-settings';
import { linear } from '../../../manifest/linear';

const MANAGED_SETTINGS = anyOf(
  /^(?:data(?:Log)?Dir$|(?:secure)?[cC]lientPort|server\.|ssl|serverCnxnFactory$)/,
  /^(?:admin\.|4lw\.|metricsProvider\.|quorumListenOnAllIPs$)/,
);

export const zookeeper: Adopter = {
  images: ['zookeeper'],
  takeOver([server]): AsWorkload | AsEmptyDatabase {
    const obstacle = findObstacle(server);
    return obstacle === undefined ? takeOverInPlace(server) : asEmptyDatabase(server, obstacle);
  },
};

function asEmptyDatabase(server: ChartWorkload, obstacle: string): AsEmptyDatabase {
  const settings = [
    ...variableSettings(server, 'ZOO_', settingOf),
    ...fileSettings(server, server.file('/opt/bitnami/zookeeper/conf/zoo.cfg')),
  ];
  server.markMounts(/\/zoo\.cfg$/, 'replaced', 'its settings are in `configuration`');
  const configuration = takeSettings(settings, MANAGED_SETTINGS);
  if (['ZOO_ENABLE_AUTH', 'ZOO_ENABLE_QUORUM_AUTH'].some((name) => isYes(server.peek(name)))) {
    server.markVariables(
      linear(/ZOO_(?:ENABLE_(?:QUORUM_)?AUTH|(?:CLIENT|SERVER|QUORUM)_\w*(?:USER|PASSWORD)\w*)/),
      'open',
      'the new servers have no SASL. Restrict who can reach them with `clients`',
    );
  }
  const hasTls = isYes(server.peek('ZOO_TLS_CLIENT_ENABLE'));
  const hasPort = isYes(server.peek('ZOO_ENABLE_PROMETHEUS_METRICS'));
  markChartScripts(
    server,
    anyOf(
      linear(/ALLOW_ANONYMOUS_LOGIN|ZOO_(?:DATA_LOG_DIR|\w*PORT_NUMBER|4LW_\w+|LISTEN_ALLIPS_ENABLED|SERVERS)/),
      /ZOO_(?:ENABLE_\w+|HEAP_SIZE|LOG_LEVEL|TLS_\w+)/,
    ),
    /init-certs/,
  );
  return {
    primary: server,
    dataPath: DATA,
    engine: call('Engine.zookeeper', {
      version: supportedVersion(server, '3.8', '3.9'),
      configuration: unlessEmpty(configuration),
    }),
    replicas: voters(server),
    props: {
      ...(hasTls ? newCertificate(server) : { tls: false }),
      metrics: hasMetrics(server) ?? (hasPort || undefined),
    },
    manualCopyAdvice:
      `Its PVCs cannot be reused, because ${obstacle}. ` +
      'ZooKeeper does not copy between ensembles. Either let the applications create their nodes anew, or stop both ' +
      'ensembles, and copy the snapshots and transaction logs in /bitnami/zookeeper/data/version-2 to the volumes of ' +
      'each new server.',
  };
}
