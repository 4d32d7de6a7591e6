/** Goal: `plan` stops the merges after which servers could elect a second primary, or call another cluster. */
import { asText, manifestsOf, run } from './program';
import { affectedBy } from '../../src/plan/report';
import { planOf } from '../plan/manifests';

const stops = (old: string, written: string): string =>
  affectedBy(planOf(old, written))
    .flatMap(({ consequences }) => consequences.filter(({ fails }) => fails))
    .flatMap(({ details }) => details.flatMap(({ lines, commands = [] }) => [...lines, ...commands]))
    .join('\n');

const database = (props: string): string =>
  `new StatefulDatabase(chart, 'db', { storage: Size.gibibytes(10), ${props} })`;

describe('a scale-up of Valkey', () => {
  const valkey = (replicas: number, options = '', props = ''): string =>
    database(`engine: Engine.valkey({ version: '9.1', ${options} }), replicas: ${replicas}, ${props}`);

  test('stops if old PVCs could bring a majority back', () => {
    const text = stops(manifestsOf(valkey(1)), manifestsOf(valkey(3)));
    expect(text).toContain('can elect a second primary');
    expect(text).toMatch(/delete pvc data-db-1 data-db-2 --ignore-not-found/);
  });

  test.each([
    ['by a minority', 3, 5, '', ''],
    ['from a stop', 0, 3, '', ''],
    ['without Sentinel', 1, 3, 'sentinel: false', ''],
    ['without PVCs', 1, 3, '', 'claim: Claim.none()'],
  ])('passes %s', (_, from, to, options, props) => {
    expect(stops(manifestsOf(valkey(from, options, props)), manifestsOf(valkey(to, options, props)))).toBe('');
  });

  test.each([
    [[0], false],
    [[0, 2], false],
    [[0, 1, 2], true],
  ])('with the PVCs %j of a cluster, it stops: %s', (ordinals, isStopped) => {
    const claims = ordinals.map((ordinal) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: `data-db-${ordinal}`, namespace: 'shop', uid: `uid-${ordinal}` },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } },
    }));
    const text = stops(asText([...run(valkey(1)).objects, ...claims]), manifestsOf(valkey(3)));
    expect(text.includes('second primary')).toBe(isStopped);
  });
});

describe('a second OpenSearch of the same name', () => {
  const search = (options = '', call = ''): string => {
    const secrets = "credentials: Credentials.fromSecretName('password'), tlsSecretName: 'certificate'";
    return manifestsOf(
      database(`engine: Engine.opensearch({ version: '3.4.0', ${options} }), replicas: 3, ${secrets}`) + call,
    );
  };
  const first = search().replaceAll('"namespace":"shop"', '"namespace":"staging"');
  const both = (second: string): string => `${first}\n---\n${second}`;

  test('stops until it has the advised name, or its own CA', () => {
    const text = stops(first, both(search()));
    expect(text).toContain('staging/db has the same cluster.name');
    expect(stops(first, both(search(/add (configuration: .*\})/.exec(text)![1])))).toBe('');
    expect(stops(first, both(search('', '.addCertificate()')))).toBe('');
  });

  test('passes once it runs, and a new name then stops', () => {
    expect(stops(both(search()), both(search('isFormed: true')))).toBe('');
    expect(stops(search(), search("configuration: { 'cluster.name': 'db.shop' }"))).toContain('restart together');
  });
});
