/** Goal: the certificate of a database stays valid, and its CA changes only on request. Node judges the certificates. */
import { execFileSync } from 'node:child_process';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { api, isReady, log, sleeps, start, until, write } from './accounts-pod';

const DAY = 86_400_000;
const OPENSSL = execFileSync('sh', ['-c', 'command -v openssl'], { encoding: 'utf8' }).trim();

const issued = () => api.get('certificate');
const certificate = () => new X509Certificate(issued()['tls.crt']);
const trusted = () =>
  issued()
    ['ca.crt'].match(/-----BEGIN[^]*?END CERTIFICATE-----/g)!
    .map((pem) => new X509Certificate(pem));
const isSignedBy = (authority: X509Certificate) =>
  certificate().checkIssued(authority) && certificate().verify(authority.publicKey);
const daysOf = ({ validToDate }: X509Certificate) => Math.round((validToDate.getTime() - Date.now()) / DAY);

function rollOut(name: string, status: object, secretName = 'certificate'): void {
  const spec = { replicas: 3, template: { spec: { volumes: [{ name: 'certificates', secret: { secretName } }] } } };
  api.workloads.set(name, {
    metadata: { generation: 2 },
    spec,
    status: { observedGeneration: 2, replicas: 3, ...status },
  });
}

async function startIssuer(seconds = 365 * 86_400): Promise<void> {
  for (const name of ['db', 'db-pooler']) rollOut(name, { updatedReplicas: 3 });
  await launch(seconds);
  await until(isReady);
}

async function launch(seconds = 365 * 86_400, variables: object = {}): Promise<void> {
  write('accounts/sources', 'admin.password\tdb-credentials\tpassword\n');
  write('accounts/certificate-names', '*.db-headless\ndb-client\n');
  await start({
    CERTIFICATE_SECRET: 'certificate',
    CA_SECRET: 'ca',
    CERTIFICATE_SECONDS: `${seconds}`,
    COMMON_NAME: 'db',
    OPENSSL,
    ...variables,
  });
}

async function changes(secret: string, act: () => void): Promise<void> {
  const before = JSON.stringify(api.get(secret));
  act();
  await until(() => JSON.stringify(api.get(secret)) !== before && isReady());
}

const takeStep = (replacement: string) =>
  changes('certificate', () => api.set('ca', { ...api.get('ca'), replacement }));

test('a new database gets a CA and a certificate, and then nothing is written', async () => {
  await startIssuer();
  const [authority, ...others] = trusted();
  expect([authority.ca, certificate().ca, isSignedBy(authority), others]).toEqual([true, false, true, []]);
  expect([daysOf(authority), daysOf(certificate())]).toEqual([3650, 365]);
  expect(certificate().validFromDate.getTime()).toBeLessThan(Date.now() - 600_000);
  expect(certificate().checkPrivateKey(createPrivateKey(issued()['tls.key']))).toBe(true);
  expect(issued()['tls.key']).toMatch(/^-----BEGIN PRIVATE KEY/);
  const hosts = ['db-client', 'db-client.shop.svc', 'db-0.db-headless.shop.svc', 'db-client.other.svc'];
  expect(hosts.map((host) => certificate().checkHost(host) !== undefined)).toEqual([true, true, true, false]);
  // Servers mount these two Secrets.
  expect(JSON.stringify([issued(), api.get('db-accounts')])).not.toContain(api.get('ca')['tls.key'].split('\n')[2]);
  api.requests.length = 0;
  await sleeps(60);
  api.endWatches();
  await until(() => api.requests.includes('get certificate'));
  await sleeps(30);
  expect(api.requests.filter((request) => request.startsWith('patch'))).toEqual([]);
});

test('a new name, and a lost or damaged certificate, get another certificate of the same CA', async () => {
  await startIssuer();
  const authority = api.get('ca');
  await changes('certificate', () => write('accounts/certificate-names', 'db-client\ndb.example.com\n'));
  expect(certificate().subjectAltName).toBe('DNS:db-client, DNS:db-client.shop.svc, DNS:db.example.com');
  for (const [key, value] of [['tls.crt', 'cut'], ['tls.key', authority['tls.key']], ['ca.crt', 'cut'], []]) {
    if (key) api.set('certificate', { ...issued(), [key]: value });
    else api.delete('certificate');
    await changes('certificate', () => {});
    expect(certificate().checkPrivateKey(createPrivateKey(issued()['tls.key']))).toBe(true);
    expect([isSignedBy(trusted()[0]), issued()['ca.crt'], api.get('ca')]).toEqual([
      true,
      authority['tls.crt'],
      authority,
    ]);
  }
});

test('both are renewed, and the first certificate of the CA still verifies', async () => {
  await startIssuer(3);
  const [[first], key] = [trusted(), api.get('ca')['tls.key']];
  await until(() => trusted()[0].validToDate > first.validToDate);
  await changes('certificate', () => {});
  expect([isSignedBy(first), trusted()[0].ca, api.get('ca')['tls.key']]).toEqual([true, true, key]);
}, 120_000);

test.each<[string, () => void]>([
  ['is lost', () => api.delete('ca')],
  ['is lost with the certificate', () => ['ca', 'certificate'].forEach((name) => api.delete(name))],
  ['has lost its key', () => api.set('ca', { 'tls.crt': api.get('ca')['tls.crt'] })],
  ['is no CA', () => api.set('ca', issued())],
])('a CA that %s is not replaced, passwords go on, and a copy ends the refusal', async (_, damage) => {
  await startIssuer();
  const copy = api.get('ca');
  damage();
  const left = [api.get('ca'), issued()];
  await until(() => log.includes('Refused (ca-unusable)') && !isReady());
  api.set('db-credentials', { password: 'another' });
  await until(() => api.get('db-accounts')['admin.password'] === 'another');
  expect([api.get('ca'), issued(), isReady()]).toEqual([...left, false]);
  api.set('ca', copy);
  await until(isReady);
  expect(isSignedBy(new X509Certificate(copy['tls.crt']))).toBe(true);
});

test.each(['kept', 'lost'])(
  'in the replacement of a CA that is %s, each certificate is trusted before it is used',
  async (fate) => {
    await startIssuer();
    const [[old], first] = [trusted(), issued()['tls.crt']];
    if (fate === 'lost') api.delete('ca');
    await takeStep('trust');
    const [, next] = trusted();
    const fingerprints = () => trusted().map((each) => each.fingerprint);
    expect([issued()['tls.crt'], fingerprints()]).toEqual([first, [old.fingerprint, next.fingerprint]]);
    await takeStep('sign');
    expect([isSignedBy(next), fingerprints()]).toEqual([true, [old.fingerprint, next.fingerprint]]);
    await takeStep('finish');
    expect([isSignedBy(next), fingerprints()]).toEqual([true, [next.fingerprint]]);
    expect(api.get('ca')).toEqual({
      'tls.crt': issued()['ca.crt'],
      'tls.key': expect.any(String),
      'replacement': 'done',
    });
  },
);

test('the last step alone replaces a CA at once, and a mistyped step changes nothing', async () => {
  await startIssuer();
  const [[old], before] = [trusted(), issued()];
  api.set('ca', { ...api.get('ca'), replacement: 'finnish' });
  await until(() => log.includes('Refused (ca-step-unknown)'));
  expect(issued()).toEqual(before);
  await takeStep('finish');
  expect([isSignedBy(old), trusted().map(isSignedBy)]).toEqual([false, [true]]);
});

test('a name that OpenSSL refuses leaves the certificate as it is', async () => {
  await startIssuer();
  const before = issued();
  write('accounts/certificate-names', 'db-client\n${UNKNOWN}.example.com\n');
  await until(() => log.includes('Refused (certificate-not-issued)'));
  expect(issued()).toEqual(before);
});

const offered = () => Object.keys(issued()).filter((key) => key.endsWith('-ca.crt'));

async function nextRound(): Promise<void> {
  const reads = () => api.requests.filter((request) => request === 'get ca').length;
  const before = reads();
  write('logins/refused-at', `${before}`);
  await until(() => reads() > before);
  await sleeps(3);
}

test('clients get the CA when all servers have the certificate, and behind the pooler when that has it too', async () => {
  rollOut('db-pooler', { updatedReplicas: 1 });
  await launch();
  await until(isReady);
  const unfinished: [object, string?][] = [
    [{}],
    [{ updatedReplicas: 2 }],
    [{ updatedReplicas: 3, observedGeneration: 1 }],
    [{ updatedReplicas: 3 }, 'another'],
  ];
  for (const [status, secretName] of unfinished) {
    rollOut('db', status, secretName);
    await nextRound();
    expect([offered(), isReady()]).toEqual([[], true]);
  }
  await changes('certificate', () => rollOut('db', { updatedReplicas: 3 }));
  expect(offered()).toEqual(['offered-ca.crt']);
  await changes('certificate', () => rollOut('db-pooler', { updatedReplicas: 3 }));

  // A later rollout keeps both keys, and they follow the CA.
  rollOut('db', { updatedReplicas: 1 });
  await takeStep('trust');
  expect(offered().map((key) => issued()[key])).toEqual([issued()['ca.crt'], issued()['ca.crt']]);
}, 90_000);

test('servers that cannot be mixed get no certificate until all have stopped, and then clients get their own', async () => {
  rollOut('db', { updatedReplicas: 1 });
  await launch(undefined, { NEEDS_FULL_STOP: 'yes', CLIENT_SECRET: 'client' });
  await until(() => log.includes('servers-without-certificate'));
  expect([issued(), api.get('client'), api.get('ca'), isReady()]).toEqual([{}, {}, {}, false]);

  rollOut('db', { updatedReplicas: 3 });
  await until(isReady);
  const client = api.get('client');
  const own = new X509Certificate(client['tls.crt']);
  expect([own.subject, own.subjectAltName, own.keyUsage]).toEqual(['CN=db-client', undefined, ['1.3.6.1.5.5.7.3.2']]);
  expect([own.verify(trusted()[0].publicKey), client['ca.crt']]).toEqual([true, issued()['ca.crt']]);
  expect(certificate().checkPrivateKey(createPrivateKey(client['tls.key']))).toBe(false);
  expect(client['keystore.pem']).toBe(client['tls.key'] + client['tls.crt']);

  await changes('client', () => api.set('ca', { ...api.get('ca'), replacement: 'finish' }));
  expect(new X509Certificate(api.get('client')['tls.crt']).verify(trusted()[0].publicKey)).toBe(true);
});
