/** Goal: `prove` and `plan` know that the commits of PostgreSQL wait for a standby, from three servers on. */
import { Size, Testing, Yaml } from 'cdk8s';
import { read } from './manifests';
import * as present from '../../src';
import { prove } from '../../src/prove';
import { json } from '../../src/report/json';
import { releasedLibrary } from '../disasters/released-library';
import { planOf } from '../plan/manifests';

const LOCAL = { synchronous_commit: 'local' };

/** A database that states that it survives the loss of a zone. */
function manifests({ replicas = 3, zones = 3, parameters = {}, library = present as any }): string {
  const chart = Testing.chart();
  new library.StatefulDatabase(chart, 'db', {
    defaults: library.Defaults.V1_7,
    engine: library.Engine.postgresql({ version: '17', parameters }),
    replicas,
    storage: Size.gibibytes(10),
    topologySpreadConstraints: [{ topology: { key: 'topology.kubernetes.io/zone' }, minDomains: zones }],
  }).require(library.Guarantee.survives(library.Outage.ZONE));
  return Yaml.stringify(...Testing.synth(chart));
}

function proved(program: Parameters<typeof manifests>[0]) {
  const report = prove(read(manifests(program)));
  return { exitCode: report.exitCode, text: json(report) };
}

test.each([
  [3, 3],
  [2, 2],
])('%d servers in %d zones survive the loss of one', (replicas, zones) => {
  expect(proved({ replicas, zones }).exitCode).toBe(0);
});

test('if one zone can have two of three servers, the last one does not go on by itself', () => {
  const { exitCode, text } = proved({ zones: 2 });
  expect(exitCode).toBe(1);
  expect(text).toContain('1 of 3 pods are left, and commits wait without a standby');
  expect(text).toContain('give it a standby or let it commit alone');
});

test.each([
  ['local commits', { parameters: LOCAL }],
  ['release 1.7.0', { library: releasedLibrary('1.7.0') }],
])('with %s, no commit waits, but that zone can have the only copies', (_, program) => {
  const { exitCode, text } = proved({ ...program, zones: 2 });
  expect(exitCode).toBe(1);
  expect(text).not.toMatch(/commits wait|commit alone/);
});

describe('plan', () => {
  const consequences = (before: object, after: object) =>
    planOf(manifests(before), manifests(after)).sets[0].consequences;
  const protection = (before: object, after: object) =>
    consequences(before, after)
      .filter(({ rule }) => rule === 'protection')
      .map(({ fails, details }) => [fails, JSON.stringify(details)]);

  test.each([
    ['the update from 1.7.0', { library: releasedLibrary('1.7.0') }],
    ['a third server', { replicas: 2 }],
  ])('says that commits wait after %s, and passes', (_, before) => {
    expect(protection(before, {})).toEqual([[false, expect.stringContaining('without a standby, commits wait')]]);
  });

  test('says nothing of it for further servers', () => expect(protection({}, { replicas: 5 })).toEqual([]));

  test('stops two servers, whose primary commits alone', () => {
    expect(protection({}, { replicas: 2 })).toEqual([[true, expect.stringContaining('commits alone')]]);
  });

  test('stops the line that chooses speed', () => {
    const found = consequences({}, { parameters: LOCAL });
    expect(found.some(({ fails }) => fails)).toBe(true);
    expect(JSON.stringify(found.find(({ rule }) => rule === 'losses'))).toContain('writes kept -> latest lost');
  });
});
