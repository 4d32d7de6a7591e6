import { VALKEY } from './target';
import { readSecret } from '../../fixture/secrets';
import { PODS } from '../../fixture/target';
import { Application, changeCredentials, testAccounts, testUnderArgoCd, undisturbed } from '../shared/accounts';
import { PASSWORD_IN_FORCE } from '../../messages';

/** Runs a command on the primary, with the variables of `connect`. `awk` fails for any answer but a number. */
const cli = (command: string) => `export REDISCLI_AUTH="$REDIS_PASSWORD"
  valkey-cli --raw -h "$REDIS_HOST" --user "$REDIS_USERNAME" ${command} | awk '{ print } !/^[0-9]+$/ { exit 1 } END { if (!NR) exit 1 }'`;

const APPLICATION: Application = {
  create: 'true',
  write: cli('rpush "${REDIS_PREFIX}items" 1'),
  count: cli('llen "${REDIS_PREFIX}items"'),
  password: 'REDIS_PASSWORD',
  // The tests add a second database.
  options: { wholeServer: false },
};

describe('with kubectl', () =>
  testAccounts(VALKEY, APPLICATION, {
    'the password of the servers changes without a failed write, and a restart ends the old one': async (database) => {
      const { cluster } = database;
      const old = readSecret(cluster, 'shop-credentials').password;
      const changed = 'new "o\\ne"';
      const ping = async (password: string) =>
        (await database.run(2, `REDISCLI_AUTH='${password}' valkey-cli ping`)).stdout.trim();
      const hasChanged = (pod: string) =>
        ['valkey', 'sentinel'].every((name) => cluster.pod(pod).log(name).includes(PASSWORD_IN_FORCE));
      await undisturbed(database, async () => {
        changeCredentials(database, { password: changed });
        await cluster.until('all have changed it', () => PODS.every(hasChanged));
        expect([await ping(old), await ping(changed)]).toEqual(['PONG', 'PONG']);
      });
      await cluster.delete('shop-2');
      await database.settled();
      expect([await ping(old), await ping(changed)]).toEqual([expect.stringContaining('NOAUTH'), 'PONG']);
    },
  }));

testUnderArgoCd(VALKEY, APPLICATION);
