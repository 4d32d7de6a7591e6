import { SOUND, autoscaler, changed, diagnosticsOf, findings, object } from './sound';

const rule = 'hygiene/peer-names';
const ENV = '- {name: DB_PASSWORD,';
/** The findings on the sound set with one more variable. */
const having = (name: string, value: string, ...more: readonly (readonly [string, string])[]) =>
  findings(changed([ENV, `- {name: ${name}, value: '${value}'}\n        ${ENV}`], ...more));
const dead = (text: string, severity = 'error') => [
  expect.stringMatching(new RegExp(`^${rule} ${severity} \\d+:\\d+ StatefulSet db looks for ${text}`)),
];

describe(`${rule}: accepted names`, () => {
  it.each([
    ['PEERS', 'http://db-0.db-headless:5432,http://db-2.db-headless.shop:5432'],
    ['PEERS', 'db-0.db-headless.shop.svc.cluster.local:5432'],
    // These look similar, but are not DNS names of pods: member names, files, versions and hosts outside the cluster.
    ['MEMBERS', 'db-0,db-1,db-2'],
    ['LOG', '/var/log/db-0.log'],
    ['IMAGE', 'registry.example/db-1.2.3:4'],
    ['EXTERNAL', 'https://db-0.example.com:443'],
    ['EXTERNAL', 'https://db-0.shop.example.com:443'],
    ['EXTERNAL', 'https://db-0.shop.example:443'],
    ['OTHER', 'http://cache-0:6379'],
    // A range of ordinals, as MinIO writes it, and an ordinal that a shell computes.
    ['POOL', 'http://db-{0...2}.db-headless/data'],
    ['FROM', 'http://db-$((ORDINAL-1)).db-headless:5432'],
  ])('%s=%s', (name, value) => {
    expect(having(name, value)).toEqual([]);
  });

  it("the pod's own short name, which is in its /etc/hosts, unless other pods get it", () => {
    const own = ['- name: db\n', '- name: db\n        command: [sh, -c, "curl http://$(hostname):5432"]\n'] as const;
    const advertised = ['- name: db\n', '- name: db\n        args: ["--advertise-url=http://$(POD):5432"]\n'] as const;
    expect(having('X', '', own)).toEqual([]);
    expect(
      findings(
        changed([ENV, `- {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}\n        ${ENV}`], advertised),
      ),
    ).toEqual(dead('db-0: a pod'));
  });

  it('names from a Service for each pod, /etc/hosts and a DNS search domain', () => {
    const each =
      '---\napiVersion: v1\nkind: Service\nmetadata: {name: db-1, namespace: shop}\nspec: {selector: {statefulset.kubernetes.io/pod-name: db-1}, ports: [{port: 5432}]}\n';
    const text = changed([ENV, `- {name: PEER, value: 'http://db-1:5432'}\n        ${ENV}`]);
    const spec = (more: string) =>
      text.replace(
        '      terminationGracePeriodSeconds: 60\n',
        `      terminationGracePeriodSeconds: 60\n      ${more}\n`,
      );
    expect(findings(text)).toEqual(dead('db-1: a pod'));
    expect(findings(text + each)).toEqual([]);
    expect(findings(spec('hostAliases: [{ip: 10.0.0.1, hostnames: [db-1]}]'))).toEqual([]);
    expect(findings(spec('dnsConfig: {searches: [db-headless.shop.svc.cluster.local]}'))).toEqual([]);
  });

  it('names below a Service with manual endpoints, or below the headless Service that serviceName does not name', () => {
    const peers = (service: string) => changed([ENV, `- {name: PEERS, value: 'db-0.${service}:5432'}\n        ${ENV}`]);
    expect(
      findings(peers('outside') + object('v1', 'Service', 'outside', 'spec: {clusterIP: None, ports: [{port: 5432}]}')),
    ).toEqual([]);
    expect(findings(peers('db-headless').replace('serviceName: db-headless', 'serviceName: db'))).toEqual([
      expect.stringContaining('network/governing-service'),
    ]);
  });
});

describe(`${rule}: reported names`, () => {
  it.each([
    ['db-0.peers.shop.svc.cluster.local', 'db-0.db-headless.shop.svc.cluster.local'],
    ['db-0.db-headless.default.svc.cluster.local', 'db-0.db-headless.shop.svc.cluster.local'],
    ['db-0.db-headless.svc', 'db-0.db-headless.shop.svc'],
    ['db-0.db-headless.svc.cluster.local', 'db-0.db-headless.shop.svc.cluster.local'],
  ])('%s: advises %s', (name, instead) => {
    const text = changed([ENV, `- {name: PEERS, value: '${name}'}\n        ${ENV}`]);
    expect(diagnosticsOf(text).map(({ advice }) => advice)).toEqual([`write ${instead} for ${name}, and so on`]);
    expect(findings(text.replace(name, instead))).toEqual([]);
  });

  it('names from a ConfigMap with a prefix, and names that a shell computes', () => {
    const run = (args: string) =>
      changed([
        '        env:\n',
        `        args: ["${args}"]\n        envFrom: [{prefix: DB_, configMapRef: {name: env}}]\n        env:\n`,
      ]) + object('v1', 'ConfigMap', 'env', 'data: {PEERS: "db-1.peers:5432"}');
    expect(findings(run('--join=$(DB_PEERS)'))).toEqual(dead('db-1.peers, which no pod is called'));
    expect(findings(run('join http://$$(hostname).peers:5432'))).toEqual(dead('db-0.peers, which no pod is called'));
  });

  it.each([
    ['PEERS', 'http://db-0:5432', 'db-0: a pod has its short name only for itself'],
    ['SEED_HOSTS', 'db-0,db-1', 'db-0 and db-1: a pod'],
    ['PEERS', 'http://db-0.db:5432', 'db-0.db, which no pod is called'],
    ['PRIMARY', 'db-0.db:5432', 'db-0.db, which no pod is called'],
    ['PEERS', 'db-0.peers:5432,db-1.peers:5432,db-2.peers:5432', 'db-0.peers, db-1.peers and db-2.peers, which'],
    [
      'PEERS',
      'db-0.db-headless.default.svc.cluster.local',
      'db-0.db-headless.default.svc.cluster.local, and db is in the namespace shop',
    ],
  ])('%s=%s', (name, value, text) => {
    expect(having(name, value)).toEqual(dead(text));
  });

  it('names in an option for hosts, with their line', () => {
    const run = (script: string) =>
      findings(
        changed(['        env:\n', `        command: [sh, -c]\n        args:\n        - ${script}\n        env:\n`]),
      );
    expect(run('serve --name db-2 --seeds db-0,db-1')).toEqual([
      expect.stringMatching(`^${rule} error 21:11 StatefulSet db looks for db-0 and db-1: a pod`),
    ]);
  });

  it('an ordinal that no pod has, unless an autoscaler can add it', () => {
    const text = changed([ENV, `- {name: PEER, value: 'http://db-5.db-headless:5432'}\n        ${ENV}`]);
    expect(findings(text)).toEqual(dead('db-5.db-headless, and the last pod of db is db-2', 'warning'));
    expect(findings(text + autoscaler()).filter((each) => each.startsWith(rule))).toEqual([]);
  });

  it('an ordinal below the first, as an error if other pods wait for it', () => {
    const from1 = ['  replicas: 3\n', '  replicas: 3\n  ordinals: {start: 1}\n'] as const;
    const text = changed([ENV, `- {name: PRIMARY, value: 'http://db-0.db-headless:5432'}\n        ${ENV}`], from1);
    const of = (written: string) => findings(written).filter((each) => each.startsWith(rule));
    expect(of(text)).toEqual(dead('db-0.db-headless, and the first pod of db is db-1', 'warning'));
    const waits = text.replace(
      'namespace: shop}',
      'namespace: shop, annotations: {cdk8s-stateful/readiness: ordinal-0}}',
    );
    expect(of(waits)).toEqual(dead('db-0.db-headless, and the first pod of db is db-1'));
  });

  it('names in a mounted ConfigMap, but not in its comments or in other ConfigMaps', () => {
    const config = (name: string, text: string) =>
      `---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: shop}\ndata:\n  run.sh: |\n    ${text}\n`;
    expect(findings(SOUND + config('db', 'join http://db-0.peers:5432'))).toEqual([
      expect.stringMatching(`^${rule} error 51:3 StatefulSet db looks for db-0.peers`),
    ]);
    expect(findings(SOUND + config('db', '# join http://db-0.peers:5432'))).toEqual([]);
    expect(findings(SOUND + config('other', 'join http://db-0.peers:5432'))).toEqual([]);
  });
});

describe(`${rule}: names that are not looked up`, () => {
  const own = (...args: Parameters<typeof having>) => having(...args).filter((each) => each.startsWith(rule));
  const image = (name: string) => ['registry.example:5000/db:17.2', name] as const;
  const script = (text: string) => ['        env:\n', `        command: [sh, -c, '${text}']\n        env:\n`] as const;

  it('names of nodes, and names that a script may complete', () => {
    expect(own('OPENSEARCH_CLUSTER_MASTER_HOSTS', 'db-0 db-1', image('bitnamilegacy/opensearch:3.1.0'))).toEqual([]);
    expect(own('OPENSEARCH_CLUSTER_HOSTS', 'db-0 db-1', image('bitnamilegacy/opensearch:3.1.0'))).toHaveLength(1);
    expect(own('ZOOKEEPER_SERVERS', 'db-0,db-1', script('configure && serve'))).toEqual([]);
    expect(own('ZOOKEEPER_SERVERS', 'db-0:2888,db-1:2888', script('configure && serve'))).toHaveLength(1);
  });

  it('names in a path, and in a sentence that is printed', () => {
    expect(own('X', '', script('get /brokers/db-0.peers:8080'))).toEqual([]);
    expect(own('X', '', script('echo "waiting for db-0.peers:8080"; serve'))).toEqual([]);
    expect(own('X', '', script('echo "replicaof db-0.peers:8080" > conf; serve'))).toHaveLength(1);
    expect(own('X', '', script('join rs0/db-0.peers:8080'))).toHaveLength(1);
  });
});
