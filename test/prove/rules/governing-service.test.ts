import { env, one, other, saidBy } from './server';
import { BUDGET, SERVICE, SET, SOUND, changed, diagnosticsOf, findings, findingsOf, workload } from './sound';

const rule = 'network/governing-service';
const called = 'Service db-headless, which StatefulSet db names as serviceName,';
const withService = (from: string, to: string) => SET + SERVICE.replace(from, to) + BUDGET;

describe(rule, () => {
  it('reports a set without serviceName', () => {
    const message = 'StatefulSet db has no serviceName: its pods have no DNS names of their own';
    expect(findings(changed(['  serviceName: db-headless\n', '']))).toEqual([`${rule} error 4:1 ${message}`]);
    expect(findings(changed(['serviceName: db-headless', 'serviceName: ""']))).toEqual([
      `${rule} error 6:3 ${message}`,
    ]);
  });

  it.each([
    [
      'a Service that is not headless',
      '  clusterIP: None\n',
      '',
      `warning 35:1 ${called} is not headless: Kubernetes does not promise that the names of the pods resolve`,
    ],
    [
      'a Service with a cluster IP',
      'clusterIP: None',
      'clusterIP: 10.0.0.1',
      `warning 36:3 ${called} is not headless: Kubernetes does not promise that the names of the pods resolve`,
    ],
    [
      'an ExternalName',
      'clusterIP: None',
      'type: ExternalName\n  externalName: db.example',
      `error 36:3 ${called} has the type ExternalName: Kubernetes does not promise that the names of the pods resolve`,
    ],
    [
      'a selector of other pods',
      'selector: {app: db}',
      'selector: {app: web}',
      `error 37:3 ${called} does not select its pods`,
    ],
    [
      'a selector with an additional label',
      'selector: {app: db}',
      'selector: {app: db, role: primary}',
      `error 37:3 ${called} does not select its pods`,
    ],
    ['no selector', '  selector: {app: db}\n', '', `question 35:1 ${called} has no selector: it selects no pod`],
  ])('reports %s', (_, from, to, expected) => {
    expect(findings(withService(from, to))).toEqual([`${rule} ${expected}`]);
  });

  it('accepts a Service with an address for a single pod, which has no peers', () => {
    const single = (from: string, to: string) => withService(from, to).replace('replicas: 3', 'replicas: 1');
    expect(findingsOf(rule, single('  clusterIP: None\n', ''))).toEqual([]);
    expect(findingsOf(rule, single('  clusterIP: None\n', '').replace('  serviceName: db-headless\n', ''))).toEqual([]);
    expect(findings(single('  clusterIP: None\n  selector: {app: db}', '  selector: {app: web}'))).toContainEqual(
      expect.stringContaining(`error 36:3 ${called} does not select its pods`),
    );
  });

  it('fails for a Service with an address if the pods use their names, and leaves that Service as it is', () => {
    const [{ severity, advice }] = diagnosticsOf(
      withService('  clusterIP: None\n', '').replace(
        '        env:\n',
        '        args: ["db-0.db-headless:5432"]\n        env:\n',
      ),
    );
    expect(severity).toBe('error');
    expect(advice).toMatch(/^keep this Service for clients, .* metadata: \{name: db-0,/);
  });

  it('does not guess among several headless Services', () => {
    const text = changed(['serviceName: db-headless', 'serviceName: db']) + SERVICE.replace('db-headless', 'gossip');
    expect(findingsOf(rule, text)).toEqual([expect.stringMatching(/^question Service db, /)]);
  });

  it('names the headless Service that selects the pods if serviceName has another', () => {
    expect(findings(changed(['serviceName: db-headless', 'serviceName: db']))).toEqual([
      `${rule} error 6:3 StatefulSet db has serviceName db, but the headless Service that selects its pods is db-headless`,
    ]);
  });

  // A Service with a cluster IP shows nothing: the headless one is often in a separate file.
  it.each([
    ['no Service', ''],
    ['the Service in another namespace', SERVICE.replace('namespace: shop', 'namespace: other')],
    ['a client Service only', SERVICE.replace('name: db-headless', 'name: db').replace('  clusterIP: None\n', '')],
    [
      'the headless Service of another workload only',
      SERVICE.replace('name: db-headless', 'name: web').replace('app: db', 'app: web'),
    ],
  ])('asks for the Service if the files have %s', (_, services) => {
    expect(findings(SET + services + BUDGET)).toEqual([
      `${rule} question 6:3 Service db-headless, which StatefulSet db names as serviceName, is not among the files given`,
    ]);
  });

  it('reports a Service that also selects the pods of a Deployment', () => {
    const shared =
      withService('selector: {app: db}', 'selector: {tier: data}') +
      workload('apps/v1', 'Deployment', 'db', '{tier: data}');
    expect(findings(shared)).toEqual([
      `${rule} warning 37:3 Service db-headless, which StatefulSet db names as serviceName, also selects the pods of Deployment db`,
    ]);
  });

  it('accepts a Service that two sets share, and a workload in another namespace', () => {
    const arbiter = SET.replace('name: db,', 'name: arbiter,')
      .replace('app: db}}\n', 'app: arbiter}}\n')
      .replace('{labels: {app: db', '{labels: {app: arbiter');
    expect(findings(withService('selector: {app: db}', 'selector: {tier: data}') + '---\n' + arbiter)).toEqual([]);
    expect(
      findings(
        SOUND + workload('apps/v1', 'Deployment', 'web', '{app: db}').replace('namespace: shop', 'namespace: other'),
      ),
    ).toEqual([]);
  });
});

describe('a governing Service that leads clients to the primary', () => {
  const said = (selector: string, container = '') =>
    saidBy('network/governing-service')('a:1', {
      replicas: 3,
      container,
      objects: [other('Service', 'db', `spec: {selector: {${selector}}, ports: [{port: 5432}]}`)],
    });
  const PATRONI = env({ PATRONI_SCOPE: 'db' });

  it('is accepted for members that use addresses', () => {
    expect([said('app: db, role: master', PATRONI), said('', PATRONI)]).toEqual([[], []]);
  });

  it('is not told to select all pods', () =>
    expect(said('app: db, role: master')).toEqual(one('warning', 'is not headless')));

  it('still has to select the pods of the set', () => {
    expect(said('app: other, role: master', PATRONI)).toEqual(one('error', 'does not select its pods'));
  });
});
