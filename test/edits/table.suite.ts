/** Goal: the cells of docs/reference/edits.md are what happens on real nodes. The tests of an engine share a database. */
import { Size } from 'cdk8s';
import { underArgoCd } from './argo-cd';
import { findExpectation } from './expected';
import { merge, mergeRows, testEdits } from './merges';
import { OPTIONS, PROPERTIES, rowOf } from './rows';
import { MARIADB } from '../engines/mariadb/target';
import { MONGODB } from '../engines/mongodb/target';
import { MYSQL } from '../engines/mysql/target';
import { POSTGRESQL } from '../engines/postgresql/target';
import { TWO_SERVERS, UPGRADABLE, UPGRADE, UPGRADED } from '../engines/postgresql/variants';
import { untilRelease } from '../engines/postgresql/waits';
import { Descriptor } from '../engines/shared/descriptor';
import { VALKEY } from '../engines/valkey/target';
import { combine } from '../fixture/example';
import { Fixture } from '../fixture/fixture';
import { ENCRYPTED } from '../fixture/program';

/** Other suites have these rows, or they need more than this database has. */
const LEFT_OUT =
  /^(replicas|clientServicesByName|databases|mayStartEmpty|upgradeFrom|backups|initialData|zones|failover|serviceAccount|persistentVolumeClaimRetentionPolicy|isFormed|\w+Image)$/;

/** The rows with this answer that need no other properties. Those that all engines share run with PostgreSQL. */
function plainRows(descriptor: Descriptor, answer: string): string[] {
  const names = Object.keys({ ...(descriptor.name === 'postgresql' && PROPERTIES), ...OPTIONS[descriptor.name]![1] });
  return names.filter((name) => {
    const { props, options, along } = rowOf(descriptor, name);
    if (LEFT_OUT.test(name) || props || options || along) return false;
    const [added, changed, removed] = findExpectation(descriptor, name).answers;
    return added === answer && removed === answer && [answer, '-'].includes(changed);
  });
}

describe.each([POSTGRESQL, MYSQL, MARIADB, MONGODB, VALKEY])('$descriptor.name', (target) => {
  let database: Fixture;
  beforeAll(async () => {
    // Only a property that is missing can be added.
    const props = target === POSTGRESQL ? { replicas: 2, clients: undefined, resources: undefined } : {};
    database = new Fixture(target, { props });
    await database.cluster.type(
      'for name in high higher; do kubectl get priorityclass $name || kubectl create priorityclass $name; done',
    );
    await database.start();
  });
  afterAll(() => database?.end());

  for (const answer of ['live', 'rolls']) {
    const names = plainRows(target.descriptor, answer);
    if (names.length > 0) test(`the rows with the answer ${answer}`, () => mergeRows(database, ...names));
  }

  test('certificates are added and removed', async () => {
    const [added, , removed] = findExpectation(target.descriptor, 'tlsSecretName').answers;
    await merge(database, ENCRYPTED, added, 'tlsSecretName added');
    await merge(database, {}, removed, 'tlsSecretName removed');
  });
});

const EARLY = { ...POSTGRESQL, server: 'PostgreSQL 17.10' };

testEdits(
  'under Argo CD, volumes grow and PostgreSQL is upgraded',
  EARLY,
  combine(UPGRADABLE, TWO_SERVERS),
  (database) =>
    underArgoCd(database, async (commit) => {
      const { cluster } = database;
      const grown = { props: { storage: Size.gibibytes(20), initialStorage: Size.gibibytes(10) } };
      // The claims are then accepted, but the disks of these nodes keep their size.
      await cluster.type('kubectl patch $(kubectl get storageclass -o name) -p \'{"allowVolumeExpansion": true}\'');
      await merge(database, grown, 'live', 'initialStorage added', { commit });
      const upgrade = { commit, resetsTimelines: true, check: () => untilRelease(database, '18') };
      await merge(database, combine(grown, UPGRADE), 'rolls', 'upgradeFrom added', upgrade);
      await merge(database, combine(grown, UPGRADED), 'rolls', 'upgradeFrom removed', { commit });
      await merge(database, UPGRADED, 'live', 'initialStorage removed', { commit });
      expect(await cluster.type('kubectl get pvc -o jsonpath={..requests.storage}{..deletionTimestamp}')).toBe(
        '20Gi 20Gi',
      );
    }),
);
