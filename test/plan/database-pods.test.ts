/** Changes that concern the other pods of a database, and its clients. */
import { SET, changed, planOf } from './manifests';
import { affectedBy } from '../../src/plan/report';
import { planText } from '../../src/report/plan/text';
import { policy, reports, shop, yamlOf } from '../prove/rules/database';

const SHOP = shop();

/** The lines of the consequences that fail. */
function failures(old: string, written: string): string {
  const failing = affectedBy(planOf(old, written))
    .flatMap(({ consequences }) => consequences)
    .filter(({ fails }) => fails);
  return failing
    .flatMap(({ rule, details }) => details.map(({ label, lines }) => `${rule} ${label}: ${lines.join('; ')}`))
    .join('\n');
}

describe('a NetworkPolicy', () => {
  const CLOSED = shop({ props: { clients: [] } });
  const OPEN = CLOSED.replace(/^.*"kind":"NetworkPolicy".*$/gm, '');
  const CLIENT = reports('db-read-write');
  const ADMIT = policy('reports', {
    podSelector: { matchLabels: { 'app.kubernetes.io/instance': 'db' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { app: 'reports' } } }] }],
  });
  const LISTED = shop({ typed: "clients: [Pods.select(chart, 'reports', { labels: { app: 'reports' } })]" });
  const ALIASED =
    reports('orders', 'other') +
    yamlOf([
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'orders', namespace: 'other' },
        spec: { type: 'ExternalName', externalName: 'db-read-write.shop.svc.cluster.local' },
      },
    ]);

  test.each([
    ['loses a rule', LISTED + CLIENT, CLOSED + CLIENT],
    ['is added', OPEN + CLIENT, CLOSED + CLIENT],
    ['is pruned', CLOSED + CLIENT + ADMIT, CLOSED + CLIENT],
    ['shuts out a client behind an ExternalName', OPEN + ALIASED, CLOSED + ALIASED],
  ])('fails if it %s', (_, old, written) => {
    expect(failures(old, written)).toMatch(/^network-policy client: Deployment reports names Service db-read-write/);
  });

  test.each([
    ['another policy admits the client', LISTED + CLIENT, CLOSED + CLIENT + ADMIT],
    ['the client is removed', LISTED + CLIENT, CLOSED],
    ['the client was never admitted', CLOSED + CLIENT, CLOSED + CLIENT],
  ])('passes if %s', (_, old, written) => expect(failures(old, written)).toBe(''));
});

test('a new pod without a way to the API server is stuck', () => {
  const local = policy('local', {
    policyTypes: ['Egress'],
    egress: [{ to: [{ podSelector: {} }] }, { ports: [{ port: 53, protocol: 'UDP' }] }],
  });
  const without = SHOP.split('---\n')
    .filter((text) => !(text.includes('"kind":"Deployment"') && text.includes('"name":"db-accounts"')))
    .join('---\n');
  expect(failures(without + local, SHOP + local)).toMatch(
    /^platform stuck: Deployment db-accounts cannot reach the API server.*\n.*defaultDeny: true/,
  );
  expect(failures(SHOP + local, SHOP + local)).toBe('');
});

test('a pod that may not get its image passes with a warning', () => {
  const plan = planOf(SHOP, shop({ props: { image: 'mirror.example/library/postgres:17-trixie' } }));
  const text = planText(plan).replace(/\s+/g, ' ');
  expect(text).toMatch(/may fail Deployment db-accounts pulls .*Exit 0/);
  expect(text).toContain('addPooler({ image');
  expect(text).toContain('to settle before the merge');
});

describe('two objects with one name', () => {
  const own = reports('elsewhere');
  const other = own.replaceAll('"app":"reports"', '"app":"other"');
  const otherSet = SET.replaceAll('app: db', 'app: other');

  test.each([
    ['the new one first', own, other + own],
    ['the new one last', own, own + other],
    ['sets', SET, `${otherSet}---\n${SET}`],
  ])('are told to differ, and nothing is to be deleted: %s', (_, old, written) => {
    expect(failures(old, written)).toContain('another name');
    expect(JSON.stringify(planOf(old, written))).not.toMatch(/kubectl[^"]* delete/);
  });

  test('pass if they are equal', () => expect(failures(own, own + own)).toBe(''));
});

describe('a tag that is set after synthesis', () => {
  const retagged = SHOP.replaceAll('shop:42', 'shop:43');

  test('is said to defeat the migration, whose Job is not to be deleted', () => {
    expect(failures(SHOP, retagged)).toContain('the new pods of Deployment api start before the migration');
    expect(failures(SHOP, retagged)).not.toContain('delete job');
  });

  test('fails also if the Job gets another name', () => {
    expect(failures(SHOP, changed(retagged, 'db-orders-migrate-', 'db-orders-migrate-43-'))).toContain(
      'before the migration',
    );
  });

  test('passes with the new key that synthesis writes', () => {
    const synthesized = retagged.replace(/(?<=migrat(?:e|ion)-)[\da-f]{8}/g, '00000000');
    expect(failures(SHOP, synthesized)).toBe('');
  });
});

describe('a new image for only the workload of a migration', () => {
  const textOf = (after: string): string => planText(planOf(SHOP, after)).replace(/\s+/g, ' ');
  const withImage = (kind: string): string =>
    SHOP.split(/^(?=---)/m)
      .map((text) => (text.includes(`"kind":"${kind}"`) ? text.replaceAll('shop:42', 'shop:43') : text))
      .join('');

  test('gets a warning that names the image of the Job', () => {
    expect(textOf(withImage('Deployment'))).toMatch(/WARNING Deployment api .*still has shop:42.* migrate\(workload/);
    expect(failures(SHOP, withImage('Deployment'))).toBe('');
  });

  test('gets none if the migration has another image anyway', () => {
    expect(planText(planOf(withImage('Job'), withImage('Job').replaceAll('shop:42', 'shop:44')))).not.toContain(
      'WARNING',
    );
  });
});

describe('a variable that several containers have', () => {
  const variable = (key: string, name = 'passwords') =>
    `env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: ${name}, key: ${key}}}}]`;
  function set(secret: string, server: string, exporter: string): string {
    const annotated = changed(
      SET,
      '{ name: db }',
      `{name: db, annotations: {cdk8s-stateful/engine: mysql, cdk8s-stateful/credentials: ${secret}}}`,
    );
    const containers = `containers:\n        - {name: first, image: "first:1", ${server}}\n        - {name: exporter, image: "exporter:1", ${exporter}}`;
    return changed(annotated, 'containers:', containers);
  }
  const old = set('passwords', variable('password'), variable('replication-password'));

  test('is no moved password if one of them drops it', () => {
    expect(failures(old, set('passwords', variable('password'), ''))).toBe('');
  });

  test('is no moved password if one of them logs in as another user', () => {
    expect(failures(old, set('passwords', variable('password'), variable('password')))).toBe('');
  });

  test('moves with its own container', () => {
    expect(failures(old, set('other', variable('password', 'other'), ''))).toMatch(
      /: passwords\/password to other\/password$/,
    );
  });
});
