/** An earlier release writes rows with its own defaults. Its servers stop, and the present servers read the rows. */
import { Yaml } from 'cdk8s';
import { Mode, otherModesOf } from './modes';
import { Credentials } from '../../src';
import { Release, releasedLibrary } from '../disasters/released-library';
import { endedAfter } from '../engines/shared/drill';
import { combine, Edit } from '../fixture/example';
import { Fixture, Target } from '../fixture/fixture';
import { survives } from '../fixture/judge';
import { ownSecrets } from '../fixture/program';
import { planned } from '../plan/database-program';

/** The last release in which a program without `defaults` got other defaults. */
const LAST_WITH_EARLIER_DEFAULTS: Release = '1.7.0';

const STAYING_OPEN = ['cassandra', 'etcd', 'nats', 'zookeeper'];

const FIXED_PRIMARY = 'a fixed primary';

interface OldDatabase {
  readonly title: string;
  readonly release: Release;
  /** What the old and the present program have in common. */
  readonly edit: Edit;
  /** What only the old program has. */
  readonly old: Edit;
}

/** Kafka without passwords, which cannot be added later. */
const OPEN_KAFKA: Edit = { props: { tlsSecretName: undefined, credentials: undefined }, options: { databases: [] } };

/** Each mode from its first release, with the user's Secrets, and from 1.7.0, with the Secrets of the example. */
function oldDatabasesOf(target: Target): OldDatabase[] {
  const { name } = target.descriptor;
  const example: Mode = { name: 'the example', since: '1.0.0', edit: {} };
  const forms: (Mode & { readonly old?: Edit })[] =
    name === 'postgresql'
      ? [
          { ...example, name: FIXED_PRIMARY, old: { options: { failover: undefined } } },
          { ...example, since: '1.1.0', old: { options: { failover: { image: 'example.com/patroni:17' } } } },
        ]
      : [example];
  return [...forms, ...otherModesOf(target)].flatMap((form: (typeof forms)[number]) => {
    const first = combine(ownSecrets(target), name === 'kafka' ? OPEN_KAFKA : {}, form.edit);
    const old = combine({ props: { defaults: undefined } }, form.old ?? {});
    return [
      { release: form.since, edit: first },
      { release: LAST_WITH_EARLIER_DEFAULTS, edit: form.edit },
    ].map((each) => ({ ...each, old, title: `${form.name} of ${each.release}` }));
  });
}

/** Earlier defaults gave a login of Valkey a prefix of keys. This is the step that `plan` prints to keep the prefix. */
function keepingPrefix({ options }: Edit): Edit {
  const [name, credentials] = options?.databases ? ['shop', Credentials.fromSecretName('application')] : ['orders'];
  return { declare: (servers) => servers.addDatabase(name, { credentials, wholeServer: false }) };
}

async function readOldVolumes(database: Fixture, { title, release, edit, old }: OldDatabase): Promise<void> {
  const { cluster } = database;
  await database.start({ ...old, library: releasedLibrary(release) });
  const recording = await database.record();
  await recording.moreWrites(40);
  // A fixed primary stops last, so it acknowledges writes that its standbys never get.
  if (!title.startsWith(FIXED_PRIMARY)) await database.stop(recording);
  const claims = () => cluster.kubectl(['get', 'pvc', '--output=jsonpath={.items[*].metadata.uid}']);
  const oldClaims = claims();

  if (database.target.descriptor.name === 'valkey') database.keep(keepingPrefix(edit));
  // closing.suite.ts has the other choice.
  if (STAYING_OPEN.includes(database.target.descriptor.name)) database.keep({ props: { tls: false } });
  const present = database.synthesize();
  const { exitCode, commands } = planned(Yaml.stringify(...database.objects), Yaml.stringify(...present));
  expect(exitCode).toBe(1);
  // The last command waits for the merge.
  for (const command of commands.slice(0, -1)) await cluster.type(command);
  await database.stop(recording);
  await database.deploy(present);

  // It compares each server with all histories so far, so also with the writes of the old release.
  await survives(database, `${title}: the present servers read its volumes`, (scene) => scene.recording.moreWrites());
  expect(claims()).toBe(oldClaims);
}

/** The example of MariaDB needs no password for replication, but its asynchronous mode does. */
const withAllPasswords = (target: Target): Target =>
  target.descriptor.name === 'mariadb' ? { ...target, secretKeys: ['password', 'replication-password'] } : target;

export function testOldVolumes(targets: readonly Target[]): void {
  for (const target of targets) {
    describe(target.descriptor.name, () => {
      test.concurrent.each(oldDatabasesOf(target))('$title', (old) =>
        endedAfter(new Fixture(withAllPasswords(target), old.edit), (database) => readOldVolumes(database, old)),
      );
    });
  }
}
