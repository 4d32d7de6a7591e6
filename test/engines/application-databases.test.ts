import { ENGINES } from '.';
import { engineOf } from './shared/descriptor';
import { synthesized } from './shared/synthesized';
import { ApplicationDatabase, Credentials, DatabaseEngine, Engine } from '../../src';

/** Environment of applications, and refused names. The suites of the engines test the databases with real servers. */
const CASES = ENGINES.flatMap((each) =>
  each.applications
    ? [
        {
          ...each.applications,
          name: each.title,
          engine: (databases?: ApplicationDatabase[]) => engineOf(each, { databases }),
        },
      ]
    : [],
);

const shop: ApplicationDatabase = { name: 'shop', credentialsSecretName: 'shop' };
const stock: ApplicationDatabase = { name: 'stock', user: 'clerk', credentialsSecretName: 'stock' };

const NEED_TLS: string[] = ENGINES.filter(({ needsTls }) => needsTls).map(({ name }) => name);

const synthesize = (engine: DatabaseEngine, application?: string): any[] =>
  synthesized(
    {
      name: 'db',
      engine,
      replicas: 3,
      credentials: Credentials.fromSecretName('passwords'),
      tlsSecretName: NEED_TLS.includes(engine.applicationName) ? 'certificate' : undefined,
    },
    application,
  );

describe.each(CASES)('$name', ({ name, engine, environment, password, reserved, invalid = [], longest }) => {
  test('an application gets the address of its database, and the password from its Secret', () => {
    const pod = synthesize(engine([shop, stock]), 'stock').find(({ kind }) => kind === 'Pod');
    expect(pod.spec.containers[0].env).toEqual([
      ...Object.entries(environment).map(([variable, value]) => ({ name: variable, value })),
      { name: password, valueFrom: { secretKeyRef: { name: 'stock', key: 'password' } } },
    ]);
  });

  test('without databases the pod template has no variables for them, so that an upgrade restarts no servers', () => {
    const { containers } = synthesize(engine()).find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
    expect(
      containers[0].env
        .map((variable: any) => variable.name)
        .filter((variable: string) => /^(DATABASES|USERS)$/.test(variable)),
    ).toEqual([]);
  });

  test('a database that is not declared is refused', () => {
    expect(() => synthesize(engine([shop]), 'stock')).toThrow(
      "the engine declares no database 'stock': the application would have nothing to connect to. Write one of shop, or add it to the databases of the engine.",
    );
    expect(() => synthesize(engine(), 'stock')).toThrow('Add it to the databases of the engine');
  });

  test('reserved and invalid names are refused', () => {
    for (const each of reserved)
      expect(() => synthesize(engine([{ ...stock, ...each }]))).toThrow(
        `is called '${each.name ?? each.user}': ${name} or this library uses that name itself`,
      );
    for (const each of invalid)
      expect(() => synthesize(engine([{ ...stock, ...each }]))).toThrow(
        `is called '${each.name ?? each.user}': ${name} takes names`,
      );
    if (longest === undefined) return;
    expect(() => synthesize(engine([{ ...stock, name: 'x'.repeat(longest) }]))).not.toThrow();
    expect(() => synthesize(engine([{ ...stock, name: 'x'.repeat(longest + 1) }]))).toThrow(
      `${name} takes names of 1 to ${longest} bytes`,
    );
  });
});

test('a NATS user with two databases is refused', () => {
  expect(() => synthesize(Engine.nats({ version: '2.14.2', databases: [stock, { ...stock, name: 'old' }] }))).toThrow(
    "the role 'clerk' has two databases",
  );
});

test('a Cassandra keyspace with a hyphen in its name is refused', () => {
  const engine = Engine.cassandra({ version: '5.0', databases: [{ ...shop, name: 'my-shop' }] });
  expect(() => synthesize(engine)).toThrow(
    "a database is called 'my-shop': Cassandra takes names of 1 to 48 bytes on one line, of letters, digits and underscores. Write such a name.",
  );
});
