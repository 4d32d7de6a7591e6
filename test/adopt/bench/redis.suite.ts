import { redisClient as client } from './redis-client';
import { imageOf } from './redis-images';
import { testTakeOvers } from './take-over';
import { authority } from '../../engines/shared/authority';
import { OTHER_USERS } from '../../messages';

const password = 'default-pass';
const primary = `$(REDISCLI_AUTH=${password} timeout 3 redis-cli --raw -h shop-redis -p 26379 sentinel get-master-addr-by-name mymaster | head -n 1)`;

testTakeOvers(
  {
    name: 'redis-default',
    imageOf,
    client: client({ hosts: ['shop-redis-master', 'shop-redis-replicas'], password }),
    // The second takeover has found the replica's files of the first.
    afterwards: async (database) => {
      const setAside = await database.type('kubectl exec shop-redis-master-1 -- ls -R /data/set-aside');
      expect(setAside).toContain('appendonly.aof.manifest');
    },
  },
  { name: 'redis-sentinel', imageOf, client: client({ hosts: [primary, 'shop-redis'], password }) },
  {
    name: 'redis-tls-metrics',
    imageOf,
    secrets: () => ({ 'shop-certificate': authority('DNS:shop-redis-master') }),
    client: client({ hosts: ['shop-redis-master'], password, certificates: 'shop-certificate' }),
  },
  {
    name: 'valkey-snapshots',
    imageOf,
    client: client({ hosts: ['shop-valkey-primary'] }),
    givesUp: true,
    obstacles: [
      {
        cause: 'redis-cli -h shop-valkey-primary acl setuser other',
        message: OTHER_USERS,
        remedy: 'redis-cli -h shop-valkey-primary acl deluser other',
      },
    ],
  },
);
