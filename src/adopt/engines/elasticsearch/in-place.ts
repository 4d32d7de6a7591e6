/**
 * Bitnami's chart elasticsearch on the official image. Each set keeps its roles, and each node its name and its folder,
 * so the nodes of a set are replaced one at a time.
 */
import { HELPERS } from '../../../images/helpers';
import { CONFIGURATION, DATA, isSecure, settingsOf, urlOf } from './settings';
import { anyOf } from '../../../base/patterns';
import { compared, parsed } from '../../../images/versions';
import type { Container } from '../../../manifest/api/types';
import type { JsonObject } from '../../../manifest/json';
import type { ChartWorkload } from '../../release/chart-workload';
import { findStorage } from '../../release/volumes';
import { inlineScript, scriptFile, type ScriptValues } from '../../steps/script';
import type { AsWorkload } from '../adopter';
import { isYes } from '../shared/bitnami';
import { positionSteps } from '../shared/positions';
import {
  fromSecret,
  isKeptVariable,
  isReplacedWhileRunning,
  sameUser,
  startsTogether,
  strategyObstacle,
  withPod,
} from '../shared/rewritten-pod';
import { exactVersion, requireOneVersion, userOf } from '../shared/same-server';
import { linear } from '../../../manifest/linear';

const SCRIPT = 'elasticsearch.sh';
const HOME = '/usr/share/elasticsearch';

/** The values of ask.sh. */
const connectionValues = (server: ChartWorkload): ScriptValues => ({ url: urlOf(server), is_secure: isSecure(server) });

/** The reason why the claims cannot be taken over, if there is one. */
export function findObstacle(server: ChartWorkload): string | undefined {
  const names = server.env.map((variable) => variable.name);
  const has = (pattern: RegExp): boolean => names.some((name) => pattern.test(name));
  const keepsData =
    !isYes(server.peek('ELASTICSEARCH_IS_DEDICATED_NODE')) ||
    /master|data/.test(server.peek('ELASTICSEARCH_NODE_ROLES') ?? '');
  if (has(/^ELASTICSEARCH_NODE_TYPE$/)) return 'its chart is older than release 18';
  if ((keepsData && findStorage(server, DATA) === undefined) || has(/_DATA_DIR_LIST$/)) {
    return 'its data are not on one PVC';
  }
  if (server.peek('ELASTICSEARCH_PLUGINS')) return 'it downloads plugins that the official image lacks';
  if (
    has(linear(/^ELASTICSEARCH_(?:KEYS|\w+_LOCATION|CERTS_DIR|\w*(?:KEY|STORE)_PASSWORD\w*|\w+_TLS_USE_PEM)$/)) ||
    isYes(server.peek('ELASTICSEARCH_ENABLE_FIPS_MODE')) ||
    (isSecure(server) && !(isYes(server.peek('ELASTICSEARCH_TLS_USE_PEM')) && server.secret('ELASTICSEARCH_PASSWORD')))
  ) {
    return 'the image fills its keystore, or its certificates are not plain PEM files';
  }
  const own = server.file(`${CONFIGURATION}/my_elasticsearch.yml`);
  const isOwn =
    server.file(`${CONFIGURATION}/elasticsearch.yml`) ||
    (own && own.text === undefined) ||
    server.commandLine.length > 0 ||
    server.container.envFrom;
  return isOwn ? 'not all of its settings are in the input as the chart writes them' : strategyObstacle(server);
}

export function takeOverInPlace(servers: readonly ChartWorkload[]): AsWorkload {
  const version = requireOneVersion(servers.map(exactVersion), servers);
  return {
    sets: servers.map((server) => ({ server, set: rewriteSet(server, version) })),
    added: servers.map((server) => ({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: settingsName(server) },
      data: { 'elasticsearch.yml': settingsOf(server) },
    })),
    isRolling: servers.every(isReplacedWhileRunning),
    dataPath: DATA,
    steps: positionSteps(servers, {
      file: SCRIPT,
      script: scriptFile('engines/elasticsearch/checks.sh', {
        ...connectionValues(servers[0]),
        version,
        user: userOf(servers[0]).user,
        data: DATA,
        nodes: servers.flatMap(({ pods }) => pods).length,
      }),
      check:
        'Check that all nodes have the version, user and directory of the input, and that each shard has a primary.',
      contents: 'the ids of the cluster, its nodes and its indexes, and the sequence number of each shard',
      asksOne: true,
    }),
    notTried: compared(parsed(version), [9]) < 0 ? 'Elasticsearch before 9.0' : undefined,
  };
}

const settingsName = ({ name }: ChartWorkload): string => `${name}-settings`;

function rewriteSet(server: ChartWorkload, version: string): JsonObject {
  const { container, pod } = server;
  const password = isSecure(server) ? server.secret('ELASTICSEARCH_PASSWORD') : undefined;
  const heap = server.take('ELASTICSEARCH_HEAP_SIZE') ?? '1024m';
  const host = server.take('ELASTICSEARCH_ADVERTISED_HOSTNAME');
  const imageFolders = anyOf(
    /^\/(?:tmp|bitnami\/elasticsearch|docker-entrypoint-initdb\.d.*)\/?$/,
    /^\/opt\/bitnami\/elasticsearch\/(?:config|config\/my_elasticsearch\.yml|tmp|logs|plugins|secrets)\/?$/,
  );
  const start = inlineScript('engines/elasticsearch/start.sh', { home: HOME, has_password: password !== undefined });
  const ready = inlineScript('engines/elasticsearch/ready.sh', {
    ...connectionValues(server),
    waits_for_shards: startsTogether(server),
  });
  const newContainer: Container = {
    ...container,
    image: `docker.elastic.co/elasticsearch/elasticsearch:${version}`,
    securityContext: sameUser(server),
    command: ['bash', '-ec', start],
    env: [
      ...server.env.filter(
        (variable) => isKeptVariable(variable, /ELASTICSEARCH_\w+|ES_JAVA_OPTS/) || variable.name.startsWith('MY_POD_'),
      ),
      { name: 'ES_PATH_CONF', value: CONFIGURATION },
      { name: 'ES_JAVA_OPTS', value: `-Xms${heap} -Xmx${heap} ${server.take('ES_JAVA_OPTS') ?? ''}`.trim() },
      ...(host ? [{ name: 'PUBLISH_HOST', value: host }] : []),
      ...(password ? [fromSecret('PASSWORD', password)] : []),
    ],
    volumeMounts: [
      ...[
        ['tmp', '/tmp'],
        ['logs', `${HOME}/logs`],
        ['config', CONFIGURATION],
      ].map(([subPath, mountPath]) => ({ name: 'scratch', mountPath, subPath })),
      { name: 'settings', mountPath: `${CONFIGURATION}/elasticsearch.yml`, subPath: 'elasticsearch.yml' },
      ...server.volumeMounts.filter((mount) => !imageFolders.test(mount.mountPath)),
    ],
    startupProbe: undefined,
    livenessProbe: undefined,
    readinessProbe: { exec: { command: ['bash', '-ec', ready] }, timeoutSeconds: 10 },
  };
  server.mark(['command'], 'replaced', 'the container starts the node itself');
  server.markVariables(/MY_POD_\w+/, 'taken');
  server.markMounts(/^\/docker-entrypoint-initdb\.d/, 'replaced', 'these scripts ran at the first start');
  server.markMounts(imageFolders, 'replaced', 'the new container has its own');
  const dropped = server.markContainers(
    /^(?:copy-default-plugins|volume-permissions)$/,
    'replaced',
    'only the image needed it',
  );
  const [sysctl] = server.markContainers(/^sysctl$/, 'replaced', 'it runs the same script in busybox');
  const inBusybox = (each: Container): Container => ({
    ...each,
    image: HELPERS.shell.image,
    command: ['sh', ...(each.command ?? []).slice(1)],
  });
  return withPod(server, {
    initContainers: (pod.initContainers ?? [])
      .filter((each) => !dropped.includes(each))
      .map((each) => (each === sysctl ? inBusybox(each) : each)),
    containers: pod.containers.map((each) => (each === container ? newContainer : each)),
    volumes: [
      { name: 'scratch', emptyDir: {} },
      { name: 'settings', configMap: { name: settingsName(server) } },
    ],
  });
}
