import { changed } from './sound';
import { prove } from '../../../src/prove';
import { read } from '../manifests';

/** The findings on a set in a file with this path. */
function findingsIn(text: string, path = 'apps/db.yaml'): string[] {
  const {
    sets: [{ diagnostics }],
  } = prove(read(text, path), {
    guarantees: ['hygiene/resources', 'hygiene/image-tag', 'hygiene/partition', 'hygiene/grace-period'],
  });
  return diagnostics.map(({ rule, severity }) => `${rule} ${severity}`);
}

const BARE = changed(
  ['resources: {requests: {cpu: 500m, memory: 1Gi}}', 'resources: {}'],
  ['registry.example:5000/db:17.2', 'db'],
  ['PeriodSeconds: 60', 'PeriodSeconds: 0'],
);
const ALL = ['hygiene/grace-period error', 'hygiene/resources warning', 'hygiene/image-tag warning'];

test('a set whose path, namespace or labels mark it as a trial has only findings that are errors', () => {
  expect(findingsIn(BARE)).toEqual(ALL);
  expect(findingsIn(BARE, 'test/e2e/db.yaml')).toEqual(['hygiene/grace-period error']);
  expect(findingsIn(BARE.replace(/namespace: shop/g, 'namespace: shop-dev'))).toEqual(['hygiene/grace-period error']);
  expect(findingsIn(BARE.replace('tier: data', 'tier: demo'))).toEqual(['hygiene/grace-period error']);
});

test.each(['devices/db.yaml', 'latest/db.yaml', 'test/of/all/apps/db.yaml', 'contest/db.yaml'])(
  'the path %s does not mark a trial',
  (path) => expect(findingsIn(BARE, path)).toEqual(ALL),
);
