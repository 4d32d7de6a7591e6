/** Goal: the steps of the guide lead to the application's next write, on real nodes. */
import { bucketAt, createFixture, elsewhere, listClaims } from './nodes';
import { withTestStore } from '../continuous/store';
import { diagnosisOfText } from '../diagnose/live';
import { snippet } from '../docs/manual';
import { changed } from '../docs/page';
import { outcomeOf, runJob } from '../drill/jobs';
import { POSTGRESQL } from '../engines/postgresql/target';
import { endedAfter } from '../engines/shared/drill';
import { Fixture } from '../fixture/fixture';
import { liveObjects } from '../refusals/advice';
import {
  application,
  askAsApi,
  deploy,
  edited,
  expectNextWrite,
  objectsOf,
  withProperty,
} from '../runbooks/production';
import { NO_LOGIN_BEFORE_RESTORE, pattern, RESTORED_ALREADY, TABLES_WITH } from '../messages';

/** For a program that declares the database itself. */
const CONNECTION = edited(application(), /^const shop = .*\n/m, '');
const FROM_SERVER = changed(
  snippet('how-to/move-in-and-out', 'from-dump'),
  snippet('how-to/move-in-and-out', 'from-server'),
);
const STANDALONE = "version: '17', standalone: true }";

const inStore = (program: string): string => withTestStore(edited(program, "name: 'backups'", "name: 'shop-backups'"));

function createSite(): Fixture {
  const site = createFixture(POSTGRESQL, { name: 'orders' });
  site.cluster.enforcesPolicies = true;
  return site;
}

describe('PostgreSQL', () => {
  const rows: number[] = [];
  let live: Fixture;
  let url: string;

  beforeAll(async () => {
    live = createFixture(POSTGRESQL, { name: 'live' });
    const program = edited(snippet('reference/backups', 'dumps'), 'Cron.weekly()', '$&, storage: Size.gibibytes(1)');
    await deploy(live, inStore(program) + application('live'));
    await expectNextWrite(live, rows);
    const { stdout } = await live.cluster.exec(live.cluster.podsNamed('api-')[0].name, 'main', [
      'printenv',
      'DATABASE_URL',
    ]);
    url = stdout.trim().replace('@live-read-write', `$&.${live.cluster.namespace}`);
  });
  afterAll(() => live?.end());

  test('imports a server into three with failover, behind defaultDeny, and moves out again', async () => {
    const deny = "new NetworkPolicy(chart, 'deny', { ingress: { default: 'DENY' }, egress: { default: 'DENY' } });";
    const bucket = `Bucket.s3(${JSON.stringify(bucketAt('imported')._spec)})`;
    const properties = `defaultDeny: true, backups: Backups.toBucket(${bucket}, { verify: { schedule: Cron.weekly(), storage: Size.gibibytes(1) } })`;
    const program = deny + withProperty(FROM_SERVER, properties) + CONNECTION;
    await endedAfter(createSite(), async (site) => {
      const { cluster } = site;
      const createSecret = (text: string) =>
        cluster.type(
          `cd "$(mktemp -d)"; cat > url; kubectl delete secret old-database --ignore-not-found
          ${snippet('how-to/move-in-and-out', 'create-secret').trim()}; rm -r "$PWD"`,
          `${text}\n`,
        );
      await createSecret(url.replace(/:\w+@/, ':wrong@'));
      site.apply(objectsOf(site, program));
      expect(await outcomeOf(site, 'orders-restore')).toMatch(/^failed.*import-failed.*password authentication/s);
      expect(cluster.kubectl(['get', 'secrets', '--output=name'])).not.toContain('login');
      const diagnosis = JSON.stringify(diagnosisOfText(await liveObjects(cluster)).workloads);
      expect(diagnosis).toContain('(import-failed)');
      expect(diagnosis).toContain('password authentication');
      expect(diagnosis).toContain(`${NO_LOGIN_BEFORE_RESTORE} orders`);

      await createSecret(url);
      await cluster.type(snippet('how-to/move-in-and-out', 'try-again'));
      await deploy(site, program);
      await expectNextWrite(site, [...rows]);
      expect(await cluster.type(snippet('how-to/move-in-and-out', 'follow'))).toMatch(/Imported postgres\S+\n/);
      expect(await askAsApi(site, "SELECT tableowner FROM pg_tables WHERE tablename = 'items'")).toBe('shop');
      expect(await runJob(site, 'backup')).toMatch(/^succeeded/);
      expect(await runJob(site, 'verify')).toMatch(pattern`^succeeded.*1 ${TABLES_WITH} 2 rows`);

      await cluster.type(
        `kubectl delete secret old-database; ${snippet('how-to/move-in-and-out', 'try-again').trim()} --cascade=foreground`,
      );
      site.apply(objectsOf(site, program));
      expect(await outcomeOf(site, 'orders-restore')).toMatch(pattern`^succeeded.*${RESTORED_ALREADY}`);

      const load = `kubectl exec -i orders-0 -c postgresql -- pg_restore --no-owner --no-acl -f - < shop.dump`;
      const moveOut = `cd "$(mktemp -d)"; ${snippet('how-to/move-in-and-out', 'move-out').trim()}; ${load}; rm -r "$PWD"`;
      expect(await cluster.type(moveOut)).toContain(`\n${rows[0]}\n`);
    });
  });

  test('imports a dump from the bucket into a standalone server', async () => {
    const dump = `cd /tmp; ${snippet('how-to/move-in-and-out', 'dump').trim()}; base64 shop.dump`;
    const encoded = await live.ask(0, `export OLD_URL='${url}'; ${dump}`);
    const login = '--s3-provider=Other --s3-access-key-id=key --s3-secret-access-key=secret --no-check-certificate';
    const upload = `rclone rcat --config= ${login} --s3-endpoint=https://127.0.0.1:9000 :s3:shop-backups/shop.dump`;
    await elsewhere.type(`kubectl exec -i deployment/store -- sh -c 'base64 -d | ${upload}'`, encoded);
    const program = edited(inStore(snippet('how-to/move-in-and-out', 'from-dump')), "version: '17' }", STANDALONE);
    await endedAfter(createSite(), async (site) => {
      await deploy(site, edited(program, 'replicas: 3', 'replicas: 1') + CONNECTION);
      await expectNextWrite(site, [...rows]);
    });
  });

  test('comes back under another name from nothing but the encrypted dumps', async () => {
    expect(await runJob(live, 'backup')).toMatch(/^succeeded.*Uploaded live-\w+\.sql\.gz\.enc/s);
    expect(listClaims(live)).toBe('data-live-0 Bound,');
    expect(await runJob(live, 'verify')).toMatch(pattern`^succeeded.*Verified live-.*1 ${TABLES_WITH} 1 rows`);
    await live.cluster.type('kubectl delete statefulset live; kubectl delete pvc --all --wait=false');
    const program = edited(inStore(snippet('how-to/move-in-and-out', 'staging')), "version: '17' }", STANDALONE);
    await endedAfter(createSite(), async (site) => {
      await deploy(site, withProperty(program, 'defaultDeny: true') + application());
      await expectNextWrite(site, [...rows]);
      expect(listClaims(site)).toBe('data-orders-0 Bound,');
    });
  });
});
