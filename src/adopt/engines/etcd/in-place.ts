/**
 * Bitnami's chart etcd on the image of the project. etcd reads the variables of the chart itself, so names,
 * addresses and folders stay as they are, and the members are replaced one at a time.
 *
 * Source: libetcd.sh in github.com/bitnami/containers.
 */
import type { Step } from '../../../advice/step';
import { anyOf } from '../../../base/patterns';
import { compared, parsed } from '../../../images/versions';
import type { Container } from '../../../manifest/api/types';
import type { ChartWorkload } from '../../release/chart-workload';
import { findStorage } from '../../release/volumes';
import { exec, execFile } from '../../steps/exec';
import { scriptFile } from '../../steps/script';
import type { AsWorkload } from '../adopter';
import { isYes } from '../shared/bitnami';
import {
  fromSecret,
  isKeptVariable,
  isReplacedWhileRunning,
  sameUser,
  strategyObstacle,
  withPod,
} from '../shared/rewritten-pod';
import { exactVersion, userOf } from '../shared/same-server';

const SCRIPT = 'etcd.sh';

/** These have the prefix of etcd's flags, but are for the scripts of the image. */
export const SCRIPT_VARIABLES = anyOf(
  /ETCD_(?:ON_K8S|START_FROM_SNAPSHOT|INIT_SNAPSHOTS?_\w+|DISASTER_RECOVERY|CLUSTER_DOMAIN|ROOT_PASSWORD\w*)/,
  /ETCD_(?:DISABLE_\w+|CONFIG_FILE|ACTIVE_ENDPOINTS|SNAPSHOT_HISTORY_LIMIT|SNAPSHOTS_DIR)/,
);

export const dataPathOf = (server: ChartWorkload): string => server.peek('ETCD_DATA_DIR') ?? '/bitnami/etcd/data';

const portOf = (server: ChartWorkload): string | undefined =>
  /^http:\/\/0\.0\.0\.0:(\d+)$/.exec(server.peek('ETCD_LISTEN_CLIENT_URLS') ?? '')?.[1];

/** The reason why the claims cannot be taken over, if there is one. */
export function findObstacle(server: ChartWorkload): string | undefined {
  if (findStorage(server, dataPathOf(server)) === undefined) return 'its data are not on a PVC';
  if (server.container.lifecycle !== undefined) return 'a hook removes each member from the cluster when its pod stops';
  if (isYes(server.peek('ETCD_DISASTER_RECOVERY'))) {
    return 'the image replaces the data with a snapshot if a majority is away';
  }
  if (portOf(server) === undefined) return 'its clients use TLS';
  const hasFile =
    server.peek('ETCD_CONFIG_FILE') !== undefined ||
    server.env.some((variable) => variable.name.startsWith('ETCD_CFG_'));
  return hasFile ? 'it has a configuration file' : strategyObstacle(server);
}

export function takeOverInPlace(server: ChartWorkload): AsWorkload {
  const { container, pod } = server;
  const version = exactVersion(server);
  const port = Number(portOf(server));
  const password = server.secret('ETCD_ROOT_PASSWORD');
  const dropped = new RegExp(
    `${SCRIPT_VARIABLES.source}|ETCD_INITIAL_CLUSTER_STATE|ALLOW_NONE_AUTHENTICATION|MY_STS_NAME`,
  );
  const imageFolders = /^\/opt\/bitnami\/etcd\/(?:conf|secrets)\/?$/;
  const newContainer: Container = {
    ...container,
    image: `gcr.io/etcd-development/etcd:v${version}`,
    securityContext: sameUser(server),
    command: ['/usr/local/bin/etcd'],
    args: undefined,
    env: [
      ...server.env.filter((variable) => isKeptVariable(variable, dropped) || variable.name.startsWith('MY_POD_')),
      // Without data, a member then fails instead of founding a second cluster.
      { name: 'ETCD_INITIAL_CLUSTER_STATE', value: 'existing' },
      ...(password ? [{ name: 'ETCDCTL_USER', value: 'root' }, fromSecret('ETCDCTL_PASSWORD', password)] : []),
    ],
    volumeMounts: server.volumeMounts.filter((mount) => !imageFolders.test(mount.mountPath)),
    startupProbe: { tcpSocket: { port }, periodSeconds: 2, failureThreshold: 1800 },
    livenessProbe: { tcpSocket: { port }, failureThreshold: 6 },
    readinessProbe: { httpGet: { path: '/health', port }, timeoutSeconds: 5 },
  };
  server.markVariables(
    /ETCD_ON_K8S/,
    'open',
    'a member that lost its volume no longer adds itself. Run `etcdctl member remove`, delete its PVC and pod, ' +
      'and run `etcdctl member add`',
  );
  server.markVariables(dropped, 'replaced', 'only the scripts of the image read it');
  server.markVariables(/MY_POD_\w+/, 'taken');
  server.markMounts(imageFolders, 'replaced', 'only the scripts of the image used it');
  const unneeded = server.markContainers(/^volume-permissions$/, 'replaced', 'the files have their owner already');
  const set = withPod(server, {
    initContainers: (pod.initContainers ?? []).filter((each) => !unneeded.includes(each)),
    containers: pod.containers.map((each) => (each === container ? newContainer : each)),
    volumes: [],
  });
  // The new image has no shell.
  const status = `etcdctl --endpoints=127.0.0.1:${port} endpoint status --write-out=fields`;
  const before = (each: string): string => execFile(server, SCRIPT, { pod: each }, 'bash');
  const after = (each: string): string => exec(server, status, { pod: each });
  return {
    sets: [{ server, set }],
    isRolling: isReplacedWhileRunning(server),
    dataPath: dataPathOf(server),
    steps: {
      forth: { checks: [record(server.pods.map(before))], proof: proof(server.pods.map(after)) },
      back: { proof: proof(server.pods.map(before)) },
      trial: ['/usr/local/bin/etcd', '--version'],
      files: {
        [SCRIPT]: scriptFile('engines/etcd/checks.sh', {
          version,
          user: userOf(server).user,
          data: dataPathOf(server),
          port,
        }),
      },
    },
    notTried: compared(parsed(version), [3, 6]) < 0 ? 'etcd before 3.6' : undefined,
  };
}

const field = (name: string): string => `$(echo "$fields" | sed -n 's/^"${name}" : //p')`;

/** @param statuses the command for each member */
const record = (statuses: readonly string[]): Step => ({
  words:
    'Check that all members answer, and have the version, user and directory of the input. ' +
    'Record the id of the cluster, and its revision.',
  commands: [
    ...statuses.map((status) => `fields=$(${status})`),
    `echo "${field('ClusterID')}" > cluster.txt`,
    `echo "${field('Revision')}" > position.txt`,
  ],
});

const proof = (statuses: readonly string[]): Step => ({
  words: 'Check that each member belongs to the same cluster, and has all revisions up to the recorded one.',
  commands: statuses.flatMap((status) => [
    `fields=$(${status})`,
    `test "${field('ClusterID')}" = "$(cat cluster.txt)"`,
    `test "${field('Revision')}" -ge "$(cat position.txt)"`,
  ]),
});
