import { LOGIN_ACTION, MONITOR_ACTIONS } from './databases';
import { CERTIFICATES, SearchProduct } from './search';

/** Only `admin`. The image has more users, with public passwords. The escaped dollar is hidden from Flux. */
const USERS = `_meta: { type: internalusers, config_version: 2 }
admin: { hash: "\\u0024{envbc.OPENSEARCH_INITIAL_ADMIN_PASSWORD}", backend_roles: [admin] }
`;

const certificates = (layer: string): { [name: string]: string } => ({
  [`plugins.security.ssl.${layer}.pemcert_filepath`]: `${CERTIFICATES}/tls.crt`,
  [`plugins.security.ssl.${layer}.pemkey_filepath`]: `${CERTIFICATES}/tls.key`,
  [`plugins.security.ssl.${layer}.pemtrustedcas_filepath`]: `${CERTIFICATES}/ca.crt`,
});

/**
 * https://github.com/opensearch-project/opensearch-build/tree/main/docker/release and
 * https://github.com/opensearch-project/security
 */
export const OPENSEARCH: SearchProduct = {
  name: 'OpenSearch',
  image: 'opensearchproject/opensearch',
  since: [2, 12],
  example: '3.4.0',
  founders: 'cluster.initial_cluster_manager_nodes',
  javaOptions: 'OPENSEARCH_JAVA_OPTS',
  propertyPrefix: 'opensearch',
  user: 'admin',
  password: 'OPENSEARCH_INITIAL_ADMIN_PASSWORD',
  settings: [/^[a-z0-9_]+\.[a-z0-9_]/, 'a dot'],
  security: {
    entrypoint: ['/usr/share/opensearch/opensearch-docker-entrypoint.sh', 'opensearch'],
    roles: '_plugins/_security/api/roles',
    users: '_plugins/_security/api/internalusers',
    rolesOfUser: 'opendistro_security_roles',
    role: (names) => ({
      cluster_permissions: [LOGIN_ACTION, 'cluster_composite_ops'],
      index_permissions: [{ index_patterns: names, allowed_actions: ['indices_all'] }],
    }),
    monitor: { cluster_permissions: MONITOR_ACTIONS },
  },
  // The security plugin refuses it: SnapshotRestoreEvaluator.java
  restoresGlobalState: false,
  reload: {
    // 2.19.0 has the feature, and refuses its setting.
    since: [2, 19, 1],
    settings: {
      'plugins.security.ssl.certificates_hot_reload.enabled': 'true',
      // Otherwise a certificate with another name is ignored, until the old one expires.
      'plugins.security.ssl.http.enforce_cert_reload_dn_verification': 'false',
      'plugins.security.ssl.transport.enforce_cert_reload_dn_verification': 'false',
    },
  },
  open: ['plugins.security.disabled', 'true'],
  closed: {
    ...certificates('transport'),
    ...certificates('http'),
    'plugins.security.ssl.http.enabled': 'true',
    // Any certificate of the same authority identifies a server. The addresses of pods have no names to verify.
    'plugins.security.nodes_dn': '*',
    'plugins.security.ssl.transport.enforce_hostname_verification': 'false',
    'plugins.security.allow_default_init_securityindex': 'true',
    'plugins.security.restapi.roles_enabled': 'all_access',
  },
  environment: {
    // The demo certificates of the image have public keys and private keys that everybody can download.
    DISABLE_INSTALL_DEMO_CONFIG: 'true',
    // The performance analyzer is a second Java process, which the server does not need.
    DISABLE_PERFORMANCE_ANALYZER_AGENT_CLI: 'true',
  },
  users: USERS,
};
