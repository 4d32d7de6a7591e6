/** Bitnami's chart zookeeper: github.com/bitnami/charts, zookeeper/templates. */
import { isYes } from './bitnami';
import { accountForScripts, configurationOf, hasMetrics, linesOf, newCertificate, supportedVersion, variablesOf, voters } from './successor-settings';
import { call, unlessEmpty } from '../code';
import type { Adopter, Successor } from '../takeover';

/** The settings of zoo.cfg by their variables: libzookeeper.sh in github.com/bitnami/containers. */
const SETTINGS = new Map([
  ['TICK_TIME', 'tickTime'], ['INIT_LIMIT', 'initLimit'], ['SYNC_LIMIT', 'syncLimit'], ['PRE_ALLOC_SIZE', 'preAllocSize'], ['SNAPCOUNT', 'snapCount'],
  ['MAX_CLIENT_CNXNS', 'maxClientCnxns'], ['MAX_SESSION_TIMEOUT', 'maxSessionTimeout'], ['AUTOPURGE_INTERVAL', 'autopurge.purgeInterval'],
  ['AUTOPURGE_RETAIN_COUNT', 'autopurge.snapRetainCount'],
]);

const OWN = /^(?:data(?:Log)?Dir$|(?:secure)?[cC]lientPort|server\.|ssl|serverCnxnFactory$|admin\.|4lw\.|metricsProvider\.|quorumListenOnAllIPs$)/;

export const zookeeper: Adopter = {
  images: ['zookeeper'],
  takeOver([server]): Successor {
    const settings = [
      ...variablesOf(server, 'ZOO_', (rest) => SETTINGS.get(rest)),
      ...linesOf(server, server.file('/opt/bitnami/zookeeper/conf/zoo.cfg')),
    ];
    server.mounts(/\/zoo\.cfg$/, 'replaced', 'its settings are in `configuration`');
    const configuration = configurationOf(settings, OWN);
    if (['ZOO_ENABLE_AUTH', 'ZOO_ENABLE_QUORUM_AUTH'].some((name) => isYes(server.peek(name)))) {
      server.variables(/ZOO_(?:ENABLE_(?:QUORUM_)?AUTH|(?:CLIENT|SERVER|QUORUM)_\w*(?:USER|PASSWORD)\w*)/, 'open',
        'the new servers have no SASL. Restrict who can reach them with `clients`');
    }
    const hasTls = isYes(server.peek('ZOO_TLS_CLIENT_ENABLE'));
    const hasPort = isYes(server.peek('ZOO_ENABLE_PROMETHEUS_METRICS'));
    accountForScripts(server,
      /ALLOW_ANONYMOUS_LOGIN|ZOO_(?:DATA_LOG_DIR|\w*PORT_NUMBER|4LW_\w+|LISTEN_ALLIPS_ENABLED|SERVERS|ENABLE_\w+|HEAP_SIZE|LOG_LEVEL|TLS_\w+)/, /init-certs/);
    return {
      primary: server,
      dataPath: '/bitnami/zookeeper/data',
      engine: call('Engine.zookeeper', { version: supportedVersion(server, '3.8', '3.9'), configuration: unlessEmpty(configuration) }),
      replicas: voters(server),
      props: { ...hasTls ? newCertificate(server) : {}, metrics: hasMetrics(server) ?? (hasPort || undefined) },
      ownMeans: 'ZooKeeper does not copy between ensembles. Either let the applications create their nodes anew, or stop both ensembles, and copy '
        + 'the snapshots and transaction logs in /bitnami/zookeeper/data/version-2 to the volumes of each new server.',
    };
  },
};
