/**
 * Bitnami's chart mongodb. Each set keeps its name and its folder, and runs mongod from the official image in the same
 * version. So a replica set keeps its name, its members and its arbiter, and is replaced one server at a time.
 *
 * It does not become `Engine.mongodb`, whose replica set has another name, which clients have in their addresses.
 */
import { HELPERS } from '../../../images/helpers';
import { DATA, KEY_FILE, type Options, optionsOf, SETTINGS } from './options';
import { shellWord } from '../../../advice/kubectl';
import type { Step } from '../../../advice/step';
import { compared, parsed } from '../../../images/versions';
import type { Container } from '../../../manifest/api/types';
import type { JsonObject } from '../../../manifest/json';
import { ChartWorkload } from '../../release/chart-workload';
import { findStorage } from '../../release/volumes';
import { scriptFile } from '../../steps/script';
import { type Adopter, CannotAdopt, type AsWorkload } from '../adopter';
import { Inventory } from '../shared/inventory';
import { fromSecret, isKeptVariable, isReplacedWhileRunning, sameUser, withPod } from '../shared/rewritten-pod';
import { exactVersion, requireOneVersion, userOf } from '../shared/same-server';

const SCRIPT = 'mongodb.sh';
const TRIED_SINCE = '7.0';
const EXPORTER = HELPERS.mongodbExporter.image;

export const mongodb: Adopter = { images: ['mongodb'], hasDeployments: true, takeOver };

function takeOver(servers: readonly ChartWorkload[]): AsWorkload {
  const members = servers.map((server) => ({
    server,
    options: optionsOf(server),
    mode: server.peek('MONGODB_REPLICA_SET_MODE'),
  }));
  const main = members.find(
    ({ server, mode }) => mode !== 'arbiter' && mode !== 'hidden' && !server.name.endsWith('-hidden'),
  );
  if (main === undefined) {
    throw new CannotAdopt(
      `${servers[0].name} has no server that can become the primary. ` + 'Give an input with the whole release',
    );
  }
  const { server, options } = main;
  const version = requireOneVersion(servers.map(exactVersion), servers);
  const isReplicaSet = options.replicaSet !== undefined;
  const root = options.hasAuthorization ? (server.take('MONGODB_ROOT_USER') ?? 'root') : undefined;
  if (root !== undefined && server.secret('MONGODB_ROOT_PASSWORD') === undefined) {
    throw new CannotAdopt(
      `no Secret has the password of ${root} for ${server.name}, and the steps log in with it. ` +
        'Name one in auth.existingSecret',
    );
  }
  const inventory = new Inventory(server, SCRIPT, 'the collections with their UUIDs, the indexes and the users');
  const following = (pod: string): Step | undefined =>
    isReplicaSet ? { words: 'all members follow the primary', commands: [inventory.run('members', pod)] } : undefined;
  const before = server.target;
  const after = `${server.name}-0`;
  const check = {
    words:
      'Check that the server has the version, user, directory and settings of the input' +
      (isReplicaSet ? ', and that all members follow the primary.' : '.'),
    commands: [inventory.run('check'), ...(following(before)?.commands ?? [])],
  };
  return {
    sets: [main, ...members.filter((member) => member !== main)].map((each) => ({
      server: each.server,
      set: rewriteSet(each.server, each.options, version, each.mode === 'arbiter'),
    })),
    added: members
      .filter((member) => member.options.file !== undefined)
      .map((member) => ({
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: settingsName(member.server) },
        data: { 'mongod.conf': member.options.file },
      })),
    isRolling: servers.every(isReplacedWhileRunning),
    dataPath: options.storage.dbPath,
    steps: {
      forth: { checks: [check, inventory.record()], proof: inventory.proof(after, following(after)) },
      back: { proof: inventory.proof(before, following(before)) },
      files: { [SCRIPT]: checksScript(server, options, version, root) },
    },
    notTried: compared(parsed(version), parsed(TRIED_SINCE)) < 0 ? `MongoDB before ${TRIED_SINCE}` : undefined,
  };
}

/** @param root the administrator, unless the server asks for no password */
function checksScript(server: ChartWorkload, options: Options, version: string, root = ''): string {
  const { storage, replicaSet = null, hasAuthorization } = options;
  const expected = [storage.dbPath, storage.directoryPerDB, storage.directoryForIndexes, replicaSet, hasAuthorization];
  return scriptFile('engines/mongodb/checks.sh', {
    version,
    user: userOf(server).user,
    administrator: root,
    client_flags: options.clientFlags,
    expected: JSON.stringify(expected),
  });
}

const settingsName = ({ name }: ChartWorkload): string => `${name}-mongod`;

function rewriteSet(server: ChartWorkload, options: Options, version: string, isArbiter: boolean): JsonObject {
  const { container, pod } = server;
  const image = `mongo:${version}`;
  const securityContext = sameUser(server);
  const mount = server.mountAt(options.storage.dbPath);
  if (!isArbiter && findStorage(server, options.storage.dbPath) === undefined) {
    throw new CannotAdopt(
      `the data of ${server.name} are not on a PVC, so they end with its pods. ` +
        'Deploy a StatefulDatabase under another name, and copy the data with mongodump and mongorestore',
    );
  }
  // An arbiter has no data: it gets the configuration of the replica set from the others.
  const data = isArbiter
    ? { name: 'arbiter', mountPath: DATA }
    : { name: mount!.name, mountPath: DATA, subPath: mount!.within || undefined };
  const password = isArbiter ? undefined : server.secret('MONGODB_ROOT_PASSWORD');
  const tcpSocket = { port: options.port };
  const shell = [compared(parsed(version), [5]) < 0 ? 'mongo' : 'mongosh', '--quiet', ...options.clientFlags];
  const hello = ['--eval', 'const { ismaster, secondary } = db.isMaster(); quit(ismaster || secondary ? 0 : 1)'];
  // The shell takes seconds to start.
  const timeoutSeconds = Math.max(10, container.readinessProbe?.timeoutSeconds ?? 0);
  const mongod: Container = {
    ...container,
    image,
    securityContext,
    command: options.key
      ? ['bash', '-ec', `(umask 077; printenv KEY > ${KEY_FILE}); exec mongod "$@"`, 'mongod']
      : ['mongod'],
    args: [...options.flags],
    env: [
      ...(container.env ?? []).filter((variable) =>
        isKeptVariable(variable, /MONGODB_.*|K8S_SERVICE_NAME|SHARED_FILE/),
      ),
      { name: 'HOME', value: '/tmp' },
      ...(password
        ? [
            { name: 'MONGODB_ROOT_USER', value: server.take('MONGODB_ROOT_USER') ?? 'root' },
            fromSecret('MONGODB_ROOT_PASSWORD', password),
          ]
        : []),
      ...(options.key ? [fromSecret('KEY', options.key)] : []),
    ],
    volumeMounts: [
      data,
      ...(options.file === undefined ? [] : [{ name: 'mongod', mountPath: SETTINGS }]),
      ...(container.volumeMounts ?? []).filter((each) => !IMAGE_FOLDERS.test(each.mountPath)),
    ],
    // The port opens after recovery.
    startupProbe: { tcpSocket, periodSeconds: 2, failureThreshold: 1800 },
    livenessProbe: { tcpSocket, failureThreshold: 6 },
    readinessProbe: isArbiter ? { tcpSocket } : { exec: { command: [...shell, ...hello] }, timeoutSeconds },
  };
  markImageSettings(server, options);
  // The script of the chart needs only bash and openssl.
  const certificates = (each: Container): Container =>
    CERTIFICATES.test(each.name) ? { ...each, image, securityContext } : each;
  return withPod(server, {
    initContainers: (pod.initContainers ?? []).filter((each) => !DROPPED.test(each.name)).map(certificates),
    containers: pod.containers.map((each, index) => {
      if (each === container) return mongod;
      return each.name === 'metrics' ? exporter(server, index, options) : each;
    }),
    volumes: [
      { name: 'arbiter', emptyDir: {} },
      { name: 'mongod', configMap: { name: settingsName(server) } },
    ],
  });
}

const IMAGE_FOLDERS = /^\/(?:opt\/bitnami|bitnami|scripts|shared|\.mongodb|docker-entrypoint-initdb\.d)(?:\/|$)/;
const CERTIFICATES = /^generate-(?:tls-certs|client)$/;
const DROPPED = /^(?:log-dir|volume-permissions|auto-discovery|dns-check)$/;

function markImageSettings(server: ChartWorkload, { replicaSet }: Options): void {
  const variables = (names: string, words: string): void =>
    server.markVariables(new RegExp(`(?:${names})(?:_FILE)?`), 'replaced', words);
  variables(
    'MONGODB_(?:(?:EXTRA_)?(?:USERNAME|PASSWORD|DATABASE)S?|METRICS_(?:USERNAME|PASSWORD))' + '|ALLOW_EMPTY_PASSWORD',
    'it was read only for the first start. Users and databases are in the data',
  );
  variables(
    'MONGODB_(?:REPLICA_SET_MODE|(?:INITIAL_)?PRIMARY_\\w+|ADVERTISED?_\\w+|POD_NAME)' +
      '|K8S_SERVICE_NAME|SHARED_FILE',
    'the members and their addresses are in the configuration of the replica set',
  );
  variables('MONGODB_ENABLE_(?:JOURNAL|MAJORITY_READ)', 'it is on by default');
  server.markVariables(
    /MONGODB_.*/,
    'open',
    'only the image of Bitnami reads it. If you need it, add an argument of mongod',
  );
  server.markMounts(
    /^\/docker-entrypoint-initdb\.d$/,
    'replaced',
    'these scripts ran at the first start, and their results are in the data',
  );
  server.markMounts(/^\/bitnami\/mongodb$/, 'replaced', `the directory with the data is mounted at ${DATA}`);
  server.markMounts(IMAGE_FOLDERS, 'replaced', 'only the scripts of the image and the chart used it');
  server.markContainers(DROPPED, 'replaced', 'only the scripts of the image and the chart needed it');
  server.markContainers(CERTIFICATES, 'replaced', 'it runs the same script in the image of the server');
  server.mark(
    ['command'],
    replicaSet === undefined ? 'replaced' : 'open',
    'the container starts mongod itself' +
      (replicaSet === undefined ? '' : '. If you add a server, also call rs.add() with its name on the primary'),
  );
}

/** Bitnami's image has the same program, which its chart starts with a shell. */
function exporter({ set, objects, ledger }: ChartWorkload, index: number, { port, clientFlags }: Options): Container {
  const old = new ChartWorkload(set, index, objects, ledger);
  const { container } = old;
  const password = old.secret('MONGODB_METRICS_PASSWORD', 'MONGODB_ROOT_PASSWORD');
  const listening = (container.ports ?? [])[0]?.containerPort ?? 9216;
  const flags =
    old.commandLine
      .join(' ')
      .match(
        /--(?:collect\S+|compatible-mode|discovering-mode|log\.[\w.]+(?:-[\w.]+)*=\S+|mongodb\.(?!uri|user|password)\S+)/g,
      ) ?? [];
  const files = clientFlags.flatMap((flag) => /^--(tls\w+File=.*)/.exec(flag)?.[1] ?? []);
  const query = clientFlags.includes('--tls') ? `?${['tls=true', 'tlsInsecure=true', ...files].join('&')}` : '';
  const uri = `mongodb://127.0.0.1:${port}/admin${query}`;
  old.mark(
    [],
    'replaced',
    `the same exporter, from ${EXPORTER}, ` +
      `with the flags ${flags.map(shellWord).join(' ') || 'that it has by default'}`,
  );
  return {
    ...container,
    image: EXPORTER,
    securityContext: sameUser(old),
    command: undefined,
    args: [...flags, `--web.listen-address=:${listening}`],
    env: [
      { name: 'MONGODB_URI', value: uri },
      ...(password
        ? [
            { name: 'MONGODB_USER', value: old.take('MONGODB_METRICS_USERNAME', 'MONGODB_ROOT_USER') ?? 'root' },
            fromSecret('MONGODB_PASSWORD', password),
          ]
        : []),
    ],
    volumeMounts: (container.volumeMounts ?? []).filter((mount) => !IMAGE_FOLDERS.test(mount.mountPath)),
  };
}
