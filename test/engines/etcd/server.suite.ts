import { etcdImage } from './images';
import { Engine, EtcdOptions, StatefulDatabaseProps } from '../../../src';
import { snippet } from '../../docs/manual';
import { authority } from '../shared/authority';
import { synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withNewTrial } from '../shared/trial';
import { repeatWrites } from '../shared/writer';

const synthesize = (
  replicas: number,
  options: Partial<EtcdOptions> = {},
  props: Partial<StatefulDatabaseProps> = {},
): any[] =>
  synthesized({
    name: 'locks',
    engine: Engine.etcd({ version: '3.7.1', ...options }),
    replicas,
    ...props,
  });

/** The official image has no shell. The test image has one for the commands below, but the server does not use it. */
const SUBJECT: Subject = {
  server: 'etcd 3.7.1',
  set: 'locks',
  imageOf: etcdImage,
  secrets: { certificate: authority('DNS:*.locks-headless, DNS:locks-client, DNS:localhost') },
  synthesize,
  writer: repeatWrites(
    'etcdctl --endpoints=http://locks-client:2379 --command-timeout=2s put "written/$number" . > /dev/null 2>&1',
  ),
  read: async (trial, ordinal) =>
    (await trial.ask(ordinal, 'etcdctl get --prefix --keys-only written/ | sed -n "s,written/,,p"')).split('\n'),
  // The status has the fields "is leader" and "is learner".
  leader: async (trial) =>
    /^http:..(locks-\d)\..*, true, false, \d+,/m.exec(await trial.ask(0, 'etcdctl endpoint status --cluster'))![1],
};

let trial: Trial;
beforeAll(() => {
  trial = new Trial(SUBJECT);
});
afterAll(() => trial.end());

testCommonFailures(() => trial);

const urlOf = (ordinal: number): string => `http://locks-${ordinal}.locks-headless:2380`;

/** The id of a member in the cluster. */
const numberOf = (ordinal: number): Promise<string> =>
  trial.ask(0, `etcdctl member list | sed -n 's|, .*, ${urlOf(ordinal)}, .*||p' | grep .`);

test('servers can be added with the steps in the documentation, without a restart of the others', async () => {
  await trial.survives(
    '3 to 5 servers',
    async () => {
      trial.apply(synthesize(5, { isFormed: true }));
      for (const ordinal of [3, 4])
        await trial.ask(0, snippet('reference/engines/etcd', 'etcdctl member add', { 'locks-3': `locks-${ordinal}` }));
      for (const ordinal of [3, 4])
        await trial.ask(
          0,
          snippet('reference/engines/etcd', 'etcdctl member promote', { ID: await numberOf(ordinal) }),
        );
      await trial.cluster.settled('locks');
      expect([0, 1, 2].map((ordinal) => trial.cluster.pod(`locks-${ordinal}`).restarts)).toEqual([0, 0, 0]);
    },
    5,
  );
});

test('servers can be removed by hand, with the steps in the documentation, together with their claims', async () => {
  await trial.survives('5 to 3 servers', async () => {
    for (const ordinal of [4, 3])
      await trial.ask(0, snippet('reference/engines/etcd', 'etcdctl member remove', { ID: await numberOf(ordinal) }));
    await trial.deploy(3, synthesize(3, { isFormed: true }));
    for (const ordinal of [4, 3]) trial.cluster.loseClaim(`data-locks-${ordinal}`);
  });
});

test('a server that lost its volume replaces itself', async () => {
  await trial.survives('a lost volume', async () => {
    await trial.cluster.powerOff('locks-1');
    trial.cluster.loseClaim('data-locks-1');
    trial.cluster.bringBack('locks-1');
    await trial.cluster.settled('locks');
  });
});

test('with certificates, clients without one are refused', () =>
  withNewTrial(SUBJECT, synthesize(3, {}, { tlsSecretName: 'certificate' }), async (sealed) => {
    const files = '--cacert=/certificates/ca.crt --cert=/certificates/tls.crt --key=/certificates/tls.key';
    expect(await sealed.ask(0, `etcdctl --endpoints=https://locks-client:2379 ${files} put key value`)).toBe('OK');
    const refused = await sealed.cluster.exec('locks-0', 'etcd', [
      'etcdctl',
      '--endpoints=https://locks-client:2379',
      '--cacert=/certificates/ca.crt',
      'get',
      'key',
    ]);
    expect(refused.status).not.toBe(0);
  }));

test('users for applications can be created with the steps in the documentation, and can access only their own keys', () =>
  withNewTrial(SUBJECT, synthesize(3), async (closed) => {
    await closed.ask(
      0,
      `etcdctl role add shop
    etcdctl role grant-permission shop readwrite shop/ --prefix
    etcdctl user add shop:1234
    etcdctl user grant-role shop shop
    etcdctl user add root:4321
    etcdctl user grant-role root root
    ${snippet('reference/engines/etcd', 'etcdctl auth')}`,
    );
    const answer = async (command: string) =>
      Object.values(await closed.cluster.exec('locks-1', 'etcd', ['sh', '-c', `etcdctl ${command}`])).join(' ');
    expect(await answer('--user=shop:1234 put shop/orders 1')).toContain('OK');
    for (const command of ['--user=shop:1234 put stock/orders 1', '--user=shop:1234 user add more:1'])
      expect(await answer(command)).toContain('permission denied');
    expect(await answer('get shop/orders')).toContain('user name is empty');
    expect(await answer('--user=shop:4321 get shop/orders')).toContain('authentication failed');
    await closed.restart();
  }));

test('a cluster that has reached its quota takes writes again after the steps in the documentation', () =>
  withNewTrial(SUBJECT, synthesize(3, { configuration: { 'quota-backend-bytes': '16000000' } }), async (full) => {
    expect(
      await full.ask(0, 'while head -c 500000 /dev/zero | tr "\\0" x | etcdctl put large 2>&1; do :; done'),
    ).toContain('database space exceeded');
    const revision = /^"Revision" : (\d+)/m.exec(
      await full.ask(0, snippet('reference/engines/etcd', 'etcdctl endpoint')),
    )![1];
    await full.ask(0, snippet('reference/engines/etcd', 'etcdctl compact', { REVISION: revision }));
    await full.ask(0, snippet('reference/engines/etcd', 'etcdctl defrag'));
    await full.ask(0, snippet('reference/engines/etcd', 'etcdctl alarm'));
    expect(await full.ask(1, 'etcdctl put small 1')).toBe('OK');
  }));
