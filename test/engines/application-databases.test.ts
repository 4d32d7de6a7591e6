import { ENGINES } from '.';
import { engineOf, Descriptor, optionsFor, hasDatabasesOption, secretsOf } from './shared/descriptor';
import { synthesized } from './shared/synthesized';
import { ApplicationDatabase, Engine } from '../../src';

/** Environment of applications, and refused names. The suites of the engines test the databases with real servers. */
const CASES = ENGINES.flatMap((descriptor) =>
  descriptor.applications ? [{ ...descriptor.applications, name: descriptor.title, descriptor }] : [],
);

const shop: ApplicationDatabase = { name: 'shop', credentialsSecretName: 'shop' };
const stock: ApplicationDatabase = { name: 'stock', user: 'clerk', credentialsSecretName: 'stock' };

function synthesize(descriptor: Descriptor, databases: ApplicationDatabase[], application?: string): any[] {
  const engine = engineOf(descriptor, optionsFor(descriptor, ...databases));
  const sharing = descriptor.name === 'valkey' && { wholeServer: false };
  const declared = hasDatabasesOption(descriptor) ? [] : databases.map((each) => ({ ...each, ...sharing }));
  return synthesized({ name: 'db', engine, replicas: 3, ...secretsOf(descriptor), declared }, application);
}

describe.each(CASES)('$name', ({ name, descriptor, environment, password, reserved, invalid = [], longest }) => {
  test('an application gets the address of its database, and the password from the Secret of its login', () => {
    const pod = synthesize(descriptor, [shop, stock], 'stock').find(({ kind }) => kind === 'Pod');
    expect(pod.spec.containers[0].env.filter((each: any) => !/_CA_(FILE|CERTS)$/.test(each.name))).toEqual([
      ...Object.entries(environment).map(([variable, value]) => ({ name: variable, value })),
      { name: password, valueFrom: { secretKeyRef: { name: 'db-login-clerk', key: 'password' } } },
    ]);
  });

  test('a database that is not declared is refused', () => {
    expect(() => synthesize(descriptor, [shop], 'stock')).toThrow(
      ': the application would have nothing to connect to. Write one of shop, or',
    );
    expect(() => synthesize(descriptor, [], 'stock')).toThrow(
      hasDatabasesOption(descriptor) ? 'Add it to the databases of the engine' : 'Declare it first, with addDatabase',
    );
  });

  test('reserved and invalid names are refused', () => {
    for (const each of reserved)
      expect(() => synthesize(descriptor, [{ ...stock, ...each }])).toThrow(
        `is called '${each.name ?? each.user}': ${name} or this library uses that name itself`,
      );
    for (const each of invalid)
      expect(() => synthesize(descriptor, [{ ...stock, ...each }])).toThrow(
        `is called '${each.name ?? each.user}': ${name} takes names`,
      );
    if (longest === undefined) return;
    expect(() => synthesize(descriptor, [{ ...stock, name: 'x'.repeat(longest) }])).not.toThrow();
    expect(() => synthesize(descriptor, [{ ...stock, name: 'x'.repeat(longest + 1) }])).toThrow(
      `${name} takes names of 1 to ${longest} bytes`,
    );
  });
});

test('a NATS user with two databases is refused', () => {
  const nats = ENGINES.find(({ name }) => name === 'nats')!;
  expect(() => synthesize(nats, [stock, { ...stock, name: 'old' }])).toThrow(
    "the role 'clerk' has the databases 'stock' and 'old'",
  );
});

test('a Cassandra keyspace with a hyphen in its name is refused', () => {
  const engine = Engine.cassandra({ version: '5.0', databases: [{ ...shop, name: 'my-shop' }] });
  expect(() => synthesized({ name: 'db', engine, replicas: 3 })).toThrow(
    "a database is called 'my-shop': Cassandra takes names of 1 to 48 bytes on one line, of letters, digits and underscores. Write such a name.",
  );
});
