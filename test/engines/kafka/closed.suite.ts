/** Goal: a new Kafka lets no stranger in, and one that has run without passwords is never closed by accident. */
import { Size } from 'cdk8s';
import { KAFKA } from './target';
import { STRANGER } from '../../disasters/intruders';
import { releasedLibrary } from '../../disasters/released-library';
import { answerOfPlan, followPlan } from '../../edits/steps';
import { Edit } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { pause } from '../../nodes/processes';
import { commandsOfRefusal } from '../../refusals/advice';
import { withDatabase } from '../shared/steps';

/** With less, a tool in the pod has the server killed. */
const resources = { memory: { limit: Size.mebibytes(1024) } };

test('with its own certificate, it serves its application, and no stranger', () =>
  withDatabase(KAFKA, { props: { tlsSecretName: undefined } }, (database) => {
    database.cluster.enforcesPolicies = true;
    return survives(database, STRANGER.name, (scene) => STRANGER.cause({ ...scene, wait: (least) => pause(least) }));
  }));

test('a server finds its administrator in the data, if its volume has no note of it', () =>
  withDatabase(KAFKA, { props: { replicas: 1, resources } }, async (database) => {
    // Release 1.7.0 has left no such note.
    await database.ask(0, 'rm /var/lib/kafka/data/has-administrator');
    await database.restart();
    await database.ask(0, 'cat /var/lib/kafka/data/has-administrator');
  }));

const tool = (name: string, words: string): string =>
  `KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-${name}.sh --bootstrap-server "$POD_HOST:9092" ${words}`;
const AS_ADMINISTRATOR = '--command-config /tmp/admin.properties';

test.each([3, 1])(
  '%d open servers of 1.7.0 stop an unplanned rollout, stay open, and are closed by plan',
  async (replicas) => {
    const props = { replicas, resources, credentials: undefined, tlsSecretName: undefined };
    const database = new Fixture(KAFKA, { props, options: { databases: [] } });
    const { cluster } = database;
    const open: Edit = { options: { authentication: false } };
    const topics = (login: string) => database.run(0, tool('topics', `--list ${login}`), 90);
    try {
      await database.start({ library: releasedLibrary('1.7.0') });
      await database.ask(0, tool('topics', '--create --topic orders'));
      expect(answerOfPlan(database, database.synthesize())).toContain('accounts');

      const others = database.runs.slice(0, -1);
      database.apply();
      await commandsOfRefusal(cluster, 'kafka-without-administrator');
      if (replicas > 1) expect([(await topics('')).stdout, database.runs.slice(0, -1)]).toEqual(['orders\n', others]);
      await database.deploy(open);

      await followPlan(database, database.synthesize());
      await database.settled();
      expect((await topics(AS_ADMINISTRATOR)).stdout).toContain('orders\n');
      const anonymous =
        "grep -v sasl /tmp/admin.properties | sed 's/SASL_//' > /tmp/anonymous; echo default.api.timeout.ms=15000 >> /tmp/anonymous; echo request.timeout.ms=5000 >> /tmp/anonymous";
      await database.ask(0, anonymous);
      expect(await topics('--command-config /tmp/anonymous')).toMatchObject({
        status: 1,
        stdout: expect.not.stringContaining('orders'),
      });
    } finally {
      await database.end();
    }
  },
);
