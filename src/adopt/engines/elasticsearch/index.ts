/** Bitnami's chart elasticsearch, with a set for each role: github.com/bitnami/charts, elasticsearch/templates. */
import { takeOverInPlace, findObstacle } from './in-place';
import { DATA, isSecure } from './settings';
import { anyOf } from '../../../base/patterns';
import { call, commented, unlessEmpty } from '../../program/code';
import type { ChartWorkload } from '../../release/chart-workload';
import type { Adopter, AsWorkload, AsEmptyDatabase } from '../adopter';
import { isYes } from '../shared/bitnami';
import {
  markChartScripts,
  takeSettings,
  hasMetrics,
  fileSettings,
  newCertificate,
  newSecret,
  supportedVersion,
} from '../shared/carried-settings';
import { linear } from '../../../manifest/linear';

const MANAGED_SETTINGS = anyOf(
  /^(?:cluster\.(?:name|initial_master_nodes)$|node\.(?:name|roles|master|data|ingest)$|discovery\.)/,
  /^(?:network\.|(?:http|transport)\.port$|path\.(?:data|logs)$|xpack\.security\.)/,
);

export const elasticsearch: Adopter = {
  images: ['elasticsearch'],
  takeOver(servers): AsWorkload | AsEmptyDatabase {
    const obstacle = servers.map(findObstacle).find((each) => each !== undefined);
    return obstacle === undefined ? takeOverInPlace(servers) : asEmptyDatabase(servers, obstacle);
  },
};

function asEmptyDatabase(servers: readonly ChartWorkload[], obstacle: string): AsEmptyDatabase {
  const running = servers.filter(({ replicas }) => replicas > 0);
  const holders = running.filter(holdsData);
  const primary = holders[0] ?? servers[0];
  // All sets of the chart mount the same files.
  const settings = ['elasticsearch.yml', 'my_elasticsearch.yml'].flatMap((name) =>
    fileSettings(primary, primary.file(`/opt/bitnami/elasticsearch/config/${name}`)),
  );
  const configuration = Object.entries(takeSettings(settings, MANAGED_SETTINGS)).map(([name, value]) => [
    name,
    value.replace(/^(["'])(.*)\1$/, '$2'),
  ]);
  for (const server of servers) {
    server.markMounts(/elasticsearch\.yml$/, 'replaced', 'its settings are in `configuration`');
    server.markVariables(/ELASTICSEARCH_PLUGINS/, 'open', 'build an image with these plugins, and write it as `image`');
    server.markVariables(
      /ELASTICSEARCH_(?:NODE_(?:ROLES|TYPE)|IS_DEDICATED_NODE)/,
      'replaced',
      'each new server has all roles',
    );
    server.ledger.mark(
      server.set,
      ['spec', 'replicas'],
      'replaced',
      'there is one server for each that holds data, and three at least for a majority',
    );
    markChartScripts(
      server,
      anyOf(
        linear(/ELASTICSEARCH_(?:\w+_PORT_NUMBER|CLUSTER_\w+|TOTAL_NODES|MINIMUM_MASTER_NODES|ADVERTISED_HOSTNAME)/),
        /ELASTICSEARCH_(?:HEAP_SIZE|ENABLE_\w+|PASSWORD(?:_FILE)?|TLS_\w+)/,
      ),
      /sysctl|copy-default-plugins/,
    );
  }
  const count = holders.reduce((sum, { replicas }) => sum + replicas, 0);
  return {
    primary,
    dataPath: DATA,
    engine: call('Engine.elasticsearch', {
      version: supportedVersion(primary, '8.0', '8.19.0'),
      configuration: unlessEmpty({
        'xpack.security.enabled': isSecure(primary)
          ? undefined
          : commented('As in the release: everybody who can reach it has full access.', 'false'),
        ...Object.fromEntries(configuration),
      }),
    }),
    replicas: running.reduce((sum, { replicas }) => sum + replicas, 0) <= 1 ? 1 : Math.max(3, count),
    props: {
      ...(isSecure(primary) && {
        ...newSecret(primary, 'credentials', 'the key password'),
        ...newCertificate(primary),
      }),
      metrics: hasMetrics(primary),
    },
    manualCopyAdvice:
      `Its PVCs cannot be reused, because ${obstacle}. ` +
      'Deploy the new cluster, take a snapshot with the old one, and restore it in the new one. ' +
      'Stop the writers before the last snapshot.',
  };
}

function holdsData(server: ChartWorkload): boolean {
  const roles = server.peek('ELASTICSEARCH_NODE_ROLES', 'ELASTICSEARCH_NODE_TYPE');
  return !isYes(server.peek('ELASTICSEARCH_IS_DEDICATED_NODE')) || /\bdata/.test(roles ?? '');
}
