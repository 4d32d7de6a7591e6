import { Size, Testing, Yaml } from 'cdk8s';
import { findingsBy } from './database';
import { Backups, Credentials, Engine, StatefulDatabase } from '../../../src';
import { PersistentVolumeAccessMode, PersistentVolumeClaim } from '../../../src/constructs/kplus';

test.each<[PersistentVolumeAccessMode, string, string[]]>([
  [PersistentVolumeAccessMode.READ_WRITE_ONCE, 'without', ['warning']],
  [PersistentVolumeAccessMode.READ_WRITE_MANY, 'without', []],
  [PersistentVolumeAccessMode.READ_WRITE_ONCE, 'with', []],
])('a PVC for backups with %s, %s the Job that binds it, gets %j', (mode, job, severities) => {
  const chart = Testing.chart();
  const claim = new PersistentVolumeClaim(chart, 'dumps', { accessModes: [mode], storage: Size.gibibytes(1) });
  new StatefulDatabase(chart, 'db', {
    engine: Engine.mariadb({ version: '11.8' }),
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: Credentials.generated(),
    backups: Backups.toClaim(claim),
  });
  const objects = Testing.synth(chart).filter(({ metadata }) => job === 'with' || !metadata.name.startsWith('db-bind'));
  const findings = findingsBy('hygiene/pending-claim', Yaml.stringify(...objects));
  expect(findings.map(({ severity }) => severity)).toEqual(severities);
});
