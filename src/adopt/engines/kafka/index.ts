/** Bitnami's chart kafka, with controllers or with ZooKeeper: github.com/bitnami/charts, kafka/templates. */
import { DATA, takeOverInPlace, findObstacle } from './in-place';
import { anyOf } from '../../../base/patterns';
import { call, unlessEmpty } from '../../program/code';
import type { ChartWorkload } from '../../release/chart-workload';
import type { Adopter, AsWorkload, AsEmptyDatabase } from '../adopter';
import {
  markChartScripts,
  takeSettings,
  hasMetrics,
  fileSettings,
  newCertificate,
  newSecret,
  type Setting,
  supportedVersion,
  variableSettings,
} from '../shared/carried-settings';

const MANAGED_SETTINGS = new RegExp(
  `^(?:${[
    '(?:advertised\\.)?listeners$',
    'listener\\.',
    'controller\\.(?:listener|quorum)\\.',
    'inter\\.broker\\.',
    'security\\.inter\\.',
    'sasl\\.',
    'ssl\\.',
    'zookeeper\\.',
    'process\\.roles$',
    '(?:node|broker)\\.id$',
    'broker\\.rack$',
    'logs?\\.dirs?$',
    'log\\.message\\.format\\.',
  ].join('|')})`,
);

export const kafka: Adopter = {
  images: ['kafka'],
  takeOver(servers): AsWorkload | AsEmptyDatabase {
    const obstacle = servers.map(findObstacle).find((each) => each !== undefined);
    return obstacle === undefined ? takeOverInPlace(servers) : asEmptyDatabase(servers, obstacle);
  },
};

function asEmptyDatabase(servers: readonly ChartWorkload[], obstacle: string): AsEmptyDatabase {
  const all = servers.map((server) => ({ server, settings: settingsOf(server) }));
  const valueOf = (settings: readonly Setting[], wanted: string): string =>
    settings.filter(({ name }) => name === wanted).at(-1)?.value ?? '';
  const brokers = all.filter(
    ({ server, settings }) => server.replicas > 0 && valueOf(settings, 'process.roles') !== 'controller',
  );
  // A set of brokers alone comes first, by its name.
  const { server: primary, settings } = brokers[0] ?? all[0];
  const configuration = takeSettings(settings, MANAGED_SETTINGS);
  for (const other of all.filter(({ server }) => server !== primary)) {
    for (const { name, value, note } of other.settings) {
      if (MANAGED_SETTINGS.test(name) || valueOf(settings, name) === value) {
        note('replaced', 'all servers have the same settings');
      } else {
        note(
          'open',
          `all servers get the settings of ${primary.name}. If it fits them all, add it to \`configuration\``,
        );
      }
    }
  }
  const protocols = valueOf(settings, 'listener.security.protocol.map');
  const [, protocol = ''] = /(?:^|,)CLIENT:(\w+)/i.exec(protocols) ?? [];
  for (const server of servers) {
    if (protocol.startsWith('SASL')) {
      server.markVariables(
        /KAFKA_CLIENT_USERS/,
        'open',
        'declare these users with `addDatabase`. They log in with SCRAM, and with encryption',
      );
    }
    markChartScripts(
      server,
      anyOf(
        /KAFKA_(?:HEAP_OPTS|INITIAL_CONTROLLERS\w*|KRAFT_\w+|ENABLE_KRAFT)/,
        /KAFKA_(?:(?:CLIENT|INTER_BROKER|CONTROLLER|ZOOKEEPER)_\w+|VOLUME_DIR|LOG_DIR|TLS_\w+|CERTIFICATE_\w+)/,
        /ALLOW_PLAINTEXT_LISTENER|JMX_PORT/,
      ),
      /prepare-config|kafka-init|auto-discovery/,
    );
  }
  return {
    primary,
    dataPath: DATA,
    engine: call('Engine.kafka', {
      version: supportedVersion(primary, '4.0', '4.3.1'),
      authentication: protocol.startsWith('SASL') ? undefined : false,
      configuration: unlessEmpty(configuration),
    }),
    replicas: Math.max(
      1,
      brokers.reduce((sum, { server }) => sum + server.replicas, 0),
    ),
    props: {
      ...(protocol.startsWith('SASL') ? newSecret(primary, 'credentials', 'the key password') : {}),
      ...(/SASL|SSL/.test(protocol) ? newCertificate(primary) : {}),
      metrics: servers.map(hasMetrics).find(Boolean),
    },
    manualCopyAdvice:
      `Its PVCs cannot be reused, because ${obstacle}. ` +
      'Deploy the new cluster, and copy topics and offsets with MirrorMaker 2 and its IdentityReplicationPolicy, ' +
      'which keeps the names. Switch the consumers first, and the producers when the consumers have caught up.',
  };
}

/** In recent charts, an init container completes server.properties. Earlier ones set KAFKA_CFG_*. */
function settingsOf(server: ChartWorkload): Setting[] {
  const file =
    server.fileOfVolume('kafka-configmaps', 'server.properties') ??
    server.file('/bitnami/kafka/config/server.properties');
  server.markMounts(/\/server\.properties$/, 'replaced', 'its settings are in `configuration`');
  return [
    ...fileSettings(server, file),
    ...variableSettings(server, 'KAFKA_CFG_', (rest) => rest.toLowerCase().replaceAll('_', '.')),
  ];
}
