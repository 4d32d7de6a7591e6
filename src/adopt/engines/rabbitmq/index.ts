/** Bitnami's chart rabbitmq: github.com/bitnami/charts, rabbitmq/templates. */
import { dataPathOf, takeOverInPlace, findObstacle } from './in-place';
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
  newSecret,
  supportedVersion,
  voters,
} from '../shared/carried-settings';

const MANAGED_SETTINGS = anyOf(
  /^(?:cluster_|default_user$|default_pass$|loopback_users|listeners\.|ssl_options\.)/,
  /^(?:management\.(?:ssl|tcp)\.|prometheus\.|log\.|queue_(?:master|leader)_locator$)/,
);

/** The plugins that the chart enables by default. */
const PLUGINS = /^rabbitmq_(?:management|prometheus|peer_discovery_k8s|auth_backend_ldap)$/;

const FILE = '/bitnami/rabbitmq/conf/rabbitmq.conf';

export const rabbitmq: Adopter = {
  images: ['rabbitmq'],
  takeOver([server]): AsWorkload | AsEmptyDatabase {
    const obstacle = findObstacle(server);
    return obstacle === undefined ? takeOverInPlace(server) : asEmptyDatabase(server, obstacle);
  },
};

function asEmptyDatabase(server: ChartWorkload, obstacle: string): AsEmptyDatabase {
  const settings = fileSettings(server, server.file(FILE));
  if (settings.length > 0) {
    server.markMounts(/^\/bitnami\/rabbitmq\/conf$/, 'replaced', 'its settings are in `configuration`');
  }
  server.markMounts(
    /^\/bitnami\/rabbitmq\/conf$/,
    'open',
    'rabbitmq.conf is in a Secret, which is not read. Add your own settings to `configuration`',
  );
  const plugins = (server.peek('RABBITMQ_PLUGINS') ?? '')
    .split(/[\s,;]+/)
    .filter((each) => each !== '' && !PLUGINS.test(each));
  if (plugins.length > 0) {
    server.markVariables(/RABBITMQ_PLUGINS/, 'open', `the new servers do not enable ${plugins.join(', ')}`);
  }
  if (isYes(server.peek('RABBITMQ_LDAP_ENABLE'))) {
    server.markVariables(/RABBITMQ_LDAP_\w+/, 'open', 'the new servers do not ask LDAP');
  }
  if (isYes(server.peek('RABBITMQ_LOAD_DEFINITIONS'))) {
    server.markVariables(/RABBITMQ_LOAD_DEFINITIONS/, 'open', 'import the definitions into the new cluster');
  }
  server.markVariables(
    /RABBITMQ_USERNAME/,
    'open',
    'the administrator of the new cluster is `admin`. This user comes with the definitions',
  );
  server.markVariables(
    /RABBITMQ_COMMUNITY_PLUGINS/,
    'open',
    'build an image with these plugins, and write it as `image`',
  );
  const hasTls = server.mountAt('/opt/bitnami/rabbitmq/certs/any') !== undefined;
  markChartScripts(
    server,
    anyOf(
      /RABBITMQ_(?:FORCE_BOOT|NODE_NAME|UPDATE_PASSWORD|MNESIA_DIR|LDAP_ENABLE|LOGS|ULIMIT_NOFILES)/,
      /RABBITMQ_(?:USE_LONGNAME|LOAD_DEFINITIONS|DEFINITIONS_FILE|SECURE_PASSWORD|PLUGINS|FEATURE_FLAGS)/,
      /RABBITMQ_(?:ERL_COOKIE|PASSWORD)(?:_FILE)?/,
    ),
    /prepare-plugins-dir/,
  );
  return {
    primary: server,
    dataPath: dataPathOf(server) ?? '/bitnami/rabbitmq/mnesia',
    engine: call('Engine.rabbitmq', {
      version: supportedVersion(server, '4.0', '4.1'),
      configuration: unlessEmpty(takeSettings(settings, MANAGED_SETTINGS)),
    }),
    replicas: voters(server),
    props: {
      ...newSecret(server, 'credentials', 'the keys password and erlang-cookie'),
      ...(hasTls ? newCertificate(server) : {}),
      metrics: hasMetrics(server) ?? (/rabbitmq_prometheus/.test(server.peek('RABBITMQ_PLUGINS') ?? '') || undefined),
    },
    manualCopyAdvice:
      `Its PVCs cannot be reused, because ${obstacle}. ` +
      'Deploy the new cluster, and copy users, virtual hosts and queues with `rabbitmqctl export_definitions` and ' +
      '`import_definitions`. They have no messages: switch the publishers first, and the consumers when the old ' +
      'queues are empty.',
  };
}
