import { SOUND, changed, findingsOf, object } from './sound';
import { prove } from '../../../src/prove';
import { read } from '../manifests';

const rule = 'hygiene/network-policy';
const policy = (spec: string, name = 'policy') =>
  object('networking.k8s.io/v1', 'NetworkPolicy', name, `spec: ${spec}`);
const peers = changed([
  '        env:\n',
  '        args: ["--name=db-0", "--join=db-0.db-headless:5432"]\n        ports: [{containerPort: 7000}, {name: peers, containerPort: 7001}]\n        env:\n',
]);
const cut = (text: string) => findingsOf(rule, text);

it.each([
  ['{podSelector: {}}', 'talk to each other'],
  ['{podSelector: {}, policyTypes: [Egress]}', 'talk to each other'],
  [
    '{podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]}',
    'talk to each other',
  ],
  ['{podSelector: {}, ingress: [{ports: [{port: 80}]}]}', 'talk to each other'],
  ['{podSelector: {}, ingress: [{ports: [{port: 8000, endPort: 9000}]}]}', 'talk to each other'],
  ['{podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]}', 'look each other up'],
  ['{podSelector: {}, ingress: [{}], egress: [{to: [{podSelector: {}}]}]}', 'look each other up'],
])('reports the NetworkPolicy %s', (spec, what) => {
  expect(cut(peers + policy(spec))).toEqual([
    expect.stringContaining(
      `error the members of StatefulSet db cannot ${what}: the NetworkPolicy policy selects them`,
    ),
  ]);
});

it.each([
  '{podSelector: {matchLabels: {app: web}}}',
  '{podSelector: {}, ingress: [{}]}',
  '{podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: db}}}], ports: [{port: 5432}]}]}',
  '{podSelector: {}, ingress: [{from: [{podSelector: {}}], ports: [{port: 5000, endPort: 6000}]}]}',
  '{podSelector: {}, ingress: [{ports: [{port: 7000}]}]}',
  '{podSelector: {}, ingress: [{ports: [{port: peers}]}]}',
  '{podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {team: data}}}]}]}',
  '{podSelector: {}, policyTypes: [Egress], egress: [{}]}',
  '{podSelector: {}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}, {to: [{namespaceSelector: {}}], ports: [{port: 53, protocol: UDP}]}]}',
])('accepts the NetworkPolicy %s', (spec) => {
  expect(cut(peers + policy(spec))).toEqual([]);
});

it('accepts any policy if the members are not known to need each other', () => {
  expect(cut(SOUND + policy('{podSelector: {}}'))).toEqual([]);
});

it('accepts the policy that it advises', () => {
  const denied = peers + policy('{podSelector: {}, policyTypes: [Ingress, Egress]}');
  const advice = prove(read(denied)).sets[0].diagnostics.find((each) => each.rule === rule)!.advice!;
  expect(cut(`${denied}---\n${/^add (.*); clients/.exec(advice)![1]}\n`)).toEqual([]);
});
