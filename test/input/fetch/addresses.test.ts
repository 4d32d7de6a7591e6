import { allowanceOf } from '../../../src/input/fetch/allowed';
import { loginFor, parseLogins } from '../../../src/input/fetch/credentials';
import { addressOf, type Source } from '../../../src/input/fetch/source';
import { remoteOf } from '../../../src/input/kustomize/remotes';

const chart = (repository: string, name = 'db'): Source => ({ kind: 'chart', repository, name, version: '1.0.0' });
const git = (repository: string): Source => ({ kind: 'git', repository, revision: '' });
const file = (url: string): Source => ({ kind: 'file', url });

test.each([
  [chart('https://Charts.example.com/stable/'), 'https://charts.example.com/stable'],
  [chart('oci://example.com/org/'), 'oci://example.com/org/db'],
  [git('git@example.com:org/db.git'), 'https://example.com/org/db.git'],
  [git('ssh://git@example.com:2222/org/db'), 'https://example.com/org/db'],
  [git('https://user:secret@example.com/org/db'), 'https://example.com/org/db'],
  [git('file:///etc'), undefined],
  [git('ext::sh -c id'), undefined],
  [chart('s3://bucket/charts'), undefined],
  [file('https://example.com/a/b/..%2f..%2fc.yaml'), undefined],
])('the address of %j is %s', (source, address) => {
  expect(addressOf(source)).toBe(address);
});

test.each([
  ['another chart of the repository', chart('https://example.com/a'), chart('https://example.com/a/', 'cache'), true],
  ['another repository on the host', chart('https://example.com/a'), chart('https://example.com/b'), false],
  ['a path below the repository', chart('https://example.com/a'), chart('https://example.com/a/b'), false],
  ['the same without TLS', chart('https://example.com/a'), chart('http://example.com/a'), false],
  ['another port', chart('https://example.com/a'), chart('https://example.com:8443/a'), false],
  ['a host behind a user name', chart('https://example.com'), chart('https://example.com@other.example'), false],
  [
    'another chart of the directory of a registry',
    chart('oci://example.com/org'),
    chart('oci://example.com/org', 'cache'),
    true,
  ],
  ['another directory of the registry', chart('oci://example.com/org'), chart('oci://example.com/organ'), false],
  [
    'a name that leaves the folder',
    chart('oci://example.com/org'),
    chart('oci://example.com/org', '../other/db'),
    false,
  ],
  [
    'all of a registry whose chart lies at its root',
    chart('oci://example.com'),
    chart('oci://example.com/other'),
    false,
  ],
  [
    'the same git repository in another spelling',
    git('git@example.com:org/db.git'),
    git('https://example.com/org/db'),
    true,
  ],
  ['another git repository', git('https://example.com/org/db'), git('https://example.com/org/other'), false],
  [
    'a file of another release',
    file('https://example.com/org/db/v1/a.yaml'),
    file('https://example.com/org/db/v2/a.yaml'),
    true,
  ],
  [
    'a file of another project',
    file('https://example.com/org/db/v1/a.yaml'),
    file('https://example.com/org/db/../other/v1/a.yaml'),
    false,
  ],
])('an address of the old version and %s', (_name, known, asked, isAllowed) => {
  expect(allowanceOf(() => [known], []).allows(asked)).toBe(isAllowed);
});

test('the settings allow an address with all below it', () => {
  const { allows } = allowanceOf(() => [], ['https://example.com/org/', 'oci://example.com']);
  const asked = [
    chart('https://example.com/org/a'),
    git('git@example.com:org/db'),
    chart('oci://example.com/a'),
    chart('https://example.com/organ'),
    chart('oci://example.com.other.example/a'),
  ];
  expect(asked.map(allows)).toEqual([true, true, true, false, false]);
});

test('a login is only for its scheme, host and port', () => {
  const logins = parseLogins('https://bot:p%40ss:word@example.com\nhttp://a:b@localhost:5000/');
  const urls = [
    'https://example.com/charts',
    'http://example.com',
    'https://example.com:8443',
    'https://sub.example.com',
    'http://localhost:5000/v2',
  ];
  expect(urls.map((url) => loginFor(url, logins)?.password)).toEqual([
    'p@ss:word',
    undefined,
    undefined,
    undefined,
    'b',
  ]);
});

test('the error for a login does not show it', () => {
  expect(() => parseLogins('example.com=bot:secret')).toThrow(
    /^entry 1 of CDK8S_STATEFUL_CREDENTIALS is not a login, so nothing is fetched: write https:\/\/USER:PASSWORD@HOST$/,
  );
});

test.each([
  ['github.com/org/db/config/default?ref=v1.0.0', 'https://github.com/org/db', 'v1.0.0', 'config/default'],
  ['https://example.com/group/sub/db.git/deploy?version=v1', 'https://example.com/group/sub/db.git', 'v1', 'deploy'],
  [
    'git::https://example.com/group/sub/db//deploy/?timeout=90&ref=main',
    'https://example.com/group/sub/db',
    'main',
    'deploy/',
  ],
  ['git@example.com:org/db.git', 'https://example.com/org/db.git', '', ''],
  ['https://example.com/org/project/_git/db/deploy', 'https://example.com/org/project/_git/db', '', 'deploy'],
  ['https://example.com/org/db//../../etc?ref=v1', 'https://example.com/org/db', 'v1', 'etc'],
])('kustomize, api/internal/git/repospec.go: %s', (reference, address, revision, path) => {
  const remote = remoteOf(reference);
  expect([addressOf(remote.source), remote]).toMatchObject([address, { source: { kind: 'git', revision }, path }]);
});
