/** Goal: `diagnose` and an alert show a logical slot without a reader, before and after it is lost. */
import { Size } from 'cdk8s';
import { ask } from './sql';
import { POSTGRESQL } from './target';
import { diagnosisOf } from '../../disasters/limits';
import { Edit } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { pause } from '../../nodes/processes';
import { followDiagnosis } from '../../refusals/advice';
import { expectFiring } from '../shared/promtool';
import { withDatabase } from '../shared/steps';

const ALERT = 'DatabaseSlotBehind';
const SCRAPE = String.raw`bash -c 'exec 3<> /dev/tcp/127.0.0.1/9187; printf "GET /metrics HTTP/1.0\r\n\r\n" >&3; cat <&3'`;

/** Evaluates the alert with the present samples of the real exporter. */
async function expectAlerts(database: Fixture, firing: string[]): Promise<void> {
  const samples = (await database.ask(0, SCRAPE)).matchAll(/^(pg_\w*slot\w*)(?:\{(.*)\})? (-?\d\S*)$/gm);
  const target = `namespace="${database.cluster.namespace}",pod="${database.pods[0]}"`;
  const series = [...samples].map(([, name, labels = '', value]) => [`${name}{${target},${labels}}`, Number(value)]);
  const [{ rules }] = database.objects.find(({ kind }) => kind === 'PrometheusRule').spec.groups;
  const groups = [{ name: 'slots', rules: rules.filter(({ alert }: any) => alert === ALERT) }];
  expectFiring({ groups }, Object.fromEntries(series), firing, 20);
}

test.concurrent.each<[string, Edit['options']]>([
  ['with failover', {}],
  ['standalone', { standalone: true }],
])('%s', (_, mode) => {
  const edit: Edit = {
    props: { replicas: 1, metrics: true, storage: Size.gibibytes(1) },
    options: { ...mode, parameters: { wal_level: 'logical', max_slot_wal_keep_size: '128MB' } },
    declare: (servers) => {
      servers.addAlerts();
      return servers.addDatabase('shop');
    },
  };
  return withDatabase(POSTGRESQL, edit, async (database) => {
    const { cluster, pods } = database;
    const sql = (statement: string) => ask(cluster, pods[0], statement, 'shop');
    await sql("SELECT pg_create_logical_replication_slot('reader', 'pgoutput')");
    await expectAlerts(database, []);
    for (const id of ['slot-behind', 'slot-lost']) {
      await sql("SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal() FROM generate_series(1, 6)");
      await sql('CHECKPOINT');
      await cluster.until(`diagnose says ${id}`, async () => {
        await pause(5);
        return (await diagnosisOf(database)).includes(id);
      });
      await expectAlerts(database, [ALERT]);
      expect(cluster.areReady(...pods)).toBe(true);
    }
    await followDiagnosis(cluster, /pg_drop_replication_slot/);
    await database.ask(0, 'test ! -e /dev/shm/slot.refusal');
    await expectAlerts(database, []);
  });
});
