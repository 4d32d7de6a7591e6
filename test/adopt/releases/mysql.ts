/** MariaDB, Galera and MySQL. */
import {
  bash,
  Chart,
  CHECKSUM,
  configVolume,
  DOMAIN,
  exec,
  fromSecret,
  keyVolume,
  lines,
  ordinals,
  scraped,
  scratch,
  secretVolume,
  ServicePorts,
  Variables,
} from './chart';

type Product = 'mariadb' | 'mysql';

interface Values {
  readonly chart: Chart;
  readonly product: Product;
  /** Below docker.io. */
  readonly image: string;
  /** More lines for the section `mysqld`. */
  readonly settings: readonly string[];
  /** These charts also have no password files, and their Service for clients governs the set. */
  readonly isReplicated?: boolean;
  readonly isOld?: boolean;
  readonly hasTlsAndMetrics?: boolean;
  readonly extraFlags?: string;
  readonly subPath?: string;
}

const PORTS = { mysql: [3306, 'mysql'] } as const;
const METRICS = { metrics: [9104, 'metrics'] } as const;

function configuration(product: Product, settings: readonly string[]): string {
  const home = `/opt/bitnami/${product}`;
  const socket = `socket=${home}/tmp/mysql.sock`;
  return lines(
    '[client]',
    socket,
    '[mysqld]',
    socket,
    'port=3306',
    'bind-address=*',
    `basedir=${home}`,
    `datadir=/bitnami/${product}/data`,
    `tmpdir=${home}/tmp`,
    `plugin_dir=${home}/${product === 'mysql' ? 'lib/' : ''}plugin`,
    `pid-file=${home}/tmp/mysqld.pid`,
    `log-error=${home}/logs/mysqld.log`,
    'character-set-server=UTF8',
    'explicit_defaults_for_timestamp',
    'max_allowed_packet=16M',
    'skip-name-resolve',
    ...settings,
  );
}

/** Over TCP, because the server of the first start listens on a socket only. */
const listens = (product: Product): object =>
  exec(`${product === 'mysql' ? 'mysqladmin' : 'mariadb-admin'} -h 127.0.0.1 -u nobody ping`);

const logsContainer = (chart: Chart, image: string): object =>
  chart.container('preserve-logs-symlinks', image, {
    command: bash('mkdir -p /emptydir/app-logs-dir'),
    mounts: { '/emptydir': 'empty-dir' },
  });

function variables(
  { chart, product, isReplicated, hasTlsAndMetrics, extraFlags }: Values,
  isPrimary: boolean,
): Variables {
  const password = (name: string, key: string): Variables =>
    isReplicated
      ? { [name]: fromSecret(chart.fullName, `${product}-${key}`) }
      : { [`${name}_FILE`]: `/opt/bitnami/${product}/secrets/${product}-${key}` };
  const own = {
    ...(isPrimary
      ? {
          ...password('ROOT_PASSWORD', 'root-password'),
          USER: 'shop',
          ...password('PASSWORD', 'password'),
          DATABASE: 'my_database',
        }
      : {
          MASTER_HOST: `${chart.fullName}-primary`,
          MASTER_PORT_NUMBER: '3306',
          MASTER_ROOT_USER: 'root',
          ...password('MASTER_ROOT_PASSWORD', 'root-password'),
        }),
    ...(isReplicated
      ? {
          REPLICATION_MODE: isPrimary ? 'master' : 'slave',
          REPLICATION_USER: 'replicator',
          ...password('REPLICATION_PASSWORD', 'replication-password'),
        }
      : { ENABLE_SSL: hasTlsAndMetrics ? 'yes' : 'no' }),
    PORT: product === 'mysql' ? '3306' : undefined,
    EXTRA_FLAGS: extraFlags,
  };
  return {
    BITNAMI_DEBUG: 'false',
    ...Object.fromEntries(Object.entries(own).map(([name, value]) => [`${product.toUpperCase()}_${name}`, value])),
    MYSQL_CLIENT_CA_FILE: hasTlsAndMetrics ? `/opt/bitnami/${product}/certs/ca.crt` : undefined,
  };
}

function exporter({ chart, product }: Values): object {
  const [secrets, variable] = ['/opt/bitnami/mysqld-exporter/secrets/', `${product.toUpperCase()}_ROOT_PASSWORD_FILE`];
  return chart.container('metrics', 'bitnami/mysqld-exporter:0.17.2', {
    command: bash(`export MYSQLD_EXPORTER_PASSWORD=$(cat "$${variable}")
exec mysqld_exporter --mysqld.username=root --mysqld.address=localhost:3306 --web.listen-address=:9104`),
    ports: { metrics: 9104 },
    env: { [variable]: `${secrets}${product}-root-password` },
    mounts: { [secrets]: `${product}-credentials` },
  });
}

function servers(values: Values, component: 'primary' | 'secondary'): object[] {
  const { chart, product, image, settings, isReplicated, isOld, hasTlsAndMetrics, subPath } = values;
  const name = isReplicated ? `${chart.fullName}-${component}` : chart.fullName;
  const home = `/opt/bitnami/${product}`;
  const tls = hasTlsAndMetrics
    ? [`ssl_cert=${home}/certs/tls.crt`, `ssl_key=${home}/certs/tls.key`, `ssl_ca=${home}/certs/ca.crt`]
    : [];
  const address = isOld && component === 'secondary' ? ['bind-address=0.0.0.0'] : [];
  const server = chart.container(product, image, {
    ports: { mysql: 3306 },
    env: variables(values, component === 'primary'),
    probe: listens(product),
    mounts: {
      [`/bitnami/${product}`]: subPath ? `data/${subPath}` : 'data',
      ...(!isOld && scratch(product, 'conf', 'tmp', 'logs')),
      [`${home}/conf/my.cnf`]: 'config/my.cnf',
      ...(!isReplicated && { [`${home}/secrets/`]: `${product}-credentials` }),
      ...(hasTlsAndMetrics && { [`${home}/certs`]: 'cert' }),
    },
  });
  // MariaDB's chart has the port of the exporter in the Service of the server, and MySQL's in one of its own.
  const sharesService = hasTlsAndMetrics && product === 'mariadb';
  const ports: ServicePorts = sharesService ? { ...PORTS, ...METRICS } : PORTS;
  const fewerLabels = chart.selector(component, false);
  return [
    ...chart.budget(name, component, fewerLabels),
    chart.configMap(name, { 'my.cnf': configuration(product, [...settings, ...tls, ...address]) }),
    ...(isOld && product === 'mariadb'
      ? []
      : [chart.service(`${name}-headless`, ports, { component, isHeadless: true })]),
    chart.service(name, ports, {
      component,
      selector: fewerLabels,
      annotations: sharesService ? scraped(9104) : undefined,
    }),
    ...(hasTlsAndMetrics && !sharesService
      ? [
          chart.service(`${name}-metrics`, METRICS, {
            selector: chart.selector(undefined, false),
            annotations: scraped(9104),
          }),
        ]
      : []),
    chart.set(name, {
      component,
      serviceName: isReplicated ? name : `${name}-headless`,
      claim: 'data',
      annotations: CHECKSUM,
      initContainers: isOld ? undefined : [logsContainer(chart, image)],
      containers: hasTlsAndMetrics ? [server, exporter(values)] : [server],
      volumes: {
        config: configVolume(name),
        [`${product}-credentials`]: secretVolume(chart.fullName),
        cert: keyVolume('shop-certificate'),
      },
      spec: product === 'mysql' ? { podManagementPolicy: '' } : { revisionHistoryLimit: 10 },
    }),
  ];
}

function release(values: Values): object[] {
  const { chart, product, isReplicated, hasTlsAndMetrics } = values;
  return [
    // It selects by the labels of Helm, too.
    ...chart.policy(chart.fullName, chart.labels(undefined, false), hasTlsAndMetrics ? [3306, 9104] : [3306]),
    chart.account(),
    chart.secret({
      [`${product}-root-password`]: 'root-pass',
      [`${product}-password`]: 'shop-pass',
      ...(isReplicated && { [`${product}-replication-password`]: 'replicator-pass' }),
    }),
    // The charts write this Secret even if the values name another.
    ...(hasTlsAndMetrics ? [chart.secret({ 'tls.key': 'unused' }, `${chart.fullName}-crt`)] : []),
    ...servers(values, 'primary'),
    ...(isReplicated ? servers(values, 'secondary') : []),
  ];
}

const GALERA_SETTINGS = [
  'collation_server=utf8_unicode_ci',
  "init_connect='SET NAMES utf8'",
  'sql_mode=STRICT_TRANS_TABLES,NO_ZERO_DATE,ONLY_FULL_GROUP_BY',
  'max_connections=500',
  'default_storage_engine=InnoDB',
  'innodb=FORCE',
  'innodb_autoinc_lock_mode=2',
  'innodb_file_format=Barracuda',
  'innodb_log_files_in_group=2',
  'skip_host_cache',
  'log_bin=mysql-bin',
  'binlog_format=row',
  'expire_logs_days=14',
  'slow_query_log=1',
  'slow_query_log_file=/opt/bitnami/mariadb/logs/mysqld.log',
  '[mariadb]',
  'plugin_load_add=auth_pam',
  '[galera]',
  'wsrep_on=ON',
  'wsrep_provider=/opt/bitnami/mariadb/lib/libgalera_smm.so',
  'wsrep_cluster_name=galera',
  'wsrep_cluster_address=gcomm://',
  'wsrep_sst_method=mariabackup',
  'wsrep_sst_auth="root:"',
  'wsrep_slave_threads=4',
  'wsrep_mode=REPLICATE_MYISAM',
  'innodb_flush_log_at_trx_commit=2',
];

function galera(): object[] {
  const chart = new Chart('mariadb-galera', '16.0.2', { appVersion: '12.0.2', size: 'micro' });
  const { fullName: name } = chart;
  const [image, secrets, scripts] = [
    'bitnami/mariadb-galera:11.8.9-debian-12-r0',
    '/opt/bitnami/mariadb/secrets/',
    '/opt/bitnami/scripts/mariadb-galera',
  ];
  const server = chart.container('mariadb-galera', image, {
    command: bash(`exec ${scripts}/entrypoint.sh ${scripts}/run.sh`),
    ports: { mysql: 3306, galera: 4567, ist: 4568, sst: 4444 },
    env: {
      BITNAMI_DEBUG: 'false',
      MARIADB_DEFAULT_PORT_NUMBER: '3306',
      MARIADB_GALERA_CLUSTER_NAME: 'galera',
      MARIADB_GALERA_CLUSTER_ADDRESS: `gcomm://${ordinals(3).map((ordinal) => `${name}-${ordinal}.${name}-headless.${DOMAIN}`)}`,
      MARIADB_GALERA_MARIABACKUP_USER: 'mariabackup',
      MARIADB_GALERA_MARIABACKUP_PASSWORD_FILE: `${secrets}mariadb-galera-mariabackup-password`,
      MARIADB_ROOT_USER: 'root',
      MARIADB_ROOT_PASSWORD_FILE: `${secrets}mariadb-root-password`,
      MARIADB_DATABASE: 'my_database',
      MARIADB_ENABLE_LDAP: 'no',
      MARIADB_ENABLE_TLS: 'no',
    },
    probe: exec(
      'MYSQL_PWD=$(cat "$MARIADB_ROOT_PASSWORD_FILE") mariadb -u root -e "SHOW STATUS LIKE \'wsrep_local_state_comment\'" | grep Synced',
    ),
    mounts: {
      '/bitnami/mariadb': 'data',
      '/bitnami/conf/my.cnf': 'mariadb-galera-config/my.cnf',
      '/opt/bitnami/mariadb/.bootstrap': 'previous-boot',
      [secrets]: 'mariadb-galera-credentials',
      ...scratch('mariadb', 'conf', 'tmp', 'logs'),
    },
  });
  return [
    ...chart.policy(name, chart.selector(), [3306, 4567, 4568, 4444]),
    ...chart.budget(name),
    chart.account(),
    chart.secret({ 'mariadb-root-password': 'root-pass', 'mariadb-galera-mariabackup-password': 'backup-pass' }),
    chart.configMap(`${name}-configuration`, { 'my.cnf': configuration('mariadb', GALERA_SETTINGS) }),
    chart.service(
      `${name}-headless`,
      { galera: [4567, 'galera'], ist: [4568, 'ist'], sst: [4444, 'sst'] },
      { isHeadless: true },
    ),
    chart.service(name, PORTS),
    chart.set(name, {
      serviceName: `${name}-headless`,
      replicas: 3,
      claim: 'data',
      initContainers: [logsContainer(chart, image)],
      containers: [server],
      volumes: {
        'previous-boot': { emptyDir: {} },
        'mariadb-galera-credentials': secretVolume(name),
        'mariadb-galera-config': configVolume(`${name}-configuration`),
      },
    }),
  ];
}

const COLLATION = 'collation-server=utf8_general_ci';
const oldSettings = (product: Product): string[] => [
  COLLATION,
  'slow_query_log=0',
  `slow_query_log_file=/opt/bitnami/${product}/logs/mysqld.log`,
];

const MARIADB: Values = {
  chart: new Chart('mariadb', '23.0.1', { appVersion: '12.0.2', isPartOf: true, size: 'micro' }),
  product: 'mariadb',
  image: 'bitnami/mariadb:11.8.9-debian-12-r0',
  settings: [COLLATION, 'slow_query_log=0', 'binlog_expire_logs_seconds=2592000'],
};

const MYSQL_8: Values = {
  chart: new Chart('mysql', '14.0.5', { appVersion: '9.4.0', isPartOf: true, size: 'small' }),
  product: 'mysql',
  image: 'bitnami/mysql:8.4.2-debian-12-r0',
  settings: ["authentication_policy='* ,,'", 'mysqlx=0', 'mysqlx_port=33060', 'slow_query_log=0'],
};

export const MYSQL = {
  'mariadb-default': release(MARIADB),
  'mariadb-replicated': release({
    chart: new Chart('mariadb', '11.4.2', { isOld: true }),
    product: 'mariadb',
    image: 'bitnamilegacy/mariadb:10.11.18-debian-12-r0',
    settings: oldSettings('mariadb'),
    isReplicated: true,
    isOld: true,
  }),
  'mariadb-tls-metrics': release({
    ...MARIADB,
    hasTlsAndMetrics: true,
    extraFlags: '--max-connections=321',
    subPath: 'shop',
  }),
  'mariadb-galera': galera(),
  'mysql-default': release(MYSQL_8),
  'mysql-replicated': release({
    ...MYSQL_8,
    chart: new Chart('mysql', '11.1.15', { appVersion: '8.4.2', size: 'small' }),
    isReplicated: true,
  }),
  'mysql-8.0': release({
    chart: new Chart('mysql', '9.4.5', { isOld: true }),
    product: 'mysql',
    image: 'bitnami/mysql:8.0.33-debian-11-r0',
    settings: ['default_authentication_plugin=mysql_native_password', ...oldSettings('mysql')],
    isReplicated: true,
    isOld: true,
  }),
  'mysql-tls-metrics': release({
    ...MYSQL_8,
    image: 'bitnami/mysql:9.7.4-debian-12-r0',
    hasTlsAndMetrics: true,
    extraFlags: '--character-set-server=utf8mb4',
  }),
};
