import { read } from './manifests';
import { withAdvice } from './rules/advised';
import { SET, SERVICE } from './rules/sound';
import { prove } from '../../src/prove';

/** Goal: members that need each other by names that do not resolve never become ready, and the finding says how to correct the names. */

const etcd = (args: string, pod = ''): string =>
  `${SET}${SERVICE}`
    .replace('image: registry.example:5000/db:17.2', `image: quay.io/coreos/etcd:v3.6.4\n        args: ["${args}"]`)
    .replace('{tcpSocket: {port: 5432}}', '{httpGet: {path: /readyz, port: 2379}}')
    .replace('  replicas: 3\n', '  replicas: 3\n  podManagementPolicy: Parallel\n')
    .replace('clusterIP: None', 'clusterIP: None\n  publishNotReadyAddresses: true')
    .replace('      terminationGracePeriodSeconds: 60\n', `      terminationGracePeriodSeconds: 60\n${pod}`);

const peers = (text: string) => {
  const { cells } = prove(read(text), { scenarios: ['bootstrap'], guarantees: ['network/peers'] }).sets[0];
  return cells.map(({ verdict, diagnostic }) => [verdict, diagnostic?.advice]);
};

const FULL = '--initial-cluster=db-0=http://db-0.db-headless:2380';

it.each([
  ['--initial-cluster=db-0=http://db-0:2380', '', 'write db-0.db-headless for db-0, and so on'],
  ['--initial-cluster=db-0=http://db-0.peers:2380', '', 'write db-0.db-headless for db-0.peers, and so on'],
  [FULL, '      dnsPolicy: Default\n', 'write dnsPolicy: ClusterFirst'],
  [FULL, '      hostNetwork: true\n', 'write dnsPolicy: ClusterFirstWithHostNet'],
])('is refuted with %s %j', (args, pod, advice) => {
  expect(peers(etcd(args, pod))).toEqual([['REFUTED', advice]]);
});

it.each([
  [FULL, ''],
  [FULL, '      hostNetwork: true\n      dnsPolicy: ClusterFirstWithHostNet\n'],
  // A majority can form without the member that does not exist.
  [`${FULL},db-7=http://db-7.db-headless:2380`, ''],
])('is proved with %s %j', (args, pod) => {
  expect(peers(etcd(args, pod))).toEqual([['PROVED', undefined]]);
});

it('leaves a governing Service its address, and is proved with a Service for each pod', () => {
  const text = etcd(FULL).replace('  clusterIP: None\n', '');
  const [[verdict, advice]] = peers(text);
  expect([verdict, advice]).toEqual(['REFUTED', expect.stringMatching(/^keep this Service for clients/)]);
  expect(peers(withAdvice(text, advice!, ''))).toEqual([['PROVED', undefined]]);
});
