/** Goal: `diagnose` names the cause of incidents on real nodes. With REWRITE=1, it keeps the objects for `npm test`. */
import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { Size, Testing } from 'cdk8s';
import { postgresqlImage } from './postgresql/images';
import { ask, deploy, withCluster } from './shared/drill';
import { backedUp, synthesized, fromFile } from './shared/synthesized';
import { Credentials, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { answerTo, Incident, incidentFile, INCIDENTS, WRONG } from '../diagnose/incidents';
import { Cluster } from '../nodes/cluster';
import { pause } from '../nodes/processes';
import { applyWithJobs, followDiagnosis, liveObjects } from '../refusals/advice';

const PROPS = { engine: Engine.postgresql({ version: '17' }), replicas: 1, credentials: Credentials.generated() };
const database = (props: Partial<StatefulDatabaseProps> = {}) => synthesized({ name: 'db', ...PROPS, ...props });
const onNodes = (check: (cluster: Cluster) => Promise<void>) => () => withCluster({ imageOf: postgresqlImage }, check);

/** Long fields, and those that describe this machine. */
const LEFT_OUT = /^(command|images|imageID|hostPath|local|csi|.*last-applied-configuration)$/;

async function awaitAnswer(cluster: Cluster, incident: Incident): Promise<void> {
  let objects: any[] = [];
  const isAnswered = async () => {
    await pause(2);
    const { items } = JSON.parse(await liveObjects(cluster), (key, value) => (LEFT_OUT.test(key) ? undefined : value));
    objects = items.filter(({ spec }: any) => (spec?.claimRef?.namespace ?? cluster.namespace) === cluster.namespace);
    expect(answerTo(objects)).not.toMatch(WRONG);
    return INCIDENTS[incident].test(answerTo(objects));
  };
  await cluster.until(incident, isAnswered).catch((error) => {
    throw new Error(`${answerTo(objects)}\n${error.message}`);
  });
  if (process.env.REWRITE) writeFileSync(incidentFile(incident), gzipSync(JSON.stringify(objects)));
}

const sql = (query: string) => `psql -XAt -h /var/run/postgresql -U postgres -c '${query}'`;

test(
  'a wrong setting',
  onNodes(async (cluster) => {
    cluster.apply(database({ engine: Engine.postgresql({ version: '17', parameters: { shared_buffers: '256Mi' } }) }));
    await awaitAnswer(cluster, 'wrong-setting');
  }),
);

test(
  'a quota refuses the pod for accounts',
  onNodes(async (cluster) => {
    await cluster.type('kubectl create quota team --hard=limits.cpu=20');
    await cluster.type('kubectl wait quota/team --for=jsonpath={.status.used}');
    cluster.apply(database({ resources: { cpu: { limit: kplus.Cpu.units(1) } } }));
    await awaitAnswer(cluster, 'quota');
  }),
);

test(
  'the primary is drained',
  onNodes(async (cluster) => {
    const replicas = cluster.kubectl(['get', 'nodes', '--output=name']).trim().split('\n').length;
    await deploy(cluster, database({ replicas }));
    await cluster.type(`kubectl cordon ${cluster.pod('db-0').spec.nodeName} && kubectl delete pod db-0`);
    await awaitAnswer(cluster, 'drained-primary');
    await followDiagnosis(cluster, /uncordon/);
    await cluster.settled('db');
  }),
);

test(
  'the primary loses its volume, and the second time opens without the data',
  onNodes(async (cluster) => {
    const loseVolume = async () => {
      await ask(cluster, 'db-1', sql('TABLE orders'));
      await cluster.delete('db-0');
      cluster.loseClaim('data-db-0');
    };
    await deploy(cluster, database({ replicas: 2 }));
    await ask(cluster, 'db-0', sql('CREATE TABLE orders AS SELECT 42'));
    await loseVolume();
    await awaitAnswer(cluster, 'lost-primary');
    await followDiagnosis(cluster, /take-over/);
    expect(await ask(cluster, 'db-0', sql('TABLE orders'))).toBe('42');
    await loseVolume();
    await followDiagnosis(cluster, / rm /);
    await awaitAnswer(cluster, 'diverged-standby');
  }),
);

test(
  'the claim of the backups is full, and then that of the server',
  onNodes(async (cluster) => {
    cluster.provision('backups', 32);
    await deploy(cluster, database({ ...backedUp(), storage: Size.mebibytes(200) }));
    await ask(cluster, 'db-0', sql('CREATE TABLE orders AS SELECT gen_random_uuid() FROM generate_series(1, 50000)'));
    cluster.fillClaim('backups', 0);
    await cluster.type('kubectl create job --from=cronjob/db-backup now');
    await awaitAnswer(cluster, 'full-backup-claim');
    await cluster.type('kubectl delete job now');
    cluster.fillClaim('data-db-0', 0);
    await cluster.type('kubectl delete pod db-0');
    await awaitAnswer(cluster, 'full-volume');
  }),
);

test(
  'an application waits for a restore',
  onNodes(async (cluster) => {
    const chart = Testing.chart();
    // The claim does not exist, so the restore lasts.
    const initialData = fromFile('db-20260102T030000Z.sql.gz');
    const servers = new StatefulDatabase(chart, 'db', { ...PROPS, storage: Size.gibibytes(1), initialData });
    const containers = [{ image: PROPS.engine.image, command: ['sleep', 'infinity'], securityContext: { user: 999 } }];
    const application = new kplus.Pod(chart, 'application', { metadata: { name: 'application' }, containers });
    servers.addDatabase('shop').connect(application);
    applyWithJobs(cluster, Testing.synth(chart));
    await cluster.until('the server is ready', () => cluster.areReady('db-0'));
    await awaitAnswer(cluster, 'awaited-restore');
  }),
);
