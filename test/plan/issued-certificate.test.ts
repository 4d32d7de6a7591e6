/** Goal: a certificate that the database issues needs nothing from the user, and no merge changes its CA unnoticed. */
import { Chart, JsonPatch, Size, Testing, Yaml } from 'cdk8s';
import { planOf } from './manifests';
import { proofOf } from '../../examples/proof';
import {
  Credentials,
  DatabaseEngine,
  Engine,
  Guarantee,
  StatefulDatabase,
  StatefulDatabaseProps,
  UpdateStrategy,
} from '../../src';
import { planText } from '../../src/report/plan/text';
import { ENGINES } from '../engines';
import { deployment } from '../connections/clients';

type Program = (servers: StatefulDatabase, chart: Chart) => unknown;
const databases = [{ name: 'shop', credentialsSecretName: 'application' }];

function objectsOf(props: Partial<StatefulDatabaseProps> = {}, program?: Program): any[] {
  const app = Testing.app();
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  const engine = Engine.opensearch({ version: '3.4.0' });
  const servers = new StatefulDatabase(chart, 'db', {
    engine,
    replicas: 3,
    storage: Size.gibibytes(1),
    clients: [],
    ...props,
  });
  program?.(servers, chart);
  return app.charts.flatMap((each) => each.toJson());
}

const answer = (before: any[], after: any[]): string =>
  planText(planOf(Yaml.stringify(...before), Yaml.stringify(...after))).replace(/\s+/g, ' ');
const issues = (objects: any[]): boolean => JSON.stringify(objects).includes('db-issued-ca');

test.each([...ENGINES, { name: 'redis', version: '8.2' }])(
  'the shortest $name needs no Secret',
  ({ name, version }) => {
    const engine = (Engine as any)[name]({ version });
    const objects = objectsOf({ engine }, (servers) => servers.require(Guarantee.startsFromNothing()));
    expect(proofOf([{ path: 'shop.yaml', text: Yaml.stringify(...objects) }]).exitCode).toBe(0);
  },
);

test.each<[string, any[]]>([
  ['a Secret of the user', objectsOf({ tlsSecretName: 'own' })],
  ['cert-manager', objectsOf({}, (servers) => servers.addCertificate())],
])('with %s nothing is issued, and plan stops the change in both directions', (_, other) => {
  const issued = objectsOf();
  expect([issues(issued), issues(other)]).toEqual([true, false]);
  expect(answer(other, issued)).toMatch(/another CA.*the rollout stops.*leave addCertificate or tlsSecretName.*Exit 1/);
  expect(answer(issued, other)).toMatch(/another CA.*the rollout stops.*Exit 1/);
});

test('a release that loads no renewal still needs a certificate of the user', () => {
  expect(() => objectsOf({ engine: Engine.opensearch({ version: '2.18.0' }) })).toThrow(
    /has no certificate.*addCertificate.*'plugins.security.disabled': 'true'/,
  );
});

test('the pod that issues the certificate of Kafka does not wait for it', () => {
  const objects = objectsOf({ engine: Engine.kafka({ version: '4.3.1' }) }, (servers) => servers.addDatabase('shop'));
  const { volumes } = objects.find(({ kind }) => kind === 'Deployment').spec.template.spec;
  expect(volumes.flatMap(({ secret }: any) => secret ?? [])).toMatchObject([
    { secretName: 'db-issued-certificate', optional: true },
  ]);
});

test.each([{}, { tlsSecretName: 'own' }, { replicas: 1 }])(
  'plan stops passwords for an open Kafka with %j',
  (props) => {
    const [open, closed] = [false, undefined].map((authentication) =>
      objectsOf({ ...props, engine: Engine.kafka({ version: '4.3.1', authentication }) }),
    );
    expect(answer(open, closed)).toMatch(/write authentication: false.*kafka-configs.sh.*merge.*delete db-0.*Exit 1/);
    expect(answer(closed, open)).toMatch(/asks nobody for a password.*Exit 1/);
  },
);

test('the certificate of Kafka has the names that its brokers advertise', () => {
  const configuration = { 'advertised.listeners': 'CLIENT://$(POD_HOST).shop.svc.cluster.local:9092' };
  const objects = objectsOf({ engine: Engine.kafka({ version: '4.3.1', configuration }) });
  const names = objects.find(({ data }) => data?.['certificate-names']).data['certificate-names'];
  expect(names).toContain('\ndb-2.db-headless.shop.svc.cluster.local\n');
});

test('plan knows an open Kafka without its annotations, and prints no command for servers that stop', () => {
  const kafka = (authentication: boolean, replicas = 3) =>
    objectsOf({ replicas, engine: Engine.kafka({ version: '4.3.1', authentication }) });
  const bare = (objects: any[]) =>
    objects.map((each) => ({ ...each, metadata: { ...each.metadata, annotations: undefined } }));
  expect(answer(bare(kafka(false)), bare(kafka(true)))).toMatch(/^(?!.*another CA).*kafka-configs.sh.*Exit 1/);
  expect(answer(kafka(false), kafka(true, 0))).toMatch(/^(?!.*kubectl.*exec).*keep the servers running.*Exit 1/);
});

test("the user's passwords need no other Secret either", () => {
  expect(issues(objectsOf({ credentials: Credentials.fromSecretName('own') }))).toBe(true);
});

test('a client in another namespace adds its name, restarts no server, and does not keep the issuer from starting', () => {
  const props = { engine: Engine.opensearch({ version: '3.4.0', databases }) };
  const connected = objectsOf(props, (servers, chart) =>
    servers.database('shop').connect(deployment(new Chart(chart.node.root, 'other', { namespace: 'other' }), 'api')),
  );
  const ofAccounts = (kind: string) =>
    connected.find((each) => each.kind === kind && each.metadata.name === 'db-accounts');
  expect(ofAccounts('ConfigMap').data['certificate-names']).toContain('db-client.shop.svc\n');
  const sources = ofAccounts('Deployment').spec.template.spec.volumes.flatMap(
    (each: any) => each.projected?.sources ?? [],
  );
  expect(sources.find(({ secret }: any) => secret?.name === 'db-issued-certificate').secret.optional).toBe(true);
  expect(answer(objectsOf(props), connected)).toMatch(/^(?!.*ROLLS db ).*Exit 0/);
});

describe('a running database without a certificate', () => {
  const versions = (engine: DatabaseEngine, program?: Program, replicas = 3): [any[], any[]] => [
    objectsOf({ engine, replicas, tls: false }, program),
    objectsOf({ engine, replicas }, program),
  ];
  const connecting =
    (strategy?: object, tls?: boolean): Program =>
    (servers, chart) => {
      const api = deployment(chart);
      if (strategy) api.addJsonPatch(JsonPatch.add('/spec/strategy', strategy));
      servers.addDatabase('shop').connect(api, { url: 'URL', tls });
    };
  const postgresql = Engine.postgresql({ version: '17' });

  test('offers TLS after a rollout, and its applications wait for that', () => {
    expect(answer(...versions(postgresql, connecting()))).toMatch(/new pods of Deployment api wait.*Exit 0/);
    expect(answer(...versions(Engine.mariadb({ version: '11.8' })))).toMatch(/stopped at once.*Exit 0/);
  });

  test.each([{ type: 'Recreate' }, { rollingUpdate: { maxUnavailable: 1 } }])(
    'keeps an application with %j from stopping meanwhile',
    (strategy) => {
      expect(answer(...versions(postgresql, connecting(strategy)))).toMatch(/api would stop first.*tls: false.*Exit 1/);
      expect(answer(...versions(postgresql, connecting(strategy, false)))).toContain('Exit 0');
      const [plain, secure] = [false, undefined].map((tls) =>
        objectsOf({ engine: postgresql }, connecting(strategy, tls)),
      );
      expect(answer(plain, secure)).toContain('Exit 0');
    },
  );

  test.each([
    Engine.etcd({ version: '3.7.1', isFormed: true }),
    Engine.zookeeper(),
    Engine.nats({ version: '2.14.2' }),
    Engine.cassandra({ version: '5.0' }),
  ])('$applicationName has to stay open, or to stop', (engine) => {
    expect(answer(...versions(engine))).toMatch(/write tls: false.*merge.*delete db-0, db-1, db-2 at once.*Exit 1/);
  });

  test('keeps applications from waiting for servers that nobody replaces', () => {
    const props = { engine: postgresql, updateStrategy: UpdateStrategy.onDelete() };
    const [plain, secure] = [false, undefined].map((tls) => objectsOf({ ...props, tls }, connecting()));
    expect(answer(plain, secure)).toMatch(/until you have replaced each server.*tls: false.*Exit 1/);
    expect(answer(plain, objectsOf(props, connecting(undefined, false)))).toContain('Exit 0');
  });

  test('a single server has a choice only if its clients would be refused', () => {
    expect(answer(...versions(Engine.zookeeper(), undefined, 1))).toMatch(/clients lack.*tls: false.*Exit 1/);
    expect(answer(...versions(Engine.cassandra({ version: '5.0' }), undefined, 1))).toContain('Exit 0');
  });
});
