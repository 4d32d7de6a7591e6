/** Goal: a database that Kustomize has renamed fails, because its pods and scripts keep the names of the program. */
import { Size, Testing } from 'cdk8s';
import { findingsBy, yamlOf } from './database';
import { StatefulDatabase } from '../../../src';
import { ENGINES } from '../../engines';
import { engineOf, secretsOf } from '../../engines/shared/descriptor';

function database(engine: string, name: string): any[] {
  const chart = Testing.chart();
  const descriptor = ENGINES.find((each) => each.name === engine)!;
  new StatefulDatabase(chart, 'db', {
    name,
    engine: engineOf(descriptor, {}),
    replicas: 3,
    storage: Size.gibibytes(10),
    ...secretsOf(descriptor),
  });
  return Testing.synth(chart);
}

/** Kustomize changes the names of objects and the fields that refer to them, and neither labels nor variables. */
function renamed(objects: any[], prefix: string, suffix: string): any[] {
  for (const { kind, metadata, spec } of objects.filter((each) => ['Service', 'StatefulSet'].includes(each.kind))) {
    metadata.name = `${prefix}${metadata.name}${suffix}`;
    if (kind === 'StatefulSet') spec.serviceName = `${prefix}${spec.serviceName}${suffix}`;
  }
  return objects;
}

const findingsIn = (objects: any[]) => findingsBy('hygiene/peer-names', yamlOf(objects));

test.each(ENGINES.map(({ name }) => name))('%s fails with a prefix, and passes with the advised name', (engine) => {
  const [finding, ...others] = findingsIn(renamed(database(engine, 'db'), 'prod-', ''));
  expect(others).toEqual([]);
  expect(finding).toMatchObject({ severity: 'error', message: expect.stringContaining('db-headless') });
  const [, name] = /write name: '(.*?)'/.exec(finding.advice!)!;
  expect(name).toBe('prod-db');
  expect(findingsIn(database(engine, name))).toEqual([]);
});

test('a suffix fails too', () => {
  const [{ message }] = findingsIn(renamed(database('postgresql', 'db'), '', '-eu'));
  expect(message).toContain('the Service is called db-headless-eu');
});

test('a database passes if patches have changed its variables too', () => {
  const patched = JSON.stringify(database('postgresql', 'db')).replace(/(?<="value":"[^"]*)db-/g, 'prod-db-');
  expect(findingsIn(renamed(JSON.parse(patched), 'prod-', ''))).toEqual([]);
});
