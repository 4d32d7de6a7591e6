import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Cron, Testing } from 'cdk8s';
import { valkeyImage } from './images';
import { Engine, StatefulDatabaseProps, ValkeyOptions } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { pause } from '../../nodes/processes';
import { commandsOfRefusal } from '../../refusals/advice';
import { recordingArguments } from '../shared/arguments';
import { authority } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withEmptyCluster, withNewTrial } from '../shared/trial';

const RECORDING = recordingArguments(valkeyImage('valkey/valkey:9.1'), 'valkey-cli', '/backups/arguments');

const DATABASES = [
  { name: 'orders', user: 'shop', credentialsSecretName: 'application' },
  { name: 'stock', user: 'shop', credentialsSecretName: 'application' },
  { name: 'another', credentialsSecretName: 'application' },
];

const backups = (): kplus.IPersistentVolumeClaim =>
  kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'backups', 'backups');

const synthesize = (
  replicas: number,
  options: Partial<ValkeyOptions> = {},
  props: Partial<StatefulDatabaseProps> = {},
): any[] =>
  synthesized(
    {
      name: 'sessions',
      engine: Engine.valkey({ version: '9.1', databases: DATABASES, ...options }),
      replicas,
      credentialsSecretName: 'sessions',
      backup: { schedule: Cron.daily(), claim: backups(), keep: 2 },
      ...props,
    },
    'orders',
  );

const PODS = ['sessions-0', 'sessions-1', 'sessions-2'];

const AUTHENTICATED = 'export REDISCLI_AUTH="$(printf %s "$PASSWORD")"';

/** Runs a command of the client in a pod, and returns the answer. */
async function ask(pod: string, command: string): Promise<string> {
  const { stdout, stderr } = await trial.cluster.exec(pod, 'valkey', [
    'sh',
    '-c',
    `${AUTHENTICATED}; redis-cli --raw ${command}`,
  ]);
  return (stdout + stderr).trim();
}

/** The pod that Sentinel names as the primary. */
async function primary(): Promise<string> {
  const answer = await ask('sessions-0', '-h sessions-sentinel -p 26379 sentinel get-master-addr-by-name sessions');
  return answer.split('.')[0];
}

/** Runs a command on the primary, and returns its answer and the number of replicas that have received it. */
async function put(command: string): Promise<string> {
  return ask(await primary(), `<<'END'\n${command}\nwait 2 60000\nEND`);
}

/**
 * Writes to the primary that Sentinel names, and asks again for the primary when a write fails. A number counts as
 * written only if a replica has it too, or if the server is the only one.
 */
const WRITER = `${AUTHENTICATED}
number=0
while true; do
  number=$((number + 1))
  while true; do
    answer=$(printf 'SADD written %s\\nWAIT 1 1000\\n' "$number" | timeout 3 redis-cli --raw -h "$primary" 2> /dev/null | xargs)
    case $answer in
      [01]' '[1-9]) break ;;
      [01]' '0) if timeout 3 redis-cli --raw -h "$primary" config get min-replicas-to-write | grep -qx 0; then break; fi ;;
      *) primary=$(timeout 3 redis-cli --raw -h sessions-sentinel -p 26379 sentinel get-master-addr-by-name sessions 2> /dev/null | head -n 1) ;;
    esac
    sleep 0.1
  done
  echo "$number"
  sleep 0.1
done`;

const PASSWORD = { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'sessions', key: 'password' } } };

const SUBJECT: Subject = {
  server: 'Valkey 9.1.2',
  set: 'sessions',
  imageOf: (name) => (name === 'recording' ? RECORDING : valkeyImage(name)),
  secrets: {
    sessions: { password: 'a "pass\\word"\n' },
    application: { password: 'cucumber\'s $(POD_NAME) "\\é\n' },
    certificate: authority('DNS:valkey'),
  },
  synthesize,
  writer: WRITER,
  environment: [PASSWORD],
  read: async (_, ordinal) => (await ask(`sessions-${ordinal}`, 'smembers written')).split('\n'),
  leader: primary,
};

let trial: Trial;
beforeAll(() => {
  trial = new Trial(SUBJECT);
});
afterAll(() => trial.end());

testCommonFailures(() => trial);

test('replicas have the data of the primary, and refuse writes', async () => {
  expect(await put('set key value')).toBe('OK\n2');
  for (const ordinal of [0, 1, 2]) expect(await ask(`sessions-${ordinal}`, 'get key')).toBe('value');
  const replica = (await primary()) === 'sessions-1' ? 'sessions-2' : 'sessions-1';
  expect(await ask(replica, 'set key other')).toContain('READONLY');
});

/** Shell functions of an application. They use only its environment variables. */
const LOGIN = `export REDISCLI_AUTH="$REDIS_PASSWORD"
sentinel() { redis-cli --raw -h "$REDIS_SENTINEL_HOST" -p "$REDIS_SENTINEL_PORT" --user "$REDIS_USERNAME" "$@"; }
primary() { redis-cli --raw -h "$(sentinel sentinel get-master-addr-by-name "$REDIS_MASTER_NAME" | head -n 1)" --user "$REDIS_USERNAME" "$@"; }
`;

async function asApplication({ cluster }: Trial, command: string): Promise<string> {
  const { stdout, stderr } = await cluster.exec('application', 'application', ['sh', '-c', LOGIN + command]);
  return (stdout + stderr).trim();
}

async function checkApplicationAccess(given: Trial): Promise<void> {
  const { cluster } = given;
  const run = (command: string): Promise<string> => asApplication(given, command);
  const refused = (subject: string): RegExp => new RegExp(`NOPERM .*${subject}`);
  // kube-proxy refuses connections to a Service until it has learned of the ready pods.
  await cluster.until('the Service of the Sentinels answers', async () => (await run('sentinel ping')) === 'PONG');
  expect(await run('primary set "${REDIS_PREFIX}1" kept')).toBe('OK');
  expect(await run('primary set stock:1 3')).toBe('OK');
  expect(await run('primary publish "${REDIS_PREFIX}new" 1')).toBe('0');
  expect(await run('primary get another:1')).toMatch(refused('key'));
  expect(await run("primary eval \"return redis.call('get', 'another:1')\" 0")).toContain('access');
  expect(await run('primary publish another:new 1')).toMatch(refused('channel'));
  for (const command of ['flushall', 'config get requirepass', 'function flush', 'client list', 'shutdown'])
    expect(await run(`primary ${command}`)).toMatch(refused('command'));
  for (const command of ['set $REDIS_MASTER_NAME quorum 9', 'failover $REDIS_MASTER_NAME'])
    expect(await run(`sentinel sentinel ${command}`)).toMatch(refused('command'));
  expect(await run('REDISCLI_AUTH=wrong primary get "${REDIS_PREFIX}1"')).toContain('WRONGPASS');

  const [lost] = (await run('sentinel sentinel get-master-addr-by-name "$REDIS_MASTER_NAME"')).split('.');
  const other = lost === 'sessions-0' ? 'sessions-1' : 'sessions-0';
  await run(
    `(exec > /tmp/events 2>&1; REDIS_SENTINEL_HOST=${other}.sessions-headless sentinel subscribe +switch-master) &`,
  );
  const back = cluster.delete(lost, 0, 30);
  await cluster.until('the application is notified of a new primary', async () =>
    (await run('cat /tmp/events')).includes('+switch-master\nsessions '),
  );
  await cluster.until(
    'the application can write again',
    async () => (await run('primary set "${REDIS_PREFIX}2" new')) === 'OK',
  );
  expect(await run('primary get "${REDIS_PREFIX}1"')).toBe('kept');
  await back;
  await cluster.settled('sessions');

  for (const pod of PODS) {
    expect((await cluster.exec(pod, 'valkey', ['grep', '-r', 'cucumber', '/data'])).stdout).toBe('');
    expect(cluster.pod(pod).log('valkey') + cluster.pod(pod).log('sentinel')).not.toContain('cucumber');
  }
}

test('an application can use only its own keys and channels', async () => {
  await trial.survives('a lost primary', () => checkApplicationAccess(trial));
  trial.cluster.setSecret('application', { password: 'changed' });
  await trial.cluster.until(
    'the new password works',
    async () => (await asApplication(trial, 'REDISCLI_AUTH=changed; primary get "${REDIS_PREFIX}1"')) === 'kept',
  );
  await trial.cluster.until('the old one is refused', async () =>
    (await asApplication(trial, 'primary get "${REDIS_PREFIX}1"')).includes('WRONGPASS'),
  );
});

test('with Redis, an application can use only its own keys and channels too', () =>
  withNewTrial(SUBJECT, synthesize(3, {}, { image: 'redis:8.0' }), checkApplicationAccess));

test('servers can be added and removed', async () => {
  await trial.survives('3 to 5 servers', () => trial.deploy(5), 5);
  await trial.survives('5 to 3 servers', async () => {
    await trial.deploy();
    await trial.cluster.until('there is a primary', async () => /^sessions-[012]$/.test(await primary()));
  });
});

test('servers can be added and settings changed in one deployment', async () => {
  // Keep the old primary away for two seconds, so that Sentinel replaces it. If it returned at once without its data,
  // its replicas would copy that state.
  trial.cluster.absence = 2;
  await trial.survives(
    '3 to 5 servers and another setting',
    () => trial.deploy(5, synthesize(5, { configuration: { 'repl-diskless-sync-delay': '0' } })),
    5,
  );
  trial.cluster.absence = 0;
});

test('without a majority, a user can promote another server with the command in the log', async () => {
  await trial.survives(
    'a loss of the majority',
    async () => {
      const old = await primary();
      const [kept, ...lost] = [0, 1, 2, 3, 4].map((ordinal) => `sessions-${ordinal}`).filter((pod) => pod !== old);
      const recreated = Promise.all(lost.map((pod) => trial.cluster.delete(pod, 0, 120)));
      await trial.cluster.until('they are gone', () =>
        lost.every((pod) => trial.cluster.pods.get(pod)?.stopping ?? true),
      );
      await trial.cluster.delete(old, 0);
      const [promote] = await commandsOfRefusal(trial.cluster, 'no-successor', old);
      await trial.cluster.type(promote.replace('POD', kept));
      await trial.cluster.until('another has taken over', async () => (await ask(kept, 'role')).startsWith('master'));
      await recreated;
      await trial.cluster.settled('sessions');
    },
    5,
  );
  await trial.deploy();
});

test('settings are changed by a rolling restart', async () => {
  await trial.deploy(
    3,
    synthesize(3, { configuration: { 'maxmemory-policy': 'allkeys-lru', 'save': '3600 1 300 100' } }),
  );
  expect(await ask('sessions-1', 'config get maxmemory-policy')).toBe('maxmemory-policy\nallkeys-lru');
  expect(await ask('sessions-1', 'config get save')).toBe('save\n3600 1 300 100');
});

test('a primary that lost its volume is replaced, and then follows the new primary', async () => {
  await trial.survives('a lost primary volume', async () => {
    const lost = await primary();
    await trial.cluster.delete(lost, 0);
    trial.cluster.loseClaim(`data-${lost}`);
    await trial.cluster.settled('sessions');
    expect(await primary()).not.toBe(lost);
  });
});

test('no acknowledged writes are lost if all servers and the volume of the primary are lost at once', async () => {
  await trial.survives('a loss of all and of the volume of the primary', async () => {
    const lost = await primary();
    await Promise.all(
      PODS.map(async (pod) => {
        await trial.cluster.delete(pod, 0);
        if (pod === lost) trial.cluster.loseClaim(`data-${lost}`);
      }),
    );
    await trial.cluster.settled('sessions');
  });
});

/** Stops one replica, and after more writes the other. */
async function stopReplicasInTurn(): Promise<{ leader: string; behind: string; ahead: string }> {
  const leader = await primary();
  const [behind, ahead] = PODS.filter((pod) => pod !== leader);
  await trial.cluster.powerOff(behind);
  await trial.writer.moreWrites();
  await trial.cluster.powerOff(ahead);
  return { leader, behind, ahead };
}

test('if the primary returns empty, a restarted replica that is behind waits for the other one', () =>
  trial.survives('a lost primary volume while both replicas are down', async () => {
    const { cluster } = trial;
    const { leader, behind, ahead } = await stopReplicasInTurn();
    await cluster.powerOff(leader);
    cluster.loseClaim(`data-${leader}`);
    cluster.bringBack(leader, behind);
    await cluster.until(
      'it has saved its files',
      () => !!cluster.pods.get(behind)?.log('valkey').includes('set-aside'),
    );
    // Much longer than it takes to set the priority.
    await pause(5);
    const priority = await ask(behind, 'config get replica-priority');
    cluster.bringBack(ahead);
    await cluster.settled('sessions');
    expect(priority).toBe('replica-priority\n0');
    expect(await primary()).toBe(ahead);
  }));

test('if the primary stays unreachable, the restarted replica with the last writes takes over', () =>
  trial.survives('an unreachable primary while both replicas are down', async () => {
    const { cluster } = trial;
    const { leader, behind, ahead } = await stopReplicasInTurn();
    cluster.pod(leader).setCutOff(true);
    cluster.bringBack(behind, ahead);
    await trial.writer.moreWrites();
    cluster.pod(leader).setCutOff(false);
    await cluster.settled('sessions');
    expect(await primary()).toBe(ahead);
  }));

test('servers that are all replaced at once find each other, with another password', async () => {
  trial.cluster.setSecret('sessions', { password: 'another' });
  await Promise.all(PODS.map((pod) => trial.cluster.delete(pod)));
  await trial.cluster.settled('sessions');
  expect(await put('set key value')).toBe('OK\n2');
  expect(await ask('sessions-0', '-a wrong --no-auth-warning get key')).toContain('NOAUTH');
});

async function deploy(props: Partial<StatefulDatabaseProps> & { readonly name: string }): Promise<void> {
  trial.cluster.apply(synthesize(3, {}, props));
  await trial.cluster.settled(props.name);
}

test.each([
  ['without certificates', undefined],
  ['with certificates', 'certificate'],
])('%s a backup is restored to a new database, but only once', async (_, tlsSecretName) => {
  const name = tlsSecretName === undefined ? 'plain' : 'sealed';
  const tls = tlsSecretName === undefined ? '' : '--tls --cacert /certificates/ca.crt';
  await deploy({ name, tlsSecretName, metrics: true });
  expect(await ask(`${name}-0`, `${tls} -n 3 <<'END'\nset "a key" 3\nwait 2 60000\nEND`)).toBe('OK\n2');
  if (tlsSecretName !== undefined) expect(await ask(`${name}-0`, 'ping')).not.toContain('PONG');
  expect((await trial.cluster.exec(`${name}-0`, 'valkey', ['sh', '-c', metrics(9121)])).stdout).toMatch(
    /^redis_up 1$/m,
  );
  const result = await trial.cluster.run(`${name}-backup`);
  expect(result).toMatchObject({ status: 0, stdout: expect.stringMatching(new RegExp(`^Wrote ${name}-`)) });
  const file = /^Wrote (.*)\.$/m.exec(result.stdout)![1];

  const again = `${name}-again`;
  await deploy({ name: again, replicas: 1, tlsSecretName, restore: { claim: backups(), file } });
  expect(await trial.cluster.run(`${again}-restore`)).toMatchObject({
    status: 0,
    stdout: expect.stringContaining(`Restored ${file}.`),
  });
  expect(await ask(`${again}-0`, `${tls} -n 3 get "a key"`)).toBe('3');
  expect(await trial.cluster.run(`${again}-restore`)).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('is restored already'),
  });
  expect(await trial.cluster.run(`${again}-restore`, undefined, { FILE: 'none.rdb' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('There is no backup none.rdb'),
  });
});

test('the password is in no arguments of a restore', async () => {
  await deploy({ name: 'source', replicas: 1 });
  expect(await ask('source-0', 'set key 1')).toBe('OK');
  const file = /^Wrote (.*)\.$/m.exec((await trial.cluster.run('source-backup')).stdout)![1];
  const props = { name: 'target', replicas: 1, restore: { claim: backups(), file } };
  await deploy(props);
  const { template } = synthesize(1, {}, { ...props, image: 'recording' }).find(({ kind }) => kind === 'Job').spec;
  expect(await trial.cluster.run('target-restore', template)).toMatchObject({ status: 0 });
  expect(await ask('target-0', 'get key')).toBe('1');
  const calls = readFileSync(join(trial.cluster.claim('backups'), 'arguments'), 'utf8');
  expect(calls).toContain('migrate');
  expect(calls).not.toContain('pass\\word');
});

describe.each(['6.2', '8.8'])('Redis %s', (version) => {
  test('starts with an application, and its backup is restored with the keys of modules', () =>
    withEmptyCluster(SUBJECT, async ({ cluster }) => {
      const engine = Engine.redis({ version, sentinel: false, databases: DATABASES });
      const run = async (set: string, command: string) =>
        (await cluster.exec(`${set}-0`, 'redis', ['sh', '-c', `${AUTHENTICATED}; redis-cli ${command}`])).stdout;
      cluster.apply(synthesize(1, {}, { engine }));
      await cluster.settled('sessions');
      await run('sessions', version === '6.2' ? 'set key 1' : 'flag.set key');
      const file = /^Wrote (.*)\.$/m.exec((await cluster.run('sessions-backup')).stdout)![1];
      cluster.apply(
        synthesized({
          name: 'again',
          engine: Engine.redis({ version, standalone: true }),
          replicas: 1,
          credentialsSecretName: 'sessions',
          restore: { claim: backups(), file },
        }),
      );
      await cluster.settled('again');
      expect(await cluster.run('again-restore')).toMatchObject({ status: 0 });
      expect(await run('again', 'type key')).toBe(version === '6.2' ? 'string\n' : 'test-flag\n');
    }));
});

describe('with DNS that caches old addresses', () => {
  const logs = (container: string): string =>
    [...trial.cluster.pods.values()]
      .filter(({ name }) => /^sessions-\d$/.test(name))
      .map((pod) => pod.log(container))
      .join();

  beforeAll(async () => {
    await trial.end();
    const resources = { cpu: { limit: kplus.Cpu.millis(250) } };
    trial = new Trial({ ...SUBJECT, synthesize: (replicas) => synthesize(replicas, {}, { resources }) });
    await trial.bootstrap();
  });

  test('40 busy clients at a CPU limit of 250m restart nothing, and orphans are reaped', async () => {
    const { cluster } = trial;
    const load = `timeout 70 valkey-benchmark -h ${await primary()}.sessions-headless -a "$(printf %s "$PASSWORD")" -c 40 -P 10 -l -t lrange_600`;
    await cluster.exec('sessions-0', 'valkey', ['sh', '-c', '(sleep 1; exit 2) > /dev/null 2>&1 &']);
    expect(await cluster.exec('writer', 'writer', ['sh', '-c', `${load} > /dev/null`], 100)).toMatchObject({
      status: 124,
    });
    expect([0, 1, 2].map((ordinal) => cluster.pod(`sessions-${ordinal}`).restarts)).toEqual([0, 0, 0]);
    expect(logs('sentinel')).not.toContain('+odown');
    await cluster.until(
      'no zombie is left',
      async () =>
        (await cluster.exec('sessions-0', 'valkey', ['sh', '-c', 'grep -l "^State:.Z" /proc/[0-9]*/status'])).stdout ===
        '',
    );
  });

  test('in a rolling restart, the primary hands over before the Sentinels miss it', async () => {
    const pods = [0, 1, 2].map((ordinal) => trial.cluster.pod(`sessions-${ordinal}`));
    await trial.survives('rolling restart', () => trial.restart());
    const all = pods.map((pod) => pod.log('sentinel')).join() + logs('sentinel');
    expect(all).toContain('user requested FAILOVER');
    expect(all).not.toContain('+odown');
  });

  test('a replica gives up the address of a deleted pod, and then has its usual time limit again', async () => {
    const leader = await primary();
    const [gone, replica] = PODS.filter((pod) => pod !== leader);
    const { address } = trial.cluster.pod(gone);
    await trial.cluster.delete(gone);
    await ask(replica, `replicaof ${address} 6379`);
    await trial.cluster.until('it has given up', () =>
      trial.cluster.pod(replica).log('valkey').includes('Timeout connecting'),
    );
    expect(await ask(replica, 'config get repl-timeout')).toBe('repl-timeout\n2');
    await ask(replica, `replicaof ${leader}.sessions-headless 6379`);
    await trial.cluster.until(
      'the limit is as before',
      async () => (await ask(replica, 'config get repl-timeout')) === 'repl-timeout\n60',
    );
    await trial.cluster.settled('sessions');
  });

  test('a primary whose pod is replaced at once does not reopen beside its successor', async () => {
    const former = await primary();
    await trial.survives('a primary that is replaced at once', async () => {
      await trial.cluster.delete(former, 0);
      await trial.cluster.settled('sessions');
    });
    expect(trial.cluster.pod(former).log('valkey').includes('PRIMARY MODE enabled')).toBe((await primary()) === former);
  });

  test('a Sentinel starts although it has saved the primary in place of each replica', async () => {
    const pod = trial.cluster.pod('sessions-0');
    const damage = `s/^\\(sentinel known-replica sessions\\) [^ ]*/\\1 ${await primary()}.sessions-headless/`;
    pod.container('sentinel').signalAll('SIGSTOP');
    await trial.ask(
      0,
      `sed -i '${damage}' /data/sentinel.conf && grep known-replica /data/sentinel.conf | uniq -d | grep .`,
    );
    await trial.kill(pod.name, 'sentinel');
    expect((await ask(pod.name, '-p 26379 sentinel replicas sessions')).match(/^sessions-\d.*:6379$/gm)).toHaveLength(
      2,
    );
  });

  /** Replaces the pod sessions-0, until it is one of two replicas that follow the primary. */
  async function makeFirstAReplica(): Promise<void> {
    do {
      await trial.cluster.delete('sessions-0');
      await trial.cluster.settled('sessions');
    } while ((await primary()) === 'sessions-0');
    // A replica that has missed a failover is ready, but follows the former primary until a Sentinel corrects it.
    await trial.cluster.until('both replicas follow the primary', async () =>
      (await ask(await primary(), 'info replication')).includes('connected_slaves:2'),
    );
  }

  /** Scales to one server while the two others have no power, and returns the command of the refusal. */
  async function scaleDownWithoutHandover(): Promise<string> {
    await trial.cluster.powerOff('sessions-1', 'sessions-2');
    trial.apply(trial.subject.synthesize(1));
    trial.cluster.bringBack('sessions-1', 'sessions-2');
    const [takeOver] = await commandsOfRefusal(trial.cluster, 'primary-scaled-away');
    return takeOver;
  }

  test('from three servers to one, a primary that leaves hands over to the one that stays', async () => {
    await makeFirstAReplica();
    await trial.survives('3 servers to 1', () => trial.deploy(1), 1);
    expect(await primary()).toBe('sessions-0');
    await trial.survives('restart of the only server', () => trial.restart(1), 1);
  });

  test('the old claims join again, and a replica that was left alone serves when the others are back', async () => {
    await trial.survives('1 server to 3', () => trial.deploy(3));
    await makeFirstAReplica();
    await trial.survives('3 servers to 1 without a handover, and back', async () => {
      await scaleDownWithoutHandover();
      await trial.deploy();
    });
    await trial.ask(0, 'test ! -s /dev/termination-log');
  });

  test('a replica that was left alone takes over after the command in its log', async () => {
    await makeFirstAReplica();
    await trial.survives(
      '3 servers to 1 without a handover',
      async () => {
        await trial.cluster.type(await scaleDownWithoutHandover());
        await trial.cluster.settled('sessions');
      },
      1,
    );
    expect(trial.cluster.pod('sessions-0').log('valkey')).toContain(
      'was scaled away without handing over, so this server takes over',
    );
  });
});
