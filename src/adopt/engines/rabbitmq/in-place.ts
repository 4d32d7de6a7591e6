/**
 * Bitnami's chart rabbitmq on the official image. Node names, folders, cookie and rabbitmq.conf stay as they are.
 *
 * Sources: librabbitmq.sh and rabbitmq-env.sh in github.com/bitnami/containers.
 */
import { anyOf } from '../../../base/patterns';
import { compared, parsed } from '../../../images/versions';
import type { Container, Probe, VolumeMount } from '../../../manifest/api/types';
import type { JsonObject } from '../../../manifest/json';
import type { ChartWorkload } from '../../release/chart-workload';
import { findStorage } from '../../release/volumes';
import { inlineScript, scriptFile } from '../../steps/script';
import type { AsWorkload } from '../adopter';
import { isYes } from '../shared/bitnami';
import { Inventory } from '../shared/inventory';
import {
  fromSecret,
  isKeptVariable,
  isReplacedWhileRunning,
  sameUser,
  startsTogether,
  strategyObstacle,
  withPod,
} from '../shared/rewritten-pod';
import { exactVersion, userOf } from '../shared/same-server';

const SCRIPT = 'rabbitmq.sh';
const CONFIGURATION = '/bitnami/rabbitmq/conf';

/** The variables that the server does not read, or gets under another name. */
const IMAGE_VARIABLES = anyOf(
  /RABBITMQ_(?:FORCE_BOOT|NODE_NAME|MNESIA_DIR|UPDATE_PASSWORD|LDAP_\w+|ULIMIT_NOFILES)/,
  /RABBITMQ_(?:LOAD_DEFINITIONS|DEFINITIONS_FILE|SECURE_PASSWORD|USERNAME|PLUGINS)/,
  /RABBITMQ_(?:CLUSTER_REBALANCE|(?:ERL_COOKIE|PASSWORD)(?:_FILE)?)/,
);

/**
 * Waits while a queue would lose its majority without this node:
 * https://www.rabbitmq.com/docs/upgrade#maintaining-quorum
 */
const AWAIT_QUORUM = 'timeout 100 rabbitmq-upgrade --timeout 90 await_online_quorum_plus_one || true';

/** The folder with the data of all node names, which is the mount path of the claim. */
export const dataPathOf = (server: ChartWorkload): string | undefined =>
  ['/opt/bitnami/rabbitmq/.rabbitmq/mnesia', '/bitnami/rabbitmq/mnesia'].find(
    (path) => findStorage(server, path) !== undefined,
  );

/** The reason why the claims cannot be taken over, if there is one. */
export function findObstacle(server: ChartWorkload): string | undefined {
  const names = server.env.map((variable) => variable.name);
  if (dataPathOf(server) === undefined) return 'its data are not on a PVC';
  if (server.peek('RABBITMQ_COMMUNITY_PLUGINS')) return 'it downloads plugins that the official image lacks';
  if (names.some((name) => /^RABBITMQ_(?:MANAGEMENT_)?SSL_/.test(name))) return 'the image writes its settings for TLS';
  const isKnown =
    server.mountAt(`${CONFIGURATION}/rabbitmq.conf`) &&
    server.peek('RABBITMQ_NODE_NAME') &&
    server.secret('RABBITMQ_ERL_COOKIE');
  return isKnown
    ? strategyObstacle(server)
    : 'its rabbitmq.conf, its node name or the Secret with its cookie is not known';
}

export function takeOverInPlace(server: ChartWorkload): AsWorkload {
  const version = exactVersion(server);
  const dataPath = dataPathOf(server)!;
  const inventory = new Inventory(server, SCRIPT, 'the nodes, plugins, feature flags, users and durable queues');
  const onEach = (action: string): string[] => server.pods.map((pod) => inventory.run(action, pod));
  const members = { words: 'each node has started', commands: onEach('member') };
  const check = {
    words:
      'Check that each node has the version, user and directory of the input. As at any restart, ' +
      'it will lose transient messages and queues.',
    commands: onEach('check'),
  };
  const proof = inventory.proof(server.target, members);
  return {
    sets: [{ server, set: rewriteSet(server, version, dataPath) }],
    isRolling: isReplacedWhileRunning(server),
    dataPath,
    steps: {
      forth: { checks: [check, inventory.record()], proof },
      back: { proof },
      files: {
        [SCRIPT]: scriptFile('engines/rabbitmq/checks.sh', { version, user: userOf(server).user, data: dataPath }),
      },
    },
    notTried: compared(parsed(version), [4]) < 0 ? 'RabbitMQ before 4.0' : undefined,
  };
}

/** Under OrderedReady, a probe of the port alone would keep a stopped cluster from starting. */
function readiness(server: ChartWorkload, port: number): Probe {
  if (server.replicas < 2 || startsTogether(server)) return { tcpSocket: { port } };
  const last = server.pods.at(-1)!;
  const host = `${last}.${server.spec.serviceName ?? ''}`;
  const script = inlineScript('engines/rabbitmq/ready.sh', { port, last_pod: last, last_host: host });
  return { exec: { command: ['bash', '-c', script] }, timeoutSeconds: 5 };
}

function rewriteSet(server: ChartWorkload, version: string, dataPath: string): JsonObject {
  const { container, pod } = server;
  const password = server.secret('RABBITMQ_PASSWORD');
  const plugins = new Set([
    'rabbitmq_management_agent',
    'rabbitmq_prometheus',
    ...(server.take('RABBITMQ_PLUGINS') ?? 'rabbitmq_management').split(/[\s,;]+/),
  ]);
  const node = server.take('RABBITMQ_NODE_NAME')!;
  const values = {
    HOME: '/tmp',
    RABBITMQ_NODENAME: node,
    RABBITMQ_MNESIA_BASE: dataPath,
    ...(server.take('RABBITMQ_MNESIA_DIR') ? { RABBITMQ_MNESIA_DIR: `${dataPath}/${node}` } : {}),
    RABBITMQ_LOG_BASE: '/tmp',
    RABBITMQ_CONFIG_FILE: `${CONFIGURATION}/rabbitmq.conf`,
    RABBITMQ_CONFIG_FILES: `${CONFIGURATION}/custom*.conf`,
    RABBITMQ_ADVANCED_CONFIG_FILE: `${CONFIGURATION}/advanced.config`,
    RABBITMQ_ENABLED_PLUGINS: [...plugins].filter((each) => each !== '').join(),
    RABBITMQ_ENABLED_PLUGINS_FILE: '/tmp/enabled_plugins',
  };
  const isScratch = (mount: VolumeMount): boolean =>
    mount.mountPath.startsWith('/opt/bitnami/') &&
    (/\/secrets\/?$/.test(mount.mountPath) || server.volume(mount.name)?.emptyDir !== undefined);
  const ports = container.ports ?? [];
  const amqp = ports.find(({ name }) => name === 'amqp') ?? ports.find(({ name }) => String(name).startsWith('amqp'));
  const newContainer: Container = {
    ...container,
    image: `rabbitmq:${version}-management`,
    securityContext: sameUser(server),
    // Erlang refuses a cookie that its group can read, as in the volume of a Secret.
    command: ['bash', '-ec', '(umask 077; printenv COOKIE > ~/.erlang.cookie); exec rabbitmq-server'],
    args: undefined,
    env: [
      ...server.env.filter(
        (variable) => isKeptVariable(variable, IMAGE_VARIABLES) || variable.name.startsWith('MY_POD_'),
      ),
      ...Object.entries(values).map(([name, value]) => ({ name, value })),
      fromSecret('COOKIE', server.secret('RABBITMQ_ERL_COOKIE')!),
      // Otherwise a node that starts without data would have the password `guest`.
      ...(password ? [fromSecret('RABBITMQ_DEFAULT_PASS', password)] : []),
    ],
    volumeMounts: server.volumeMounts.filter((mount) => !isScratch(mount)),
    lifecycle: server.replicas > 1 ? { preStop: { exec: { command: ['sh', '-c', AWAIT_QUORUM] } } } : undefined,
    startupProbe: undefined,
    livenessProbe: undefined,
    readinessProbe: readiness(server, amqp?.containerPort ?? 5672),
  };
  for (const name of ['RABBITMQ_FORCE_BOOT', 'RABBITMQ_UPDATE_PASSWORD', 'RABBITMQ_CLUSTER_REBALANCE'].filter((each) =>
    isYes(server.peek(each)),
  )) {
    server.markVariables(
      new RegExp(name),
      'open',
      'the new servers do not do this at each start. Use rabbitmqctl when you need it',
    );
  }
  server.markVariables(IMAGE_VARIABLES, 'replaced', 'only the scripts of the image read it');
  server.markVariables(/MY_POD_\w+/, 'taken');
  server.mark(['lifecycle'], 'replaced', 'the server stops cleanly on SIGTERM');
  server.markMounts(/^\/docker-entrypoint-initdb\.d$/, 'open', 'these scripts no longer run. Run them in a Job');
  container.volumeMounts?.forEach((mount, index) => {
    if (isScratch(mount)) server.mark(['volumeMounts', index], 'replaced', 'only the image used it');
  });
  const dropped = server.markContainers(
    /^(?:prepare-plugins-dir|volume-permissions)$/,
    'replaced',
    'only the image needed it',
  );
  return withPod(server, {
    initContainers: (pod.initContainers ?? []).filter((each) => !dropped.includes(each)),
    containers: pod.containers.map((each) => (each === container ? newContainer : each)),
    volumes: [],
  });
}
