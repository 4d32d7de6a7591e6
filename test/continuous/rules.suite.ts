/**
 * Goal: none of the seven ways in which plain pgBackRest loses writes, or blocks a server, is open. Each case also runs
 * without the line that closes it, and then has to show the fault.
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, rmSync, truncateSync } from 'node:fs';
import { BUCKET, Loopback } from './loopback';
import { Mutation, Server, ServerProps } from './server';
import { FromBackupsOptions, InitialData } from '../../src';
import { endedAfter } from '../engines/shared/drill';
import { pause } from '../nodes/processes';

type Case = (loopback: Loopback, props: ServerProps) => Promise<string>;

function rule(title: string, scenario: Case, outcome: string, mutation: Mutation, fault: string): void {
  const check = async (props: ServerProps, expected: string) =>
    endedAfter(await Loopback.start(), async (loopback) => expect(await scenario(loopback, props)).toBe(expected));
  test.concurrent(title, () => check({}, outcome));
  test.concurrent(`${title}: not without its line`, () => check({ mutations: [mutation] }, fault));
}

/** The outcome of a restore in another cluster. */
async function restore(loopback: Loopback, props: ServerProps, options?: FromBackupsOptions): Promise<string> {
  const initialData = InitialData.fromBackups(BUCKET, options);
  return (await Server.create(loopback, { ...props, account: 'new', initialData })).outcome();
}

/** Five rows in a segment each, whose files get a fault. */
const withFault =
  (fault: (files: string[]) => void): Case =>
  async (loopback, props) => {
    const primary = await Server.found(loopback, props);
    await primary.stopLoop();
    const segments = await primary.archive(1, 2, 3, 4, 5);
    fault(segments.map((segment) => loopback.files(new RegExp(`${segment}-`))[0]));
    return restore(loopback, props);
  };

// The refusal for a gap would advise to give up the later writes.
rule(
  '1: a segment that cannot be fetched is not the end of the WAL',
  withFault((files) => truncateSync(files[2], 100)),
  'continuous-restore-fails',
  [' || exit $(($? == 1 ? 1 : 255))', ''],
  'continuous-wal-incomplete',
);

rule(
  '2: a missing segment is not the end of the WAL',
  withFault((files) => rmSync(files[2])),
  'continuous-wal-incomplete',
  ['[ -z "$segment" ] ||', 'true ||'],
  '1 2',
);

rule(
  '2: neither is a last segment with other content',
  withFault((files) => copyFileSync(files[3], files[4])),
  'continuous-restore-fails',
  ['is_intact "$last_file"', 'true'],
  '1 2 3 4',
);

rule(
  "3: a drill with the name, the bucket and the ServiceAccount of production stays out of production's history",
  async (loopback, props) => {
    const production = await Server.found(loopback, props);
    await production.archive(1);
    const drill = await Server.create(loopback, { ...props, initialData: InitialData.fromBackups(BUCKET) });
    await drill.outcome();
    await drill.archive(99);
    await production.archive(2);
    return restore(loopback, props, { history: production.history });
  },
  '1 2',
  ['$identifier $restore_id', '$identifier'],
  'continuous-wal-incomplete',
);

rule(
  '3: so does a copy of its volume in another cluster',
  async (loopback, props) => {
    const production = await Server.found(loopback, props);
    await production.archive(1);
    await production.sh('pg_ctl stop -s');
    const copy = await Server.create(loopback, { ...props, account: 'other' });
    execFileSync('cp', ['--archive', production.dataFolder, copy.dataFolder]);
    // Patroni starts a server as a standby, and promotes it.
    await copy.sh('touch "$PGDATA/standby.signal"');
    await copy.start({ takesBackups: false });
    await copy.sh('pg_ctl promote -s');
    await copy.archive(99);
    await production.start({ takesBackups: false });
    await production.archive(2);
    return restore(loopback, props, { history: production.history });
  },
  '1 2',
  [' $(account_uid)', ''],
  '1 99',
);

rule(
  '4: a promoted standby uploads the WAL that the lost primary had not',
  async (loopback, props) => {
    const primary = await Server.found(loopback, props);
    const standby = await primary.addStandby();
    await primary.archive(1, 2);
    await loopback.stopStore();
    await primary.write(3, 4);
    // Restartpoints delete the WAL that a standby does not hold back.
    await primary.sql('CHECKPOINT');
    await primary.write(5);
    await standby.untilAnswer('SELECT count(*) = 5 FROM items');
    await standby.sql('CHECKPOINT');
    await primary.pod.end();
    await standby.sh('pg_ctl promote -s');
    await loopback.startStore();
    await standby.archive(6);
    return restore(loopback, props);
  },
  '1 2 3 4 5 6',
  ['"archive_mode":"always"', '"archive_mode":"on"'],
  'continuous-wal-incomplete',
);

/** Without its rule, the step waits for minutes. */
async function endsInTime(server: Server, action: string): Promise<string> {
  const { status } = await server.pod.run('postgresql', `pg_ctl ${action} -s -t 45`);
  return status === 0 ? 'ends' : 'hangs';
}

const FETCH =
  'PGBACKREST_REPO1_S3_KEY=key PGBACKREST_REPO1_S3_KEY_SECRET=secret /pgbackrest/bin/pgbackrest archive-get %f %p' +
  ' --config=/etc/postgresql-configuration/backups.ini --stanza=any --pg1-path=$PGDATA' +
  ' --repo1-storage-ca-file=/etc/backups-keys/ca.crt';

rule(
  '5: a store that does not answer holds up no promotion',
  async (loopback, props) => {
    const primary = await Server.found(loopback, props);
    const standby = await primary.addStandby();
    loopback.freezeStore();
    await primary.write(1);
    await primary.pod.end();
    return endsInTime(standby, 'promote');
  },
  'ends',
  ['"callbacks":', `"recovery_conf":{"restore_command":"${FETCH}"},"callbacks":`],
  'hangs',
);

rule(
  '6: nor the shutdown of a primary or a standby',
  async (loopback, props) => {
    const primary = await Server.found(loopback, props);
    const standby = await primary.addStandby();
    loopback.freezeStore();
    await primary.write(1, 2);
    await standby.untilAnswer('SELECT count(*) = 2 FROM items');
    return (await Promise.all([primary, standby].map((server) => endsInTime(server, 'stop -m fast')))).join();
  },
  'ends,ends',
  ['\nend_with_server >', '\nsleep 600 >'],
  'hangs,hangs',
);

rule(
  '7: after the pod of a Job was killed during its backup, the next one succeeds',
  async (loopback, props) => {
    const primary = await Server.found(loopback, props);
    // A backup begins with a checkpoint.
    const checkpointer = await primary.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'");
    await primary.sh(`kill -STOP ${checkpointer}`);
    const first = await primary.startJob('backup');
    void first.run('backup');
    await primary.untilAnswer("SELECT count(*) > 0 FROM pg_stat_activity WHERE wait_event LIKE 'Checkpoint%t'");
    await first.end();
    const second = primary.runJob('backup');
    await Promise.race([second, pause(20)]);
    await primary.sh(`kill -CONT ${checkpointer}`);
    const { status, output } = await second;
    return status === 0 ? 'succeeds' : (/unable to acquire lock/.exec(output)?.[0] ?? output);
  },
  'succeeds',
  ['if back_up_and_report; then', 'if back_up_and_report & then'],
  'unable to acquire lock',
);
