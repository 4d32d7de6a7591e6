/** Goal: `plan` stops each edit that a script of a pod would refuse. The answers come from the scripts, and not from `plan`. */
import { Yaml } from 'cdk8s';
import { Credentials, DatabaseEngine, Engine, StatefulDatabaseProps, Zones } from '../../src';
import { REFUSALS } from '../../src/refusals';
import { synthesized } from '../engines/shared/synthesized';
import { planOf } from '../plan/manifests';

type Props = Partial<StatefulDatabaseProps>;
const postgresql = (options: object = {}): DatabaseEngine => Engine.postgresql({ version: '17', ...options });
const cassandra = Engine.cassandra({ version: '5.0' });
const kafka = { engine: Engine.kafka({ version: '4.3.1' }), credentials: undefined };
const zones = Zones.fromPodLabel();

/** A refusal, a database, and the edit that leads to it. */
const EDITS: [string, Props & { engine: DatabaseEngine }, Props][] = [
  ['zookeeper-grown', { engine: Engine.zookeeper(), credentials: undefined }, { replicas: 5 }],
  ['kafka-controllers-changed', { ...kafka, replicas: 1 }, { replicas: 3 }],
  ['kafka-controllers-changed', kafka, { replicas: 1 }],
  [
    'kafka-without-administrator',
    { engine: Engine.kafka({ version: '4.3.1', authentication: false }), credentials: undefined, replicas: 1 },
    kafka,
  ],
  ['cassandra-without-rack', { engine: cassandra, zones }, { zones: undefined, replicas: 4 }],
  ['etcd-cluster-exists', { engine: Engine.etcd({ version: '3.6.6' }), credentials: undefined }, { replicas: 5 }],
  [
    'etcd-not-a-member',
    { engine: Engine.etcd({ version: '3.6.6', isFormed: true }), credentials: undefined },
    { replicas: 5 },
  ],
  ['servers-without-certificate', { engine: Engine.zookeeper(), credentials: undefined, tls: false }, { tls: true }],
  ['postgresql-other-release', { engine: postgresql() }, { engine: postgresql({ version: '18' }) }],
  ['primary-without-patroni', { engine: postgresql({ standalone: true }), replicas: 1 }, { engine: postgresql() }],
];

/** The other refusals, by their cause. No two versions of the manifests show it. */
const CAUSES = {
  'a lost, old or full volume, or a server that is away': `data-lost nobody-to-join primary-behind take-over-waits
    replicas-differ replicas-silent other-history members-silent empty-voter no-successor
    sentinels-silent last-server-empty no-primary-to-copy cassandra-volume-full cassandra-rows-without-member
    kafka-copies-away zookeeper-log-lost upgrade-without-room backup-claim-full
    primary-unconfirmed primary-scaled-away etcd-empty-member etcd-members-not-listed etcd-replacement-waits
    volume-full standby-without-room volume-stalled server-hangs`,
  'an edit during a recovery': 'failover-during-recovery postgresql-not-standalone backup-before-restore',
  'a value that only the server can judge': 'parameter-rejected server-not-started',
  'the files of another workload, of whose PVC plan warns': 'other-data mysql-other-data valkey-snapshot-only',
  'a subscriber, or a statement of an administrator':
    'slot-behind slot-lost parameter-overridden session-blocks login-refused writes-refused',
  'the content of a Secret': 'certificate-unusable ca-unusable ca-step-unknown',
  'an earlier merge': 'failover-upgrade-taken-back migration-not-current',
  'the data or the backups': `upgrade-failed failover-upgrade-failed restore-target-has-data backup-missing backup-damaged
    backup-histories-differ backup-not-restorable archive-no-base-backup archive-histories-differ archive-incomplete
    backup-owners-differ backup-writers-alternate archive-writers-alternate backup-not-written backup-not-expired
    backup-encrypted backup-not-encrypted`,
  'the bucket of continuous backups': `continuous-bucket-unreadable continuous-backup-fails continuous-backups-exist
    continuous-backup-missing continuous-histories-differ continuous-other-image continuous-restore-fails
    continuous-wal-incomplete continuous-backup-needed continuous-volume-full pgbackrest-not-copied
    continuous-backup-aborted`,
  'the files, the command or the bucket of a workload with backups': `files-not-readable immutable-path-missing
    snapshot-disk-full snapshot-empty snapshot-failed snapshot-not-started volume-backup-elsewhere volume-backup-in-doubt
    volume-backup-members volume-backup-not-found volume-backup-owners volume-backups-missing volume-backups-passphrase
    volume-backups-restic volume-backups-silent volume-backups-stranger volume-half-restored volume-not-writable
    volume-written-meanwhile`,
  'the other database of a follower, whose edits test/followers plans': `follower-history-ended follower-history-unknown
    follower-other-data follower-source-unreachable follower-stalled takeover-awaits-archive takeover-awaits-follower
    takeover-awaits-replay takeover-awaits-source takeover-source-writes takeover-without-data`,
  'the source of an import':
    'import-file-unusable import-url-unusable import-databases-differ import-obstacles import-failed',
  'the content of an image or a Secret':
    'openssl-not-copied certificate-not-issued patroni-not-copied kafka-password password-missing secret-name-taken connection-secret-taken entry-missing',
  'the storage, or the data that fill it': `growth-class growth-quota growth-refused growth-at-limit growth-not-resized
    growth-not-measured growth-without-limit growth-infeasible`,
  'the nodes or the API server': `pod-without-zone node-not-read node-without-zone record-not-written secret-not-read
    secret-answer-unknown secret-not-written record-missing rights-missing`,
};

function planFor(before: Props & { engine: DatabaseEngine }, edit: Props) {
  const manifests = (props: Props) =>
    Yaml.stringify(
      ...synthesized({
        name: 'db',
        replicas: 3,
        credentials: Credentials.fromSecretName('passwords'),
        ...before,
        ...props,
      }),
    );
  return planOf(manifests({}), manifests(edit));
}

test('each refusal has an edit or another cause', () => {
  const listed = [...new Set(EDITS.map(([id]) => id)), ...Object.values(CAUSES).flatMap((ids) => ids.split(/\s+/))];
  expect(listed.sort()).toEqual(REFUSALS.map(({ id }) => id).sort());
});

test.each(EDITS)('plan stops the edit that leads to %s', (_, before, edit) => {
  expect(planFor(before, edit).exitCode).toBe(1);
});

test('plan stops zones for a running Cassandra, whose servers would keep their one rack', () => {
  expect(planFor({ engine: cassandra }, { zones }).exitCode).toBe(1);
});
