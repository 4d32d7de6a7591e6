/** Goal: WordPress and Liquibase work with their recipes alone. Each test builds on those before it. */
import { changelog, PASSWORD, USER } from './images';
import { BROKEN, outcomeOfSeeds, SEEDS, TEXT } from './seeds';
import { Site } from './site';
import { Engine, StatefulDatabase } from '../../src';
import { snippet } from '../docs/manual';
import { authority } from '../engines/shared/authority';
import { FILE_CHANGED, FILE_RAN_BEFORE, pattern } from '../messages';

const RECIPES = [
  snippet('how-to/run-an-application', 'mysql'),
  snippet('how-to/run-an-application', 'wordpress'),
  snippet('how-to/run-an-application', 'liquibase'),
];
const MARIADB = { engine: Engine.mariadb({ version: '11.8', asynchronous: true }), replicas: 1 };
const CA_FILE = '/etc/db-authority/ca.crt';

/** A command that lets Liquibase connect with one part of its URL replaced. */
const historyWith = (part: string, replacement: string): string =>
  `liquibase --log-level=severe history "--url=$(echo "$LIQUIBASE_COMMAND_URL" | sed 's|${part}|${replacement}|')"`;

/** A call of WordPress's XML-RPC interface. */
function call(method: string, fields: { readonly [name: string]: string }): string {
  const members = Object.entries(fields).map(
    ([name, value]) => `<member><name>${name}</name><value>${value}</value></member>`,
  );
  const params = ['1', USER, PASSWORD, `<struct>${members.join('')}</struct>`].map(
    (each) => `<param><value>${each}</value></param>`,
  );
  return `<methodCall><methodName>${method}</methodName><params>${params.join('')}</params></methodCall>`;
}

describe.each([
  { server: 'mysql', props: {} },
  { server: 'mariadb', props: MARIADB },
])('$server', ({ server, props }) => {
  const isGroup = server === 'mysql';
  const written: string[] = [];
  let site: Site;
  let files = SEEDS;

  async function sql(statement: string, pod = 'db-0'): Promise<string> {
    const client = isGroup ? [server] : ['env', 'MYSQL_HOME=/tmp/local', server];
    const { stdout, stderr } = await site.cluster.exec(pod, server, [
      ...client,
      '--default-character-set=utf8mb4',
      '-NBe',
      statement,
    ]);
    return `${stdout}${stderr}`.trim();
  }

  async function findPrimary(pod?: string): Promise<string> {
    if (!isGroup) return 'db-0';
    const host = await sql(
      "SELECT member_host FROM performance_schema.replication_group_members WHERE member_role = 'PRIMARY'",
      pod,
    );
    return host.split('.')[0];
  }

  const wordpress = (body: string): Promise<string> => site.request('wordpress', '/xmlrpc.php', '--data-binary', body);

  /** Each application stores the word, and has all words so far. */
  async function expectWrites(word: string, pod?: string): Promise<void> {
    const post = call('wp.newPost', { post_title: word });
    await site.cluster.until('WordPress takes a post', async () => /<string>\d+</.test(await wordpress(post)));
    const change = changelog(word, `INSERT INTO notes VALUES ('${word}')`);
    const update = await site.shell('api', 'echo "$1" > next.sql; liquibase update --changelog-file=next.sql', change);
    expect(update.stdout).toContain("'update' was executed successfully");
    written.push(word);
    const posts = await wordpress(call('wp.getPosts', { number: '99' }));
    for (const each of written) expect(posts).toContain(`<string>${each}</string>`);
    expect(await sql('SELECT title FROM shop.notes ORDER BY 1', await findPrimary(pod))).toBe(
      [...written].sort().join('\n'),
    );
  }

  beforeAll(() => {
    const more = (servers: StatefulDatabase) => void servers.addDatabase('seeded').addSqlMigration({ files });
    site = new Site(RECIPES, { props, password: {}, more });
  });
  afterAll(() => site.cluster.end());

  test('they install themselves, and write', async () => {
    site.apply();
    await site.cluster.settled('db');
    const form = `weblog_title=Blog&user_name=${USER}&admin_password=${PASSWORD}&admin_password2=${PASSWORD}&admin_email=editor@example.com&blog_public=0`;
    expect(await site.request('wordpress', '/wp-admin/install.php?step=2', '--data', form)).toContain('Success!');
    await expectWrites('installed');
    expect(await outcomeOfSeeds(site, site.apply())).toBe('0: Running 2-table.sql.\nRunning 10-rows.sql.\n');
  });

  test('they write after TLS is turned on', async () => {
    site.turnTlsOn();
    // As `plan` says: members with and without a certificate refuse each other.
    if (isGroup) await site.cluster.type('kubectl delete pod db-0 db-1 db-2 --ignore-not-found');
    await site.cluster.settled('db');
    await expectWrites('encrypted');
  });

  test('they verify the servers', async () => {
    const other = authority('DNS:other')['ca.crt'];
    const load = 'php -d display_errors=1 -r \'define("WP_DEBUG", true); require "/usr/share/wordpress/wp-load.php";\'';
    const php = await site.shell('wordpress', `echo "$1" > other.crt; SSL_CERT_FILE=other.crt ${load}`, other);
    expect(php.stdout).toContain('certificate verify failed');

    if (isGroup) {
      const script = `echo "$1" > other.crt; rm -f ca.jks
        keytool -importcert -noprompt -storetype JKS -keystore ca.jks -storepass unused -file "$2"
        ${historyWith('sslMode=REQUIRED', 'sslMode=VERIFY_IDENTITY\\&trustCertificateKeyStoreUrl=file%3A/tmp/ca.jks')}`;
      expect((await site.shell('api', script, other, CA_FILE)).stdout).toContain('executed successfully');
      expect((await site.shell('api', script, other, 'other.crt')).stdout).toMatch(/CertPath|PKIX|signature/i);
    } else {
      // This driver takes another CA if the server proves that it knows the password. It checks the name only under ours.
      const { stdout } = await site.shell('api', historyWith('db-read-write', site.cluster.pod('db-0').address));
      expect(stdout).toMatch(/hostname verification failed|This verification can be disabled/);
    }
  });

  test('an SQL file that fails leaves nothing, and a changed one does not run', async () => {
    files = isGroup ? { ...SEEDS, ...BROKEN } : { ...SEEDS, '10-rows.sql': 'DELETE FROM words' };
    const objects = site.apply();
    files = SEEDS;
    const reason = isGroup ? "at line 2: Table 'seeded.absent' doesn't exist" : `10-rows.sql ${FILE_CHANGED}`;
    expect(await outcomeOfSeeds(site, objects)).toMatch(pattern`^1: 2-table.sql ${FILE_RAN_BEFORE}.*${reason}`);
    expect(await sql('SELECT word FROM seeded.words')).toBe(TEXT);
  });

  test('they write after a rotation', async () => {
    site.rotate();
    await site.cluster.settled('db');
    await expectWrites('rotated');
  });

  if (!isGroup) return;

  test('without the setting of the recipe, a table without a key gives the error of the page', async () => {
    const statements =
      'SET sql_generate_invisible_primary_key = OFF; USE shop; CREATE TABLE keyless (n int); INSERT INTO keyless VALUES (1)';
    expect(await sql(statements, await findPrimary())).toMatch(
      /3098.*does not comply with the requirements by an external plugin/,
    );
  });

  test('they write after a failover', async () => {
    const primary = await findPrimary();
    await site.cluster.powerOff(primary);
    await expectWrites('promoted', primary === 'db-0' ? 'db-1' : 'db-0');
  });
});
