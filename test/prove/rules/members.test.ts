import { changed, findings } from './sound';

const rule = 'hygiene/members';
const ENV = '        env:\n';
const ownFindings = (image: string, replicas: number, field: string): string[] =>
  findings(
    changed(
      ['registry.example:5000/db:17.2', image],
      ['replicas: 3', `replicas: ${replicas}`],
      [ENV, `        ${field}\n${ENV}`],
    ),
  ).filter((finding) => finding.startsWith(rule));

const POOL = 'args: [server, "http://db-{0...3}.db-headless.shop.svc.cluster.local/export"]';
const POOLS = 'args: [server, "http://db-{0...3}.db-headless/export", "http://db-{4...7}.db-headless/export"]';
const ETCD =
  'args: ["--initial-cluster=db-0=http://db-0.db-headless:2380,db-1=http://db-1.db-headless:2380,db-2=http://db-2.db-headless:2380"]';

describe(rule, () => {
  it.each([
    ['minio/minio:RELEASE.2024-08-29T01-40-52Z', 6, POOL, 'db-4 and db-5 are'],
    ['minio/minio:RELEASE.2024-08-29T01-40-52Z', 9, POOLS, 'db-8 is'],
    ['quay.io/coreos/etcd:v3.6.4', 7, ETCD, 'db-3 to db-6 are'],
  ])('reports members that %s with %i replicas does not list', (image, replicas, field, who) => {
    expect(ownFindings(image, replicas, field)).toEqual([
      expect.stringContaining(`error 17:9 ${who} missing from the list of members of StatefulSet db`),
    ]);
  });

  it('reads the list from a variable', () => {
    const list =
      '{name: ETCD_INITIAL_CLUSTER, value: "db-0=http://db-0.db-headless:2380,db-1=http://db-1.db-headless:2380"}';
    const listed = changed(
      ['registry.example:5000/db:17.2', 'quay.io/coreos/etcd:v3.6.4'],
      [ENV, `${ENV}        - ${list}\n`],
    );
    expect(findings(listed)).toContainEqual(
      expect.stringContaining('db-2 is missing from the list of members of StatefulSet db'),
    );
  });

  it.each([
    ['all members', 'minio/minio:RELEASE.2024-08-29T01-40-52Z', 4, POOL],
    ['two pools', 'minio/minio:RELEASE.2024-08-29T01-40-52Z', 8, POOLS],
    ['more members than replicas', 'quay.io/coreos/etcd:v3.6.4', 1, ETCD],
    ['a single name', 'quay.io/coreos/etcd:v3.6.4', 3, 'args: ["--initial-cluster=db-0=http://db-0.db-headless:2380"]'],
    ['names of another StatefulSet', 'quay.io/coreos/etcd:v3.6.4', 5, ETCD.replace(/db-(\d)/g, 'my-db-$1')],
    [
      'a list of some members to join',
      'cockroachdb/cockroach:v24.3.1',
      5,
      'args: [start, "--join=db-0.db-headless,db-1.db-headless,db-2.db-headless"]',
    ],
  ])('accepts %s', (_, image, replicas, field) => expect(ownFindings(image, replicas, field)).toEqual([]));
});
