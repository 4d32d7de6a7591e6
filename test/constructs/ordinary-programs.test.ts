/** Goal: programs that combine ordinary options synthesize valid objects, or get a message with their construct. */
import { Chart, Size } from 'cdk8s';
import { NetworkPolicyIpBlock, ServiceType, Volume } from 'cdk8s-plus-28';
import { refusals } from './support';
import { Credentials, Engine, LogicalDatabaseOptions, Peer, StatefulDatabaseProps } from '../../src';
import { deployment, manifestsOf, orders, warningsOf } from '../connections/clients';
import { planned } from '../connections/planned';

const latest = (chart: Chart, props: Partial<StatefulDatabaseProps> = {}) => orders(chart, { ...props });
const setIn = (objects: any[]): any => objects.find(({ kind }) => kind === 'StatefulSet');
const propertiesIn = (objects: any[]): string => setIn(objects).metadata.annotations['cdk8s-stateful/properties'];

test.each(['no-token', 'patroni-token'])('a sidecar keeps its own volume %s', (name) => {
  const objects = manifestsOf((chart) => {
    const { workload } = latest(chart, { metrics: true });
    workload.addContainer({ name: 'side', image: 'side:1' }).mount('/own', Volume.fromEmptyDir(chart, 'v', name));
  });
  expect(refusals('1.34', objects)).toEqual([]);
  const { containers, initContainers } = setIn(objects).spec.template.spec;
  const users = [...containers, ...initContainers].filter((each) =>
    each.volumeMounts.some((mount: any) => mount.name === name),
  );
  expect(users).toMatchObject([{ name: 'side' }]);
});

describe('the annotation of properties', () => {
  function large(chart: Chart, value: string): void {
    const parameters = Object.fromEntries(Array.from({ length: 2500 }, (_, index) => [`app.setting_${index}`, value]));
    latest(chart, { engine: Engine.postgresql({ version: '17', parameters }) });
  }

  test('has a checksum in place of a large property, which plan still names', () => {
    const properties = propertiesIn(manifestsOf((chart) => large(chart, 'on')));
    expect(properties.length).toBeLessThan(1000);
    expect(properties).toContain('replicas: 3');
    expect(planned(large, 'on', 'off')).toContain('parameters: *** -> ***');
  });

  test.each(['app.db_pw', 'app.dbPw', 'app.pepper', 'app.jwt', 'app.hmac', 'app.license'])('hides %s', (name) => {
    const engine = Engine.postgresql({ version: '17', parameters: { [name]: 'hunter2' } });
    expect(propertiesIn(manifestsOf((chart) => latest(chart, { engine })))).not.toContain('hunter2');
  });

  test('hides the new name of a command', () => {
    const engine = Engine.valkey({ version: '9.1', configurationLines: ['rename-command FLUSHALL hunter2'] });
    expect(propertiesIn(manifestsOf((chart) => latest(chart, { engine })))).not.toContain('hunter2');
  });
});

test('Peer.allOf can stand beside an address block, with a LoadBalancer', () => {
  const warnings = warningsOf((chart) => {
    const clients = [Peer.allOf(deployment(chart)), NetworkPolicyIpBlock.ipv4(chart, 'office', '10.0.0.0/8')];
    latest(chart, { clients, clientServices: { type: ServiceType.LOAD_BALANCER } });
  });
  expect(warnings).toContain('no externalTrafficPolicy');
  expect(warnings).not.toContain('no address block');
});

describe('two databases of one owner', () => {
  const synthesize = (first: LogicalDatabaseOptions, second: LogicalDatabaseOptions) =>
    manifestsOf((chart) => {
      const servers = latest(chart);
      servers.addDatabase('shop', { user: 'app', ...first });
      servers.addDatabase('jobs', { user: 'app', ...second });
    });
  const secret = (name: string) => ({ credentials: Credentials.fromSecretName(name) });

  test.each([
    [{ passwordVersion: 2 }, { passwordVersion: 2 }],
    [{}, { passwordVersion: 1 }],
    [{ passwordVersion: 3 }, { passwordVersion: 3, oldestPasswordVersion: 2 }],
    [{ ...secret('login'), passwordVersion: 2 }, { passwordVersion: 2 }],
    [secret('login'), secret('login')],
    [{}, { credentials: Credentials.generated() }],
  ])('can repeat its password (%#)', (first, second) => {
    expect(synthesize(first, second)).toEqual(synthesize(first, {}));
  });

  test.each([
    ['passwordVersion', { passwordVersion: 2 }, { passwordVersion: 3 }],
    ['oldestPasswordVersion', { passwordVersion: 2 }, { passwordVersion: 2, oldestPasswordVersion: 2 }],
    ['credentials', secret('login'), secret('other')],
  ])('cannot differ in %s', (option, first, second) => {
    expect(() => synthesize(first, second)).toThrow(`differ in ${option}`);
  });
});

test.each(['storage', 'initialStorage'])('a fraction in %s names the construct and a whole size', (name) => {
  const withSize = (size: Size) => manifestsOf((chart) => latest(chart, { storage: Size.tebibytes(2), [name]: size }));
  expect(() => withSize(Size.tebibytes(1.2))).toThrow(/^test\/orders.* is 1.2Ti.*Size.gibibytes\(1229\)/);
  expect(refusals('1.34', withSize(Size.gibibytes(1229)))).toEqual([]);
});
