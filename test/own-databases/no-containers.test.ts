/** Goal: a database whose containers a patch has removed gets a verdict, on either side of a change. */
import { Testing } from 'cdk8s';
import { asText } from './program';
import { prove } from '../../src/prove';
import { planText } from '../../src/report/plan/text';
import { sampled } from '../breadth';
import { ENGINES } from '../engines';
import { addExample } from '../fixture/example';
import { planOf, read } from '../plan/manifests';

test.each(sampled(2, ENGINES))('$name', (engine) => {
  const chart = Testing.chart();
  addExample(chart, engine);
  const objects = Testing.synth(chart);
  const sound = asText(objects);
  const sets = objects.filter(({ kind }) => kind === 'StatefulSet');
  for (const set of sets) set.spec.template.spec.containers = [];
  const empty = asText(objects);

  expect(planText(planOf(sound, empty))).toMatch(/^REJECTED .*containers:\s+Required value/ms);
  expect(planText(planOf(empty, sound))).not.toContain('REJECTED');
  expect(planText(planOf(asText(sets), empty))).toContain('Exit ');
  // The API server of 1.28 does not validate the pods of a StatefulSet.
  expect(planText(planOf(sound, empty, { kubernetes: '1.28' }))).toMatch(/containers:\s+Required value.*Exit 1/s);
  const report = prove({ ...read(empty), files: 1 }, { kubernetes: '1.28' });
  expect(JSON.stringify(report.sets)).toContain('containers: Required value');
});

test.each(sampled(2, ENGINES))('$name with only a sidecar', (engine) => {
  const chart = Testing.chart();
  addExample(chart, engine);
  const objects = Testing.synth(chart);
  const pod = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  pod.initContainers = [{ name: 'sidecar', image: pod.containers[0].image, restartPolicy: 'Always' }];
  pod.containers = [];

  const report = prove({ ...read(asText(objects)), files: 1 }, { kubernetes: '1.30' });
  expect(JSON.stringify(report.sets)).toContain('containers: Required value');
});
