/** Goal: `cacheMemory` alone gives a cache that evicts, and `prove` asks for nothing that a cache does not need. */
import { Size, Testing } from 'cdk8s';
import { Backups, Claim, Engine, StatefulDatabase, StatefulDatabaseProps, ValkeyOptions } from '../../../src';
import { losses } from '../../../src/jest';
import { refusals } from '../../constructs/support';
import { findingsBy, yamlOf } from '../../prove/rules/database';
import { backupClaim } from '../shared/synthesized';

type Props = Partial<StatefulDatabaseProps>;

function synthesize(options: Partial<ValkeyOptions> = {}, props: Props = {}): any[] {
  const chart = Testing.chart();
  const engine = Engine.valkey({ version: '9.1', cacheMemory: Size.mebibytes(1000), ...options });
  const usual = { engine, replicas: 1, storage: Size.mebibytes(64) };
  new StatefulDatabase(chart, 'cache', { ...usual, ...props }).addDatabase('shop');
  return Testing.synth(chart);
}

const specOf = (objects: any[]): any => objects.find(({ kind }) => kind === 'StatefulSet').spec;

function settingsOf(objects: any[]): { [name: string]: string } {
  const args: string[] = specOf(objects).template.spec.containers[0].args;
  return Object.fromEntries(args.flatMap((arg, index) => (index % 2 === 0 ? [[arg.slice(2), args[index + 1]]] : [])));
}

const BACKUP = { backups: Backups.toClaim(backupClaim()) };

test('it is one container without a claim, which evicts within its limit and saves nothing', () => {
  const objects = synthesize();
  const { template, volumeClaimTemplates } = specOf(objects);
  expect(volumeClaimTemplates).toBeUndefined();
  expect(template.spec.containers).toMatchObject([
    { resources: { limits: { memory: '1000Mi' }, requests: { memory: '1000Mi' } } },
  ]);
  expect(settingsOf(objects)).toEqual({
    'maxmemory': '400mb',
    'maxmemory-policy': 'allkeys-lru',
    'appendonly': 'no',
    'save': '',
  });
  expect(objects.filter(({ kind }) => kind === 'Job')).toEqual([]);
  expect(refusals('1.34', objects)).toEqual([]);
});

test.each<[string, Partial<ValkeyOptions>, Props]>([
  ['replicas', { sentinel: true }, { replicas: 3 }],
  ['a log', { configuration: { appendonly: 'yes' } }, {}],
  ['snapshots', { configurationLines: ['save 60 1'] }, {}],
  ['backups', {}, BACKUP],
])('with %s, it leaves room for a fork', (_, options, props) => {
  expect(settingsOf(synthesize(options, props)).maxmemory).toBe('400mb');
});

test('the program overrides its policy and its claim', () => {
  const objects = synthesize({ configuration: { 'maxmemory-policy': 'allkeys-lfu' } }, { claim: Claim.template() });
  expect(settingsOf(objects)['maxmemory-policy']).toBe('allkeys-lfu');
  expect(specOf(objects).volumeClaimTemplates).toHaveLength(1);
});

test('more servers and a second limit are refused', () => {
  expect(() => synthesize({}, { replicas: 3 })).toThrow('Write replicas: 1, or sentinel: true');
  const resources = { memory: { limit: Size.gibibytes(1) } };
  expect(() => synthesize({}, { resources })).toThrow('Leave the one in resources out');
});

describe('prove', () => {
  const ONE_SERVER = { cacheMemory: undefined, standalone: true };
  const BY_HAND = { ...ONE_SERVER, configuration: { 'maxmemory-policy': 'allkeys-lru' } };
  const NO_CLAIM = { claim: Claim.none() };

  test.each([
    ['cacheMemory', synthesize()],
    ['its own settings', synthesize(BY_HAND, NO_CLAIM)],
  ])('advises nothing for a cache with %s', (_, objects) => {
    expect(Object.values(losses(objects)).map(({ writes, better }) => [writes, better])).toEqual(
      Array.from({ length: 5 }, () => ['all lost', undefined]),
    );
    expect(findingsBy('hygiene/data-volume', yamlOf(objects))).toEqual([]);
  });

  test('advises a backup and a claim for any other server', () => {
    const objects = synthesize(ONE_SERVER, NO_CLAIM);
    expect(losses(objects).cluster.better).toContain('add backup');
    const [{ advice }] = findingsBy('hygiene/data-volume', yamlOf(objects));
    expect(advice).toContain('leave claim: Claim.none() out');
    expect(findingsBy('hygiene/data-volume', yamlOf(synthesize(ONE_SERVER)))).toEqual([]);
  });
});
