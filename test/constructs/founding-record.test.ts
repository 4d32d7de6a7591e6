/** Goal: the right databases get a record. test/engines/founding-record.suite.ts runs it. */
import { Claim, ClaimRetention, Credentials, Engine, StatefulDatabaseProps } from '../../src';
import { backedUp, synthesized } from '../engines/shared/synthesized';

type Props = Partial<StatefulDatabaseProps>;

const valkey = (configuration = {}) => Engine.valkey({ version: '9.1', configuration });
const BASE = { name: 'db', engine: valkey(), replicas: 3, credentials: Credentials.fromSecretName('passwords') };
const CACHE = { engine: valkey({ 'maxmemory-policy': 'allkeys-lru' }) };

const find = (kind: string, props: Props) => synthesized({ ...BASE, ...props }).find((each) => each.kind === kind);

test.each<[string, Props, boolean]>([
  ['by default', {}, true],
  ['mayStartEmpty', { mayStartEmpty: true }, false],
  ['a cache that evicts', CACHE, false],
  ['a cache, on request', { ...CACHE, mayStartEmpty: false }, true],
  ['a cache that saves nothing', { engine: valkey({ appendonly: 'no', save: '' }) }, false],
  ['a cache with backups', { ...CACHE, ...backedUp() }, true],
  ['a preview', { persistentVolumeClaimRetentionPolicy: { whenScaled: ClaimRetention.DELETE } }, false],
  ['no PVC', { claim: Claim.none() }, false],
])('%s', (_, props, isRecorded) => {
  expect(find('Job', props) !== undefined).toBe(isRecorded);
});

test('a stopped database keeps the owner of its record, and has no Job that would wait forever', () => {
  expect(find('ServiceAccount', { replicas: 0, tls: false, guards: { deletionProtection: false } }).metadata.name).toBe(
    'db-record',
  );
  expect(find('Job', { replicas: 0 })).toBeUndefined();
});

test('only the Job gets a token, and its image can be mirrored', () => {
  expect(JSON.stringify(find('StatefulSet', {}))).not.toMatch(/"serviceAccount(Token|Name)"|curlimages/);
  const [{ image }] = find('Job', { accounts: { image: 'mirror/curl:8' } }).spec.template.spec.containers;
  expect(image).toBe('mirror/curl:8');
});
