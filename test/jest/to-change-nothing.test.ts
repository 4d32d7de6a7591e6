import '../../src/jest';
import { toChangeNothing } from '../../src/library';
import { SET, changed } from '../plan/manifests';

const CONFIG = '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {a: "1", b: "2"}\n';
const MONITOR =
  '---\napiVersion: monitoring.coreos.com/v1\nkind: PodMonitor\nmetadata: {name: db}\nspec: {jobLabel: a, sampleLimit: 5}\n';
const OLD = `${SET}${CONFIG}${MONITOR}`;

test.each([
  ['nothing', OLD],
  ['comments and line ends', `# The database\n${OLD}`.replaceAll('\n', '\r\n')],
  ['the order of documents', `${MONITOR}${CONFIG}---\n${SET}`],
  [
    'the order of keys',
    changed(
      changed(OLD, '{a: "1", b: "2"}', '{b: "2", a: "1"}'),
      'jobLabel: a, sampleLimit: 5',
      'sampleLimit: 5, jobLabel: a',
    ),
  ],
  ['the unit of a quantity', changed(OLD, '10Gi', '10240Mi')],
  ['a default that is written out', changed(OLD, '  serviceName:', '  revisionHistoryLimit: 10\n  serviceName:')],
  [
    'the version among the labels of an object',
    changed(OLD, '{name: settings}', '{name: settings, labels: {helm.sh/chart: db-1.2.4}}'),
  ],
])('passes if only this changes: %s', (_name, written) => {
  expect(written).toChangeNothing(OLD);
});

test.each([
  [changed(OLD, 'server:1.0', 'server:1.1'), 'StatefulSet db changes'],
  [changed(OLD, '10Gi', '20Gi'), 'StatefulSet db is refused'],
  [changed(OLD, 'a: "1"', 'a: "3"'), 'ConfigMap settings changes'],
  [changed(OLD, 'sampleLimit: 5', 'sampleLimit: 6'), 'PodMonitor db changes'],
  [changed(OLD, '{name: settings}', '{name: settings, labels: {dashboard: "1"}}'), 'ConfigMap settings changes'],
  [
    changed(
      OLD,
      'StatefulSet\nmetadata: { name: db',
      'StatefulSet\nmetadata: { name: db, annotations: {reloader.stakater.com/auto: "true"}',
    ),
    'StatefulSet db changes',
  ],
  [`${SET}${MONITOR}`, 'ConfigMap settings is removed'],
  [`${OLD}${changed(CONFIG, 'settings', 'more')}`, 'ConfigMap more is created'],
])('fails, and names the object in the first line: %#', (written, first) => {
  const { pass, message } = toChangeNothing.call({}, written, OLD);
  expect([pass, message().split('\n')[0]]).toEqual([false, first]);
  expect(written).not.toChangeNothing(OLD);
});

test('takes manifests without a StatefulSet', () => {
  expect(CONFIG).toChangeNothing(CONFIG);
});

test.each([true, false])('manifests that cannot be read do not pass, with not: %s', (isNot) => {
  expect(() => toChangeNothing.call({ isNot }, `${OLD}---\na: [`, OLD)).toThrow(/^manifests\.yaml:\d+: /);
  expect(() => toChangeNothing.call({ isNot }, OLD, '')).toThrow('there is nothing to compare');
});
