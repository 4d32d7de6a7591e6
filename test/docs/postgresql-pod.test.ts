/** Goal: the table on PostgreSQL's page names what a pod has, and nothing else. */
import { read } from '../../projenrc/files';
import { PRODUCTION, run } from '../own-databases/program';
import { changed } from '../plan/manifests';

const upgrading = changed(PRODUCTION, "'17'", "'18', upgradeFrom: { version: '17' }");
const { objects } = run(changed(upgrading, 'replicas: 3', 'replicas: 3, zones: Zones.fromNode()'));
const { metadata, spec } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template;

const namesOf = (kind: string): string[] =>
  read('docs/reference/engines/postgresql.md')
    .split('\n')
    .filter((line) => line.startsWith(`| ${kind} |`))
    .flatMap((line) => line.split(' | ')[1].replaceAll('`', '').split(', '));

test('the containers', () => {
  expect(namesOf('init container').sort()).toEqual(spec.initContainers.map(({ name }: any) => name).sort());
  expect(namesOf('container')).toEqual(spec.containers.map(({ name }: any) => name));
});

test('the processes beside Patroni', () => {
  const start = objects.find(({ data }) => data?.['patroni.sh']).data['patroni.sh'];
  const documented = namesOf('process').map((name) => name.split(' ')[0]);
  expect(documented).toEqual(['patroni', 'accounts.sh', ...start.match(/^for loop in (.*); do/m)[1].split(' ')]);
});

test('the files and annotations', () => {
  const own = Object.keys(metadata.annotations).filter((key) => key.startsWith('cdk8s-stateful/'));
  expect(namesOf('annotation')).toEqual(expect.arrayContaining(own));
  const text = JSON.stringify(objects);
  expect(['file', 'label', 'annotation'].flatMap(namesOf).filter((name) => !text.includes(name))).toEqual([]);
});
