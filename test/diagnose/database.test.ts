/** Three servers of a StatefulDatabase on one node. test/engines/postgresql/one-node.suite.ts types the advice. */
import { claim, cluster, diagnosisOf, node, pod, waiting } from './live';
import { diagnosisText } from '../../src/report/diagnose/text';

function pendingServer(): any {
  const server: any = pod(1);
  const message = "0/1 nodes are available: 1 node(s) didn't match pod anti-affinity rules.";
  delete server.spec.nodeName;
  server.status = {
    phase: 'Pending',
    conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
  };
  return server;
}

const renamed = (server: any, name: string, labels = {}): any => ({
  ...server,
  metadata: { ...server.metadata, name, uid: name, labels, ownerReferences: [] },
  spec: { ...server.spec, volumes: [] },
});

function answer(servers: any[], secret: string, annotations = {}): string {
  const objects: any[] = cluster(servers, { claims: servers.map((_, ordinal) => claim(ordinal)), nodes: [node(0)] });
  objects[0].metadata.annotations = { 'cdk8s-stateful/engine': 'postgresql', ...annotations };
  const accounts = renamed(pod(0), 'db-accounts', {
    'app.kubernetes.io/name': 'accounts',
    'app.kubernetes.io/part-of': 'db',
    'app.kubernetes.io/instance': 'db-accounts',
  });
  accounts.status.conditions[1].status = 'False';
  accounts.status.containerStatuses[0].ready = false;
  const api = renamed(waiting(0, 'CreateContainerConfigError', `secret "${secret}" not found`), 'api');
  return diagnosisText(diagnosisOf([api, accounts, ...objects])).replace(/\s+/g, ' ');
}

test('the servers come first, and the other pods refer to them', () => {
  const text = answer([pod(0), pendingServer()], 'db-login-shop');
  expect(text).toMatch(/^STUCK db [^.]*the 3 servers cannot all be placed.*antiAffinity: AntiAffinity\.PREFERRED/);
  expect(text.match(/repair StatefulSet db first/g)).toHaveLength(2);
  expect(text).not.toContain('create secret');
});

test('servers that found no node beside an old server are deleted a second time', () => {
  const text = answer([pod(0), pendingServer()], 'db-login-shop');
  expect(text).toMatch(/(kubectl delete pod --selector=\S+)( -n \S+)? && \1 --field-selector=spec\.nodeName=/);
});

test('the pod for accounts is named and counted as a part of its database', () => {
  const text = answer([pod(0), pendingServer()], 'db-login-shop');
  expect(text).toContain('STUCK pod/db-accounts of db');
  expect(text).toContain('StatefulSets: 1 stuck. Other workloads: 1 stuck.');
});

test('only a Secret of the user is to be created by hand', () => {
  expect(answer([pod(0)], 'db-login-shop')).toContain('kubectl logs deployment/db-accounts --all-containers');
  for (const secret of ['db-issued-certificate', 'db-issued-client'])
    expect(answer([pod(0)], secret)).toMatch(/^(?!.*create secret).*once each pod of db has the certificate/);
  expect(answer([pod(0)], 'mail')).toContain('create secret generic mail');
});

test('a restore of continuous backups is no fault, and its log shows the progress', () => {
  const servers: any[] = [0, 1, 2].map((ordinal) => waiting(ordinal, 'PodInitializing', ''));
  for (const { spec, status } of servers) {
    spec.initContainers = [{ name: 'prepare', image: 'server:1.0' }];
    status.initContainerStatuses = [{ name: 'prepare', state: { running: { startedAt: status.startTime } } }];
  }
  const source = { 'cdk8s-stateful/continuous-source': 'place=s3://backups/db.pgbackrest' };
  const text = answer(servers, 'db-login-shop', source);
  expect(text.match(/waits until db is restored from s3:\/\/backups\/db\.pgbackrest/g)).toHaveLength(3);
  expect(text).toContain('kubectl logs db-0 -c prepare');
  expect(text).not.toContain('STUCK');
  expect(answer(servers, 'db-login-shop')).not.toContain('is restored');
});
