import { stringify } from 'yaml';
import { read, web } from './manifests';
import { withAdvice } from './rules/advised';
import { ENGINES } from '../../src/images';
import { imageFactsOf } from '../../src/images/data-folders';
import { prove } from '../../src/prove';
import { STATIC_RULES } from '../../src/prove/rules';
import { text } from '../../src/report/prove/text';
import { randomFrom } from '../cluster/problems';

const BACK = 'each pod gets its own PVC back';
const MET = 'variables and mounts';
const CLAIM = {
  metadata: { name: 'store' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const GUARANTEES = [
  'boot/completes',
  'boot/restarts',
  'storage/sticky',
  'storage/kept',
  ...STATIC_RULES.map(({ id }) => id),
];

/** The example of each known database, with what it needs to start. */
const DATABASES = ENGINES.filter(({ keepsData }) => keepsData)
  .flatMap(({ images = [] }) => images)
  .flatMap(({ example: image }) => {
    const { folders, requires = [] } = imageFactsOf({ name: 'db', image })!;
    const env = requires.map(({ oneOf: [name] }) => ({ name, valueFrom: { secretKeyRef: { name: 'db', key: name } } }));
    const args = image.includes('minio/minio') ? ['server', '/export'] : undefined;
    const paths = args?.slice(1) ?? folders.map(({ path, volume }) => volume ?? path);
    return paths.length === 0 || paths.includes('') ? [] : [{ image, env, args, paths }];
  });

type Database = (typeof DATABASES)[number];
const LOSSES = ['no mount', 'mounted by an init container only', 'emptyDir', 'hostPath', 'no volume'] as const;

function manifestOf({ paths, ...container }: Database, loss?: (typeof LOSSES)[number], annotations = {}): string {
  const volumeMounts = paths.map((mountPath, index) => ({ name: 'store', mountPath, subPath: `part-${index}` }));
  const source =
    loss === 'emptyDir' ? { emptyDir: {} } : loss === 'hostPath' ? { hostPath: { path: '/srv/db' } } : undefined;
  const pod = {
    securityContext: { fsGroup: 1000 },
    containers: [{ name: 'db', ...container, volumeMounts: loss === undefined || source ? volumeMounts : [] }],
    initContainers:
      loss === 'mounted by an init container only' ? [{ name: 'prepare', image: 'busybox:1.37', volumeMounts }] : [],
    volumes: source ? [{ name: 'store', ...source }] : [],
  };
  return stringify(
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db', annotations },
      spec: {
        replicas: 1,
        selector: { matchLabels: { app: 'db' } },
        template: { metadata: { labels: { app: 'db' } }, spec: pod },
        volumeClaimTemplates: source || loss === 'no volume' ? [] : [CLAIM],
      },
    },
    { aliasDuplicateObjects: false },
  );
}

const reportOn = (manifest: string, guarantees = GUARANTEES) => prove(read(manifest), { guarantees });
const flat = (printed: string): string => printed.replace(/\s+/g, ' ');

const next = randomFrom(50);
const NAMED = ['couchdb', 'neo4j', 'influxdb', 'minio/minio', 'qdrant'].map((name) =>
  DATABASES.find(({ image }) => image.includes(name))!,
);
const CASES = [...NAMED, ...Array.from({ length: 25 }, () => DATABASES[next(DATABASES.length)])].map(
  (database, index) => ({ database, loss: LOSSES[index % LOSSES.length] }),
);

/** Goal: taking the lasting volume away never leaves the answer as good. */
describe.each(CASES)('$database.image, $loss', ({ database, loss }) => {
  const broken = manifestOf(database, loss);

  test('is told first, with advice that keeps the data and works', () => {
    expect(reportOn(manifestOf(database)).sets[0].internal?.data).toBe('no loss found');
    const report = reportOn(broken);
    const [{ message, advice = '' }] = report.sets[0].diagnostics.filter(({ rule }) =>
      /claim-mounts|data-volume/.test(rule),
    );
    const printed = flat(text(report));
    expect(printed).toMatch(new RegExp(`^db: \\w+, [^✗]*? web.yaml:1:1 [-✗] ${message}`));
    expect(printed).not.toMatch(new RegExp(`${BACK}|${MET}|nothing has to change`));
    expect(advice).toMatch(/^if it already runs, dump the data first/);
    expect(advice).toContain(database.paths[0]);
    expect(reportOn(withAdvice(broken, advice, message)).sets[0].internal?.data).toBe('no loss found');
  });

  test('gets no promise if the rules about data are not run', () => {
    const others = GUARANTEES.filter((id) => !/claim-mounts|data-volume|data-path/.test(id));
    expect(flat(text(reportOn(broken, others)))).not.toMatch(new RegExp(`${BACK}|${MET}`));
  });
});

test('a database on its claim gets both sentences', () => {
  const printed = flat(text(reportOn(manifestOf(NAMED[0]))));
  expect(printed).toContain(BACK);
  expect(printed).toContain(`${MET} of couchdb were checked.`);
});

test('an unknown program gets its volume back only if it mounts it', () => {
  expect(flat(text(reportOn(web('', { replicas: 1 }))))).toContain(BACK);
  expect(flat(text(reportOn(web('', { replicas: 1 }).replace(/volumeMounts: .*/, ''))))).not.toContain(BACK);
});

test('a database whose folder the files do not show gets no promise', () => {
  const printed = flat(
    text(reportOn(manifestOf({ image: 'registry.example/postgres:17', env: [], args: undefined, paths: ['/pg'] }))),
  );
  expect(printed).toContain('Whether the data of db are on a volume that outlives the pod is not known.');
  expect(printed).not.toContain(BACK);
});

test('many sets that pass share their lines', () => {
  const sets = Array.from({ length: 47 }, (_, index) =>
    manifestOf(NAMED[0]).replaceAll(/(?<=name: |app: )db$/gm, `couch${index}x`),
  );
  const printed = text(reportOn(sets.join('---\n')));
  expect(flat(printed).split(BACK)).toHaveLength(2);
  expect(flat(printed).split('requests cpu or memory')).toHaveLength(2);
  expect(printed.split('\n').length).toBeLessThan(30);
});
