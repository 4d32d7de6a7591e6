/**
 * Bitnami's chart kafka, from release 24 on, on the official image. The init container of the chart still writes
 * server.properties, so listeners, passwords and certificates stay, and the servers are replaced one at a time.
 *
 * Sources: kafka/templates in github.com/bitnami/charts; setup.sh and run.sh in github.com/bitnami/containers.
 */
import { compared, parsed } from '../../../images/versions';
import type { Container } from '../../../manifest/api/types';
import type { JsonObject } from '../../../manifest/json';
import type { ChartWorkload } from '../../release/chart-workload';
import { findStorage } from '../../release/volumes';
import { inlineScript, scriptFile } from '../../steps/script';
import type { AsWorkload } from '../adopter';
import { versionOf } from '../shared/bitnami';
import { fileSettings } from '../shared/carried-settings';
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

export const DATA = '/bitnami/kafka/data';
const PROPERTIES = '/opt/bitnami/kafka/config/server.properties';
const SCRIPT = 'kafka.sh';
const PREPARATION = /^(?:prepare-config|kafka-init)$/;

/** The variables that the server does not read. With a mounted server.properties, the image ignores KAFKA_CFG_*. */
const IMAGE_VARIABLES =
  /KAFKA_(?:CFG_\w+|INITIAL_CONTROLLERS\w*|KRAFT_\w+|CLUSTER_ID|(?:CLIENT|INTER_BROKER|CONTROLLER)_\w+)/;

const LIBRARY = '. /opt/bitnami/scripts/libkafka.sh';

const preparationOf = ({ pod }: ChartWorkload): Container | undefined =>
  (pod.initContainers ?? []).find((container) => PREPARATION.test(container.name));

const preparingValue = (server: ChartWorkload, variable: string): unknown =>
  (preparationOf(server)!.env ?? []).find(({ name }) => name === variable)?.value;

function settingOf(server: ChartWorkload, wanted: string): string | undefined {
  const file = server.fileOfVolume('kafka-configmaps', 'server.properties');
  if (file?.text === undefined) return undefined;
  return fileSettings(server, file)
    .filter(({ name }) => name === wanted)
    .at(-1)?.value;
}

/** The reason why the claims cannot be taken over, if there is one. */
export function findObstacle(server: ChartWorkload): string | undefined {
  if (findStorage(server, DATA) === undefined) return 'its data are not on a PVC';
  if (preparationOf(server) === undefined) return 'its chart is older than release 24';
  if (settingOf(server, 'process.roles') === undefined || settingOf(server, 'zookeeper.connect') !== undefined) {
    return 'it uses ZooKeeper, or its server.properties is not in the input';
  }
  if (compared(versionOf(server), [3, 7]) < 0) return 'the official image begins with 3.7';
  const preparing = [...(preparationOf(server)!.args ?? []), server.fileOfVolume('scripts', 'kafka-init.sh')?.text];
  if (
    preparingValue(server, 'EXTERNAL_ACCESS_HOST_USE_PUBLIC_IP') ||
    preparing.some((each) => each?.includes('broker.rack'))
  ) {
    return 'it asks for its address or its rack with curl, which the official image lacks';
  }
  const isOwn =
    server.commandLine.length > 0 ||
    server.peek('KAFKA_EXTRA_FLAGS') ||
    server.mountAt('/opt/bitnami/kafka/config/kafka_jaas.conf');
  return isOwn ? 'it has a command, flags or a JAAS file of its own' : strategyObstacle(server);
}

export function takeOverInPlace(servers: readonly ChartWorkload[]): AsWorkload {
  const version = requireOneVersion(servers.map(exactVersion), servers);
  return {
    sets: servers.map((server) => ({ server, set: rewriteSet(server, version) })),
    isRolling: servers.every(isReplacedWhileRunning),
    dataPath: DATA,
    steps: {
      ...positionSteps(servers, {
        file: SCRIPT,
        script: scriptFile('engines/kafka/checks.sh', {
          version,
          user: userOf(servers[0]).user,
          data: DATA,
          properties: PROPERTIES,
        }),
        check:
          'Check that all servers have the version, user and directory of the input. ' +
          'A partition with one copy is away while its server restarts.',
        contents: 'the ids, the settings and the high watermarks of each server',
      }),
      // The chart converts PEM files with it, and only recent images have it.
      trial: servers.some((server) => preparingValue(server, 'KAFKA_TLS_TYPE') === 'PEM')
        ? ['openssl', 'version']
        : undefined,
    },
    notTried: compared(parsed(version), [4]) < 0 ? 'Kafka before 4.0' : undefined,
  };
}

function rewriteSet(server: ChartWorkload, version: string): JsonObject {
  const { container, pod } = server;
  const image = `apache/kafka:${version}`;
  const securityContext = sameUser(server);
  const cluster = server.secret('KAFKA_KRAFT_CLUSTER_ID', 'KAFKA_CLUSTER_ID');
  const imageFolders = /^\/(?:shared|opt\/bitnami\/kafka\/config\/secrets)\/?$/;
  // This port opens when the server has the metadata of the cluster, which takes a majority of the controllers.
  const waitsForOthers = startsTogether(server) && (container.ports ?? []).some(({ name }) => name === 'client');
  const start = inlineScript('engines/kafka/start.sh', {
    data: DATA,
    can_format: cluster !== undefined,
    format_flag: isDynamicController(server) ? '--no-initial-controllers' : '',
    logging: loggingOption(server, version),
  });
  const newContainer: Container = {
    ...container,
    image,
    securityContext,
    command: ['bash', '-ec', start],
    env: [
      ...server.env.filter((variable) => isKeptVariable(variable, IMAGE_VARIABLES)),
      { name: 'LOG_DIR', value: '/tmp' },
      ...(cluster ? [fromSecret('CLUSTER_ID', cluster)] : []),
    ],
    volumeMounts: server.volumeMounts.filter((mount) => !imageFolders.test(mount.mountPath)),
    livenessProbe: undefined,
    readinessProbe: waitsForOthers ? { tcpSocket: { port: 'client' } } : container.readinessProbe,
  };
  if (isDynamicController(server)) {
    server.ledger.note(
      server.set,
      'a controller without data',
      'open',
      'it becomes ready without a vote. Move the vote to its new volume with remove-controller and add-controller of ' +
        'kafka-metadata-quorum.sh',
      server.path,
    );
  }
  server.markVariables(/KAFKA_CFG_\w+/, 'replaced', 'it had no effect, because the chart mounts server.properties');
  server.markVariables(
    IMAGE_VARIABLES,
    'replaced',
    'it was read only for the first start. Ids and users are in the data',
  );
  server.markMounts(/^\/docker-entrypoint-initdb\.d$/, 'replaced', 'these scripts ran at the first start');
  server.markMounts(imageFolders, 'replaced', 'only the scripts of the image used it');
  const [preparation] = server.markContainers(
    PREPARATION,
    'replaced',
    'it runs the same script in the image of the server',
  );
  const dropped = server.markContainers(/^volume-permissions$/, 'replaced', 'the files have their owner already');
  const args = (preparation?.args ?? []).map((each) =>
    each.replace(LIBRARY, () => inlineScript('engines/kafka/libkafka.sh')),
  );
  const prepared = { ...preparation, image, securityContext, args };
  return withPod(server, {
    initContainers: (pod.initContainers ?? [])
      .filter((each) => !dropped.includes(each))
      .map((each) => (each === preparation ? prepared : each)),
    containers: pod.containers.map((each) => (each === container ? newContainer : each)),
    volumes: [],
  });
}

/** Whether the voters are in the metadata, and not in server.properties: KIP-853. */
const isDynamicController = (server: ChartWorkload): boolean =>
  settingOf(server, 'process.roles')!.includes('controller') &&
  settingOf(server, 'controller.quorum.voters') === undefined;

/** The usual settings of log4j write files into the container, which nobody deletes. */
function loggingOption(server: ChartWorkload, version: string): string {
  if (compared(parsed(version), [4]) >= 0) {
    const file = '/opt/bitnami/kafka/config/log4j2.yaml';
    return server.mountAt(file) ? `-Dlog4j2.configurationFile=${file}` : '-Dlog4j2.level=INFO';
  }
  const file = '/opt/bitnami/kafka/config/log4j.properties';
  return `-Dlog4j.configuration=file:${server.mountAt(file) ? file : '/opt/kafka/config/tools-log4j.properties'}`;
}
