/** Goal: running servers reload their parameters, and a wrong one stops none of them. */
import { ask } from './sql';
import { POSTGRESQL } from './target';
import { isReloadable } from '../../../src/constructs/engines/postgresql/server/reload';
import { diagnosisOfText } from '../../diagnose/live';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { pause } from '../../nodes/processes';
import { followDiagnosis, liveObjects } from '../../refusals/advice';

const PREFIX = String.raw`it's \ "$user" # %m`;
const SHOWN = ['work_mem', 'wal_sender_timeout', 'log_line_prefix'];
const SHOW = `SELECT ${SHOWN.map((name) => `current_setting('${name}')`).join(', ')}`;

describe.each<[string, FixtureProps, string]>([
  ['with failover', { props: { replicas: 2 } }, '15s'],
  ['standalone', { props: { replicas: 1 }, options: { standalone: true } }, '1min'],
])('%s', (_, props, defaultTimeout) => {
  let database: Fixture;
  const edit = (parameters: object) => ({ options: { parameters: { log_line_prefix: PREFIX, ...parameters } } });
  const askAll = (sql: string) => Promise.all(database.pods.map((pod) => ask(database.cluster, pod, sql)));
  const starts = async () => [database.runs, await askAll('SELECT pg_postmaster_start_time()')];
  const diagnosis = async () => JSON.stringify(diagnosisOfText(await liveObjects(database.cluster)));

  const poll = (what: string, holds: () => Promise<boolean>) =>
    database.cluster.until(what, () => pause(3).then(holds));
  const untilAllHave = (values: string) =>
    poll(`all servers have ${values}`, async () => (await askAll(SHOW)).every((row) => row === `${values}|${PREFIX}`));

  async function replaceLastPod(): Promise<void> {
    await database.cluster.type(`kubectl delete pod ${database.pods.at(-1)}`);
    await database.settled();
  }

  beforeAll(async () => {
    database = new Fixture(POSTGRESQL, props);
    await database.start(edit({ work_mem: '5MB' }));
  });
  afterAll(() => database.end());

  test('no parameter that the server reads only at its start counts as reloadable', async () => {
    const [names] = await askAll("SELECT name FROM pg_settings WHERE context = 'postmaster'");
    const [version] = await askAll('SHOW server_version');
    expect(names).toContain('shared_buffers');
    expect(names.split('\n').filter((name) => isReloadable(name, parseInt(version)))).toEqual([]);
  });

  test('parameters are changed, added and removed without a restart', async () => {
    expect(new Set(await askAll('SHOW work_mem'))).toEqual(new Set(['5MB']));
    const before = await starts();
    database.apply(edit({ work_mem: '16MB', wal_sender_timeout: '44s' }));
    await untilAllHave('16MB|44s');
    database.apply(edit({}));
    await untilAllHave(`4MB|${defaultTimeout}`);
    expect(await starts()).toEqual(before);
  });

  test('a pod that is replaced during a change starts with it, and without the wrong parameters', async () => {
    database.apply(edit({ work_mem: '7MB', work_men: '1MB', max_wal_size: '2MB', timezone: 'Mars/Olympus' }));
    await replaceLastPod();
    await untilAllHave(`7MB|${defaultTimeout}`);
    await poll('diagnose names them', async () => /work_men.*max_wal_size.*Mars\/Olympus/.test(await diagnosis()));
  });

  test('a wrong value leaves the former one, until it is corrected', async () => {
    const before = await starts();
    database.apply(edit({ work_mem: '16Mi', wal_sender_timeout: '45s' }));
    await untilAllHave('7MB|45s');
    await poll('diagnose names it', async () => (await diagnosis()).includes('16Mi'));
    expect(database.cluster.areReady(...database.pods)).toBe(true);
    database.apply(edit({ work_mem: '16MB' }));
    await untilAllHave(`16MB|${defaultTimeout}`);
    // The event of a standalone server counts for some more minutes.
    if (!props.options) await poll('diagnose is content', async () => !(await diagnosis()).includes('16Mi'));
    expect(await starts()).toEqual(before);
  });

  test('diagnose shows that ALTER SYSTEM overrides a parameter, and its command ends that', async () => {
    database.apply(edit({ work_mem: '16MB' }));
    await ask(database.cluster, database.pods[0], "ALTER SYSTEM SET work_mem = '9MB'");
    await poll('it is in effect', async () => (await askAll('SHOW work_mem'))[0] === '9MB');
    await followDiagnosis(database.cluster, /RESET work_mem/);
    await untilAllHave(`16MB|${defaultTimeout}`);
  });

  test('a spelling that only PostgreSQL knows takes effect, or is reported', async () => {
    database.apply(edit({ log_min_error_statement: 'debug', jit: 'off' }));
    await poll('the other applies', async () => (await askAll('SHOW jit')).every((value) => value === 'off'));
    if (props.options) expect(await askAll('SHOW log_min_error_statement')).toEqual(['debug2']);
    else await poll('diagnose names it', async () => (await diagnosis()).includes('log_min_error_statement'));
  });
});
