import { Size, Testing } from 'cdk8s';
import { ClaimRetention, Engine, StatefulDatabase } from '../../src';
import { violations } from '../../src/library/violations';
import { prove } from '../../src/prove';
import { read } from '../plan/manifests';
import { yamlOf } from '../prove/rules/database';

const chart = Testing.chart();
new StatefulDatabase(chart, 'db', {
  engine: Engine.postgresql({ version: '17' }),
  replicas: 2,
  storage: Size.gibibytes(1),
  persistentVolumeClaimRetentionPolicy: { whenScaled: ClaimRetention.DELETE },
});
const scenarios = ['rescale-during-termination', 'retention-changes'];
const report = prove({ ...read(yamlOf(Testing.synth(chart))), files: 1 }, { scenarios });
const recordedAs = (path: string) => violations(report, 'avoidable', { db: { path } });

test('one mistake is one violation, which names all of its rules', () =>
  expect(recordedAs('test/db/Workload/Resource')).toMatchObject([
    {
      ruleName: 'storage/kept',
      recommendation: expect.stringContaining('rollout/converges'),
      violatingResources: [{ resourceName: 'db' }],
    },
  ]));

test('a database is not reported under the construct of its NetworkPolicy', () =>
  expect(recordedAs('test/db/NetworkPolicy/Resource')[0].violatingResources).toMatchObject([
    { resourceName: 'StatefulSet/db', locations: [expect.stringContaining('(construct test/db)')] },
  ]));
