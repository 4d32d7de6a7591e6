/** Goal: copy-passwords.sh replaces no password by mistake, and is quiet at rest. */
import { api, isReady, log, sleeps, start, until, write } from './accounts-pod';

const SOURCES = [
  'admin.password\tdb-credentials\tpassword\n',
  'login.shop\tdb-login-shop\tpassword\tshop\n',
  'login.reports\tdb-login-reports\tpassword\treports\town\tword\n',
];

beforeEach(() => {
  write('accounts/sources', SOURCES.join(''));
  api.set('db-credentials', { password: 'of the administrator' });
  api.set('db-login-shop', { password: 'of shop' });
  api.set('own', { word: 'of reports' });
});

test.each<[string, (secret: any) => string]>([
  ['one line', (secret) => JSON.stringify(secret)],
  ['tabs and CRLF', (secret) => JSON.stringify(secret, undefined, '\t').replaceAll('\n', '\r\n')],
  [
    'other data in its metadata',
    (secret) =>
      JSON.stringify({
        ...secret,
        metadata: { ...secret.metadata, annotations: { data: '"data": {"password": "eA==\\', empty: '' } },
      }),
  ],
])('an answer with %s is read', async (_name, format) => {
  api.answer = (secret) => [200, format(secret)];
  await start();
  await sleeps(1);
  expect(api.get('db-accounts')).toEqual({
    'admin.password': 'of the administrator',
    'login.shop': 'of shop',
    'login.reports': 'of reports',
  });
});

test.each<[string, (secret: any) => [number, string]]>([
  ['an empty answer', () => [200, '']],
  ['the page of a proxy', () => [200, '<html>Please log in</html>']],
  ['the 404 of a proxy', () => [404, '<html>Not found</html>']],
  ['half an answer', (secret) => [200, JSON.stringify(secret).split('"password"')[0].slice(0, -1)]],
  ['another kind', () => [200, '{"kind":"Status"}']],
  ['data that are no object', (secret) => [200, JSON.stringify({ ...secret, data: 'hidden' })]],
  ['a value that is not base64', (secret) => [200, JSON.stringify({ ...secret, data: { password: '***' } })]],
])('nothing is written after %s', async (_name, answer) => {
  api.answer = answer;
  await start();
  await sleeps(4);
  expect(api.requests.filter((request) => request.startsWith('patch'))).toEqual([]);
  expect(log).toContain('Cannot read the Secret db-credentials');
  expect(isReady()).toBe(false);
});

test("the user's Secret of the same name gets no passwords", async () => {
  api.set('db-accounts', { token: 'of the user' });
  await start();
  await sleeps(4);
  expect(api.get('db-accounts')).toEqual({ token: 'of the user' });
  expect(log).toContain('The Secret db-accounts belongs to somebody else');
});

test('a Secret that kustomize has renamed is read from its volume', async () => {
  api.forbidden.add('own');
  write('token/login.reports', 'mounted');
  await start();
  await sleeps(1);
  expect(api.get('db-login-reports').password).toBe('mounted');
});

test("the pooler's Secret has the declared logins, and nothing else", async () => {
  await start();
  await until(isReady);
  write('accounts/sources', SOURCES.slice(0, 2).join(''));
  await sleeps(30);
  expect(api.get('db-pooler-logins')).toEqual({ 'login.shop': 'of shop', 'user.login.shop': 'shop' });
});

test('it records the logins of a removed role, also earlier ones, and takes no damaged file for a removal', async () => {
  const declare = async (...logins: string[]): Promise<string> => {
    write('accounts/declared', logins.map((each) => `login\t${each.replace(' ', '\t')}\tkey\n`).join(''));
    await sleeps(12);
    return api.get('db-accounts')['known-logins'].replaceAll('\t', ' ').replaceAll('\n', ', ');
  };
  await start();
  await until(isReady);
  const all = 'declared clerk clerk, declared clerk_v2 clerk, declared shop shop';
  expect(await declare('shop shop', 'clerk clerk', 'clerk_v2 clerk')).toBe(all);
  expect(await declare('shop shop', 'clerk clerk')).toBe(all);
  expect(await declare('shop shop')).toBe('declared shop shop, removed clerk clerk, removed clerk_v2 clerk');
  expect(await declare('shop shop', 'clerk clerk')).toBe(all);
  write('accounts/sources', '');
  expect(await declare()).toBe(all);
});

test('at rest it makes no request, and it copies a new password, also after its watches have ended', async () => {
  await start();
  await until(() => api.requests.filter((request) => request.startsWith('watch')).length === 6);
  await sleeps(60);
  api.requests.length = 0;
  await sleeps(120);
  expect(api.requests).toEqual([]);
  api.set('own', { word: 'second' });
  await until(() => api.get('db-login-reports').password === 'second');
  await sleeps(30);
  api.endWatches();
  await until(() => api.requests.includes('watch own'));
  api.set('own', { word: 'third' });
  await until(() => api.get('db-login-reports').password === 'third');
});

test('without the right to watch, it polls for a new password', async () => {
  api.allowsWatches = false;
  await start();
  await sleeps(60);
  api.set('own', { word: 'second' });
  await until(() => api.get('db-login-reports').password === 'second');
  expect(isReady()).toBe(true);
});

test("a connection Secret has the password encoded, except for MariaDB's JDBC driver", async () => {
  const row = (driver: string) =>
    `${driver}\tshop\tdb\t3306\tshop\tjdbc:${driver}://db?password=\t&initSql=SET @a="1"\n`;
  write('accounts/connection-secrets', row('mysql') + row('mariadb'));
  await start();
  await until(isReady);
  expect(api.get('mysql').uri).toContain('password=of%20shop&');
  expect(api.get('mariadb').uri).toBe('jdbc:mariadb://db?password=of shop&initSql=SET @a="1"');
});

test('a connection Secret has its own further keys, and no further key of another Secret', async () => {
  const row = (name: string) => `${name}\tshop\tdb\t5432\tshop\tpostgresql://shop:\t@db/shop\n`;
  write('accounts/connection-secrets', row('plain') + row('named'));
  write('accounts/connection-keys', 'named\tPASS\tpassword\nnamed\tURL\turl\nnamed\tHOST\thost\tdb\n');
  await start();
  await until(isReady);
  const further = { PASS: 'of shop', URL: 'postgresql://shop:of%20shop@db/shop', HOST: 'db' };
  expect(api.get('named')).toEqual({ ...api.get('plain'), ...further });
  expect(Object.keys(api.get('plain')).filter((key) => key in further)).toEqual([]);
});
