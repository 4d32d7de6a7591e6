/** Goal: `plan` passes a lower `replicas` only if the servers leave by themselves. test/edits/replicas.suite.ts runs it. */
import { Yaml } from 'cdk8s';
import { ENGINES } from '.';
import { engineOf, secretsOf } from './shared/descriptor';
import { synthesized } from './shared/synthesized';
import { setPlanOf } from '../plan/manifests';

const OPTIONS: { readonly [name: string]: object } = {
  postgresql: { failover: { image: 'example.com/patroni:17' } },
  etcd: { isFormed: true },
};

function manifests(name: string, replicas: number, props = {}): string {
  const descriptor = ENGINES.find((each) => each.name === name)!;
  return Yaml.stringify(
    ...synthesized({
      name: 'db',
      engine: engineOf(descriptor, OPTIONS[name]),
      replicas,
      ...secretsOf(descriptor),
      ...props,
    }),
  );
}

const stops = (old: string, written: string): string[] =>
  setPlanOf(old, written)
    .consequences.filter(({ fails }) => fails)
    .flatMap(({ details }) =>
      details.filter(({ label }) => /^(first|instead)$/.test(label)).flatMap(({ lines }) => lines),
    );

test.each([
  ['postgresql', 3, 1],
  ['mariadb', 3, 1],
  ['mysql', 3, 1],
  ['valkey', 5, 3],
  ['mongodb', 5, 3],
  ['etcd', 5, 3],
])('%s goes from %d to %d in one merge, without a restart', (name, from, to) => {
  const { consequences } = setPlanOf(manifests(name, from), manifests(name, to));
  expect(consequences.flatMap(({ rule, fails }) => (fails ? rule : []))).toEqual(['protection']);
  const labels = consequences.flatMap(({ details }) => details.map(({ label }) => label));
  expect(labels).toContain('members');
  expect(labels).not.toContain('to apply');
});

test.each([
  ['mongodb', 'exec db-0 -c mongodb -- bash /pinned-scripts/shrink.sh 1'],
  ['valkey', 'wait until all servers are ready'],
  ['etcd', 'etcdctl member remove'],
])('%s needs a step if no majority stays', (name, step) => {
  expect(stops(manifests(name, 3), manifests(name, 1))).toEqual([expect.stringContaining(step)]);
});

test.each(['postgresql', 'mariadb', 'etcd'])('%s takes two merges if the other servers restart too', (name) => {
  const labels = { team: 'shop' };
  expect(stops(manifests(name, 5), manifests(name, 3, { labels }))).toEqual([
    expect.stringContaining('merge the rest first'),
  ]);
  expect(stops(manifests(name, 5), manifests(name, 5, { labels }))).toEqual([]);
});

test.each(['mongodb', 'valkey'])('%s also takes two merges if the last server restarts', (name) => {
  expect(stops(manifests(name, 3), manifests(name, 1, { labels: { team: 'shop' } }))).toEqual([
    expect.stringContaining('merge the rest first'),
  ]);
});

test('servers of MongoDB that lack the script get the commands of mongosh', () => {
  const [three, one] = [3, 1].map((replicas) => manifests('mongodb', replicas).replaceAll('shrink.sh', 'other.sh'));
  expect(stops(three, one)).toEqual([expect.stringContaining('rs.remove()')]);
});

test('more servers of etcd have to be added as members', () => {
  expect(stops(manifests('etcd', 3), manifests('etcd', 5))).toContain(
    'etcdctl member add db-4 --learner --peer-urls=https://db-4.db-headless:2380',
  );
});
