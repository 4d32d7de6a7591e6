/** Goal: a change of servers that belong together says what happens between them. */
import { changed, planOf, SET } from './manifests';
import { planText } from '../../src/report/plan/text';

const said = (old: string, written: string): string => planText(planOf(old, written)).replace(/\s+/g, ' ');

const part = (name: string, { service = name, peer = 'none', image = 'server' } = {}): string =>
  SET.replace('name: db', `name: ${name}`)
    .replaceAll('app: db', `app: ${name}`)
    .replace('serviceName: db', `serviceName: ${service}`)
    .replace('value: fast', `value: '${peer}'`)
    .replace('example.com/server', `example.com/${image}`);
const SERVICE =
  '{apiVersion: v1, kind: Service, metadata: {name: seed}, spec: {selector: {app: a}, ports: [{port: 1}]}}\n';

test.each<[link: string, objects: string[], others: string | undefined]>([
  ['one governing Service', [part('a', { service: 'all' }), part('b', { service: 'all' })], 'b'],
  ['the name of a pod', [part('a'), part('b', { peer: 'a-0.a:7000' })], 'b'],
  ['a Service of the first', [part('a'), part('b', { peer: 'seed:7000' }), SERVICE], 'b'],
  ['a third that both name', [part('a', { peer: 'c-0.c:7000' }), part('b', { peer: 'c-0.c:7000' }), part('c')], 'b'],
  ['a client with another program', [part('a'), part('b', { peer: 'a-0.a:7000', image: 'client' })], undefined],
  ['nothing', [part('a'), part('b')], undefined],
])('StatefulSets that are linked by %s', (_, objects, others) => {
  const old = objects.join('---\n');
  const both = old.replace(':1.0', ':1.1').replace(':1.0', ':1.1');
  expect(/pods of (\w+) can restart at the same time/.exec(said(old, both))?.[1]).toBe(others);
  expect(said(old, old.replace(':1.0', ':1.1'))).not.toContain('at the same time');
});

test.each([
  ['10.11.8', true],
  ['10.6.18', false],
])('Galera goes from 10.6.17 to %s', (version, isWarned) => {
  const old = changed(SET, 'example.com/server:1.0', 'example.com/mariadb-galera:10.6.17');
  expect(said(old, changed(old, '10.6.17', version)).includes('state transfer')).toBe(isWarned);
});

test('new replicas that do not replicate get a warning, with its reason', () => {
  const three = `${changed(SET, 'example.com/server:1.0', 'postgres:17.5')}---\n${SERVICE.replace('app: a', 'app: db')}`;
  expect(said(changed(three, 'replicas: 3', 'replicas: 1'), three)).toMatch(/WARNING.*each has data of its own/);
});

test.each([
  ['labels', 'metadata: { name: data }', 'metadata: { name: data, labels: { tier: a } }'],
  ['accessModes', 'ReadWriteOnce', 'ReadWriteOncePod'],
])('a rejected change names the field %s of the volumeClaimTemplate', (field, from, to) => {
  expect(said(SET, changed(SET, from, to))).toContain(`REJECTED db volumeClaimTemplate data: ${field}`);
});
