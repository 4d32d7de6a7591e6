/** Goal: synthesis and `plan` both warn of a harmful parameter in each spelling, and neither warns of a sound one. */
import { Yaml } from 'cdk8s';
import { planOf } from './manifests';
import { Backups, Bucket, DatabaseEngine, Engine, StatefulDatabaseProps } from '../../src';
import { warningsOf } from '../constructs/warnings';
import { synthesized } from '../engines/shared/synthesized';

type Settings = { [name: string]: string };
type Props = Partial<StatefulDatabaseProps> & { readonly engine: DatabaseEngine };

const backups = Backups.toBucket(Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' }));
const DATABASES = {
  patroni: (parameters) => ({ engine: Engine.postgresql({ version: '17', parameters }), backups }),
  standalone: (parameters) => ({
    engine: Engine.postgresql({ version: '17', standalone: true, parameters }),
    replicas: 1,
  }),
  group: (configuration) => ({ engine: Engine.mysql({ version: '8.4', configuration }) }),
  oldMysql: (configuration) => ({ engine: Engine.mysql({ version: '5.7', asynchronous: true, configuration }) }),
  galera: (configuration) => ({ engine: Engine.mariadb({ version: '11.8', configuration }) }),
  mongodb: (configuration) => ({ engine: Engine.mongodb({ version: '8.0', configuration }) }),
  valkey: (configuration) => ({ engine: Engine.valkey({ version: '9.1', configuration }) }),
  redisLines: (settings) => {
    const configurationLines = [...Object.entries(settings).map((each) => each.join(' ')), 'rename-command KEYS ""'];
    return { engine: Engine.redis({ version: '8.0', configurationLines }) };
  },
} satisfies { [name: string]: (settings: Settings) => Props };

function synthesize(props: Props): { text: string; warnings: string[] } {
  let text = '';
  const warnings = warningsOf(() => {
    text = Yaml.stringify(...synthesized({ name: 'db', replicas: 3, ...props }));
  });
  return { text, warnings: warnings.split('\n').filter((line) => !/^$|no pod of this app is connected/.test(line)) };
}

function cautionsOf(before: string, after: string): string[] {
  const consequences = planOf(before, after).sets.flatMap((set) => set.consequences ?? []);
  const details = consequences.filter(({ rule }) => rule === 'parameters').flatMap((each) => each.details);
  return details.filter(({ label }) => label === 'caution').map(({ lines }) => lines.join(' '));
}

const namesIn = (messages: string[]): string[] => messages.map((text) => /(\S+) is (?:'|set)/.exec(text)![1]).sort();

/** A database, sound settings, harmful settings, and the names in their warnings. */
test.each<[keyof typeof DATABASES, Settings, Settings, string]>([
  [
    'patroni',
    { fsync: 'on', archive_timeout: '2min', statement_timeout: '1ms', idle_session_timeout: '10s' },
    { fsync: 'off', Full_Page_Writes: 'NO', archive_timeout: '0s', default_transaction_isolation: 'Serializable' },
    'archive_timeout default_transaction_isolation fsync full_page_writes',
  ],
  [
    'patroni',
    { wal_sender_timeout: '30s' },
    { Archive_Command: '/bin/true', wal_sender_timeout: '30', recovery_min_apply_delay: '1h' },
    'archive_command recovery_min_apply_delay wal_sender_timeout',
  ],
  [
    'standalone',
    { archive_timeout: '0', default_transaction_isolation: 'serializable', fsync: '$(FSYNC)' },
    { 'full-page-writes': 'f', 'fsync': 'of', 'transaction_timeout': '0.5s' },
    'fsync full_page_writes transaction_timeout',
  ],
  [
    'group',
    { sync_binlog: '1', max_execution_time: '5000', skip_innodb_doublewrite: '0' },
    { 'loose-sync-binlog': '1K', 'skip_innodb_doublewrite': 'ON', 'server_id': '1', 'default_password_lifetime': '90' },
    'default_password_lifetime innodb_doublewrite server_id sync_binlog',
  ],
  ['oldMysql', { max_execution_time: '0' }, { max_execution_time: '5000' }, 'max_execution_time'],
  ['galera', { wait_timeout: '30' }, { wait_timeout: '10' }, 'wait_timeout'],
  [
    'galera',
    { server_id: '1', performance_schema: 'OFF', wsrep_provider_options: 'pc.ignore_sb=false' },
    { innodb_flush_log_at_trx_commit: '2', wsrep_OSU_method: 'RSU', wsrep_provider_options: 'pc.ignore_sb = TRUE' },
    'innodb_flush_log_at_trx_commit wsrep_osu_method wsrep_provider_options',
  ],
  [
    'mongodb',
    { 'storage.dbPath': '/data/db/old' },
    { 'storage.dbPath': '"/data/dbs"', 'setParameter': '\n  notablescan: true\n  cursorTimeoutMillis: 5' },
    'setParameter.cursorTimeoutMillis setParameter.notablescan storage.dbPath',
  ],
  [
    'valkey',
    { 'appendonly': 'no', 'maxmemory-policy': 'allkeys-lru' },
    { 'appendonly': 'no', 'slave-priority': '0', 'repl-timeout': '5' },
    'appendonly repl-timeout replica-priority',
  ],
  ['redisLines', {}, { 'RENAME-COMMAND': 'config ""', 'masterauth': 'hunter2' }, 'CONFIG masterauth'],
])('%s: %j is sound, and %j is not', (database, sound, harmful, names) => {
  const [before, after] = [sound, harmful].map((settings) => synthesize(DATABASES[database](settings)));
  const cautions = cautionsOf(before.text, after.text);
  expect(before.warnings).toEqual([]);
  expect([namesIn(after.warnings), namesIn(cautions)]).toEqual([names.split(' '), names.split(' ')]);
  expect([...after.warnings, ...cautions].join()).not.toContain('hunter2');
  expect(cautionsOf('', before.text)).toEqual([]);
});

test('plan warns once: of a new database, or when a parameter begins to do harm', () => {
  const props = DATABASES.patroni({ fsync: 'off', default_transaction_isolation: 'serializable' });
  const [one, three] = [1, 3].map((replicas) => synthesize({ ...props, replicas }).text);
  expect(namesIn(cautionsOf('', one))).toEqual(['fsync']);
  expect(namesIn(cautionsOf(one, three))).toEqual(['default_transaction_isolation']);
});

test.each([
  ['WAL_LEVEL', 'logical', 'wal_level'],
  ['work-mem', '8MB', 'work_mem'],
  ['logging_collector', 't', "'on'"],
  ['log_min_messages', 'debug', 'debug2'],
])('Patroni would leave out %s: %s, so synthesis advises %s', (name, value, advice) => {
  expect(synthesize(DATABASES.patroni({ [name]: value })).warnings).toEqual([expect.stringContaining(advice)]);
});
