import { Chart, Size, Testing } from 'cdk8s';
import { Credentials, Engine, StatefulDatabase, StatefulDatabaseProps, Backups } from '../../src';
import { backupClaim } from '../engines/shared/synthesized';

function database(props: Partial<StatefulDatabaseProps> = {}): StatefulDatabase {
  return new StatefulDatabase(new Chart(Testing.app(), 'shop', { namespace: 'shop' }), 'orders', {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 3,
    storage: Size.gibibytes(10),
    credentials: Credentials.generated(),
    ...props,
  });
}

test('the Certificate has the names of all Services, also of a later call', () => {
  const orders = database({ tlsSecretName: 'tls' });
  const certificate = orders.addCertificate({ issuerName: 'ca', issuerKind: 'ClusterIssuer' });
  orders.addPooler();
  const names = ['*.orders-headless', 'orders-read-write', 'orders-read-only', 'orders-pooler'];
  expect(certificate.toJson().spec).toMatchObject({
    secretName: 'tls',
    issuerRef: { name: 'ca', kind: 'ClusterIssuer' },
    dnsNames: [...names, ...names.map((name) => `${name}.shop.svc`)],
  });
});

test.each([
  [{}, { trustBundle: { configMapName: 'Private CAs' } }, 'trustBundle.configMapName'],
  [{ tlsSecretName: 'tls', tlsSecretKeys: { 'tls.crt': 'a', 'tls.key': 'b' } }, {}, 'Leave tlsSecretKeys out'],
  [{ tlsSecretName: 'tls' }, { issuerKind: 'clusterissuer' }, "Write 'Issuer' or 'ClusterIssuer'"],
])('a Certificate with %j and %j is refused', (props, options, remedy) => {
  expect(() => database(props).addCertificate({ issuerName: 'ca', ...options })).toThrow(remedy);
});

test('the monitor selects the Service of the metrics by its labels, its port and its name', () => {
  expect(() => database({ metrics: false }).addMonitor()).toThrow('Leave metrics out');
  const orders = database();
  const { metadata, spec } = orders.addMonitor({ labels: { release: 'prometheus' } }).toJson();
  const [{ port, relabelings }] = spec.endpoints;
  expect(metadata).toMatchObject({ namespace: 'shop', labels: { release: 'prometheus' } });
  expect(Testing.synth(Chart.of(orders)).find((each) => each.metadata.name === relabelings[0].regex)).toMatchObject({
    kind: 'Service',
    metadata: { labels: spec.selector.matchLabels },
    spec: { ports: [{ name: port, port: 9187 }] },
  });
});

test.each([false, true])(
  'the monitor finds its Service after commonMetadata, also a replaced one: %s',
  (isReplaced) => {
    const orders = database({});
    const { selector } = orders.addMonitor().toJson().spec;
    if (isReplaced) orders.addService('orders-metrics', { ports: [{ name: 'metrics', port: 9187 }] });
    const { labels } = Testing.synth(Chart.of(orders)).find((each) => each.metadata.name === 'orders-metrics').metadata;
    const common = { 'app.kubernetes.io/name': 'shop', 'app.kubernetes.io/instance': 'shop' };
    expect({ ...labels, ...common }).toMatchObject(selector.matchLabels);
  },
);

// test/engines/alerts.extended.ts evaluates them.
test('only a running database with backups has an alert for them', () => {
  const backups = Backups.toClaim(backupClaim());
  const hasAlert = (props: object) => JSON.stringify(database(props).addAlerts().toJson()).includes('BackupMissing');
  expect([{ backups }, {}, { backups, replicas: 0 }].map(hasAlert)).toEqual([true, false, false]);
});

test('the alerts of 1.3.0 keep their indexes, by which programs patch them', () => {
  const [{ rules }] = database({ metrics: true }).addAlerts().toJson().spec.groups;
  expect(rules.slice(0, 5).map(({ alert }: any) => alert)).toEqual([
    'DatabaseServerNotReady',
    'DatabaseMajorityNotReady',
    'DatabaseVolumeFills',
    'DatabaseAccountsNotApplied',
    'DatabaseArchiveFails',
  ]);
});
