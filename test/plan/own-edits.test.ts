/** Edits of a StatefulDatabase that need more than a rollout. */
import { Size, Testing } from 'cdk8s';
import { Secret } from 'cdk8s-plus-28';
import { SET, changed, planOf } from './manifests';
import {
  Claim,
  Credentials,
  DatabaseEngine,
  Engine,
  PostgresqlOptions,
  StatefulDatabase,
  StatefulDatabaseProps,
  StatefulWorkload,
} from '../../src';
import { ENGINES } from '../engines';
import { engineOf, secretsOf } from '../engines/shared/descriptor';
import { frozenText } from '../released/frozen';
import { affectedBy } from '../../src/plan/report';

type Props = Partial<StatefulDatabaseProps>;

function database(props: Props = {}, names: readonly string[] = []): string {
  const chart = Testing.chart();
  const engine = Engine.postgresql({ version: '17' });
  const servers = new StatefulDatabase(chart, 'db', {
    engine,
    replicas: 3,
    storage: Size.gibibytes(10),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  for (const name of names) servers.addDatabase(name, { credentials: Credentials.fromSecretName('shop') });
  return Testing.synth(chart)
    .map((each) => JSON.stringify(each))
    .join('\n---\n');
}

/** The lines of all consequences, each with its headline. */
function rowsOf(old: string, written: string): string[] {
  return affectedBy(planOf(old, written)).flatMap(({ name, consequences }) =>
    consequences.flatMap(({ headline, details }) =>
      details.map(({ label, lines }) => `${headline} ${name} ${label}: ${lines.join('; ')}`),
    ),
  );
}

const passes = (old: string, written: string): boolean =>
  !rowsOf(old, written).some((row) => /^(REJECTED|DATA LOSS|BREAKS|STUCK|QUORUM|RENAMED)/.test(row));

const RAISE_LATER = /^BREAKS db instead: merge the rest first, and raise replicas/;

describe('a larger storage', () => {
  const GROWN = { storage: Size.gibibytes(20), initialStorage: Size.gibibytes(10) };
  const grows = (from: string, to: string) => [
    `CHANGES db grows: data-db-0, data-db-1, data-db-2: from ${from} to ${to}, if its class has allowVolumeExpansion`,
  ];

  /** PostgreSQL also reloads the settings that follow the storage. */
  const withoutReload = (rows: string[]) => rows.filter((row) => !row.includes('apply that within two minutes'));

  test('is refused, and the plan names the property', () => {
    expect(rowsOf(database(), database({ storage: GROWN.storage }))).toContain(
      'REJECTED db better: add initialStorage: Size.gibibytes(10) to the database, and the PVCs grow with the merge',
    );
  });

  test.each(ENGINES)('with initialStorage grows the claims of $name, and restarts nothing', (descriptor) => {
    const props = { engine: engineOf(descriptor), ...secretsOf(descriptor) };
    expect(withoutReload(rowsOf(database(props), database({ ...props, ...GROWN })))).toEqual(grows('10Gi', '20Gi'));
  });

  test('can be repeated', () => {
    expect(withoutReload(rowsOf(database(GROWN), database({ ...GROWN, storage: Size.gibibytes(30) })))).toEqual(
      grows('20Gi', '30Gi'),
    );
  });

  test('is refused in a class that lets no claim grow', () => {
    const fixed =
      '\n---\n{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fixed}, provisioner: example.com/disks}';
    const rows = rowsOf(
      database({ storageClassName: 'fixed' }) + fixed,
      database({ storageClassName: 'fixed', ...GROWN }) + fixed,
    );
    expect(withoutReload(rows)[0]).toMatch(/^REJECTED data-db-0 error: .* must support resize$/);
  });

  test('no tool deletes the claim of a server that leaves', () => {
    expect(rowsOf(database(GROWN), database({ ...GROWN, replicas: 2 }))).toContainEqual(
      expect.stringMatching(/^CHANGES db effect: data-db-2: it stays: Argo CD .* Flux .* Helm/),
    );
  });

  test('a workload has the claims of its own ordinals, before its set', () => {
    const chart = Testing.chart();
    const workload = new StatefulWorkload(chart, 'db', { replicas: 2, ordinalsStart: 5 });
    workload.addContainer({ image: 'db:1' }).mount('/data', workload.addClaim('files', GROWN));
    const order = Testing.synth(chart)
      .filter(({ kind }) => /Claim|Set/.test(kind))
      .map(({ metadata }) => metadata.name);
    expect(order).toEqual(['files-db-5', 'files-db-6', 'db']);
  });

  test.each<[Props, string]>([
    [{ initialStorage: Size.gibibytes(11) }, 'a PVC can only grow'],
    [{ ...GROWN, replicas: 1, claim: Claim.existing('old') }, 'no PVC would grow'],
  ])('mistake %#', (props, message) => {
    expect(() => database(props)).toThrow(message);
  });
});

describe('a certificate', () => {
  const withTls = ENGINES.filter((each) => !each.needsTls && engineOf(each).supportsTls);
  const FAILOVER = { failover: { image: 'example.com/patroni:17' } };

  /** The rows for adding it, and for removing it. */
  function switches(props: Props): string[][] {
    const [plain, encrypted] = [
      database({ ...props, tls: false }),
      database({ ...props, tlsSecretName: 'certificate' }),
    ];
    return [rowsOf(plain, encrypted), rowsOf(encrypted, plain)];
  }

  test.each(withTls.filter(({ name }) => name !== 'postgresql'))(
    'for a running $name stops the plan, in both directions',
    (descriptor) => {
      for (const rows of switches({ engine: engineOf(descriptor), ...secretsOf(descriptor) }))
        expect(rows[0]).toMatch(/^BREAKS db members: /);
    },
  );

  test('rolls for PostgreSQL with failover', () => {
    const [added, removed] = switches({ engine: Engine.postgresql({ version: '17', ...FAILOVER }) });
    expect(added.filter((row) => !row.startsWith('ROLLS'))).toEqual([expect.stringMatching(/^CHANGES db clients: /)]);
    expect(removed).toEqual([
      expect.stringMatching(/^BREAKS db loses: TLS/),
      expect.stringMatching(/^ROLLS/),
      expect.stringMatching(/^ROLLS db caution: .* the last standby/),
    ]);
  });

  test('sends MongoDB to a restart of all pods, and not through allowTLS as for a chart', () => {
    for (const rows of switches({ engine: Engine.mongodb({ version: '8.0' }) })) {
      expect(rows.filter((row) => row.includes(' instead: '))).toEqual([expect.stringContaining('at once')]);
    }
  });

  // A StatefulSet replaces no old pod until the new ones are ready, and those need the old server.
  test.each(withTls.filter(({ name }) => !['etcd', 'nats', 'postgresql'].includes(name)))(
    'stops the plan if one $name server becomes three with it',
    (descriptor) => {
      const props = { engine: engineOf(descriptor), ...secretsOf(descriptor) };
      const single = database({ ...props, replicas: 1, tls: false });
      expect(rowsOf(single, database({ ...props, tlsSecretName: 'a' }))).toContainEqual(
        expect.stringMatching(RAISE_LATER),
      );
      expect(passes(single, database({ ...props, replicas: 1, tlsSecretName: 'a' }))).toBe(true);
    },
  );

  test('rolls if PostgreSQL gets a further standby with it, which can copy a primary without one', () => {
    for (const replicas of [1, 2])
      expect(passes(database({ replicas, tls: false }), database({ tlsSecretName: 'a' }))).toBe(true);
  });

  test('only restarts a single server, or one that has another', () => {
    const edits = [
      [
        { replicas: 1, tls: false },
        { replicas: 1, tlsSecretName: 'a' },
      ],
      [{ tlsSecretName: 'a' }, { tlsSecretName: 'b' }],
    ];
    for (const [old, written] of edits) expect(passes(database(old), database(written))).toBe(true);
  });
});

describe('the C library under PostgreSQL', () => {
  const withImage = (image: string, more = '') =>
    changed(
      changed(changed(SET, 'example.com/server:1.0', image), 'mountPath: /data', 'mountPath: /var/lib/postgresql/data'),
      '{ name: MODE, value: fast }',
      `{ name: POSTGRES_INITDB_ARGS, value: "${more}" }`,
    );

  test.each([
    ['postgres:17-bookworm', 'postgres:17-trixie', true],
    ['postgres:17-trixie', 'pgvector/pgvector:pg17-bookworm', true],
    ['postgres:17', 'postgres:17-alpine', true],
    ['bitnami/postgresql:15.4.0-debian-11-r10', 'bitnami/postgresql:15.6.0-debian-12-r5', true],
    ['postgres:17.2-alpine3.20', 'postgres:17.5-alpine3.22', false],
    ['postgres:17.2', 'postgres:17.5-trixie', false],
    ['postgres:16-bookworm', 'postgres:17-trixie', false],
    ['redis:7-bookworm', 'redis:7-alpine', false],
  ])('%s to %s', (old, written, breaks) => {
    const path = old.startsWith('bitnami') ? '/bitnami/postgresql' : '/var/lib/postgresql/data';
    const [from, to] = [old, written].map((image) => withImage(image).replace('/var/lib/postgresql/data', path));
    expect(rowsOf(from, to).some((row) => /^BREAKS db data: .* may sort text otherwise/.test(row))).toBe(breaks);
  });

  test('does not matter with the locale C', () => {
    const [from, to] = ['postgres:17-bookworm', 'postgres:17-trixie'].map((image) => withImage(image, '--locale=C'));
    expect(passes(from, to)).toBe(true);
  });
});

describe('the next release of PostgreSQL', () => {
  const at = (options: PostgresqlOptions, more: Props = {}) =>
    database({ engine: Engine.postgresql(options), ...more });
  const UPGRADE = { version: '18', upgradeFrom: { version: '17' } };

  test('is refused by itself, and the plan names the property', () => {
    expect(rowsOf(database(), at({ version: '18' }))).toContain(
      "BREAKS db instead: add upgradeFrom: { version: '17' } to the options of the engine",
    );
  });

  test('passes with upgradeFrom, and so does the removal of that', () => {
    expect(passes(database(), at(UPGRADE))).toBe(true);
    expect(passes(at(UPGRADE), at({ version: '18' }))).toBe(true);
  });

  test.each<[string, PostgresqlOptions, PostgresqlOptions, RegExp]>([
    [
      'from another release than the data have',
      { version: '16' },
      UPGRADE,
      /instead: add upgradeFrom: { version: '16' }/,
    ],
    ['on another Debian', { version: '17-bookworm' }, UPGRADE, /may sort text otherwise/],
    ['back', UPGRADE, { version: '17' }, /first: kubectl exec db-0 .* back/],
    [
      'with failover',
      { version: '17', failover: { image: 'patroni/postgres:17' } },
      { version: '18', failover: { image: 'patroni/postgres:18' } },
      /add upgradeFrom/,
    ],
  ])('is stopped %s', (_name, old, written, row) => {
    expect(rowsOf(at(old), at(written)).filter((each) => each.startsWith('BREAKS'))).toContainEqual(
      expect.stringMatching(row),
    );
  });

  test.each<[Partial<PostgresqlOptions>, Props, string]>([
    [{ failover: { image: 'patroni:18' } }, {}, 'Write the image of release 17 in upgradeFrom.image'],
    [{ standalone: true }, { replicas: 1 }, 'has upgradeFrom and standalone'],
    [{ upgradeFrom: { version: '18' } }, {}, 'only to a later major release'],
    [{}, { image: 'pgvector/pgvector:pg18' }, 'Write the image of release 17 in upgradeFrom.image'],
  ])('mistake %#', (options, props, message) => {
    expect(() => at({ ...UPGRADE, ...options }, props)).toThrow(message);
  });
});

describe('accounts', () => {
  const at = (names: string[], options: Partial<PostgresqlOptions> = {}) =>
    database({ engine: Engine.postgresql({ version: '17', ...options }) }, names);

  test('another name of a database is stopped, and a second one is not', () => {
    expect(rowsOf(at(['shop']), at(['store']))[0]).toMatch(/^BREAKS db data: the database store starts empty/);
    expect(passes(at(['shop']), at(['shop', 'store']))).toBe(true);
    expect(passes(at(['shop', 'store']), at(['store']))).toBe(true);
  });

  test('the superuser loses its access only once another role is declared', () => {
    const closed = { superuserAccess: false };
    expect(rowsOf(at([]), at(['shop'], closed))).toContainEqual(
      expect.stringMatching(/^BREAKS db login: postgres can no longer log in/),
    );
    expect(passes(at([]), at(['shop']))).toBe(true);
    expect(passes(at(['shop']), at(['shop'], closed))).toBe(true);
  });
});

test('passwords from another Secret are stopped until they are copied', () => {
  expect(rowsOf(database(), database({ credentials: Credentials.fromSecretName('other') }))).toContain(
    'BREAKS db first: copy these keys of Secrets, and then accept the change: passwords/replication-password to other/replication-password',
  );
});

test('etcd grows only with isFormed, and with steps by hand', () => {
  const etcd = (replicas: number, isFormed: boolean) =>
    database({ engine: Engine.etcd({ version: '3.6.7', isFormed }), replicas, credentials: undefined });
  expect(
    [false, true].map((isFormed) => JSON.stringify(planOf(etcd(3, false), etcd(5, isFormed)).sets[0].consequences[0])),
  ).toEqual([expect.stringContaining('add isFormed: true'), expect.stringContaining('etcdctl member add')]);
});

test('the name of the primary of Valkey stays, however it is written', () => {
  const valkey = (primaryName?: string) => database({ engine: Engine.valkey({ version: '9.1', primaryName }) });
  expect(['other', 'db'].map((name) => passes(valkey(), valkey(name)))).toEqual([false, true]);
});

test('Valkey gets or loses its password only if all servers restart at once', () => {
  const valkey = (authentication: boolean, replicas: number) =>
    database({
      engine: Engine.valkey({ version: '9.1', sentinel: false, authentication }),
      replicas,
      credentials: authentication ? Credentials.fromSecretName('passwords') : undefined,
    });
  for (const from of [true, false]) {
    expect(rowsOf(valkey(from, 2), valkey(!from, 2))).toContainEqual(
      expect.stringMatching(/^BREAKS db instead: .*delete db-0.* db-1 at once/),
    );
    expect(passes(valkey(from, 1), valkey(!from, 1))).toBe(true);
    expect(rowsOf(valkey(from, 1), valkey(!from, 2))).toContainEqual(expect.stringMatching(RAISE_LATER));
  }
});

test.each([
  ['an image of another maker', { image: 'example.com/postgres:17-trixie' }, {}],
  [
    'failover',
    { engine: Engine.postgresql({ version: '17', failover: { image: 'example.com/patroni:17' } }) },
    undefined,
  ],
])('another user is stopped for PostgreSQL with %s', (_, props, old) => {
  expect(
    rowsOf(database(old ?? props), database({ ...props, securityContext: { user: 26, fsGroup: 26 } })),
  ).toContainEqual(
    expect.stringMatching(
      /^BREAKS db instead: write user: 999 in securityContext, or run chown -R 26 \/var\/lib\/postgresql\/data/,
    ),
  );
});

test('another user is stopped for MariaDB with Galera, and not without', () => {
  const mariadb = (asynchronous: boolean, user: number) =>
    database({
      engine: Engine.mariadb({ version: '11.8', asynchronous }),
      image: 'example.com/mariadb:11.8',
      securityContext: { user, fsGroup: user },
    });
  expect([false, true].map((asynchronous) => passes(mariadb(asynchronous, 999), mariadb(asynchronous, 2000)))).toEqual([
    false,
    true,
  ]);
});

test('the Secret of a side-car is not taken for the passwords of the servers', () => {
  const withAgent = (name: string) => {
    const chart = Testing.chart();
    const props = {
      engine: Engine.postgresql({ version: '17' }),
      replicas: 3,
      storage: Size.gibibytes(10),
      credentials: Credentials.fromSecretName('passwords'),
    };
    const TOKEN = Secret.fromSecretName(chart, 'token', name).envValue('token');
    new StatefulDatabase(chart, 'db', props).workload.addContainer({
      name: 'agent',
      image: 'agent:1',
      envVariables: { TOKEN },
    });
    return Testing.synth(chart)
      .map((each) => JSON.stringify(each))
      .join('\n---\n');
  };
  expect(passes(withAgent('one'), withAgent('other'))).toBe(true);
});

describe('an edit in the same merge as the update from release 1.1.0', () => {
  const released = (engine: string) => frozenText(`${__dirname}/../engines/${engine}/testdata/released-1.1.0.yaml.gz`);
  const edited = (old: string, engine: DatabaseEngine, names: string[] = []) =>
    database(
      { engine, name: /name: (.*)-headless/.exec(old)![1], credentials: Credentials.fromSecretName('credentials') },
      names,
    );

  test.each<[string, DatabaseEngine, string[], RegExp]>([
    [
      'postgresql',
      Engine.postgresql({ version: '17', superuserAccess: false }),
      ['shop'],
      /login: postgres can no longer log in/,
    ],
    ['valkey', Engine.valkey({ version: '9.1', primaryName: 'other' }), [], /members: primaryName: /],
    ['valkey', Engine.valkey({ version: '9.1', domain: 'shop.svc' }), [], /members: domain: /],
  ])('is stopped for %s (%#)', (name, engine, names, row) => {
    expect(
      rowsOf(released(name), edited(released(name), engine, names)).filter((each) => each.startsWith('BREAKS')),
    ).toContainEqual(expect.stringMatching(row));
  });

  test('is stopped for a Valkey that loses its password, and not for one that keeps it', () => {
    const old = frozenText(`${__dirname}/../engines/valkey/testdata/released-1.1.0-without-sentinel.yaml.gz`);
    const isStopped = (authentication: boolean) =>
      rowsOf(
        old,
        database({
          name: 'cache',
          engine: Engine.valkey({ version: '9.1', sentinel: false, authentication }),
          credentials: authentication ? Credentials.fromSecretName('credentials') : undefined,
        }),
      ).some((row) => row.includes('with and without a password'));
    expect([isStopped(false), isStopped(true)]).toEqual([true, false]);
  });

  test('is stopped for another name of a database', () => {
    const old = released('mysql').replaceAll(
      /^( +)- name: POD_NAME$/gm,
      '$1- { name: DATABASE_1_NAME, value: store }\n$&',
    );
    expect(rowsOf(old, edited(old, Engine.mysql({ version: '8.4' }), ['shop']))).toContainEqual(
      expect.stringMatching(/^BREAKS \S+ data: the database shop starts empty, and the data stay in store/),
    );
  });
});
