import { Cron } from 'cdk8s';
import { HELPERS, findingsBy, policy, reports, shop, workloadsIn, yamlOf } from './database';
import { Backups } from '../../../src';
import { backupClaim } from '../../engines/shared/synthesized';

const check = (text: string) => findingsBy('hygiene/database-traffic', text);
const SHOP = shop();
const DNS = { to: [{ namespaceSelector: {} }], ports: [{ port: 53, protocol: 'UDP' }] };
const NEIGHBOURS = { to: [{ podSelector: {} }] };
const API_SERVER = { to: [{ ipBlock: { cidr: '192.0.2.1/32' } }], ports: [{ port: 6443 }] };
const egress = (...rules: object[]) => policy('egress', { policyTypes: ['Egress'], egress: rules });

it('names every pod that needs the network under a default deny of Egress', () => {
  const findings = check(SHOP + policy('deny', { policyTypes: ['Egress'] }));
  expect(workloadsIn(findings)).toEqual(['api', 'db', ...HELPERS.filter((name) => name !== 'db-bind')]);
});

it("names the clients under a default deny of Ingress, if the database's own policy is missing", () => {
  const deny = policy('deny', { policyTypes: ['Ingress'] });
  expect(check(SHOP + deny)).toEqual([]);
  const findings = check(SHOP.replace(/^.*"kind":"NetworkPolicy".*$/gm, '') + deny);
  expect(workloadsIn(findings)).toEqual(['api', 'db', ...HELPERS.filter((name) => !/bind|record/.test(name))]);
});

it('names the pods that need the API server', () => {
  const findings = check(SHOP + egress(DNS, NEIGHBOURS));
  expect(workloadsIn(findings)).toEqual(['db', 'db-accounts', 'db-orders-migrate', 'db-pooler', 'db-record']);
  expect(findings[0].message).toMatch(/^StatefulSet db cannot reach the API server/);
});

it('knows that a verification needs no server', () => {
  const backups = Backups.toClaim(backupClaim(), { verify: { schedule: Cron.daily() } });
  expect(check(shop({ props: { defaultDeny: true, backups } }))).toEqual([]);
});

it('reports missing DNS', () => {
  expect(check(SHOP + egress(NEIGHBOURS, API_SERVER))[0].message).toContain('cannot reach DNS');
});

it.each([
  ['policies that allow all that is needed', SHOP + egress(DNS, NEIGHBOURS, API_SERVER)],
  ['a policy for other pods', SHOP + policy('other', { podSelector: { matchLabels: { app: 'other' } } })],
  [
    'a policy of Cilium',
    SHOP + egress() + yamlOf([{ apiVersion: 'cilium.io/v2', kind: 'CiliumNetworkPolicy', metadata: { name: 'all' } }]),
  ],
  ['a Service of the same name elsewhere', shop({ props: { clients: [] } }) + reports('db-read-write', 'other')],
])('accepts %s', (_, text) => expect(check(text)).toEqual([]));

it.each([
  ['db-read-write', 'shop'],
  ['db-pooler.shop.svc.cluster.local', 'other'],
])('prints the entry of clients for a pod that names %s in %s', (host, namespace) => {
  const [{ advice }] = check(shop({ props: { clients: [], metrics: true } }) + reports(host, namespace));
  const [, entry] = /^add (.*) to clients/.exec(advice!)!;
  expect(check(shop({ typed: `clients: [${entry}]` }) + reports(host, namespace))).toEqual([]);
});
