/** Goal: the plan of a database speaks of the program, and reports no change that did not happen. */
import { Chart, Duration, Yaml } from 'cdk8s';
import { changed, planOf } from './manifests';
import { Backups, Bucket, Engine } from '../../src';
import { planText } from '../../src/report/plan/text';
import { deployment, manifestsOf, orders } from '../connections/clients';
import { planned } from '../connections/planned';

const engine = Engine.postgresql({ version: '17', parameters: { 'app.pepper': 'hunter2' } });
const OBJECTS = manifestsOf((chart) => orders(chart, { engine }));
const MANIFESTS = Yaml.stringify(...OBJECTS);
const textFrom = (old: string): string => planText(planOf(old, MANIFESTS)).replace(/\s+/g, ' ');

test('a hand-written StatefulSet had no version of the defaults', () => {
  const set = structuredClone(OBJECTS.find(({ kind }) => kind === 'StatefulSet'));
  delete set.metadata.annotations;
  expect(textFrom(JSON.stringify(set))).not.toContain('1.2 -> 1.4');
});

test('a Job with another name runs again, and is not added', () => {
  const text = textFrom(changed(MANIFESTS, /name: orders-record-\w+/.exec(MANIFESTS)![0], 'name: orders-record-old'));
  expect(text).toContain('reruns the Job that records the first start');
});

test('a value that release 1.5.0 showed, and that is hidden now, is no change', () => {
  const old = changed(MANIFESTS, /pepper: \(text \w+\)/.exec(MANIFESTS)![0], 'pepper: hunter2');
  expect(textFrom(old)).not.toContain('pepper');
});

test('a retention of one day is in the singular', () => {
  const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'key' });
  const program = (chart: Chart, days: number) =>
    orders(chart, { backups: Backups.toBucket(bucket, { retention: Duration.days(days) }) });
  expect(planned(program, 7, 1)).toContain('that the last day does not need');
});

test('the variable by which pods wait for a migration is not named', () => {
  const program = (chart: Chart, image: string) =>
    orders(chart)
      .addDatabase('shop')
      .addMigration({ image, before: [deployment(chart)] });
  const text = planned(program, 'shop:1', 'shop:2');
  expect(text).toContain('the migration that it waits for');
  expect(text).not.toContain('MIGRATED');
});
