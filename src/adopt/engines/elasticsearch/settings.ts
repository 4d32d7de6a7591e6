/**
 * The elasticsearch.yml that Bitnami's image writes from its variables: `elasticsearch_initialize` in
 * libelasticsearch.sh, github.com/bitnami/containers.
 */
import { dump } from 'js-yaml';
import type { JsonObject } from '../../../manifest/json';
import type { ChartWorkload } from '../../release/chart-workload';
import { CannotAdopt } from '../adopter';
import { isYes } from '../shared/bitnami';
import { dottedSettings } from '../shared/dotted-settings';

export const DATA = '/bitnami/elasticsearch/data';
export const CONFIGURATION = '/opt/bitnami/elasticsearch/config';

export const isSecure = (server: ChartWorkload): boolean => isYes(server.peek('ELASTICSEARCH_ENABLE_SECURITY'));

const hasHttps = (server: ChartWorkload): boolean =>
  isSecure(server) && isYes(server.peek('ELASTICSEARCH_ENABLE_REST_TLS') ?? 'yes');

export const urlOf = (server: ChartWorkload): string =>
  `${hasHttps(server) ? 'https' : 'http'}://127.0.0.1:${Number(server.peek('ELASTICSEARCH_HTTP_PORT_NUMBER') ?? 9200)}`;

/** It leaves out `cluster.initial_master_nodes`, with which nodes without data would found a second cluster. */
export function settingsOf(server: ChartWorkload): string {
  const take = (name: string): string | undefined => server.take(`ELASTICSEARCH_${name}`) || undefined;
  const words = (name: string): string[] => (take(name) ?? '').split(/[\s,;]+/).filter((each) => each !== '');
  const hosts = words('CLUSTER_HOSTS');
  const roles = words('NODE_ROLES');
  const destructive = take('ACTION_DESTRUCTIVE_REQUIRES_NAME');
  const settings = {
    'cluster.name': take('CLUSTER_NAME'),
    'node.roles': isYes(take('IS_DEDICATED_NODE')) ? roles : undefined,
    'path.data': DATA,
    'path.repo': take('FS_SNAPSHOT_REPO_PATH'),
    'network.host': '0.0.0.0',
    'network.publish_host': server.peek('ELASTICSEARCH_ADVERTISED_HOSTNAME') && '${PUBLISH_HOST}',
    'http.port': Number(take('HTTP_PORT_NUMBER') ?? 9200),
    'transport.port': Number(take('TRANSPORT_PORT_NUMBER') ?? 9300),
    ...(hosts.length > 0 ? { 'discovery.seed_hosts': hosts } : { 'discovery.type': 'single-node' }),
    'bootstrap.memory_lock': isYes(take('LOCK_ALL_MEMORY')) || undefined,
    'action.destructive_requires_name': destructive && isYes(destructive),
    ...ownSettings(server),
    // The image has removed the programs for it.
    'xpack.ml.enabled': false,
    'xpack.security.enabled': isSecure(server),
    ...(hasHttps(server) ? encryption('http') : {}),
    ...(isSecure(server) && !isYes(take('SKIP_TRANSPORT_TLS'))
      ? {
          ...encryption('transport'),
          'xpack.security.transport.ssl.verification_mode': take('TLS_VERIFICATION_MODE') ?? 'full',
        }
      : {}),
  };
  server.markVariables(/ELASTICSEARCH_(?:ENABLE_(?:SECURITY|REST_TLS|FIPS_MODE)|TLS_USE_PEM)/, 'taken');
  server.markVariables(
    /ELASTICSEARCH_(?:CLUSTER_MASTER_HOSTS|TOTAL_NODES|MINIMUM_MASTER_NODES)/,
    'replaced',
    'it was only for the first start. An empty cluster needs cluster.initial_master_nodes in elasticsearch.yml',
  );
  server.markVariables(
    /ELASTICSEARCH_\w+/,
    'open',
    'only the image of Bitnami reads it. If you need it, add its setting to elasticsearch.yml',
  );
  return dump(settings, { lineWidth: -1, flowLevel: 1, skipInvalid: true });
}

const encryption = (layer: string): JsonObject => ({
  [`xpack.security.${layer}.ssl.enabled`]: true,
  [`xpack.security.${layer}.ssl.key`]: 'certs/tls.key',
  [`xpack.security.${layer}.ssl.certificate`]: 'certs/tls.crt',
  [`xpack.security.${layer}.ssl.certificate_authorities`]: 'certs/ca.crt',
});

/** `extraConfig` of the chart, with dotted names, because a node refuses a setting that it finds twice. */
function ownSettings(server: ChartWorkload): JsonObject {
  const file = server.file(`${CONFIGURATION}/my_elasticsearch.yml`);
  if (file?.text === undefined) return {};
  const settings = dottedSettings(file.text);
  if (settings === undefined) {
    throw new CannotAdopt(
      `my_elasticsearch.yml of ${server.name} is not a mapping in YAML without aliases. ` + 'Correct it in the input',
    );
  }
  for (const name of Object.keys(settings)) file.note(name, 'taken');
  return settings;
}
