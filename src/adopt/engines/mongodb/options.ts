/** The options with which Bitnami's image starts mongod: libmongodb.sh in github.com/bitnami/containers. */
import { dump } from 'js-yaml';
import { anyOf } from '../../../base/patterns';
import type { Json } from '../../../manifest/json';
import type { MountedFile, SecretKey, ChartWorkload } from '../../release/chart-workload';
import { CannotAdopt } from '../adopter';
import { isYes } from '../shared/bitnami';
import { dottedSettings } from '../shared/dotted-settings';

/** The mount path of the data in the new pods. */
export const DATA = '/data/db';
/** mongod refuses a key that its group can read, as in the volume of a Secret. So the container writes a copy. */
export const KEY_FILE = '/tmp/keyfile';
export const SETTINGS = '/etc/mongo';

export interface Options {
  /** The arguments of the new server. */
  readonly flags: readonly string[];
  /** mongod.conf in SETTINGS, if the old server had a file of its own. */
  readonly file?: string;
  /** The arguments with which a shell in the pod connects. */
  readonly clientFlags: readonly string[];
  readonly port: number;
  /** Of the old server. */
  readonly storage: {
    readonly dbPath: string;
    readonly directoryPerDB: boolean;
    readonly directoryForIndexes: boolean;
  };
  readonly replicaSet?: string;
  readonly hasAuthorization: boolean;
  readonly key?: SecretKey;
}

type Settings = { readonly [name: string]: Json | undefined };

const BYPASS = 'enableLocalhostAuthBypass';
const DEFAULT_DATA = '/bitnami/mongodb/data/db';

/** The flags for the settings that the image takes from variables. */
const FLAGS: { readonly [name: string]: (value: Json) => string | false } = {
  'net.port': (value) => value !== 27017 && `--port=${value}`,
  'net.ipv6': (value) => value === true && '--ipv6',
  'storage.directoryPerDB': (value) => value === true && '--directoryperdb',
  'systemLog.quiet': (value) => value === true && '--quiet',
  'systemLog.verbosity': (value) => Number(value) > 0 && `-${'v'.repeat(Math.min(Number(value), 5))}`,
  'security.javascriptEnabled': (value) => value === false && '--noscripting',
  'security.authorization': (value) => value === 'enabled' && '--auth',
  'replication.replSetName': (value) => `--replSet=${value}`,
};

/** Settings of a file that name folders of the image, or that the flags of the new server have. */
const MANAGED_SETTINGS = anyOf(
  /^(?:storage\.dbPath|systemLog\.(?:destination|path|logAppend|logRotate))$/,
  /^(?:processManagement\.(?:fork|pidFilePath)|net\.(?:bindIp(?:All)?|unixDomainSocket\..*)|security\.keyFile)$/,
);

/** @throws CannotAdopt */
export function optionsOf(server: ChartWorkload): Options {
  const mounted =
    server.file('/opt/bitnami/mongodb/conf/mongodb.conf') ?? server.file('/bitnami/mongodb/conf/mongodb.conf');
  const fromVariables = settingsOfVariables(server);
  const settings = mounted ? settingsOfFile(server, mounted) : fromVariables;
  const kept = Object.entries(settings).filter(([name, value]) => !MANAGED_SETTINGS.test(name) && value !== undefined);
  const extra = words(server.take('MONGODB_EXTRA_FLAGS'));
  const foreign = [...extra, ...kept.map(([name, value]) => `${name}=${value}`)].find((each) =>
    /\/bitnami\//.test(each),
  );
  if (foreign !== undefined) {
    throw new CannotAdopt(
      `the option ${foreign.split('=')[0]} of ${server.name} has a path that only Bitnami's image ` +
        'has. Mount the file in another directory, or leave the option out',
    );
  }
  const flag = (name: string): string | undefined =>
    new RegExp(`--${name}(?:[= ](?!-)(\\S+)|(?= |$))`).exec(extra.join(' '))?.map((each) => each ?? '')[1];
  const replicaSet = flag('replSet') ?? settings['replication.replSetName'];
  const key = server.secret('MONGODB_REPLICA_SET_KEY');
  const needsKey = mounted
    ? settings['security.keyFile'] !== undefined
    : replicaSet !== undefined && settings['security.authorization'] === 'enabled';
  if (needsKey && key === undefined) {
    throw new CannotAdopt(
      `no Secret has the key of the replica set of ${server.name}. Put it into one, ` +
        'and name that in auth.existingSecret',
    );
  }
  const port = Number(settings['net.port'] ?? 27017);
  const tls = words(server.take('MONGODB_CLIENT_EXTRA_FLAGS', 'MONGODB_SHELL_EXTRA_FLAGS'));
  const flags = ['--bind_ip_all'];
  if (mounted) {
    flags.push(`--config=${SETTINGS}/mongod.conf`);
  } else {
    flags.push(...kept.flatMap(([name, value]) => FLAGS[name](value!) || []));
    // As the image sets it. Otherwise a server without users would let anybody in its pod create one.
    if (settings['security.authorization'] === 'enabled' && !extra.join().includes(BYPASS)) {
      flags.push(`--setParameter=${BYPASS}=false`);
    }
  }
  if (needsKey) flags.push(`--keyFile=${KEY_FILE}`);
  return {
    flags: [...flags, ...extra],
    file: mounted && dump(Object.fromEntries(kept), { lineWidth: -1 }),
    // The certificate need not have the name localhost.
    clientFlags: [`--port=${port}`, ...tls, ...(tls.includes('--tls') ? ['--tlsAllowInvalidHostnames'] : [])],
    port,
    storage: {
      dbPath: String(settings['storage.dbPath'] ?? DEFAULT_DATA),
      directoryPerDB: settings['storage.directoryPerDB'] === true || flag('directoryperdb') !== undefined,
      directoryForIndexes:
        settings['storage.wiredTiger.engineConfig.directoryForIndexes'] === true ||
        flag('wiredTigerDirectoryForIndexes') !== undefined,
    },
    replicaSet: replicaSet === undefined ? undefined : String(replicaSet),
    hasAuthorization: needsKey || settings['security.authorization'] === 'enabled' || flag('auth') !== undefined,
    key: needsKey ? key : undefined,
  };
}

const words = (text = ''): string[] => text.split(/\s+/).filter((word) => word !== '');

function settingsOfVariables(server: ChartWorkload): Settings {
  const isSet = (name: string): boolean => isYes(server.take(name));
  const hasPassword = [
    'MONGODB_ROOT_PASSWORD',
    'MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD',
    'MONGODB_PRIMARY_ROOT_PASSWORD',
    'MONGODB_PASSWORD',
  ].some((name) => server.secret(name) !== undefined || Boolean(server.peek(name, `${name}_FILE`)));
  return {
    'net.port': Number(server.take('MONGODB_PORT_NUMBER') ?? 27017),
    'net.ipv6': isSet('MONGODB_ENABLE_IPV6'),
    'storage.directoryPerDB': isSet('MONGODB_ENABLE_DIRECTORY_PER_DB'),
    'systemLog.quiet': isSet('MONGODB_DISABLE_SYSTEM_LOG'),
    'systemLog.verbosity': server.take('MONGODB_SYSTEM_LOG_VERBOSITY'),
    'security.javascriptEnabled': !isSet('MONGODB_DISABLE_JAVASCRIPT'),
    'security.authorization': hasPassword && !isSet('MONGODB_DISABLE_ENFORCE_AUTH') ? 'enabled' : 'disabled',
    'replication.replSetName': server.take('MONGODB_REPLICA_SET_NAME'),
  };
}

/** The image does not change a file that is mounted, so the variables above have no effect then. */
function settingsOfFile(server: ChartWorkload, file: MountedFile): Settings {
  const refuse = (reason: string): never => {
    throw new CannotAdopt(
      `${file.path} of ${server.name} ${reason}, and with other settings a server may not read its ` +
        'data. Add the output of `kubectl get configmap NAME -o yaml` to the input',
    );
  };
  const settings =
    dottedSettings(file.text ?? refuse('is not in the input'), 'setParameter') ??
    refuse('is not a mapping in YAML without aliases');
  for (const name of Object.keys(settings)) {
    if (MANAGED_SETTINGS.test(name)) file.note(name, 'replaced', 'the arguments of the new server have its own');
    else file.note(name, 'taken');
  }
  return settings;
}
