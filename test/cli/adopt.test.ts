/** Goal: `adopt` reads a release as people have it, writes a folder without overwriting anything, and prints the steps. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { runCli, temporaryFolder } from './fake';
import { renderedText } from '../adopt/releases';

const folder = temporaryFolder();
let runs = 0;

const RELEASE = renderedText('postgresql-default');

function adopt(input: string | Buffer, ...args: readonly string[]) {
  const out = args.includes('--out') ? args[args.indexOf('--out') + 1] : join(folder(), String((runs += 1)));
  const result = runCli(['adopt', ...args, ...(args.includes('--out') ? [] : ['--out', out])], undefined, {
    stdin: () => Buffer.from(input),
  });
  return { ...result, folder: out, file: (name: string) => readFileSync(join(out, name), 'utf8') };
}

test('it reads standard input, and writes each file that a step names', () => {
  const { out, exitCode, folder: written } = adopt(RELEASE);
  expect(exitCode).toBe(0);
  expect(out).toMatch(/WRITES STOP HERE[^]*WRITES RESUME HERE[^]*Rollback/);
  const named = out.match(/(?<= )[\w/-]+(?:\.k8s)?\.(?:sh|yaml|ts)\b(?!\/)/g)!;
  expect(named.length).toBeGreaterThan(10);
  // A step writes the one that is left.
  expect([...new Set(named.filter((name) => !existsSync(join(written, name))))]).toEqual(['old-values.yaml']);
});

test('--yaml writes no TypeScript, and the same manifest', () => {
  const result = adopt(RELEASE, '--yaml');
  expect(readdirSync(result.folder)).not.toContain('main.ts');
  expect(result.out).toContain('apply -f shop-postgresql.k8s.yaml');
  expect(result.file('shop-postgresql.k8s.yaml')).toBe(adopt(RELEASE).file('dist/shop-postgresql.k8s.yaml'));
});

test('a file with a byte order mark and Windows line ends gives the same program', () => {
  expect(adopt(`\ufeff${RELEASE.replaceAll('\n', '\r\n')}`).file('main.ts')).toBe(adopt(RELEASE).file('main.ts'));
});

test('--namespace is for objects that name none', () => {
  const { out, file } = adopt(RELEASE.replace(/^ {2}namespace: .*\n/gm, ''), '--namespace', 'shop');
  expect(file('main.ts')).toContain("namespace: 'shop'");
  expect(out).not.toContain('-n default');
});

test('--verbose lists the settings, and JSON has them with their lines', () => {
  expect(adopt(RELEASE, '--verbose').out).toContain('env[POSTGRESQL_CLIENT_MIN_MESSAGES]');
  const { account } = JSON.parse(adopt(RELEASE, '--output', 'json').out);
  const { where } = account.find(({ field }: any) => field.endsWith('env[PGDATA]'));
  expect(RELEASE.split('\n')[where.line - 1]).toContain('name: PGDATA');
});

test('it may run again, but overwrites no change', () => {
  const { folder: out } = adopt(RELEASE);
  expect(adopt(RELEASE, '--out', out).exitCode).toBe(0);
  writeFileSync(join(out, 'main.ts'), 'mine');
  const again = adopt(RELEASE, '--out', out);
  expect(again).toMatchObject({ exitCode: 2, error: expect.stringContaining('main.ts exists with other contents') });
  expect(again.file('main.ts')).toBe('mine');
});

test.each([
  [
    'a release for which no way is known',
    RELEASE.replace(/(ENABLE_LDAP\n\s+value: )'no'/, '$1"yes"'),
    /^error: the clients of shop-postgresql log in through LDAP/,
  ],
  ['a document that cannot be read', `${RELEASE}\n---\nkind: [`, /^error: .*:\d+: /],
  ['a rendering without the name of its release', RELEASE.replaceAll('shop', 'release-name'), /add --release NAME/],
  ['input without a StatefulSet', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}', /no StatefulSet/],
])('%s is an error, and nothing is written', (_name, input, message) => {
  const { error, exitCode, folder: out } = adopt(input);
  expect({ error, exitCode, exists: existsSync(out) }).toEqual({
    error: expect.stringMatching(message),
    exitCode: 2,
    exists: false,
  });
});
