/** The rules about a namespace, for all pods of a database. */
import { HELPERS, advisedBy, findingsBy, namespace, policy, shop, workloadsIn } from './database';
import { diagnosticsOf, object } from './sound';

const SHOP = shop();
const quota = (hard: string) => object('v1', 'ResourceQuota', 'team', `spec: {hard: {${hard}}}`);
const range = (item: string) => object('v1', 'LimitRange', 'team', `spec: {limits: [{type: Container, ${item}}]}`);
const RESTRICTED = namespace({ labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } });
const ISTIO = namespace({ labels: { 'istio-injection': 'enabled' } });
const OPENSHIFT = namespace({ annotations: { 'openshift.io/sa.scc.uid-range': '1000680000/10000' } });

it('finds no error in a plain namespace', () => {
  expect(diagnosticsOf(SHOP).filter(({ severity }) => severity === 'error')).toEqual([]);
});

describe('a quota', () => {
  const check = (text: string) => findingsBy('hygiene/quota', text);

  it('refuses all pods without limits', () => {
    const limited = SHOP + quota('limits.cpu: 100');
    expect(workloadsIn(check(limited))).toEqual(['db', ...HELPERS]);
    expect(check(limited + range('default: {cpu: 1}'))).toEqual([]);
    expect(check(limited + range('default: {memory: 1Gi}'))).toHaveLength(1);
  });

  it('needs room for three servers, the accounts, two poolers and one Job', () => {
    expect(check(SHOP + quota('pods: 3'))).toMatchObject([
      { severity: 'error', advice: expect.stringContaining('raise pods to 7 ') },
    ]);
    expect(workloadsIn(check(SHOP + quota('pods: 6')))).toEqual([
      'db',
      'db-backup',
      'db-bind',
      'db-orders-migrate',
      'db-record',
      'db-restore',
    ]);
    expect(check(SHOP + quota('pods: 7'))).toEqual([]);
  });
});

it.each([
  ['min: {cpu: 50m}', 'db-accounts'],
  ['default: {cpu: 50m}', 'db-backup'],
])('a LimitRange with %s refuses %s, until it is changed as advised', (item, workload) => {
  const findings = findingsBy('hygiene/limit-range', SHOP + range(item));
  expect(workloadsIn(findings)).toContain(workload);
  const [, field, amount] = /(\w+)\.(cpu: \w+) in the LimitRange/.exec(findings[0].advice!)!;
  expect(findingsBy('hygiene/limit-range', SHOP + range(`${field}: {${amount}}`))).toEqual([]);
});

it('Pod Security refuses the migration of an application that is not restricted', () => {
  const findings = findingsBy('hygiene/pod-security', SHOP + RESTRICTED);
  expect(workloadsIn(findings)).toEqual(['db-orders-migrate']);
  const [, container] = /^write (.*) in the container/.exec(findings[0].advice!)!;
  expect(findingsBy('hygiene/pod-security', shop({ container }) + RESTRICTED)).toEqual([]);
});

it('OpenShift refuses the ids of every pod', () => {
  const findings = findingsBy('hygiene/openshift-user', SHOP + OPENSHIFT);
  expect(findings).toMatchObject([{ severity: 'error' }]);
  expect(workloadsIn(findings)).toEqual(['db', ...HELPERS]);
});

it('a mesh without native sidecars holds up the start of a server, and the Jobs', () => {
  const withoutNative = SHOP.replaceAll('nativeSidecar', 'other');
  const findings = findingsBy('hygiene/mesh-init', withoutNative + ISTIO);
  expect(workloadsIn(findings)).toEqual(['db', 'db-backup', 'db-bind', 'db-orders-migrate', 'db-record', 'db-restore']);
});

describe('a securityContext without a user', () => {
  const check = (text: string) => findingsBy('hygiene/image-user', text);

  it('fails with a group, except on OpenShift', () => {
    const onlyGroup = shop({ props: { securityContext: { fsGroup: 999 } } });
    const findings = check(onlyGroup);
    expect(findings).toMatchObject([{ severity: 'error' }]);
    expect(check(shop({ typed: advisedBy(findings) }))).toEqual([]);
    expect(check(onlyGroup + OPENSHIFT)).toEqual([]);
  });

  it('warns without any id, because the files need not show the platform', () => {
    expect(check(shop({ props: { securityContext: {} } }))).toMatchObject([{ severity: 'warning' }]);
  });
});

it.each([
  ['quota', quota('requests.cpu: 100, requests.memory: 100Gi')],
  ['resources', ''],
  ['mesh-init', ISTIO],
  ['mesh-init', namespace({ annotations: { 'linkerd.io/inject': 'enabled' } })],
  ['database-traffic', policy('deny', { policyTypes: ['Ingress'] })],
])('the defaults pass hygiene/%s for all pods (%#)', (name, platform) => {
  expect(findingsBy(`hygiene/${name}`, SHOP + platform)).toEqual([]);
});

it.each([
  ['quota', quota('limits.cpu: 100')],
  ['quota', quota('limits.memory: 100Gi, requests.cpu: 100')],
  ['openshift-user', OPENSHIFT],
  ['network-policy', policy('deny', { policyTypes: ['Ingress', 'Egress'] })],
  ['database-traffic', policy('deny', { policyTypes: ['Ingress', 'Egress'] })],
])('the line that hygiene/%s prints mends all pods (%#)', (name, platform) => {
  const rule = `hygiene/${name}`;
  const typed = advisedBy(findingsBy(rule, SHOP + platform));
  expect(typed).not.toBe('');
  const left = diagnosticsOf(shop({ typed }) + platform).filter(
    (finding) => finding.rule === rule || finding.severity === 'error',
  );
  expect(left.map(({ message }) => message)).toEqual([]);
});
