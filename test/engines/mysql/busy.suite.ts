import { Size } from 'cdk8s';
import { clientOf, testAsynchronous } from './busy';
import { MYSQL } from './target';
import { Disaster } from '../../disasters/disaster';
import { fallsBehind, serverLog, small, withoutRestarts } from '../../disasters/limits';
import { testBusy } from '../../disasters/suite';
import { backUp } from '../shared/steps';

const LARGE_TRANSACTIONS: Disaster = {
  name: 'no member runs out of memory during transactions of 20 MB and a backup',
  cause: ({ database }) =>
    withoutRestarts(database, async () => {
      const statements = `CREATE TABLE import (id serial PRIMARY KEY, body text);
        INSERT INTO import (body) VALUES (REPEAT('x', 4000));
        ${'INSERT INTO import (body) SELECT body FROM import LIMIT 5000;'.repeat(32)}`;
      expect(await database.asApplication(`${clientOf(MYSQL)} -e "${statements}"`, 400)).toMatchObject({ status: 0 });
      await backUp(database);
    }),
};

const TWO_CLONES: Disaster = {
  name: 'two new servers join at once, after the binary logs were purged',
  cause: async ({ database }) => {
    await database.client.import(150);
    await database.ask(0, `[ -n "$(mysql -NBe 'SELECT @@gtid_purged')" ]`);
    database.keep({ props: { replicas: 3 } });
    await database.deploy();
    expect(await database.cluster.type('kubectl get pods --output=json')).not.toContain('OOMKilled');
    for (const pod of database.pods) expect(serverLog(database, pod)).not.toContain('Refused');
  },
};

testBusy(MYSQL, 'one server', small({ props: { replicas: 1 } }), [TWO_CLONES]);
testBusy(MYSQL, 'a group', small({ props: { storage: Size.gibibytes(2) } }), [
  fallsBehind(260, /[Cc]lon(e|ing)/),
  LARGE_TRANSACTIONS,
]);
testAsynchronous(MYSQL);
