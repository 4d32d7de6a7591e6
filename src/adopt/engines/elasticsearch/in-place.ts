/**
 * Bitnami's chart elasticsearch on the official image. Each set keeps its roles, and each node its name and its folder,
 * so the nodes of a set are replaced one at a time.
 */
import { CONFIGURATION, DATA, isSecure, settingsOf, urlOf } from './settings';
import { compared, parsed } from '../../../images/versions';
import type { JsonObject } from '../../../manifest/objects';
import { list, text, texts } from '../../../manifest/values';
import type { ChartWorkload } from '../../release/chart-workload';
import { storageIf } from '../../release/volumes';
import type { AsWorkload } from '../adopter';
import { isYes } from '../shared/bitnami';
import { anyOf } from '../shared/patterns';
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
import { exactVersion, requireOneVersion, requireSameServer, userOf } from '../shared/same-server';

const SCRIPT = 'elasticsearch.sh';
const HOME = '/usr/share/elasticsearch';

/** A shell function that asks the local node: ask PATH. With `curl -u`, the password would be in the process list. */
const ask = (server: ChartWorkload, password: string): string =>
  isSecure(server)
    ? `ask() { echo "Authorization: Basic $(printf %s "elastic:${password}" | base64 | tr -d '\\n')" | curl -H @- -fksS ` +
      `"${urlOf(server)}/$1"; }`
    : `ask() { curl -fsS "${urlOf(server)}/$1" < /dev/null; }`;

/** The reason why the claims cannot be taken over, if there is one. */
export function obstacleOf(server: ChartWorkload): string | undefined {
  const names = list(server.container, 'env').map((each) => text(each, 'name'));
  const has = (pattern: RegExp): boolean => names.some((name) => pattern.test(name));
  const keepsData =
    !isYes(server.peek('ELASTICSEARCH_IS_DEDICATED_NODE')) ||
    /master|data/.test(server.peek('ELASTICSEARCH_NODE_ROLES') ?? '');
  if (has(/^ELASTICSEARCH_NODE_TYPE$/)) return 'its chart is older than release 18';
  if ((keepsData && storageIf(server, DATA) === undefined) || has(/_DATA_DIR_LIST$/)) {
    return 'its data are not on one claim';
  }
  if (server.peek('ELASTICSEARCH_PLUGINS')) return 'it downloads plugins that the official image lacks';
  if (
    has(/^ELASTICSEARCH_(?:KEYS|\w+_LOCATION|CERTS_DIR|\w*(?:KEY|STORE)_PASSWORD\w*|\w+_TLS_USE_PEM)$/) ||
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

export function inPlace(servers: readonly ChartWorkload[]): AsWorkload {
  const version = requireOneVersion(servers.map(exactVersion), servers);
  return {
    sets: servers.map((server) => ({ server, set: rewritten(server, version) })),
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
      script: script(servers[0], version, servers.flatMap(({ pods }) => pods).length),
      check: 'Check that all nodes have the version, user and folder of the input, and that each shard has a primary.',
      contents: 'the ids of the cluster, its nodes and its indexes, and the sequence number of each shard',
      asksOne: true,
    }),
    notTried: compared(parsed(version), [9]) < 0 ? 'Elasticsearch before 9.0' : undefined,
  };
}

const settingsName = ({ name }: ChartWorkload): string => `${name}-settings`;

function rewritten(server: ChartWorkload, version: string): JsonObject {
  const { container, pod } = server;
  const password = isSecure(server) ? server.secret('ELASTICSEARCH_PASSWORD') : undefined;
  const heap = server.take('ELASTICSEARCH_HEAP_SIZE') ?? '1024m';
  const host = server.take('ELASTICSEARCH_ADVERTISED_HOSTNAME');
  const ofImage = anyOf(
    /^\/(?:tmp|bitnami\/elasticsearch|docker-entrypoint-initdb\.d.*)\/?$/,
    /^\/opt\/bitnami\/elasticsearch\/(?:config|config\/my_elasticsearch\.yml|tmp|logs|plugins|secrets)\/?$/,
  );
  const own = {
    ...container,
    image: `docker.elastic.co/elasticsearch/elasticsearch:${version}`,
    securityContext: sameUser(server),
    // The entry point of the image expects its own folder of settings, and the node reads certificates only below it.
    command: [
      'bash',
      '-ec',
      [
        'rm -f /tmp/joined "$ES_PATH_CONF/elasticsearch.keystore"',
        `for file in jvm.options log4j2.properties; do [ -e "$ES_PATH_CONF/$file" ] || cp "${HOME}/config/$file" ` +
          '"$ES_PATH_CONF"; done',
        ...(password ? ['echo "$PASSWORD" | elasticsearch-keystore add --force --stdin bootstrap.password'] : []),
        'exec elasticsearch',
      ].join('\n'),
    ],
    env: [
      ...list(container, 'env').filter(
        (each) => isKeptVariable(each, /ELASTICSEARCH_\w+|ES_JAVA_OPTS/) || text(each, 'name').startsWith('MY_POD_'),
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
      ...list(container, 'volumeMounts').filter((each) => !ofImage.test(text(each, 'mountPath'))),
    ],
    startupProbe: undefined,
    livenessProbe: undefined,
    readinessProbe: { exec: { command: ['bash', '-ec', ready(server)] }, timeoutSeconds: 10 },
  };
  server.mark(['command'], 'replaced', 'the container starts the node itself');
  server.variables(/MY_POD_\w+/, 'taken');
  server.mounts(/^\/docker-entrypoint-initdb\.d/, 'replaced', 'these scripts ran at the first start');
  server.mounts(ofImage, 'replaced', 'the new container has its own');
  const dropped = server.containers(
    /^(?:copy-default-plugins|volume-permissions)$/,
    'replaced',
    'only the image needed it',
  );
  const [sysctl] = server.containers(/^sysctl$/, 'replaced', 'it runs the same script in busybox');
  const inBusybox = (each: JsonObject): JsonObject => ({
    ...each,
    image: 'busybox:1.37',
    command: ['sh', ...texts(each, 'command').slice(1)],
  });
  return withPod(server, {
    initContainers: list(pod, 'initContainers')
      .filter((each) => !dropped.includes(each))
      .map((each) => (each === sysctl ? inBusybox(each) : each)),
    containers: list(pod, 'containers').map((each) => (each === container ? own : each)),
    volumes: [
      { name: 'scratch', emptyDir: {} },
      { name: 'settings', configMap: { name: settingsName(server) } },
    ],
  });
}

/** After a start, a node is ready when the shards have recovered, so that the next may stop. Then it has to answer. */
const ready = (server: ChartWorkload): string =>
  [
    ask(server, '$PASSWORD'),
    ...(startsTogether(server)
      ? [
          "[ -e /tmp/joined ] || ask '_cluster/health?wait_for_events=high&wait_for_no_initializing_shards=true" +
            "&timeout=5s'",
          'touch /tmp/joined',
        ]
      : []),
    "ask '_cluster/health?local=true'",
  ].join('\n');

const RUNNING_VERSION = "$(ask '_nodes/_local/_none?filter_path=nodes.*.version' | cut -d '\"' -f 8)";

const script = (server: ChartWorkload, version: string, nodes: number): string =>
  String.raw`# Runs in a pod of the cluster: bash -s check | positions
set -eo pipefail
if [ -e "$ELASTICSEARCH_PASSWORD_FILE" ]; then ELASTICSEARCH_PASSWORD=$(cat "$ELASTICSEARCH_PASSWORD_FILE"); fi
${ask(server, '${ELASTICSEARCH_PASSWORD:-$PASSWORD}')}
has_primaries() { ask '_cluster/health?wait_for_status=yellow&timeout=5m' > /dev/null; }

check() {
${requireSameServer(version, RUNNING_VERSION, userOf(server))}
  if [ ! -e ${DATA}/node.lock ] && [ ! -e ${DATA}/nodes/0/node.lock ]; then
    echo 'The data are not in ${DATA}.' >&2; exit 1
  fi
  has_primaries
}

positions() {
  # A node can need a minute to find a master that has restarted. If one stays away, the comparison names it.
  ask '_cluster/health?wait_for_nodes=ge(${nodes})&timeout=3m' > /dev/null || true
  has_primaries
  echo "cluster/$(ask '_cluster/state/version?filter_path=cluster_uuid' | cut -d '"' -f 4) 0"
  ask '_cat/nodes?h=name,node.role,id&full_id=true' | while read -r name roles id; do
    # A node without a claim gets a new id.
    case $roles in *[mdhwcfs]*) echo "node/$name/$roles/$id 0" ;; *) echo "node/$name/$roles 0" ;; esac
  done
  ask '_cat/indices?h=index,uuid&expand_wildcards=all' | while read -r index id; do echo "index/$index/$id 0"; done
  ask '_cat/shards?h=prirep,index,shard,seq_no.max' | while read -r kind index shard number; do
    if [ "$kind" = p ]; then echo "shard/$index/$shard ${'$'}{number:--1}"; fi
  done
}

"$1"
`;
