/** A use of each struct of the public API, and a value for each of its fields. They are JavaScript for `run`. */

const database = (props = '', engine = '') => `const db = new StatefulDatabase(chart, 'db', {
  engine: Engine.postgresql({ version: '17', ${engine} }), replicas: 3, storage: Size.gibibytes(10), ${props} });`;
const withShop = (code: string, props = '') => `${database(props)} const shop = db.addDatabase('shop');
  const api = new Deployment(chart, 'api', { containers: [{ name: 'first', image: 'api:1' }, { name: 'sample', image: 'other:1' }] }); ${code}`;
const workload = (props = '', code = '') =>
  `const set = new StatefulWorkload(chart, 'set', { replicas: 3, ${props} });
  const container = set.addContainer({ image: 'web:1', portNumber: 80 }); ${code}`;
const claim = (name: string) => `PersistentVolumeClaim.fromClaimName(chart, '${name}', '${name}')`;
const BUCKET = "Bucket.s3({ name: 'bucket', region: 'eu', secretName: 'store' })";
const ofMysql = (program: string) => program.replace("postgresql({ version: '17'", "mysql({ version: '8.4'");
const TLS = "tlsSecretName: 'tls'";
const withVolume = (props = '', code = '') =>
  workload(
    `replicas: 1, securityContext: { user: 1000, fsGroup: 1000 }, ${props}`,
    `container.mount('/data', set.addClaim('data', { storage: Size.gibibytes(1) })); ${code}`,
  );
const withClient = (options: string) =>
  workload(
    '',
    `set.addContainer({ name: 'admin', image: 'admin:1', portNumber: 2 });
    const api = new Deployment(chart, 'api', { containers: [{ name: 'first', image: 'api:1' }, { name: 'sample', image: 'other:1' }] });
    set.connect(api, { portNumber: 80, ${options} })`,
  );
const OF_VOLUME = `Backups.toBucket(${BUCKET}, { immutablePaths: ['/data'] })`;

/** `FIELD` stands for the field that is tried. */
export const USES: { readonly [struct: string]: string } = {
  AccountsOptions: database('accounts: { FIELD }'),
  AddressVariables: withClient("variables: { host: 'HOST', FIELD }"),
  AnyStatefulSetOptions: `new GuardPolicies(chart, 'guards');
    for (const name of ['a', 'b']) new StatefulSet(chart, name, { metadata: { name }, containers: [{ image: 'app:1', portNumber: 80 }] });
    AnyStatefulSet.require(chart, { guarantees: [Guarantee.keepsVolumes()], name: 'a', FIELD })`,
  ApplicationOptions: withShop("shop.connect(api, { url: 'URL', FIELD })", TLS),
  ApplicationDatabase: database(
    "engine: Engine.cassandra({ version: '5.0', databases: [{ name: 'shop', credentialsSecretName: 'shop', FIELD }] })",
  ),
  AtLeastReadyOptions: `${database()} db.require(Guarantee.atLeastReady(2, { FIELD }))`,
  Guards: `new GuardPolicies(chart, 'guards'); ${database('guards: { FIELD }')}`,
  AzureBucketOptions: database(
    "backups: Backups.toBucket(Bucket.azure({ name: 'bucket', account: 'shop', secretName: 'store', FIELD }))",
  ),
  BackupChoiceOptions: ofMysql(database(`initialData: InitialData.fromBackups(${BUCKET}, { FIELD })`)),
  BackupsOptions: database(`backups: Backups.toBucket(${BUCKET}, { FIELD })`),
  BucketBackupOptions: ofMysql(database(`backups: Backups.toBucket(${BUCKET}, { FIELD })`)),
  BucketOptions: ofMysql(
    database("backups: Backups.toBucket(Bucket.s3({ name: 'bucket', region: 'eu', secretName: 'store', FIELD }))"),
  ),
  CertificateOptions: `${database()} db.addCertificate({ issuerName: 'ca', FIELD })`,
  ClaimBackupOptions: database(`backups: Backups.toClaim(${claim('a')}, { FIELD })`),
  ClaimTemplateOptions: database('claim: Claim.template({ FIELD })'),
  ClientServiceOptions: database('clientServices: { type: ServiceType.LOAD_BALANCER, FIELD }'),
  ConditionalSettings: withShop("shop.connect(api, { url: 'URL', withTls: { FIELD } })", TLS),
  ConnectOptions: withShop("db.addPooler(); shop.connect(api, { containers: ['first'], url: 'URL', FIELD })", TLS),
  ConnectionSecretKeys: withShop("shop.addConnectionSecret('login', { keys: { FIELD } })"),
  ConnectionSecretOptions: withShop(
    "db.addPooler(); shop.addConnectionSecret('login', { caFile: '/ca.crt', FIELD })",
    TLS,
  ),
  DatabaseRoleOptions: withShop("shop.addRole('clerk', { access: Access.READ_WRITE, FIELD })"),
  DisruptionBudgetOptions: database(
    'disruptionBudget: DisruptionBudget.maxUnavailable(PercentOrAbsolute.absolute(1), { FIELD })',
  ),
  ExternalSecretOptions: database(
    "credentials: Credentials.fromExternalSecret({ storeName: 'vault', remoteKey: 'db', FIELD })",
  ),
  FromArchiveOptions: database(`initialData: InitialData.fromArchive({ claim: ${claim('a')}, FIELD })`),
  FromBackupsOptions: ofMysql(database(`initialData: InitialData.fromBackups(${BUCKET}, { FIELD })`)),
  FromDumpOptions: withShop('', `initialData: InitialData.fromDump(${BUCKET}, 'a.sql', { FIELD })`),
  FromServerOptions: withShop('', "initialData: InitialData.fromServer({ urlSecretName: 'old', FIELD })"),
  GoverningServiceOptions: workload('service: GoverningService.create({ FIELD })'),
  GrpcProbeOptions: workload(
    '',
    "set.addContainer({ name: 'b', image: 'b:1', readiness: GrpcProbe.onPort(81, { FIELD }) })",
  ),
  ImportOptions: withShop('', "initialData: InitialData.fromServer({ urlSecretName: 'old', FIELD })"),
  InitialDataOptions: withShop('', "initialData: InitialData.fromServer({ urlSecretName: 'old', FIELD })"),
  KubernetesVersionOptions: database("kubernetes: KubernetesVersion.of('1.34', { FIELD })"),
  LogicalDatabaseOptions: `${database()} db.addDatabase('shop', { FIELD })`,
  MigrateOptions: withShop("shop.migrate(api, { container: 'first', command: ['up'], FIELD })"),
  MigrationOptions: withShop("shop.addMigration({ image: 'api:1', url: 'URL', FIELD })"),
  NamedServiceOptions: `${database()} db.addService('old', { ports: [{ port: 5432 }], FIELD })`,
  NodeZonesOptions: database('zones: Zones.fromNode({ FIELD })'),
  PasswordOptions: `${database()} db.addDatabase('shop', { passwordVersion: 3, FIELD })`,
  PersistentVolumeClaimRetentionPolicy: database('persistentVolumeClaimRetentionPolicy: { FIELD }'),
  PoolerOptions: withShop('db.addPooler({ FIELD })'),
  PostgresqlFailover: database('', 'failover: { FIELD }'),
  PostgresqlUpgrade: database('', "upgradeFrom: { version: '16', FIELD }"),
  DashboardOptions: `${database()} db.addDashboard({ FIELD })`,
  PrometheusOptions: `${database()} db.addAlerts({ FIELD })`,
  RollingUpdateOptions: workload(
    "kubernetes: KubernetesVersion.of('1.37'), updateStrategy: UpdateStrategy.rollingUpdate({ FIELD })",
  ),
  S3BucketOptions: database(
    "backups: Backups.toBucket(Bucket.s3({ name: 'bucket', region: 'eu', secretName: 'store', FIELD }))",
  ),
  SourceBackupsOptions: database(`follows: Source.backups(${BUCKET}, { FIELD })`),
  SqlMigrationOptions: withShop("shop.addSqlMigration({ files: { 'a.sql': 'SELECT 1' }, FIELD })"),
  StatefulWorkloadProps: workload('FIELD'),
  TaskScheduling: database('accounts: { scheduling: { FIELD } }'),
  TopologySpreadConstraint: database('topologySpreadConstraints: [{ topology: Topology.ZONE, FIELD }]'),
  TrustBundle: `${database()} db.addCertificate({ issuerName: 'ca', trustBundle: { configMapName: 'a', FIELD } })`,
  UrlOptions: withShop("shop.connect(api, { url: 'URL', FIELD })"),
  VariableNames: withShop("shop.connect(api, { containers: ['first'], variables: { host: 'HOST', FIELD } })", TLS),
  VerifyOptions: database(`backups: Backups.toBucket(${BUCKET}, { verify: { schedule: Cron.daily(), FIELD } })`),
  VolumeBackupOptions: withVolume(`backups: Backups.toBucket(${BUCKET}, { command: ['save'], FIELD })`),
  VolumeBackupsProps: withVolume(
    '',
    `new VolumeBackups(chart, 'backups', { workload: set, backups: Backups.toBucket(${BUCKET}, { command: ['save'] }), FIELD })`,
  ),
  WorkloadConnectOptions: withClient("url: 'URL', FIELD"),
  VolumeClaimTemplateOptions: workload(
    '',
    "container.mount('/data', set.addClaim('data', { storage: Size.gibibytes(1), FIELD }))",
  ),
};

/** For the fields that need another database than their struct has above. */
export const OTHER_USES: { readonly [field: string]: string } = {
  bucket: database(`initialData: InitialData.fromArchive({ bucket: ${BUCKET}, FIELD })`),
  history: database(`initialData: InitialData.fromBackups(${BUCKET}, { FIELD })`),
  time: database(`initialData: InitialData.fromBackups(${BUCKET}, { FIELD })`),
  withoutTls: withShop('shop.connect(api, { tls: false, FIELD })'),
  'ApplicationOptions.tls': withShop('shop.connect(api, { FIELD })'),
  'ConnectionSecretOptions.tls': withShop("shop.addConnectionSecret('login', { caFile: '/ca.crt', FIELD })"),
  'SourceBackupsOptions.history': database(`follows: Source.backups(${BUCKET}, { FIELD })`),
  'StatefulWorkloadProps.backups': withVolume('FIELD'),
  'StatefulWorkloadProps.initialData': withVolume('FIELD'),
  wholeServer: `${database("engine: Engine.valkey({ version: '9.1' })")} db.addDatabase('shop', { wholeServer: false, FIELD })`,
};

/** By `Struct.field`, else by the field's name, else by its type. */
export const VALUES: { readonly [key: string]: string } = {
  'string': "'sample'",
  'string[]': "['sample']",
  'number': '2',
  'boolean': 'true',
  'map of string': "{ sample: 'a' }",
  'map of kplus.EnvValue': "{ SAMPLE: EnvValue.fromValue('a') }",
  'Access': 'Access.READ_ONLY',
  'AntiAffinity': 'AntiAffinity.NONE',
  'ApiObjectMetadata': "{ labels: { sample: 'a' } }",
  'AddressVariables': "{ host: 'SAMPLE' }",
  'Backups': OF_VOLUME,
  'InitialData': `InitialData.fromBackups(${BUCKET})`,
  'MemberData': 'MemberData.SAME',
  'dataPath': "'/data/db'",
  'immutablePaths': "['/data/files']",
  'SourceBackupsOptions.history': "'shop_17_3fa2b1c9'",
  'Bucket': "Bucket.s3({ name: 'sample', region: 'eu', secretName: 'store' })",
  'ClaimRetention': 'ClaimRetention.DELETE',
  'ConditionalSettings': "{ env: { SAMPLE: 'a' } }",
  'ConnectionSecretKeys': "{ url: 'sample' }",
  'Credentials': "Credentials.fromSecretName('sample'), passwordVersion: 1",
  'Cron': 'Cron.weekly()',
  'DisruptionBudget': 'DisruptionBudget.none()',
  'Driver': 'Driver.JDBC',
  'Duration': 'Duration.days(2)',
  'ExternalTrafficPolicy': 'ExternalTrafficPolicy.LOCAL',
  'GoverningService': "GoverningService.existing('sample')",
  'Guards': '{ order: true, installedPolicies: true }',
  'AnyStatefulSetOptions.name': "'b'",
  'AnyStatefulSetOptions.guarantees': '[Guarantee.updatesInOrder()]',
  'Operation[]': '[Operation.DRAIN]',
  'runbookUrl': "'https://example.com'",
  'IConstruct[]': "[new Deployment(chart, 'worker', { containers: [{ image: 'api:1' }] })]",
  'PersistentVolumeClaimRetentionPolicy': '{ whenDeleted: ClaimRetention.DELETE }',
  'PoolMode': 'PoolMode.SESSION',
  'ReadinessModel': 'ReadinessModel.ORDINAL_0',
  'RoleAttribute[]': '[RoleAttribute.CREATEDB]',
  'Size': 'Size.gibibytes(2)',
  'TaskScheduling': "{ tolerate: Node.tainted(NodeTaintQuery.exists('a')) }",
  'TopologySpreadConstraint[]': '[{ topology: Topology.ZONE }]',
  'TrustBundle': "{ configMapName: 'sample' }",
  'UpdateStrategy': 'UpdateStrategy.onDelete()',
  'VariableNames': "{ host: 'SAMPLE' }",
  'VerifyOptions': '{ schedule: Cron.weekly() }',
  'WhenUnsatisfiable': 'WhenUnsatisfiable.SCHEDULE_ANYWAY',
  'kplus.ContainerResources': '{ memory: { limit: Size.gibibytes(3) } }',
  'kplus.INetworkPolicyPeer[]': '[]',
  'kplus.IPersistentVolumeClaim': claim('sample'),
  'kplus.LabeledNode': "Node.labeled(NodeLabelQuery.is('a', 'b'))",
  'kplus.PercentOrAbsolute': 'PercentOrAbsolute.absolute(2)',
  'kplus.PodManagementPolicy': 'PodManagementPolicy.PARALLEL',
  'kplus.SeccompProfile': '{ type: SeccompProfileType.UNCONFINED }',
  'kplus.ServicePort[]': '[{ port: 5433, targetPort: 5432 }]',
  'kplus.ServiceType': 'ServiceType.NODE_PORT',
  'kplus.TaintedNode': "Node.tainted(NodeTaintQuery.exists('a'))",
  'kplus.Topology': 'Topology.REGION',
  'kplus.LabelSelector': "LabelSelector.of({ labels: { sample: 'a' } })",
  'kplus.PersistentVolumeAccessMode[]': '[PersistentVolumeAccessMode.READ_WRITE_MANY]',
  'ClaimDataSource': "ClaimDataSource.volumeSnapshot('sample')",
  'NodeInclusionPolicy': 'NodeInclusionPolicy.IGNORE',
  'UnhealthyPodEvictionPolicy': 'UnhealthyPodEvictionPolicy.IF_HEALTHY_BUDGET',
  'kplus.PersistentVolumeMode': 'PersistentVolumeMode.FILE_SYSTEM',
  'maxStorage': 'Size.gibibytes(200)',
  'initialStorage': 'Size.mebibytes(512)',
  'number[]': '[2]',
  'endpoint': "'https://example.com'",
  'featureGates': '{ MaxUnavailableStatefulSet: true }',
  'issuerKind': "'ClusterIssuer'",
  'like': "'read-only'",
  'loadBalancerSourceRanges': "['10.0.0.0/8']",
  'locale': "'C'",
  'oldestPasswordVersion': '3',
  'pooled': 'false',
  'publishNotReadyAddresses': 'false',
  'time': "'2026-01-01T00:00:00Z'",
  'ConnectOptions.service': "'read-only'",
  'ConnectionSecretOptions.caFile': "'/etc/ca.crt'",
  'ApplicationOptions.tls': 'false',
  'ConnectionSecretOptions.pooled': 'true',
  'ImportOptions.databases': "{ shop: 'sample' }",
  'PostgresqlUpgrade.version': "'15'",
};

const CUSTOM = 'it is for custom engines, whose objects are shown with all fields, like those of StatefulWorkload';

/** By `Struct` or `Struct.field`: the reason why no sample is tried. */
export const EXEMPT: { readonly [key: string]: string } = {
  'ClientService': CUSTOM,
  'CustomEngineOptions': CUSTOM,
  'DatabaseRequest': CUSTOM,
  'DatabaseTask': CUSTOM,
  'MaintenanceTask': CUSTOM,
  'VolumeBackupsProps.workload': 'each use has it',
  'ProofOptions': 'it changes no manifest',
  'StatefulWorkloadProps.kubernetes': 'it only chooses the checks of synthesis',
};
