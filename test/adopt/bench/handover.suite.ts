/**
 * Goal: nothing is lost when the old owner lets go. Each takeover goes to its very end, with the upgrade, the uninstall
 * or the prune and a restart of all pods, and then back.
 */
import { mongodbClient } from './mongodb-client';
import * as mongodb from './mongodb-images';
import { mysqlClient } from './mysql-client';
import * as mysql from './mysql-images';
import { argoCd, fluxHelmRelease } from './owners';
import { postgresqlClient } from './postgresql-client';
import { imageOf } from './postgresql-images';
import { redisClient } from './redis-client';
import * as redis from './redis-images';
import { Release } from './release';
import { takeOver } from './take-over';
import { rendering } from '../releases';
import { backups, otherChart, web } from '../releases/surroundings';

const postgresql = {
  imageOf,
  objects: rendering('postgresql-default'),
  client: postgresqlClient(['shop-postgresql'], 'postgres'),
};
const application = [web('library/postgres:17', 'shop-postgresql', 'postgres-password')];
const ownClaim = { ...postgresql, objects: otherChart('shop-data'), application, keepsPods: true };

const RELEASES: readonly Release[] = [
  {
    name: 'subchart-mongodb-with-arbiter',
    imageOf: mongodb.imageOf,
    objects: rendering('mongodb-replicated'),
    application: [web('library/mongo:8.0', 'shop-mongodb', 'mongodb-root-password')],
    client: mongodbClient('shop-mongodb-headless', '&replicaSet=rs0'),
  },
  {
    name: 'subchart-mariadb',
    imageOf: mysql.imageOf,
    objects: rendering('mariadb-default'),
    application: [web('library/mariadb:11.8', 'shop-mariadb', 'mariadb-root-password')],
    client: mysqlClient({ program: 'mariadb', hosts: ['shop-mariadb'] }),
  },
  {
    ...postgresql,
    name: 'subchart-with-backups',
    objects: [...postgresql.objects, ...backups()],
    application,
    atTheEnd:
      'kubectl create job dump --from=cronjob/shop-postgresql-dump; kubectl wait job dump --for=condition=Complete --timeout=5m',
  },
  {
    name: 'subchart-from-input-without-secrets',
    imageOf: redis.imageOf,
    objects: rendering('redis-default'),
    application: [web('library/redis:8', 'shop-redis', 'redis-password')],
    input: 'kubectl get statefulset,deployment,service,configmap,pdb,networkpolicy,serviceaccount -o yaml',
    client: redisClient({ hosts: ['shop-redis-master', 'shop-redis-replicas'], password: 'default-pass' }),
  },
  { ...ownClaim, name: 'subchart-with-its-own-claim' },
  {
    name: 'flux-release-with-a-dump',
    imageOf,
    objects: rendering('postgresql-11'),
    owner: fluxHelmRelease,
    client: postgresqlClient(['shop-postgresql']),
    backLoses: true,
  },
  { ...ownClaim, name: 'argo-cd-subchart', owner: argoCd },
  { ...ownClaim, name: 'flux-subchart', owner: fluxHelmRelease },
  {
    name: 'release-on-a-subpath',
    imageOf,
    objects: rendering('postgresql-existing-claim'),
    client: postgresqlClient(['shop-postgresql']),
  },
  { ...postgresql, name: 'release-of-another-chart', objects: otherChart(), keepsPods: true },
];

test.concurrent.each(RELEASES)('$name', (release) => takeOver(release, false));
