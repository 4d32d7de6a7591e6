/** Goal: servers, exporters and backups work with the ids that OpenShift gives a pod. */
import { mariadbImage } from './mariadb/images';
import { mysqlImage } from './mysql/images';
import { ask, deploy, runTask, withCluster } from './shared/drill';
import { metrics } from './shared/exporter';
import { backedUp, synthesized } from './shared/synthesized';
import { valkeyImage } from './valkey/images';
import { Credentials, DatabaseEngine, Engine } from '../../src';
import { Image } from '../nodes/image';

const USER = 1000680000;
const databases = [{ name: 'shop', credentialsSecretName: 'passwords' }];
const secrets = { passwords: { 'password': 'one', 'replication-password': 'two' } };

/** What the SecurityContextConstraints `restricted-v2` do. */
function admit(objects: any[]): void {
  for (const { spec } of objects) {
    const pod = (spec?.jobTemplate?.spec ?? spec)?.template?.spec;
    if (!pod) continue;
    expect(JSON.stringify(pod)).not.toContain('"runAsUser"');
    pod.securityContext = { ...pod.securityContext, runAsUser: USER, runAsGroup: 0, fsGroup: USER };
  }
}

test.each<[string, DatabaseEngine, number, (name: string) => Image, number]>([
  ['Galera', Engine.mariadb({ version: '11.8' }), 1, mariadbImage, 9104],
  ['asynchronous MariaDB', Engine.mariadb({ version: '11.8', asynchronous: true }), 1, mariadbImage, 9104],
  ['MySQL', Engine.mysql({ version: '9.7' }), 1, mysqlImage, 9104],
  ['Valkey', Engine.valkey({ version: '9.1' }), 3, valkeyImage, 9121],
])('%s', async (_, engine, replicas, standIn, port) => {
  // CRI-O adds the user to /etc/passwd.
  const imageOf = (name: string): Image => ({ ...standIn(name), users: { ...standIn(name).users, [USER]: USER } });
  const objects = synthesized({
    name: 'db',
    engine,
    replicas,
    credentials: Credentials.fromSecretName('passwords'),
    securityContext: {},
    declared: databases,
    metrics: true,
    ...backedUp(),
  });
  admit(objects);
  await withCluster({ imageOf, secrets }, async (cluster) => {
    await deploy(cluster, objects);
    await ask(cluster, 'db-0', `${metrics(port)} | grep -E '^(mysql|redis)_up 1'`);
    // A server creates its databases after it has become ready. Until then, there is nothing to back up.
    await cluster.until('a backup is written', async () => {
      const output = await runTask(cluster, objects, 'backup');
      expect(output).toMatch(/^0: /);
      return /db-\d{8}T/.test(output);
    });
  });
});
