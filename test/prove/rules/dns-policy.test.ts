import { changed, findings } from './sound';

const rule = 'hygiene/dns-policy';
const ENV = '- {name: DB_PASSWORD,';
const GRACE = '      terminationGracePeriodSeconds: 60\n';
const having = (value: string, spec: string) =>
  findings(
    changed([ENV, `- {name: PEERS, value: '${value}'}\n        ${ENV}`], [GRACE, `${GRACE}      ${spec}\n`]),
  ).filter((each) => each.startsWith(rule));
const asksNode = (name: string) => [
  expect.stringMatching(
    new RegExp(`^${rule} error \\d+:\\d+ the pods of StatefulSet db look up ${name}, but ask the DNS of their node`),
  ),
];

it.each([
  ['http://db-0.db-headless:5432', 'hostNetwork: true', 'db-0.db-headless'],
  ['http://db-0.db-headless:5432', 'dnsPolicy: Default', 'db-0.db-headless'],
  ['http://db-headless:5432', 'dnsPolicy: Default', 'db-headless'],
  ['db-headless.shop.svc', 'dnsPolicy: Default', 'db-headless'],
])('reports %s with %s', (value, spec, name) => {
  expect(having(value, spec)).toEqual(asksNode(name));
});

it.each([
  ['http://db-0.db-headless:5432', 'dnsPolicy: ClusterFirst'],
  // As the rule advises.
  ['http://db-0.db-headless:5432', '{hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet}'],
  // The author names the DNS servers.
  ['http://db-0.db-headless:5432', '{dnsPolicy: None, dnsConfig: {nameservers: [10.96.0.10]}}'],
  // These names are not in the cluster's DNS.
  ['https://example.com', 'hostNetwork: true'],
  ['db-0,db-1', 'hostNetwork: true'],
])('accepts %s with %s', (value, spec) => {
  expect(having(value, spec.replace(/^\{(\w+: [^,]+), (.*)\}$/, '$1\n      $2'))).toEqual([]);
});
