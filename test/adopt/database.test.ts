import { loadAll } from 'js-yaml';
import { PARAMETERS_KEY } from '../../src/manifest/parameters-file';
import type { Adopted } from '../../src/adopt';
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
const parametersIn = (result: Adopted): string =>
  find(manifestOf(result), 'ConfigMap', `${result.adoption.name}-configuration`).data[PARAMETERS_KEY];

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

describe('the network', () => {
  const DATABASE = 'shop-postgresql-primary';
  const everybody = [{ namespaceSelector: {} }, { ipBlock: { cidr: '0.0.0.0/0' } }, { ipBlock: { cidr: '::/0' } }];
  const withPolicies = (spec: object, name = 'postgresql-replicated'): Adopted =>
    adopted(
      changed(name, (all) => all.forEach((each) => each.kind === 'NetworkPolicy' && Object.assign(each.spec, spec))),
    );
  /** The peers that the database's own policy admits at a port. An empty podSelector beside a namespace says nothing. */
  const peersAt = (result: Adopted, port: number): object[] =>
    find(manifestOf(result), 'NetworkPolicy', result.adoption.name)
      .spec.ingress.filter(({ ports = [] }: any) => ports.some((each: any) => each.port === port))
      .flatMap(({ from }: any) => from)
      .map(({ podSelector, ...peer }: any) =>
        peer.namespaceSelector && Object.keys(podSelector ?? {}).length === 0 ? peer : { ...peer, podSelector },
      );
  const policyNames = (result: Adopted): string[] =>
    manifestOf(result).flatMap(({ kind, metadata }) => (kind === 'NetworkPolicy' ? metadata.name : []));

  test.each([
    ['postgresql-tls-metrics', 5432, 9187],
    ['redis-tls-metrics', 6379, 9121],
    ['mysql-tls-metrics', 3306, 9104],
  ])('of %s stays open to all clients and collectors', (name, ...ports) => {
    const result = adopted(rendering(name));
    for (const port of ports) expect(peersAt(result, port)).toEqual(expect.arrayContaining(everybody));
  });

  test('admits the peers of the old policies, each at its port, and no others', () => {
    const clients = [
      { podSelector: { matchLabels: { 'shop-postgresql-client': 'true' } } },
      { podSelector: {} },
      { namespaceSelector: { matchExpressions: [{ key: 'team', operator: 'NotIn', values: ['a', 'b'] }] } },
      { namespaceSelector: {}, podSelector: { matchExpressions: [{ key: 'report', operator: 'Exists' }] } },
      { ipBlock: { cidr: '10.0.0.0/8', except: ['10.1.0.0/16'] } },
    ];
    const collectors = [{ namespaceSelector: { matchLabels: { name: 'monitoring' } } }];
    const ingress = [
      { from: clients, ports: [{ port: 'tcp-postgresql' }] },
      { from: collectors, ports: [{ port: 9000, endPort: 9200 }] },
      { ports: [{ port: 5432, protocol: 'UDP' }] },
    ];
    const result = withPolicies({ ingress }, 'postgresql-tls-metrics');
    const own = (peer: object): boolean => JSON.stringify(peer).includes('shop-postgresql-record');
    expect(peersAt(result, 5432).filter((peer) => !own(peer))).toEqual(clients);
    expect(peersAt(result, 9187)).toEqual(collectors);
  });

  test('is open, with a note, if the input has no policy', () => {
    const result = adopted(rendering('postgresql-default').filter(({ kind }) => kind !== 'NetworkPolicy'));
    expect(peersAt(result, 5432)).toEqual(expect.arrayContaining(everybody));
    expect(fieldsOf(result, 'open')).toEqual(['clients']);
  });

  test("keeps the egress of the chart's policy, and a step tries the way between the servers", () => {
    const result = withPolicies({});
    expect(policyNames(result)).toEqual([DATABASE, `${DATABASE}-egress`]);
    const { selector } = setIn(rendering('postgresql-replicated')).spec;
    expect(find(manifestOf(result), 'NetworkPolicy', `${DATABASE}-egress`).spec).toEqual({
      podSelector: selector,
      policyTypes: ['Egress'],
      egress: [{}],
    });
    expect(loadAll(result.files['trial.yaml'])).toMatchObject([{}, { metadata: { labels: selector.matchLabels } }]);
  });

  test('lets the servers reach each other and the API server if the chart restricts their egress', () => {
    const result = withPolicies({ egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }] });
    const { egress } = find(manifestOf(result), 'NetworkPolicy', `${DATABASE}-egress-servers`).spec;
    expect(egress).toContainEqual({ to: [{ podSelector: setIn(manifestOf(result)).spec.selector }] });
    expect(egress).toContainEqual({ ports: expect.arrayContaining([{ port: 6443, protocol: 'TCP' }]) });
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
  expect(parametersIn(result)).toMatch(/max_wal_size = '400MB'\nwal_keep_size = '128MB'/);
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
    {
      spec: {
        containers: [{ image: old, imagePullPolicy: 'Always' }, {}, { image: 'docker.io/library/postgres:17-trixie' }],
      },
    },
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
    expect(podIn(manifestOf(result)).containers[0].image).toBe(`docker.io/library/${official}`);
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
    const result = adopted(objects);
    const { env } = podIn(manifestOf(result)).initContainers.at(-1);
    const { bootstrap, postgresql } = JSON.parse(env.find(({ name }: any) => name === 'SETTINGS').value);
    expect(bootstrap.dcs.postgresql.parameters.max_connections).toBe('300');
    expect(postgresql.parameters.shared_preload_libraries).toBe('pg_stat_statements');
    expect(parametersIn(result)).toContain(`search_path = '"$user", it''s'`);
    expect(fieldsOf(adopted(objects), 'open').filter((each) => each.startsWith('override.conf'))).toEqual(
      ['archive_command', 'shared_preload_libraries', 'work_mem'].map((each) => `override.conf: ${each}`),
    );
  });

  test('says that a release which moves its data folder has not been tried', () => {
    const { adoption } = adopted(changed('postgresql-default', image('bitnamisecure/postgresql:18.0.0-debian-12-r0')));
    expect(adoption).toMatchObject({ notTried: 'PostgreSQL 18 and later', exitCode: 3 });
  });

  test('one server is standalone, and several have failover', () => {
    const portsOf = (name: string): string[] =>
      podIn(manifestOf(adopted(rendering(name)))).containers[0].ports.map((port: any) => port.name);
    expect(portsOf('postgresql-default')).toEqual(['postgresql']);
    expect(portsOf('postgresql-replicated')).toEqual(['postgresql', 'patroni']);
  });

  test.each([
    ['1', []],
    ['2', ['containers[postgresql].env[POSTGRES_NUM_SYNCHRONOUS_REPLICAS]']],
  ])('failover has one synchronous standby, and the chart %s', (count, open) => {
    const result = adopted(changed('postgresql-replicated', variable('POSTGRES_NUM_SYNCHRONOUS_REPLICAS', count)));
    expect(fieldsOf(result, 'open').filter((field) => field.includes('SYNCHRONOUS'))).toEqual(open);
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

  test('keeps all keys that fit into the memory, or the limit of the chart', () => {
    expect(argumentsOf(rendering('redis-default'))).toMatch(/--maxmemory 0(?!.*--maxmemory )/);
    const limited = changed('redis-default', configuration('redis.conf', 'appendonly yes\nmaxmemory 150mb'));
    expect(argumentsOf(limited)).toMatch(/--maxmemory 150mb(?!.*--maxmemory )/);
  });

  test('syncs each write, unless the chart has chosen otherwise', () => {
    expect(argumentsOf(rendering('redis-default'))).toContain('--appendfsync always');
    const fast = changed('redis-default', configuration('redis.conf', 'appendonly yes\nappendfsync everysec'));
    expect(argumentsOf(fast)).toMatch(/--appendfsync everysec(?!.*--appendfsync )/);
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
