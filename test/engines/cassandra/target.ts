import { Size } from 'cdk8s';
import { cassandraImage } from './images';
import { PODS } from '../../disasters/database';
import { Target } from '../../disasters/target';
import { snippet } from '../../docs/manual';

export const CASSANDRA: Target = {
  name: 'cassandra',
  server: 'Cassandra 5.0.8',
  versions: ['4.1', '5.0'],
  engine: ({ Engine, version }) => Engine.cassandra({ version }),
  props: { resources: { memory: { limit: Size.mebibytes(1366) } } },
  imageOf: cassandraImage,
  service: 'client',
  port: 9042,
  user: 'cassandra',
  secretKeys: ['password'],
  linearizable: 'all',
  afterUpgrade: async (database) => {
    for (const pod of PODS) await database.ask(pod, snippet('reference/engines/cassandra', 'nodetool upgradesstables'));
  },
  afterFullVolumes: async (database) => {
    await database.settled();
    for (const pod of PODS)
      await database.ask(
        pod,
        `nodetool repair --full && ${snippet('how-to/recover-a-database', 'nodetool clearsnapshot')}`,
      );
  },
  afterLostVolume: async (database, pod) => {
    const others = PODS.filter((each) => each !== pod);
    await database.cluster.until('the others are ready', () => database.cluster.areReady(...others));
    await database.ask(others[0], 'nodetool removenode "$(nodetool status | grep ^DN | grep -oE "[0-9a-f-]{36}")"');
    await database.settled();
    await database.ask(pod, 'nodetool repair --full');
  },
};
