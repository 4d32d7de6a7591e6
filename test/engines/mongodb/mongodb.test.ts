import * as crypto from 'node:crypto';
import { createContext, runInContext } from 'node:vm';
import { Size } from 'cdk8s';
import { parse } from 'yaml';
import { synthesize, fileOf, SCRIPTS } from './manifests';
import { warningsOf } from '../../constructs/warnings';
import { backedUp, withScriptsInCommands } from '../shared/synthesized';

const host = (ordinal: number): string => `db-${ordinal}.db-headless.shop.svc:27017`;

/** `require` in a pod with these files. */
const modules = (files: { readonly [path: string]: string }) => (name: string) =>
  name === 'crypto'
    ? crypto
    : { existsSync: (path: string) => path in files, readFileSync: (path: string) => files[path] };

/**
 * The state of the replica set as one server sees it. Absent fields mean that there is no such member, answer or user.
 */
interface Situation {
  /** Members that the primary knows. Absent if no primary answers. */
  readonly members?: readonly number[];
  /** Error of the login to the primary. */
  readonly refuses?: string;
  readonly isMember?: boolean;
  /** Errors when the server creates the replica set and the user root. */
  readonly initiate?: string;
  readonly createUser?: string;
  readonly password?: string;
}

/**
 * Runs join.js like mongosh, with functions that answer according to the situation. Returns the calls and the exit
 * code.
 */
function step(ordinal: number, situation: Situation): { readonly calls: unknown[]; readonly code: number } {
  const { members, refuses, isMember = false, initiate, createUser, password: PASSWORD = 'secret' } = situation;
  const calls: unknown[] = [];
  const answer = (codeName?: string): void => {
    if (codeName) throw Object.assign(new Error(codeName), { codeName });
  };
  const context: any = createContext({
    require: modules({ '/accounts/admin/password': PASSWORD }),
    process: {
      env: {
        DATABASE: 'db',
        DOMAIN: 'db-headless.shop.svc',
        HOST: host(ordinal).split(':')[0],
        KEY: 'c2VjcmV0',
        REPLICAS: '3',
        OPTIONS: '',
      },
    },
    db: {
      hello: () => (isMember ? { setName: 'db', isWritablePrimary: ordinal === 0 } : { isreplicaset: true }),
      createUser: (user: unknown) => {
        calls.push(user);
        answer(createUser);
      },
    },
    connect: (uri: string) => {
      expect(uri).toContain(`mongodb://${[0, 1, 2].map(host)}/admin?replicaSet=db&serverSelectionTimeoutMS=5000`);
      answer(refuses ?? (members ? undefined : 'no primary'));
      return { isPrimary: true };
    },
    rs: {
      conf: () => {
        expect(context.db.isPrimary).toBe(true);
        return { members: members!.map((each) => ({ host: host(each) })) };
      },
      add: (added: string) => {
        calls.push(`add ${added}`);
      },
      initiate: (config: any) => {
        calls.push(config);
        answer(initiate);
      },
    },
    print: (text: string) => {
      calls.push(text);
    },
    quit: (code: number) => {
      throw code;
    },
  });
  try {
    runInContext(fileOf(SCRIPTS, 'join.js'), context);
  } catch (code) {
    return { calls: JSON.parse(JSON.stringify(calls)), code: typeof code === 'number' ? code : 1 };
  }
  return { calls: JSON.parse(JSON.stringify(calls)), code: 0 };
}

const SET = {
  _id: 'db',
  members: [0, 1, 2].map((ordinal) => ({ _id: ordinal, host: host(ordinal) })),
  settings: { electionTimeoutMillis: 5000 },
};
const ROOT = { user: 'root', pwd: 'secret', roles: ['root'] };

test.each<[string, number, Situation, unknown[], number]>([
  ['all servers are new: ordinal 0 creates the replica set with all members', 0, {}, [SET], 1],
  ['all servers are new: the others wait', 1, {}, [], 1],
  [
    'one server is missing: creating the replica set fails and is tried again',
    0,
    { initiate: 'NodeNotFound' },
    [SET],
    1,
  ],
  ['the replica set exists: the primary creates the user root', 0, { isMember: true }, [ROOT], 0],
  [
    'the replica set exists: the others wait for the user root',
    1,
    { isMember: true, createUser: 'NotWritablePrimary' },
    [ROOT],
    1,
  ],
  ['a restart: nothing is left to do', 0, { isMember: true, createUser: 'Unauthorized' }, [ROOT], 0],
  [
    'a restart of a secondary: it is still a member',
    1,
    { isMember: true, createUser: 'Unauthorized', members: [0, 1, 2] },
    [ROOT],
    0,
  ],
  [
    'a removed member returns with its volume: it joins again',
    2,
    { isMember: true, createUser: 'Unauthorized', members: [0, 1] },
    [ROOT, `add ${host(2)}`],
    0,
  ],
  [
    'the server refuses the password: the log has the reason',
    0,
    { isMember: true, password: 'secret\n', createUser: 'Location50692' },
    [
      'The password of root has a control character, such as the end of a line, which MongoDB takes in no password. Change the Secret.',
      { ...ROOT, pwd: 'secret\n' },
    ],
    1,
  ],
  ['a new server: it joins the replica set', 2, { members: [0, 1] }, [`add ${host(2)}`], 1],
  ['a member lost its volume: it waits for the others to contact it', 1, { members: [0, 1, 2] }, [], 1],
  ['ordinal 0 lost its volume: it does not create a new replica set', 0, { members: [0, 1, 2] }, [], 1],
  [
    'ordinal 0 lost its volume and there is no primary: creating a replica set fails',
    0,
    { initiate: 'NewReplicaSetConfigurationIncompatible' },
    [SET],
    1,
  ],
  [
    'the others accept neither the password nor the key: the log has the reason',
    0,
    { refuses: 'AuthenticationFailed' },
    ['This server cannot join: the others have another keyfile.'],
    1,
  ],
])('join.js: %s', (_case, ordinal, situation, calls, code) => {
  expect(step(ordinal, situation)).toEqual({ calls, code });
});

/** The database `restored` of a set that has had no restore. */
const NOT_RESTORED = { backup: { findOne: () => null }, getCollectionNames: () => [] };

describe('accounts.js', () => {
  type Users = { [name: string]: { pwd: string; roles: { role: string; db: string }[] } };

  /** Runs it against a primary with these users, which it changes. Returns the commands that wrote, and its output. */
  function apply(users: Users, declared: string[][], passwords: { [key: string]: string }, KEY = 'c2Vj\ncmV0\n') {
    const [writes, printed]: string[][] = [[], []];
    const write = (name: string, change: (...args: any[]) => unknown) => ({
      [name]: (...args: any[]) => {
        writes.push(name);
        change(...args);
      },
    });
    const admin = {
      getUser: (name: string) => users[name] ?? null,
      getUsers: () => ({ users: Object.entries(users).map(([user, fields]) => ({ user, ...fields })) }),
      getMongo: () => ({ close: () => undefined, getDBNames: () => [] }),
      getSiblingDB: () => NOT_RESTORED,
      ...write('createUser', ({ user, pwd, roles }) => (users[user] = { pwd, roles })),
      ...write('updateUser', (user, fields) => Object.assign(users[user], fields)),
    };
    let code: number | undefined;
    runInContext(
      fileOf(SCRIPTS, 'accounts.js'),
      createContext({
        require: modules({
          '/accounts/declared': declared.map((fields) => `${fields.join('\t')}\n`).join(''),
          ...Object.fromEntries(
            Object.entries({ 'admin/password': 'secret', ...passwords }).map(([key, text]) => [
              `/accounts/${key}`,
              text,
            ]),
          ),
        }),
        process: { env: { LOCAL: 'mongodb://127.0.0.1/admin?directConnection=true', KEY } },
        connect: (uri: string, user: string, password: string) => {
          if (
            uri.endsWith('&authSource=local')
              ? user === '__system' && password === 'c2VjcmV0'
              : users[user]?.pwd === password
          )
            return admin;
          throw Object.assign(new Error('Authentication failed.'), { codeName: 'AuthenticationFailed' });
        },
        print: (text: string) => {
          printed.push(text);
        },
        quit: (status: number) => {
          code = status;
        },
      }),
    );
    return { writes, printed, code };
  }
  const root = () => ({ root: { pwd: 'secret', roles: [] } });
  const shop = (access: string) => [
    ['login', 'shop', 'shop', 'key'],
    ['grant', 'shop', 'orders', access],
  ];

  test('creates a user with its rights, and writes nothing the second time', () => {
    const users: Users = root();
    expect(apply(users, shop('owner'), { key: "it's" })).toMatchObject({
      code: 0,
    });
    expect(users.shop).toMatchObject({
      pwd: "it's",
      roles: [
        { role: 'readWrite', db: 'orders' },
        { role: 'dbAdmin', db: 'orders' },
      ],
    });
    expect(apply(users, shop('owner'), { key: "it's" })).toMatchObject({ writes: [], code: 0 });
  });

  test('lowers the access to one database, and leaves other rights', () => {
    const users: Users = {
      ...root(),
      shop: {
        pwd: 'old',
        roles: [
          { role: 'readWrite', db: 'orders' },
          { role: 'dbAdmin', db: 'orders' },
          { role: 'dbAdmin', db: 'stock' },
        ],
      },
    };
    apply(users, shop('read-only'), { key: 'new' });
    expect(users.shop).toMatchObject({
      pwd: 'new',
      roles: [
        { role: 'dbAdmin', db: 'stock' },
        { role: 'read', db: 'orders' },
      ],
    });
  });

  test('gives nothing back for a lower access, and everything to a role that is declared again', () => {
    const users: Users = root();
    apply(users, shop('owner'), { key: 'word' });
    users.shop.roles = [];
    apply(users, shop('read-only'), { key: 'word' });
    expect(users.shop.roles).toEqual([]);
    apply(users, [['login', 'other', 'other', 'key']], { key: 'word' });
    apply(users, shop('read-only'), { key: 'word' });
    expect(users.shop.roles).toEqual([{ role: 'read', db: 'orders' }]);
  });

  test.each(['c2Vj\ncmV0\n', '- c2VjcmV0\n- b3RoZXI=\n', '["c2VjcmV0", "b3RoZXI="]'])(
    'sets the password of root without the old one, with the keyfile %j',
    (key) => {
      const users: Users = root();
      expect(apply(users, [], { 'admin/password': 'new' }, key).code).toBe(0);
      expect(users.root.pwd).toBe('new');
    },
  );

  test('a bad or missing password holds up no other user, and a revoked one no longer works', () => {
    const users: Users = { ...root(), old: { pwd: 'old', roles: [] } };
    const declared = [
      ['login', 'bad', 'bad', 'bad'],
      ['login', 'late', 'late', 'late'],
      ...shop('owner'),
      ['revoked', 'old'],
      ['revoked', 'older'],
    ];
    expect(apply(users, declared, { bad: 'word\n', key: 'word' })).toMatchObject({
      printed: [
        'The user bad is not as declared, which is tried again: its password has a control character, such as the end of a line.',
      ],
      code: 1,
    });
    expect(Object.keys(users)).toEqual(['root', 'old', 'shop']);
    expect(users.old.pwd).toMatch(/^[\da-f]{48}$/);
  });
});

/**
 * Runs exporter.js like mongosh, with a primary that has these users and roles, or refuses the login. Returns the calls
 * and the exit code.
 */
function exporterUser(
  names: readonly string[],
  refuses?: string,
): { readonly calls: unknown[]; readonly code: number } {
  const calls: unknown[] = [];
  const record = (...functions: string[]) =>
    Object.fromEntries(
      functions.map((name) => [
        name,
        (...args: unknown[]) => {
          calls.push(name, ...args);
        },
      ]),
    );
  const context = createContext({
    require: modules({ '/accounts/admin/password': 'secret' }),
    process: {
      env: {
        DATABASE: 'db',
        HOST: 'db-1.db-headless.shop.svc',
        KEY: 'c2VjcmV0',
        EXPORTER_PASSWORD: 'word',
        OPTIONS: '',
      },
    },
    connect: (uri: string, user: string, password: string) => {
      expect([uri, user, password]).toEqual([
        'mongodb://db-1.db-headless.shop.svc/admin?replicaSet=db&serverSelectionTimeoutMS=5000',
        'root',
        'secret',
      ]);
      if (refuses) throw Object.assign(new Error(refuses), { codeName: refuses });
      const find = (name: string) => (names.includes(name) ? { name } : null);
      return { getRole: find, getUser: find, ...record('createRole', 'updateRole', 'createUser', 'updateUser') };
    },
    print: (text: string) => {
      calls.push(text);
    },
    quit: (code: number) => {
      throw code;
    },
  });
  try {
    runInContext(fileOf(SCRIPTS, 'exporter.js'), context);
  } catch (code) {
    return { calls, code: typeof code === 'number' ? code : 1 };
  }
  return { calls: JSON.parse(JSON.stringify(calls)), code: 0 };
}

test('exporter.js creates a user that cannot read data, and sets its password again at each start', () => {
  const privileges = [
    {
      resource: { cluster: true },
      actions: ['serverStatus', 'replSetGetStatus', 'replSetGetConfig', 'getCmdLineOpts'],
    },
    { resource: { db: 'local', collection: 'oplog.rs' }, actions: ['collStats'] },
  ];
  expect(exporterUser([])).toEqual({
    calls: [
      'createRole',
      { role: 'exporter', privileges, roles: [] },
      'createUser',
      { user: 'exporter', pwd: 'word', roles: ['exporter'] },
    ],
    code: 0,
  });
  expect(exporterUser(['exporter'])).toEqual({
    calls: ['updateRole', 'exporter', { privileges }, 'updateUser', 'exporter', { pwd: 'word' }],
    code: 0,
  });
  expect(exporterUser([], 'no primary')).toEqual({ calls: [], code: 1 });
});

test.each([
  [undefined, ''],
  ['certificate', '?tls=true&tlsInsecure=true'],
])('the exporter logs in as its own user, with the certificate %s', (tlsSecretName, options) => {
  const [server, exporter] = synthesize({ metrics: true, tlsSecretName }).find(({ kind }) => kind === 'StatefulSet')
    .spec.template.spec.containers;
  const password = { valueFrom: { secretKeyRef: { name: 'passwords', key: 'exporter-password' } } };
  expect(server.env).toContainEqual({ name: 'EXPORTER_PASSWORD', ...password });
  expect(exporter.env).toEqual([
    { name: 'MONGODB_URI', value: `mongodb://127.0.0.1:27017/admin${options}` },
    { name: 'MONGODB_USER', value: 'exporter' },
    { name: 'MONGODB_PASSWORD', ...password },
  ]);
});

type Member = readonly [name: string, stateStr: string, optime: number];

test.each<[string, readonly string[], readonly Member[], string[]]>([
  [
    'the secondary with the latest writes',
    ['orders'],
    [
      ['db-0', 'PRIMARY', 9],
      ['db-1', 'SECONDARY', 7],
      ['db-2', 'SECONDARY', 8],
    ],
    ['db-2'],
  ],
  [
    'the primary, if there is no secondary',
    ['orders'],
    [
      ['db-0', 'STARTUP2', 0],
      ['db-1', 'PRIMARY', 9],
      ['db-2', '(not reachable/healthy)', 0],
    ],
    ['db-1'],
  ],
  ['none, if there are no databases', ['restored'], [], ['-']],
])('a backup is read from the right server: %s', (_case, databases, members, chosen) => {
  const objects = withScriptsInCommands(synthesize(backedUp()));
  const [{ command, env }] = objects.find(({ kind }) => kind === 'CronJob').spec.jobTemplate.spec.template.spec
    .containers;
  expect(env).toEqual(
    expect.arrayContaining([
      { name: 'HOST', value: 'db-client' },
      { name: 'KEEP', value: '2' },
    ]),
  );

  const printed: string[] = [];
  const admin = {
    ...NOT_RESTORED,
    getSiblingDB: () => admin,
    getMongo: () => ({ getDBNames: () => ['admin', 'config', 'local', ...databases] }),
    adminCommand: () => ({
      config: { settings: { replicaSetId: { getTimestamp: () => new Date(0), toHexString: () => 'ab' } } },
      members: members.map(([name, stateStr, optime]) => ({ name, stateStr, optimeDate: new Date(optime) })),
    }),
  };
  const [, script] = /<< 'END'\n(.*?)\nEND\n/s.exec(command[2])!;
  runInContext(
    script,
    createContext({
      process: { env: {} },
      connect: () => admin,
      print: (text: string) => {
        printed.push(text);
      },
    }),
  );
  expect(printed.map((line) => line.split(' ')[0])).toEqual(chosen);
});

test('the cache is half of the memory limit beyond 1 GiB, but at least 0.25 GB', () => {
  const cacheOf = (mebibytes: number) =>
    /cacheSizeGB: (.*)/.exec(
      fileOf(synthesize({ resources: { memory: { limit: Size.mebibytes(mebibytes) } } }), 'mongod.conf'),
    )?.[1];
  expect([cacheOf(4096), cacheOf(256)]).toEqual(['1.5', '0.25']);
});

test('with certificates, connections must be encrypted', () => {
  expect(parse(fileOf(synthesize({ tlsSecretName: 'tls' }), 'mongod.conf'))).toMatchObject({
    'net.tls.mode': 'requireTLS',
    'security.keyFile': '/tmp/key',
  });
});

test('a line end that would add a setting gets a warning, and a value may go on in indented lines', () => {
  expect(warningsOf(() => synthesize({}, { configuration: { 'operationProfiling.mode': 'off\nmarker: 1' } }))).toMatch(
    'the setting "operationProfiling.mode" of MongoDB has a line end',
  );
  expect(
    parse(fileOf(synthesize({}, { configuration: { setParameter: '\n  notablescan: true' } }), 'mongod.conf'))
      .setParameter,
  ).toEqual({ notablescan: true });
});

test.each<[{ [name: string]: string }, object]>([
  [{}, {}],
  [{ setParameter: '\n    notablescan: true\n    syncdelay: 1' }, { notablescan: true }],
  [{ setParameter: '{ notablescan: true }' }, { notablescan: true }],
])('parameters with their full names become one map with %j, because mongod reads no other form', (map, others) => {
  const configuration = { 'setParameter.syncdelay': '30', ...map, 'setParameter.ttlMonitorEnabled': 'false' };
  const file = parse(fileOf(synthesize({}, { configuration }), 'mongod.conf'));
  expect(Object.entries(file).filter(([name]) => name.startsWith('setParameter'))).toEqual([
    ['setParameter', { syncdelay: 30, ttlMonitorEnabled: false, ...others }],
  ]);
});

test('more than 7 servers are refused, because no more can vote', () => {
  expect(() => synthesize({ replicas: 9 })).toThrow(
    'MongoDB has 9 servers: at most 7 can vote, and the replica set could not be created. Write at most 7 replicas.',
  );
});
