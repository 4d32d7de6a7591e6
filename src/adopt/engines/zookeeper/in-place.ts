/**
 * Bitnami's chart zookeeper on the official image, with the zoo.cfg that `zookeeper_generate_conf` writes. Ids and
 * folders stay as they are, so the servers are replaced one at a time.
 *
 * Source: libzookeeper.sh in github.com/bitnami/containers.
 */
import type { Step } from '../../../advice/step';
import { compared, parsed } from '../../../images/versions';
import type { Container } from '../../../manifest/api/types';
import type { ChartWorkload } from '../../release/chart-workload';
import { findStorage } from '../../release/volumes';
import { execFile } from '../../steps/exec';
import { inlineScript, scriptFile } from '../../steps/script';
import type { AsWorkload } from '../adopter';
import { isYes } from '../shared/bitnami';
import { variableSettings } from '../shared/carried-settings';
import { isKeptVariable, isReplacedWhileRunning, sameUser, strategyObstacle, withPod } from '../shared/rewritten-pod';
import { exactVersion, userOf } from '../shared/same-server';

export const DATA = '/bitnami/zookeeper/data';
const SCRIPT = 'zookeeper.sh';

/** The settings of zoo.cfg by their variables. */
const SETTINGS = new Map([
  ['TICK_TIME', 'tickTime'],
  ['INIT_LIMIT', 'initLimit'],
  ['SYNC_LIMIT', 'syncLimit'],
  ['PRE_ALLOC_SIZE', 'preAllocSize'],
  ['SNAPCOUNT', 'snapCount'],
  ['MAX_CNXNS', 'maxCnxns'],
  ['MAX_CLIENT_CNXNS', 'maxClientCnxns'],
  ['MAX_SESSION_TIMEOUT', 'maxSessionTimeout'],
  ['AUTOPURGE_INTERVAL', 'autopurge.purgeInterval'],
  ['AUTOPURGE_RETAIN_COUNT', 'autopurge.snapRetainCount'],
  ['DATA_LOG_DIR', 'dataLogDir'],
  ['4LW_COMMANDS_WHITELIST', '4lw.commands.whitelist'],
  ['ADMIN_SERVER_PORT_NUMBER', 'admin.serverPort'],
]);

export const settingOf = (rest: string): string | undefined =>
  SETTINGS.get(rest) ?? /^CFG_(.+)/.exec(rest)?.[1].replaceAll('_', '.');

/** A server without data then waits for a leader, instead of electing one that is behind: FileTxnSnapLog.java */
const NO_EMPTY_VOTE = '-Dzookeeper.db.autocreate=false';

/** The reason why the claims cannot be taken over, if there is one. */
export function findObstacle(server: ChartWorkload): string | undefined {
  const isOn = (...names: string[]): boolean => names.some((name) => isYes(server.peek(`ZOO_${name}`)));
  if (findStorage(server, DATA) === undefined) return 'its data are not on a PVC';
  if (isOn('ENABLE_AUTH', 'ENABLE_QUORUM_AUTH', 'TLS_CLIENT_ENABLE', 'TLS_QUORUM_ENABLE')) {
    return 'the image writes its files for SASL or TLS';
  }
  const isOwn =
    server.file('/opt/bitnami/zookeeper/conf/zoo.cfg') ||
    isOn('RECONFIG_ENABLED') ||
    server.peek('ZOO_PEER_TYPE') ||
    server.container.envFrom ||
    variableSettings(server, 'ZOO_', settingOf).some(({ value }) => value === undefined);
  return isOwn ? 'not all of its settings are variables in the input' : strategyObstacle(server);
}

export function takeOverInPlace(server: ChartWorkload): AsWorkload {
  const { container, pod } = server;
  const version = exactVersion(server);
  const port = Number(server.take('ZOO_PORT_NUMBER') ?? 2181);
  const heap = server.take('ZOO_HEAP_SIZE') ?? '1024';
  const flags = server.take('JVMFLAGS', 'ZOO_JVMFLAGS') ?? '';
  const members = membersOf(server);
  const isEnsemble = members.length > 1;
  const ownFlags = ['-Dzookeeper.electionPortBindRetry=0', ...(isEnsemble ? [NO_EMPTY_VOTE] : [])].join(' ');
  const configuration = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `${server.name}-settings` },
    data: { 'zoo.cfg': fileOf(server, port, members) },
  };
  const imageFolders = /^\/(?:opt\/bitnami|scripts)\//;
  const tcpSocket = { port };
  const newContainer: Container = {
    ...container,
    image: `zookeeper:${version}`,
    securityContext: sameUser(server),
    command: isEnsemble
      ? ['bash', '-ec', inlineScript('engines/zookeeper/start.sh', { data: DATA })]
      : ['zkServer.sh', 'start-foreground'],
    args: undefined,
    env: [
      ...server.env.filter((variable) => isKeptVariable(variable, /ZOO_\w+|JVMFLAGS|POD_NAME|ALLOW_ANONYMOUS_LOGIN/)),
      { name: 'JVMFLAGS', value: `-Xms${heap}m -Xmx${heap}m ${ownFlags} ${flags}`.trim() },
      { name: 'ZOO_LOG_DIR', value: '/tmp' },
    ],
    volumeMounts: [
      ...server.volumeMounts.filter((mount) => !imageFolders.test(mount.mountPath)),
      { name: 'settings', mountPath: '/conf/zoo.cfg', subPath: 'zoo.cfg' },
    ],
    startupProbe: { tcpSocket, periodSeconds: 2, failureThreshold: 1800 },
    livenessProbe: { tcpSocket, failureThreshold: 6 },
    readinessProbe: {
      exec: { command: ['bash', '-c', `exec 3<> /dev/tcp/127.0.0.1/${port}; printf srvr >&3; grep -q ^Mode <&3`] },
      timeoutSeconds: 5,
    },
  };
  server.mark(
    ['command'],
    isEnsemble ? 'open' : 'replaced',
    `the container starts the server itself${
      isEnsemble ? `. A new server needs its line in zoo.cfg. A new ensemble starts only without ${NO_EMPTY_VOTE}` : ''
    }`,
  );
  server.markVariables(
    /POD_NAME|ALLOW_ANONYMOUS_LOGIN|ZOO_(?:ENABLE_(?:QUORUM_)?AUTH|LOG_LEVEL)/,
    'replaced',
    'only the scripts of the image read it',
  );
  server.markVariables(
    /ZOO_\w+/,
    'open',
    'only the image of Bitnami reads it. If you need it, add its setting to zoo.cfg',
  );
  server.markMounts(imageFolders, 'replaced', 'only the scripts of the image and the chart used it');
  const dropped = server.markContainers(/^volume-permissions$/, 'replaced', 'the files have their owner already');
  const set = withPod(server, {
    initContainers: (pod.initContainers ?? []).filter((each) => !dropped.includes(each)),
    containers: pod.containers.map((each) => (each === container ? newContainer : each)),
    volumes: [{ name: 'settings', configMap: { name: configuration.metadata.name } }],
  });
  return {
    sets: [{ server, set }],
    added: [configuration],
    isRolling: isReplacedWhileRunning(server),
    dataPath: DATA,
    steps: {
      ...steps(server),
      files: {
        [SCRIPT]: scriptFile('engines/zookeeper/checks.sh', { version, user: userOf(server).user, data: DATA, port }),
      },
    },
    notTried: compared(parsed(version), [3, 9]) < 0 ? 'ZooKeeper before 3.9' : undefined,
  };
}

/** The address of each server, and its id if the chart has written one. */
const membersOf = (server: ChartWorkload): string[][] =>
  (server.take('ZOO_SERVERS') ?? '')
    .split(/[\s,;]+/)
    .filter((each) => each !== '')
    .map((each) => each.split('::'));

function fileOf(server: ChartWorkload, port: number, members: readonly string[][]): string {
  const settings = variableSettings(server, 'ZOO_', settingOf);
  for (const { note } of settings) note('taken');
  const hasMetrics = isYes(server.take('ZOO_ENABLE_PROMETHEUS_METRICS'));
  const lines = {
    'dataDir': DATA,
    'clientPort': port,
    'tickTime': 2000,
    'initLimit': 10,
    'syncLimit': 5,
    'quorumListenOnAllIPs': isYes(server.take('ZOO_LISTEN_ALLIPS_ENABLED')),
    'admin.enableServer': isYes(server.take('ZOO_ENABLE_ADMIN_SERVER') ?? 'yes'),
    ...(hasMetrics && {
      'metricsProvider.className': 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
      'metricsProvider.httpPort': server.take('ZOO_PROMETHEUS_METRICS_PORT_NUMBER') ?? 7000,
    }),
    ...Object.fromEntries(settings.filter(({ value }) => value).map(({ name, value }) => [name, value])),
    ...(members.length > 1 &&
      Object.fromEntries(members.map(([address, id], index) => [`server.${id ?? index + 1}`, `${address};${port}`]))),
  };
  return Object.entries(lines)
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');
}

function steps(server: ChartWorkload): Pick<AsWorkload['steps'], 'forth' | 'back'> {
  const run = (action: string, pod?: string): string => execFile(server, SCRIPT, { pod }, `bash -s ${action}`);
  const check: Step = {
    words:
      'Check that all servers have a leader, and the version, user and directory of the input. ' +
      'Record the id of the last transaction.',
    commands: [
      ...server.pods.map((pod) => run('check', pod)),
      `position=$(${run('position')})`,
      'echo "$position" > position.txt',
    ],
  };
  const proof: Step = {
    words: 'Check that each server has a leader, and all transactions up to the recorded one.',
    commands: server.pods.map((pod) => `test "$(${run('position', pod)})" -ge "$(cat position.txt)"`),
  };
  return { forth: { checks: [check], proof }, back: { proof } };
}
