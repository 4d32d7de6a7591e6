/** Goal: `addCertificate` and `addMonitor` give what their properties give, and lose nothing that a program has added. */
import { ApiObject, Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { warningsOf } from './warnings';
import {
  Backups,
  CertificateOptions,
  Driver,
  Engine,
  StatefulDatabase,
  StatefulDatabaseProps,
  Credentials,
} from '../../src';
import { ENGINES } from '../engines';
import { engineOf } from '../engines/shared/descriptor';
import { backupClaim } from '../engines/shared/synthesized';
import { planOf } from '../plan/manifests';
import { yamlOf } from '../prove/rules/database';
import { withoutProperties } from './support';

type Props = Partial<StatefulDatabaseProps>;

const WRITTEN = { tlsSecretName: 'orders-certificate', metrics: true };

function database(props: Props = {}): StatefulDatabase {
  return new StatefulDatabase(new Chart(Testing.app(), 'shop', { namespace: 'shop' }), 'orders', {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 3,
    storage: Size.gibibytes(10),
    ...props,
  });
}

function objectsOf(orders: StatefulDatabase): { [title: string]: any } {
  const objects = Testing.synth(Chart.of(orders));
  const byTitle = Object.fromEntries(objects.map((each) => [`${each.kind} ${each.metadata.name}`, each]));
  expect(Object.keys(byTitle)).toHaveLength(objects.length);
  return byTitle;
}

function connect(orders: StatefulDatabase): StatefulDatabase {
  const containers = [{ image: 'shop:42' }];
  const api = new kplus.Deployment(Chart.of(orders), 'api', { metadata: { name: 'api' }, containers });
  orders.addDatabase('shop').connect(api, { url: 'DATABASE_URL', driver: Driver.NODE });
  return orders;
}

function equipped(props: Props): StatefulDatabase {
  const orders = database(props);
  orders.addAlerts();
  orders.addCertificate();
  orders.addMonitor();
  return orders;
}

test.each(ENGINES)('$name: the calls alone give the same objects as with the properties', (descriptor) => {
  // These refuse passwords without a certificate.
  const tlsSecretName = descriptor.needsTls ? WRITTEN.tlsSecretName : undefined;
  const props = { engine: engineOf(descriptor), labels: { team: 'shop' }, tlsSecretName };
  const [short, written] = withoutProperties(
    [props, { ...props, ...WRITTEN }].map((each) => objectsOf(equipped(each))),
  );
  expect(short).toEqual(written);
});

test('so do they for Jobs, a pooler, an application and the names that were read before', () => {
  const props = { backups: Backups.toClaim(backupClaim()), defaultDeny: true };
  const [short, written] = [props, { ...props, ...WRITTEN }].map((each) => {
    const orders = database(each);
    const { certificateNames } = orders;
    orders.clientHost('read-write');
    orders.addMonitor();
    orders.addCertificate();
    connect(orders).addPooler();
    expect(certificateNames).toContain('orders-pooler');
    return objectsOf(orders);
  });
  expect(withoutProperties(short)).toEqual(withoutProperties(written));
  expect(JSON.stringify(short['Deployment api'])).toContain('NODE_EXTRA_CA_CERTS');
});

test('a name that the program has added to the certificate stays', () => {
  const orders = database();
  orders.certificateNames.push('orders.example.com');
  expect(orders.addCertificate().toJson().spec.dnsNames).toContain('orders.example.com');
});

test('a warning is printed once', () => {
  const lines = warningsOf(() => equipped({ mayStartEmpty: true, metricsClients: [] })).split('\n');
  expect(lines).toEqual([expect.stringContaining('may start empty')]);
});

test.each<[string, (orders: StatefulDatabase) => unknown]>([
  ['addDatabase', (orders) => orders.addDatabase('shop')],
  ['addPooler', (orders) => orders.addPooler()],
  ['addService', (orders) => orders.addService('old', { ports: [{ port: 5432 }] })],
  ['workload', (orders) => orders.workload],
  ['ApiObject.of', (orders) => ApiObject.of(orders)],
  ['findChild', (orders) => orders.node.findChild('Workload')],
  ['findAll of the chart', (orders) => Chart.of(orders).node.findAll()],
])('after %s, the calls need their properties', (_, use) => {
  const orders = database();
  use(orders);
  expect(() => orders.addMonitor()).toThrow('directly after new StatefulDatabase, or write metrics: true');
  expect(() => orders.addCertificate()).toThrow("or write tlsSecretName: 'orders-certificate'");
  const advised = database(WRITTEN);
  use(advised);
  expect([advised.addMonitor().kind, advised.addCertificate().kind]).toEqual(['ServiceMonitor', 'Certificate']);
});

test.each([Engine.opensearch({ version: '2.18.0' })])(
  '$applicationName names the call, and needs nothing beside it',
  (engine) => {
    const props = { engine, credentials: Credentials.generated() };
    expect(() => Testing.synth(Chart.of(database(props)))).toThrow('Call addCertificate()');
    const secured = database(props);
    secured.addCertificate();
    expect(Testing.synth(Chart.of(secured)).map(({ kind }) => kind)).toContain('Certificate');
  },
);

describe('the CA of the database', () => {
  test('signs its certificate, lasts ten years, and keeps its key', () => {
    const objects = objectsOf(equipped({}));
    const issuerOf = ({ spec }: any) => objects[`${spec.issuerRef.kind} ${spec.issuerRef.name}`].spec;
    const [leaf, ca] = [objects['Certificate orders-certificate'], objects['Certificate orders-ca']];
    expect(issuerOf(leaf)).toEqual({ ca: { secretName: ca.spec.secretName } });
    expect(issuerOf(ca)).toEqual({ selfSigned: {} });
    expect(ca.spec).toMatchObject({
      isCA: true,
      duration: `${10 * 365 * 24}h`,
      privateKey: { rotationPolicy: 'Never' },
    });
    expect(ca.spec.commonName).not.toBe(leaf.spec.commonName);
  });

  test('is in no pod', () => {
    const workloads = Object.values(objectsOf(connect(equipped({})))).filter(({ spec }) => spec?.template);
    expect(JSON.stringify(workloads)).not.toContain('"orders-ca"');
  });

  test('keeps the name of its Secret for itself', () => {
    expect(() => database({ tlsSecretName: 'orders-ca' }).addCertificate()).toThrow('Leave tlsSecretName out');
  });

  test.each([
    [false, 0],
    [true, 1],
  ])('is added to a running database with tls: %s, with the exit code %d', (tls, exitCode) => {
    const [before, after] = [database({ tls }), equipped({})].map((each) =>
      yamlOf(Object.values(objectsOf(connect(each)))),
    );
    expect(planOf(before, after).exitCode).toBe(exitCode);
  });
});

test.each<[CertificateOptions['trustBundle'], object]>([
  [undefined, { secret: { secretName: 'orders-certificate', items: [{ key: 'ca.crt', path: 'ca.crt' }] } }],
  [{ configMapName: 'cas' }, { configMap: { name: 'cas', items: [{ key: 'ca.crt', path: 'ca.crt' }] } }],
  [
    { configMapName: 'cas', key: 'all.pem' },
    { configMap: { name: 'cas', items: [{ key: 'all.pem', path: 'ca.crt' }] } },
  ],
])('with another issuer and the trust bundle %j, an application mounts %j', (trustBundle, source) => {
  const orders = database();
  orders.addCertificate({ issuerName: 'private-ca', trustBundle });
  orders.addMonitor();
  const objects = objectsOf(connect(orders));
  expect(objects['Deployment api'].spec.template.spec.volumes).toEqual([{ name: 'orders-authority', ...source }]);
  expect(Object.keys(objects).filter((title) => title.startsWith('Issuer'))).toEqual([]);
});
