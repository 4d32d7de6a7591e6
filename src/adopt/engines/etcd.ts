/** Bitnami's chart etcd: github.com/bitnami/charts, etcd/templates. */
import { isYes } from './bitnami';
import { accountForScripts, configurationOf, hasMetrics, newCertificate, supportedVersion, variablesOf, voters } from './successor-settings';
import { call, unlessEmpty } from '../code';
import type { Adopter, Successor } from '../takeover';

/** etcd reads every flag from a variable. These have the same prefix, and are for the scripts of the image. */
const OF_SCRIPTS = /^(?:ON_K8S|START_FROM_SNAPSHOT|INIT_SNAPSHOTS?_\w+|DISASTER_RECOVERY|CLUSTER_DOMAIN|ROOT_PASSWORD\w*|DISABLE_\w+|CONFIG_FILE|ACTIVE_ENDPOINTS|SNAPSHOT_HISTORY_LIMIT|SNAPSHOTS_DIR)$/;

const OWN = /^(?:name|data-dir|initial-.*|(?:advertise|listen)-.*|auth-token|(?:peer-)?(?:cert-file|key-file|trusted-ca-file|client-cert-auth|auto-tls))$/;

export const etcd: Adopter = {
  images: ['etcd'],
  takeOver([server]): Successor {
    const settings = variablesOf(server, 'ETCD_', (rest) => OF_SCRIPTS.test(rest) ? undefined : rest.toLowerCase().replaceAll('_', '-'));
    server.variables(/ETCD_ROOT_PASSWORD\w*/, 'open', 'the new cluster has no users, and asks for no password until you create them with etcdctl');
    server.variables(/ETCD_CONFIG_FILE/, 'open', 'the file was not read. Add its settings to `configuration`');
    if (isYes(server.peek('ETCD_DISASTER_RECOVERY'))) server.variables(/ETCD_DISASTER_RECOVERY/, 'open', 'for snapshots, write `backup`');
    const configuration = configurationOf(settings, OWN);
    accountForScripts(server, /ETCD(?:CTL)?_\w+|ALLOW_NONE_AUTHENTICATION/, /init-snapshot/);
    const hasTls = server.peek('ETCD_LISTEN_CLIENT_URLS')?.startsWith('https:');
    return {
      primary: server,
      dataPath: server.peek('ETCD_DATA_DIR') ?? '/bitnami/etcd/data',
      engine: call('Engine.etcd', { version: supportedVersion(server, '3.6', '3.6.7'), configuration: unlessEmpty(configuration) }),
      replicas: voters(server),
      props: { ...hasTls ? newCertificate(server) : {}, metrics: hasMetrics(server) },
      ownMeans: 'Deploy the new cluster, run `etcdctl make-mirror` from the old one to it, and switch the clients when it has caught up. '
        + 'That copies keys, but no leases, revisions or users.',
    };
  },
};
