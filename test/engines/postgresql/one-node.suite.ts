/** Three servers that have one node: what `diagnose` says, and that its advice opens the database. */
import { Size, Testing } from 'cdk8s';
import { Deployment, Node, NodeLabelQuery } from 'cdk8s-plus-28';
import { postgresqlImage } from './images';
import { AntiAffinity, Credentials, Defaults, Engine, StatefulDatabase } from '../../../src';
import { diagnosisText } from '../../../src/report/diagnose/text';
import { diagnosisOfText } from '../../diagnose/live';
import { Cluster } from '../../nodes/cluster';

let cluster: Cluster;
beforeAll(() => {
  cluster = new Cluster({ imageOf: postgresqlImage });
});
afterAll(() => cluster.end());

function apply(antiAffinity?: AntiAffinity): void {
  const chart = Testing.chart();
  const engine = Engine.postgresql({ version: '17' });
  const database = new StatefulDatabase(chart, 'db', {
    defaults: Defaults.V1_3,
    engine,
    replicas: 3,
    storage: Size.gibibytes(1),
    credentials: Credentials.generated(),
    antiAffinity,
  });
  const node = cluster.kubectl(['get', 'nodes', '--output=jsonpath={.items[0].metadata.name}']);
  database.workload.scheduling.attract(Node.labeled(NodeLabelQuery.is('kubernetes.io/hostname', node)));
  const container = {
    image: database.workload.containers[0].image,
    command: ['sleep', '1000'],
    securityContext: { user: 999 },
  };
  database
    .addDatabase('shop')
    .connect(new Deployment(chart, 'api', { metadata: { name: 'api' }, replicas: 1, containers: [container] }));
  cluster.apply(Testing.synth(chart));
}

test('diagnose names the nodes first, and its line lets the application start', async () => {
  apply();
  const live = () => cluster.kubectl(['get', 'all,pvc,pv,sc,controllerrevisions,nodes,pdb,events', '--output=json']);
  await cluster.until('db-0 is ready', () => cluster.areReady('db-0'));
  await cluster.until('db-1 finds no node', () => live().includes('anti-affinity rules'));
  const answer = diagnosisText(diagnosisOfText(live())).replace(/\s+/g, ' ');
  expect(answer).toMatch(/^STUCK db [^.]*the 3 servers cannot all be placed.*antiAffinity: AntiAffinity\.PREFERRED/);
  expect(answer).not.toContain('create secret');
  apply(AntiAffinity.PREFERRED);
  await cluster.type(/kubectl delete pod \S+ -n \S+/.exec(answer)![0]);
  await cluster.settled('db');
  await cluster.type('kubectl rollout status deployment/api');
  await cluster.type('kubectl logs deployment/db-accounts --all-containers');
});
