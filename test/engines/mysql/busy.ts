/** Steps of `busy.suite.ts` for MySQL and MariaDB. */
import { Disaster } from '../../disasters/disaster';
import { backsUpWithoutConnections, fallsBehind, REPORTS_FULL_VOLUME, small } from '../../disasters/limits';
import { testBusy } from '../../disasters/suite';
import { Target } from '../../fixture/fixture';
import { BINARY_LOG_PURGED, pattern } from '../../messages';

export const clientOf = ({ descriptor }: Target): string =>
  `MYSQL_PWD=$MYSQL_PASSWORD ${descriptor.name} -h $MYSQL_HOST -u $MYSQL_USER $MYSQL_DATABASE`;

const BOUNDED_LOGS: Disaster = {
  name: 'the binary logs stay within a fifth of the storage',
  cause: async ({ database }) => {
    await database.client.import(150);
    // The log that is being written comes on top.
    for (const pod of database.pods)
      await database.ask(pod, `du -cm "$DATA"/mysql-bin.* | awk 'END { exit $1 > 231 }'`);
  },
};

export function testAsynchronous(target: Target): void {
  const options = { asynchronous: true, configuration: { max_connections: '50' } };
  const form: Target = { ...target, serverPort: undefined, linearizable: undefined, hasStandbys: true };
  testBusy(form, 'asynchronous', small({ options, props: { replicas: 2 } }), [
    fallsBehind(150, pattern`${BINARY_LOG_PURGED}`),
    BOUNDED_LOGS,
    backsUpWithoutConnections(50, `${clientOf(target)} -e 'DO SLEEP(900)'`, 'max_user_connections'),
    REPORTS_FULL_VOLUME,
  ]);
}
