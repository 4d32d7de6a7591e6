import { valkey } from './descriptor';
import { valkeyImage } from './images';
import { AccountsSubject, AccountsTrial, SET, testAccounts, testUnderArgoCd } from '../shared/accounts';

/** Runs a command on the primary, with the variables of `connect`. `awk` fails for any answer but a number. */
const cli = (command: string) => `export REDISCLI_AUTH="$REDIS_PASSWORD"
  host=\${REDIS_HOST:-$(valkey-cli --raw -h "$REDIS_SENTINEL_HOST" -p "$REDIS_SENTINEL_PORT" --user "$REDIS_USERNAME" sentinel get-master-addr-by-name "$REDIS_MASTER_NAME" | head -n 1)}
  valkey-cli --raw -h "$host" --user "$REDIS_USERNAME" ${command} | awk '{ print } !/^[0-9]+$/ { exit 1 } END { if (!NR) exit 1 }'`;

const SUBJECT: AccountsSubject = {
  descriptor: valkey,
  imageOf: valkeyImage,
  client: {
    create: 'true',
    write: cli('rpush "${REDIS_PREFIX}items" 1'),
    count: cli('llen "${REDIS_PREFIX}items"'),
    password: 'REDIS_PASSWORD',
  },
};

function testOwnPassword(trial: AccountsTrial): void {
  test('the password of the servers changes without a failed write, and a restart ends the old one', async () => {
    const { cluster } = trial;
    const old = trial.secret(`${SET}-credentials`).password;
    const ping = async (password: string) =>
      (
        await cluster.exec(`${SET}-2`, 'valkey', ['env', `REDISCLI_AUTH=${password}`, 'valkey-cli', 'ping'])
      ).stdout.trim();
    cluster.kubectl([
      'patch',
      'secret',
      `${SET}-credentials`,
      '--patch',
      JSON.stringify({ stringData: { password: 'new "o\\ne"' } }),
    ]);
    await cluster.until('all have changed it', () =>
      trial.servers.every((pod) =>
        pod.containerNames.every((name) => pod.log(name).includes('The new password is in force.')),
      ),
    );
    expect([await ping(old), await ping('new "o\\ne"'), trial.lines('failed')]).toEqual(['PONG', 'PONG', []]);
    await cluster.delete(`${SET}-2`);
    await cluster.settled(SET);
    expect([await ping(old), await ping('new "o\\ne"')]).toEqual([expect.stringContaining('NOAUTH'), 'PONG']);
  });
}

describe('with Sentinel', () => testAccounts({ ...SUBJECT, more: testOwnPassword }));

describe('standalone', () => testAccounts({ ...SUBJECT, options: { standalone: true }, props: { replicas: 1 } }));

testUnderArgoCd(SUBJECT);
