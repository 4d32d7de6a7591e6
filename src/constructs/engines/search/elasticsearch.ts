import { LOGIN_ACTION, MONITOR_ACTIONS } from './databases';
import { CERTIFICATES, SearchProduct } from './search';

const certificates = (layer: string): { [name: string]: string } => ({
  [`xpack.security.${layer}.ssl.enabled`]: 'true',
  [`xpack.security.${layer}.ssl.certificate`]: `${CERTIFICATES}/tls.crt`,
  [`xpack.security.${layer}.ssl.key`]: `${CERTIFICATES}/tls.key`,
  [`xpack.security.${layer}.ssl.certificate_authorities`]: `${CERTIFICATES}/ca.crt`,
});

/** https://github.com/elastic/elasticsearch/tree/main/distribution/docker */
export const ELASTICSEARCH: SearchProduct = {
  name: 'Elasticsearch',
  image: 'docker.elastic.co/elasticsearch/elasticsearch',
  since: [8, 0],
  example: '9.5.2',
  founders: 'cluster.initial_master_nodes',
  javaOptions: 'ES_JAVA_OPTS',
  propertyPrefix: 'es',
  hasInit: true,
  user: 'elastic',
  password: 'ELASTIC_PASSWORD',
  // ReservedRealm.java
  refusesEarly: true,
  // EnvironmentAwareCommand.java
  settings: [/^[-a-z0-9_]+(\.[-a-z0-9_]+)+$/, 'a dot and no capital letter'],
  security: {
    entrypoint: ['/bin/tini', '--', '/usr/local/bin/docker-entrypoint.sh', 'eswrapper'],
    roles: '_security/role',
    users: '_security/user',
    rolesOfUser: 'roles',
    role: (names) => ({ cluster: [LOGIN_ACTION], indices: [{ names, privileges: ['all'] }] }),
    // The statistics of a server ask for the statistics of allocation.
    monitor: { cluster: [...MONITOR_ACTIONS, 'cluster:monitor/allocation/stats'] },
  },
  restoresGlobalState: true,
  // It watches the files by default: SSLConfigurationReloader.java
  reload: { since: [8, 0, 0], settings: {} },
  open: ['xpack.security.enabled', 'false'],
  closed: {
    'xpack.security.enabled': 'true',
    ...certificates('transport'),
    ...certificates('http'),
    // Any certificate of the same authority identifies a server. The addresses of pods have no names to verify.
    'xpack.security.transport.ssl.verification_mode': 'certificate',
  },
};
