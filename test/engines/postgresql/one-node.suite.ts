/** Three servers that have one node: what `diagnose` says, and that its advice opens the database. */
import { Node, NodeLabelQuery } from 'cdk8s-plus-28';
import { POSTGRESQL } from './target';

import { untilLogged } from './waits';
import { AntiAffinity } from '../../../src';
import { diagnosisText } from '../../../src/report/diagnose/text';
import { diagnosisOfText } from '../../diagnose/live';
import { Fixture } from '../../fixture/fixture';
import { pause } from '../../nodes/processes';
import { AWAITS_OTHER_PODS, pattern, TOO_FEW_NODES } from '../../messages';

let database: Fixture;
afterEach(() => database?.end());

test('diagnose names the nodes first, and its line lets the application start', async () => {
  database = new Fixture(POSTGRESQL);
  const { cluster } = database;
  const node = cluster.kubectl(['get', 'nodes', '--output=jsonpath={.items[0].metadata.name}']);
  database.keep({
    declare: (servers) => {
      servers.workload.scheduling.attract(Node.labeled(NodeLabelQuery.is('kubernetes.io/hostname', node)));
      return servers.addDatabase('shop');
    },
  });
  database.apply();
  // Its pod waits for the Secret with the login.
  const application = database.client.start('record', { history: 1 });
  const live = () => cluster.kubectl(['get', 'all,pvc,pv,sc,controllerrevisions,nodes,pdb,events', '--output=json']);
  await cluster.until('shop-0 is ready', () => cluster.areReady('shop-0'));
  await cluster.until('shop-1 finds no node', () => live().includes('anti-affinity rules'));
  const answer = diagnosisText(diagnosisOfText(live())).replace(/\s+/g, ' ');
  expect(answer).toMatch(pattern`^STUCK shop [^.]* 3 ${TOO_FEW_NODES}.*antiAffinity: AntiAffinity\.PREFERRED`);
  expect(answer).not.toContain('create secret');
  database.apply({ props: { antiAffinity: AntiAffinity.PREFERRED } });
  await cluster.type(/kubectl delete pod .*?nodeName= -n \S+/.exec(answer)![0]);
  await database.settled();
  await cluster.until('the application runs', () => application.ready);
  await cluster.type('kubectl logs deployment/shop-accounts --all-containers');
});

test('a first start that waits for more nodes offers to give up no writes', async () => {
  database = new Fixture(POSTGRESQL);
  const { cluster } = database;
  await cluster.type("kubectl cordon --selector='kubernetes.io/hostname notin (node-1)'");
  database.apply();
  await untilLogged(database, 'shop-0', 'prepare', pattern`${AWAITS_OTHER_PODS}`);
  // A database that has run before refuses after 20 seconds.
  await pause(30);
  expect(cluster.pod('shop-0').log('prepare')).not.toContain('Refused');
  await cluster.type('kubectl uncordon --selector=kubernetes.io/hostname');
  await database.settled();
});
