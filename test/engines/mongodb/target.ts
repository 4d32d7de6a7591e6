import { mongodb } from './descriptor';
import { mongodbImage } from './images';
import { Target } from '../../fixture/fixture';
import { PODS } from '../../fixture/target';
import { snippet } from '../../docs/manual';

const FINISH = snippet('reference/engines/mongodb', 'db.adminCommand({ setFeature', { "'": '"' });

export const MONGODB: Target = {
  descriptor: mongodb,
  server: 'MongoDB 8.0.23',
  earlierVersions: ['7.0'],
  imageOf: mongodbImage,
  memory: 1024,
  secretKeys: ['password', 'keyfile'],
  linearizable: 'all',
  // Those releases lack allocator.sh, which Linux 6.19 and later need.
  earlierReleasesNeed: { name: 'GLIBC_TUNABLES', value: 'glibc.pthread.rseq=1' },
  setProbeFailing: async ({ cluster }, pod, isFailing) => cluster.pod(pod).setFrozen(isFailing, 'mongod'),
  afterUpgrade: (database) => {
    const encryption = '--tls --tlsCAFile /certificates/ca.crt';
    return database.ask(
      PODS[0],
      `mongosh --quiet "mongodb://$HOST/?replicaSet=$DATABASE" ${encryption} -u root -p "$PASSWORD" --eval '${FINISH}'`,
    );
  },
};
