/** Goal: a Job gets another image, a PVC or other annotations only if the program asks for it. */
import { warningsOf } from './warnings';
import { synthesized } from '../docs/program';

function jobOf(role: string, properties: string): any {
  const objects = synthesized(`new StatefulDatabase(chart, 'db', { replicas: 1, clients: [],
    engine: Engine.postgresql({ version: '17' }), storage: Size.gibibytes(10), ${properties} }).addDatabase('shop')`);
  const { spec } = objects.find(({ kind, metadata }) => kind.endsWith('Job') && metadata.name.startsWith(`db-${role}`));
  return spec.jobTemplate?.spec ?? spec;
}

test('an import beside PostGIS names the image that it needs', () => {
  const imageWith = (option: string): string => {
    const properties = `image: 'postgis/postgis:17-3.5', initialData: InitialData.fromServer({ urlSecretName: 'old', ${option} })`;
    return jobOf('restore', properties).template.spec.containers[0].image;
  };
  const [advice] = /image: '.*'/.exec(warningsOf(() => expect(imageWith('')).toBe('postgis/postgis:17-3.5')))!;
  expect(warningsOf(() => expect(imageWith(advice)).toBe('postgres:17'))).toBe('');
});

test.each(['toBucket(bucket', 'toClaim(backups'])('the verification of Backups.%s) can have a PVC', (call) => {
  const scratchWith = (option: string): any => {
    const properties = `storageClassName: 'fast', backups: Backups.${call}, { verify: { schedule: Cron.weekly(), ${option} } })`;
    return jobOf('verify', properties).template.spec.volumes.find(({ name }: any) => name === 'scratch');
  };
  expect(scratchWith('')).toEqual({ name: 'scratch', emptyDir: {} });
  const spec = {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '20480Mi' } },
    storageClassName: 'fast',
  };
  expect(scratchWith('storage: Size.gibibytes(20)')).toEqual({
    name: 'scratch',
    ephemeral: { volumeClaimTemplate: { spec } },
  });
  expect(() => scratchWith('storage: Size.gibibytes(0)')).toThrow('the storage of verify');
});

test.each([true, false])(
  'evictableJobs: %s decides the annotations, and an eviction never uses up an attempt',
  (value) => {
    const { podFailurePolicy, template } = jobOf(
      'backup',
      `backups: Backups.toBucket(bucket), evictableJobs: ${value}`,
    );
    expect(/safe-to-evict|do-not-disrupt/.test(JSON.stringify(template.metadata))).toBe(!value);
    expect(podFailurePolicy.rules[0].action).toBe('Ignore');
  },
);
