import { loadAll } from 'js-yaml';
import { adopted, fieldsOf, find, manifestOf, podIn, setIn } from './adopted';
import { rendering } from './releases';

/** A rendering after a change. */
function changed(name: string, change: (objects: any[], server: any) => unknown): any[] {
  const objects = rendering(name);
  change(objects, podIn(objects).containers[0]);
  return objects;
}

const variable = (name: string, value: string) => (_objects: any[], server: any) => server.env.push({ name, value });
const image = (reference: string) => (_objects: any[], server: any) => (server.image = reference);
const configuration = (key: string, text: string) => (objects: any[]) =>
  (objects.find(({ kind, data }) => kind === 'ConfigMap' && key in data).data[key] = text);
const argumentsOf = (objects: any[]): string => podIn(manifestOf(adopted(objects))).containers[0].args.join(' ');

const RELEASES = [
  'postgresql-default',
  'postgresql-replicated',
  'postgresql-tls-metrics',
  'redis-default',
  'redis-sentinel',
  'redis-tls-metrics',
];

describe.each(RELEASES)('%s', (name) => {
  const objects = rendering(name);
  const result = adopted(objects);
  const { adoption, files } = result;

  test('keeps the name, selector and claims of the primary, and each Service with its ports', () => {
    const [old, now] = [objects, manifestOf(result)].map(setIn);
    const identity = ({ metadata, spec }: any): unknown[] => [
      metadata.name,
      spec.selector,
      spec.serviceName,
      spec.volumeClaimTemplates[0].metadata.name,
    ];
    expect(identity(now)).toEqual(identity(old));
    const ports = (all: any[]): string[] =>
      all
        .filter(({ kind }) => kind === 'Service')
        .flatMap(({ metadata, spec }) =>
          spec.ports.map(({ port }: any) => `${metadata.name}:${port} ${spec.clusterIP}`),
        );
    expect(ports(manifestOf(result))).toEqual(expect.arrayContaining(ports(objects)));
    expect(adoption.judgement).toMatchObject({ failures: [], findings: [] });
  });

  test('writes no value of a Secret', () => {
    const values = objects.filter(({ kind }) => kind === 'Secret').flatMap(({ data }) => Object.values<string>(data));
    const everything = JSON.stringify(result);
    expect(values.length).toBeGreaterThan(0);
    expect(
      values
        .flatMap((each) => [each, atob(each)])
        .filter((each) => everything.replaceAll(`${each}word`, '').includes(each)),
    ).toEqual([]);
  });

  test('deletes no claim and no Secret', () => {
    const deleted = [...adoption.way, ...adoption.back]
      .flatMap(({ commands }) => commands)
      .filter((each) => / delete /.test(each));
    expect(deleted.filter((each) => /pvc|persistentvolume|secret/.test(each))).toEqual([]);
  });

  test('goes back to images that can be pulled', () => {
    expect(podIn(loadAll(files['back.yaml'])).containers[0].image).toMatch(/^docker\.io\/bitnamilegacy\//);
  });

  test("goes back to the chart's exact pod, so that Helm starts no second one when it takes over", () => {
    expect(podIn(loadAll(files['back.yaml'].replaceAll('/bitnamilegacy/', '/bitnami/')))).toEqual(podIn(objects));
  });
});

test('names each field that it does not know', () => {
  const objects = changed('postgresql-default', (all, server) => {
    server.env.push({ name: 'POSTGRESQL_FUTURE', value: 'secret-looking' });
    server.lifecycle = { postStart: { exec: { command: ['true'] } } };
    podIn(all).containers.push({ name: 'proxy', image: 'proxy:1' });
    podIn(all).hostNetwork = true;
    setIn(all).spec.minReadySeconds = 5;
  });
  const result = adopted(objects);
  expect(fieldsOf(result, 'open').sort()).toEqual([
    'containers[postgresql].env[POSTGRESQL_FUTURE]',
    'containers[postgresql].lifecycle',
    'containers[proxy]',
    'hostNetwork',
    'spec.minReadySeconds',
  ]);
  expect(JSON.stringify(result.adoption)).not.toContain('secret-looking');
});

test('takes over placement, annotations and a load balancer', () => {
  const placement = {
    nodeSelector: { disk: 'ssd' },
    tolerations: [{ key: 'db', operator: 'Exists' }],
    priorityClassName: 'high',
  };
  const ports = [{ name: 'tcp-postgresql', port: 5432, appProtocol: 'postgresql' }];
  const balancer = {
    ports,
    type: 'LoadBalancer',
    loadBalancerSourceRanges: ['10.0.0.0/8'],
    externalTrafficPolicy: 'Local',
  };
  const isForClients = ({ kind, metadata }: any): boolean => kind === 'Service' && metadata.name === 'shop-postgresql';
  const result = adopted(
    changed('postgresql-default', (all) => {
      Object.assign(podIn(all), placement);
      setIn(all).spec.template.metadata.annotations = { 'backup.velero.io/backup-volumes': 'data' };
      Object.assign(all.find(isForClients).spec, balancer);
    }),
  );
  expect(fieldsOf(result, 'open')).toEqual([]);
  expect(setIn(manifestOf(result)).spec.template).toMatchObject({
    metadata: { annotations: { 'backup.velero.io/backup-volumes': 'data' } },
    spec: placement,
  });
  expect(manifestOf(result).find(isForClients).spec).toMatchObject(balancer);
  expect(loadAll(result.files['move.yaml'])).toMatchObject([{ spec: placement }]);
});

test('mounts an existing claim', () => {
  const volume = { name: 'data', persistentVolumeClaim: { claimName: 'mine' } };
  const result = adopted(
    changed('postgresql-default', (all) => {
      delete setIn(all).spec.volumeClaimTemplates;
      podIn(all).volumes.push(volume);
    }),
  );
  expect(podIn(manifestOf(result)).volumes).toContainEqual(volume);
  expect(setIn(manifestOf(result)).spec.volumeClaimTemplates).toBeUndefined();
  expect(result.adoption.judgement.failures).toEqual([]);
});

test('warns against the steps if the input has only the set', () => {
  const { adoption } = adopted([setIn(rendering('postgresql-default'))]);
  expect(adoption).toMatchObject({
    exitCode: 1,
    judgement: { failures: [expect.stringContaining('The input has no Service')] },
  });
});

describe('the network between the new servers', () => {
  const read = [{ podSelector: { matchLabels: { 'app.kubernetes.io/component': 'read' } } }];
  const members = [{ podSelector: setIn(rendering('postgresql-replicated')).spec.selector }];
  const ports = [{ port: 5432 }];

  test.each([
    ['ingress', { ingress: [{ from: read }] }, { policyTypes: ['Ingress'], ingress: [{ from: members, ports }] }],
    ['egress', { egress: [{ to: read }] }, { policyTypes: ['Egress'], egress: [{ to: members, ports }] }],
    [
      'DNS',
      { egress: [{ ports }] },
      { policyTypes: ['Egress'], egress: [{ ports: ['UDP', 'TCP'].map((protocol) => ({ port: 53, protocol })) }] },
    ],
  ])('gets a policy that opens only %s, and a step tries it', (_name, closed, opened) => {
    const result = adopted(
      changed('postgresql-replicated', (all) => Object.assign(find(all, 'NetworkPolicy').spec, closed)),
    );
    const spec = { ...members[0], ...opened };
    expect(find(manifestOf(result), 'NetworkPolicy').spec).toEqual(spec);
    expect(loadAll(result.files['trial.yaml'])).toMatchObject([
      {},
      { spec },
      { metadata: { labels: members[0].podSelector.matchLabels } },
    ]);
  });
});

test('the data stay in their subPath, and the claim keeps its group', () => {
  const result = adopted(rendering('postgresql-existing-claim').filter(({ kind }) => kind !== 'PersistentVolumeClaim'));
  const pods = [
    podIn(manifestOf(result)),
    ...['trial', 'move', 'move-back'].map((name) => (loadAll(result.files[`${name}.yaml`])[0] as any).spec),
  ];
  const mounts = pods
    .flatMap((pod) => [...(pod.initContainers ?? []), ...pod.containers])
    .flatMap(({ volumeMounts }) => volumeMounts)
    .filter(({ name }) => name === 'data' || name === 'volume');
  expect(mounts.length).toBeGreaterThan(3);
  expect(mounts.filter(({ subPath }) => subPath !== 'pg')).toEqual([]);
  expect(pods[0].securityContext.fsGroup).toBe(1001);
  // The input lacks the claim, so nothing may follow from its size.
  expect(fieldsOf(result, 'open')).toEqual(['PVC mine']);
  expect(pods[0].containers[0].args).toEqual(expect.arrayContaining(['wal_keep_size=128MB', 'max_wal_size=400MB']));
});

test('backup hooks of the old pods are named, and left out', () => {
  const annotations = {
    'pre.hook.backup.velero.io/container': 'fsfreeze',
    'k8up.io/backupcommand': 'dump',
    'backup.velero.io/backup-volumes': 'data,dumps',
  };
  const result = adopted(
    changed('postgresql-default', (all) => (setIn(all).spec.template.metadata.annotations = annotations)),
  );
  expect(fieldsOf(result, 'open').map((each) => each.replace(/.*annotations\./, ''))).toEqual(Object.keys(annotations));
  expect(result.files['main.ts']).not.toMatch(/fsfreeze|k8up/);
});

test.each([
  ['names its namespace', (term: any) => (term.namespaces = ['default'])],
  ['lacks the component', (term: any) => delete term.labelSelector.matchLabels['app.kubernetes.io/component']],
])('a default anti-affinity that %s needs no patch', (_name, change) => {
  const objects = changed('postgresql-default', (all) =>
    change(podIn(all).affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm),
  );
  expect(adopted(objects).files['main.ts']).toMatch(/^(?![^]*JsonPatch)[^]*AntiAffinity\.preferredBy/);
});

test.each([
  ['postgresql-replicated', 1],
  ['postgresql-default', 0],
])('a required anti-affinity of %s is open if it gets more servers', (name, count) => {
  const objects = changed(
    name,
    (all) =>
      (podIn(all).affinity.podAntiAffinity = {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: 'kubernetes.io/hostname', labelSelector: setIn(all).spec.selector },
        ],
      }),
  );
  expect(fieldsOf(adopted(objects), 'open').filter((field) => field === 'affinity.podAntiAffinity')).toHaveLength(
    count,
  );
});

test('an image that bitnamilegacy lacks keeps its name in the rollback, and the first step asks the registry for it', () => {
  const old = 'bitnami/postgresql:11.14.0-debian-10-r22';
  const result = adopted(changed('postgresql-default', image(old)));
  expect(podIn(loadAll(result.files['back.yaml'])).containers[0].image).toBe(old);
  expect(loadAll(result.files['images.yaml'])).toMatchObject([
    { spec: { containers: [{ image: old, imagePullPolicy: 'Always' }, { image: 'postgres:17-trixie' }] } },
  ]);
  expect(result.adoption.way[0].commands).toContain('sh run.sh images.yaml --pull');
});

test('names a Service that selects a single pod', () => {
  const selector = { 'app.kubernetes.io/instance': 'shop', 'statefulset.kubernetes.io/pod-name': 'shop-postgresql-0' };
  const objects = rendering('postgresql-default');
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'first', labels: setIn(objects).metadata.labels },
    spec: { selector, ports: [{ port: 5432 }] },
  };
  expect(fieldsOf(adopted([...objects, service]), 'open')).toEqual(['spec.selector']);
});

test('asks which release is meant', () => {
  const both = [...rendering('postgresql-default'), ...rendering('redis-default')];
  expect(() => adopted(both)).toThrow('Choose one with --set: default/shop-postgresql and default/shop-redis-master');
  expect(adopted(both, { set: 'shop-redis-replicas' }).adoption.sets).toEqual([
    'shop-redis-master',
    'shop-redis-replicas',
  ]);
});

describe('PostgreSQL', () => {
  test.each([
    ['bitnamilegacy/postgresql:15.4.0-debian-11-r45', 'postgres:15.4-bullseye', false],
    ['mirror.example.com/hub/bitnami/postgresql:16.3.0-debian-12-r1', 'postgres:16.3-bookworm', false],
    ['bitnami/postgresql:14.2.0-debian-10-r1', 'postgres:14-trixie', true],
    ['bitnami/postgresql:16', 'postgres:16-trixie', true],
    ['bitnami/postgresql:latest', 'postgres:17-trixie', true],
    ['bitnami/postgresql:13.16.0-debian-12-r1', 'postgres:17-trixie', true],
  ])('%s becomes %s, with a dump: %s', (old, official, isDumped) => {
    const result = adopted(changed('postgresql-default', image(old)));
    expect(podIn(manifestOf(result)).containers[0].image).toBe(official);
    expect('dump.sh' in result.files).toBe(isDumped);
    expect(result.adoption.backLoses !== undefined).toBe(isDumped);
  });

  test('takes each line of the configuration, or names it', () => {
    const lines = [
      'Max_Connections = 300 # more',
      "search_path = '\"$user\", it''s'",
      'port 5433',
      "archive_command = 'wal-g %p'",
      "shared_preload_libraries = 'pg_stat_statements, timescaledb'",
      "work_mem = 'open",
    ];
    const objects = changed('postgresql-replicated', configuration('override.conf', lines.join('\r\n')));
    expect(argumentsOf(objects)).toMatch(
      /-c max_connections=300 -c search_path="\$user", it's -c shared_preload_libraries=pg_stat_statements$/,
    );
    expect(fieldsOf(adopted(objects), 'open').filter((each) => each.startsWith('override.conf'))).toEqual(
      ['archive_command', 'shared_preload_libraries', 'work_mem'].map((each) => `override.conf: ${each}`),
    );
  });

  test('says that a release which moves its data folder has not been tried', () => {
    const { adoption } = adopted(changed('postgresql-default', image('bitnamisecure/postgresql:18.0.0-debian-12-r0')));
    expect(adoption).toMatchObject({ notTried: 'PostgreSQL 18 and later', exitCode: 3 });
  });

  test('keeps synchronous replication', () => {
    expect(argumentsOf(changed('postgresql-replicated', variable('POSTGRES_NUM_SYNCHRONOUS_REPLICAS', '1')))).toContain(
      'synchronous_standby_names=ANY 1 (',
    );
  });
});

describe('Redis', () => {
  test.each(['redis-default', 'redis-sentinel', 'redis-tls-metrics', 'valkey-snapshots'])(
    '%s leaves nothing open',
    (name) => {
      expect(fieldsOf(adopted(rendering(name)), 'open').filter((each) => !each.endsWith('/part-of'))).toEqual([]);
    },
  );

  test('a cache without a claim gets a new one beside it, and no step stops it', () => {
    const result = adopted(
      changed('valkey-snapshots', (all) => {
        delete setIn(all).spec.volumeClaimTemplates;
        podIn(all).volumes.push({ name: 'valkey-data', emptyDir: {} });
      }),
    );
    expect(result.adoption).toMatchObject({
      exitCode: 3,
      way: [],
      ownMeans: expect.stringContaining('not on a PVC'),
    });
    expect(setIn(manifestOf(result)).spec.volumeClaimTemplates).toBeUndefined();
  });

  test('names the commands that ran before the server', () => {
    const objects = rendering('redis-default');
    const { data } = objects.find((each) => each.data?.['start-master.sh']);
    data['start-master.sh'] = data['start-master.sh'].replace('exec redis-server', 'echo hello\nexec redis-server');
    expect(fieldsOf(adopted(objects), 'open')).toEqual(['preExecCmds']);
  });

  test('without an append-only file, the new server loads the snapshot', () => {
    const objects = changed('redis-default', configuration('redis.conf', 'save 900 1\nsave 60 1000'));
    expect(argumentsOf(objects)).toContain('--appendonly no');
    expect(adopted(objects).files['stop-writes.sh']).toMatch(/^aof_enabled=0$.*must "\$each" save/ms);
    expect(JSON.stringify(manifestOf(adopted(objects)))).toContain('save 900 1\\nsave 60 1000\\n');
  });
});

test.each<[string, string, Parameters<typeof changed>[1], RegExp]>([
  [
    'data without a PVC',
    'postgresql-default',
    (all) => {
      delete setIn(all).spec.volumeClaimTemplates;
      podIn(all).volumes.push({ name: 'data', emptyDir: {} });
    },
    /is not on a PVC/,
  ],
  [
    'a standby of another release',
    'postgresql-default',
    variable('POSTGRES_REPLICATION_MODE', 'slave'),
    /no primary in the input/,
  ],
  ['only replicas of Redis', 'redis-default', variable('REDIS_REPLICATION_MODE', 'replica'), /no primary in the input/],
  ['LDAP', 'postgresql-default', variable('POSTGRESQL_ENABLE_LDAP', 'yes'), /log in through LDAP/],
  [
    'logins with certificates',
    'postgresql-tls-metrics',
    variable('POSTGRESQL_TLS_CA_FILE', '/ca.crt'),
    /log in with certificates/,
  ],
  [
    'a superuser without a password',
    'postgresql-default',
    variable('POSTGRES_USER', 'shop'),
    /has no password in a Secret/,
  ],
  ['a stopped set', 'postgresql-default', (all) => (setIn(all).spec.replicas = 0), /Start it first/],
  [
    'an unknown version',
    'redis-default',
    (all, server) => {
      server.image = 'bitnami/redis:latest';
      delete setIn(all).metadata.labels['app.kubernetes.io/version'];
    },
    /does not tell its version/,
  ],
  [
    'a tag without a minor version',
    'redis-default',
    image('bitnami/redis:7'),
    /into the label app.kubernetes.io\/version/,
  ],
  ['Redis 6.0', 'redis-default', image('bitnami/redis:6.0.11'), /cannot pause its writes/],
  ['two Sentinels', 'redis-sentinel', (all) => (setIn(all).spec.replicas = 2), /needs an odd number/],
  [
    'a password in the configuration',
    'redis-default',
    configuration('redis.conf', 'requirepass hunter2'),
    /^(?!.*hunter2).*Move it to a Secret/,
  ],
  [
    'a disabled command that the steps need',
    'redis-default',
    configuration('master.conf', 'rename-command CLIENT ""'),
    /renamed CLIENT/,
  ],
  [
    'Redis without its ConfigMaps',
    'redis-default',
    (all) => all.splice(0, all.length, ...all.filter(({ kind }) => kind !== 'ConfigMap')),
    /lacks the start script/,
  ],
])('refuses %s', (_name, name, change, message) => {
  expect(() => adopted(changed(name, change))).toThrow(message);
});
