/** Goal: a restore of RabbitMQ needs nothing of the volume of an earlier attempt, which may have been an emptyDir. */
import { loopbackAddress, Sandbox } from './sandbox';
import { Credentials, Engine, InitialData } from '../../src';
import { installed } from '../engines/shared/servers';
import { backupClaim, synthesized } from '../engines/shared/synthesized';

const HOST = loopbackAddress();
const URL = `http://${HOST}:15672`;
const sandbox = new Sandbox(['/tmp/faulty'], installed('trixie'));
const api = (path: string): Promise<string> => sandbox.run(`curl -sSf -u admin:secret ${URL}/api/${path}`);

const DEFINITIONS = {
  users: [{ name: 'admin', password: 'of the backup', tags: 'administrator' }],
  vhosts: [{ name: 'shop' }],
};

/** It fails where the users of the new cluster are put back. */
const CURL = `#!/bin/sh
case "$*" in *users*/api/definitions) exit 7 ;; esac
exec /usr/bin/curl "$@"`;

afterAll(() => sandbox.end());

test('admin keeps its password if the first attempt ends after the import', async () => {
  const settings = {
    'default_user': 'admin',
    'default_pass': 'secret',
    'management.tcp.ip': HOST,
    'listeners.tcp': 'none',
  };
  sandbox.write(
    'rabbitmq.conf',
    Object.entries(settings)
      .map((each) => `${each.join(' = ')}\n`)
      .join(''),
  );
  sandbox.write('plugins', '[rabbitmq_management].');
  await sandbox.start(
    `export RABBITMQ_CONFIG_FILE=/tmp/rabbitmq.conf RABBITMQ_ENABLED_PLUGINS_FILE=/tmp/plugins RABBITMQ_LOGS=-
    export RABBITMQ_MNESIA_BASE=/tmp/data RABBITMQ_LOG_BASE=/tmp RABBITMQ_NODENAME=rabbit@localhost LANG=C.UTF-8
    export ERL_EPMD_ADDRESS=127.0.0.1 RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='-kernel inet_dist_use_interface {127,0,0,1}'
    exec /usr/lib/rabbitmq/bin/rabbitmq-server`,
    `curl -sf -u admin:secret ${URL}/api/overview`,
  );
  const objects = synthesized({
    name: 'db',
    engine: Engine.rabbitmq({ version: '4.0' }),
    replicas: 1,
    credentials: Credentials.fromSecretName('passwords'),
    initialData: InitialData.fromBackupsInClaim(backupClaim(), { file: 'db.json' }),
  });
  const restore = (): Promise<string> => sandbox.runJob(objects, 'restore', { variables: { URL } });
  sandbox.write('backups/db.json', JSON.stringify(DEFINITIONS));
  sandbox.write('curl', CURL);
  await sandbox.run('install -D curl faulty/curl');
  expect(await restore()).toMatch(/^7: /);
  await expect(api('whoami')).rejects.toThrow('401');

  await sandbox.run('rm -rf faulty backups/.??* users user');
  expect(await restore()).toMatch(/^0: .*Restored db.json/s);
  expect(await api('vhosts')).toContain('"shop"');
  expect(await api('global-parameters')).not.toContain('users-before-restore');
});
