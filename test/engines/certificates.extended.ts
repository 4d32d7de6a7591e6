/** Goal: the copy that a server reads takes each pair that OpenSSL has made, and no wrong one, also without openssl. */
import { ChildProcess, execFileSync, spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { script } from '../../src/constructs/scripts/script';

type Files = { readonly [name: string]: string };

const folder = mkdtempSync(join(tmpdir(), 'certificates-'));
afterAll(() => rmSync(folder, { recursive: true }));
const run = (command: string): string =>
  execFileSync('sh', ['-ec', command], { cwd: folder, encoding: 'utf8', stdio: 'pipe' });

const EC = 'ec -pkeyopt ec_paramgen_curve:prime256v1';
for (const name of ['ca', 'namesake'])
  run(`openssl req -x509 -newkey ${EC} -nodes -keyout ${name}.key -out ${name}.crt -subj /CN=authority -days 2`);
run("echo 'subjectAltName=DNS:db' > leaf; echo 'basicConstraints=CA:true' > middle");

function issue(key = EC, { days = 2, issuer = 'ca', name = 'leaf' } = {}): Files {
  const certificate = run(`openssl req -newkey ${key} -nodes -keyout ${name}.key -subj /CN=${name} |
    openssl x509 -req -CA ${issuer}.crt -CAkey ${issuer}.key -days ${days} -extfile ${name} | tee ${name}.crt`);
  return { 'tls.crt': certificate, 'tls.key': run(`cat ${name}.key`), 'ca.crt': run('cat ca.crt') };
}

/** Newer releases of OpenSSL refuse negative days. */
const EXPIRED = issue(EC, { days: 0 });
run('sleep 2');

const OLD = issue();
const NEW = issue();
const RSA = issue('rsa:2048');
const middle = issue(EC, { name: 'middle' })['tls.crt'];
const CHAINED = issue(EC, { issuer: 'middle' });
const traditional = (files: Files): Files => ({
  ...files,
  'tls.key': execFileSync('openssl', ['pkey', '-traditional'], { input: files['tls.key'], encoding: 'utf8' }),
});

const GOOD: [string, Files][] = [
  ['a key on P-256', NEW],
  ['a key on P-384, in the traditional form', traditional(issue('ec -pkeyopt ec_paramgen_curve:secp384r1'))],
  ['a key of RSA', RSA],
  ['a key of RSA in the traditional form', traditional(RSA)],
  ['a key of Ed25519', issue('ed25519')],
  ['a chain', { ...CHAINED, 'tls.crt': CHAINED['tls.crt'] + middle }],
  ['an end after 2049', issue(EC, { days: 20_000 })],
  ['a bundle of authorities', { ...NEW, 'ca.crt': run('cat namesake.crt ca.crt') }],
  ['a new authority', { ...issue(EC, { issuer: 'namesake' }), 'ca.crt': run('cat namesake.crt') }],
  ['text and line ends of Windows', { ...NEW, 'tls.crt': `subject=db\n${NEW['tls.crt']}`.replaceAll('\n', '\r\n') }],
  ['a further file', { ...NEW, 'dh.pem': 'parameters' }],
];

const BAD: [string, Files, string][] = [
  ['the old key', { ...NEW, 'tls.key': OLD['tls.key'] }, 'tls.key does not belong'],
  ['another key of RSA', { ...RSA, 'tls.key': issue('rsa:2048')['tls.key'] }, 'tls.key does not belong'],
  ['a key of another kind', { ...RSA, 'tls.key': NEW['tls.key'] }, 'tls.key does not belong'],
  ['an empty certificate', { ...NEW, 'tls.crt': '' }, 'tls.crt is empty'],
  ['an empty key', { ...NEW, 'tls.key': '' }, 'tls.key is empty'],
  ['no files', {}, 'tls.crt is empty'],
  ['half a certificate', { ...NEW, 'tls.crt': NEW['tls.crt'].slice(0, 300) }, 'tls.crt is empty or damaged'],
  ['a lost line', { ...RSA, 'tls.key': RSA['tls.key'].replace(/\n.*\n(?=.*\n-----END)/, '\n') }, 'tls.key is empty or'],
  ['base64 twice', { ...NEW, 'tls.crt': btoa(NEW['tls.crt']) }, 'tls.crt is empty or damaged'],
  ['swapped files', { ...NEW, 'tls.crt': NEW['tls.key'], 'tls.key': NEW['tls.crt'] }, 'tls.crt is empty'],
  ['an expired certificate', EXPIRED, 'tls.crt has expired on 2'],
  ['an empty ca.crt', { ...NEW, 'ca.crt': '' }, 'ca.crt lacks the issuer'],
  ['a chain that lacks its middle', CHAINED, 'ca.crt lacks the issuer'],
  ['another authority of the same name', issue(EC, { issuer: 'namesake' }), 'ca.crt lacks the issuer'],
];

const BUSYBOX = join(folder, 'busybox');
mkdirSync(BUSYBOX);
for (const applet of run('busybox --list').split('\n').filter(Boolean))
  symlinkSync(run('command -v busybox').trim(), join(BUSYBOX, applet));

describe.each([
  ['Debian', process.env.PATH!],
  ['BusyBox, without openssl', BUSYBOX],
])('with the programs of %s', (_, PATH) => {
  let [secret, copy, log] = ['', '', ''];
  const started: ChildProcess[] = [];
  beforeEach(
    () => ([secret, copy, log] = [mkdtempSync(join(folder, 'secret')), mkdtempSync(join(folder, 'copy')), '']),
  );
  afterEach(() => started.splice(0).forEach(({ pid }) => process.kill(-pid!, 'SIGKILL')));

  function setSecret(files: Files): void {
    rmSync(secret, { recursive: true });
    mkdirSync(secret);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(secret, name), text);
  }

  /** Starts a container, and returns when its server runs. */
  function start(files: Files, path = PATH): Promise<unknown> {
    setSecret(files);
    const text = script('shared/check-certificates.sh', {
      secret_folder: secret,
      report_name: '.refusal',
      shell_folder: '/none',
    });
    const server = ['sh', '-c', 'echo "$1"; sleep 600', 'server', 'it runs'];
    const child = spawn('sh', ['-c', text, 'start', copy, ...server], { env: { PATH: path }, detached: true });
    started.push(child);
    child.stderr.on('data', (data) => (log += data));
    return new Promise((resolve) => child.stdout.once('data', resolve));
  }

  const copyOf = (files: Files): Files =>
    Object.fromEntries(Object.keys(files).map((name) => [name, readFileSync(join(copy, name), 'utf8')]));
  const refusal = (): string =>
    existsSync(join(copy, '.refusal')) ? readFileSync(join(copy, '.refusal'), 'utf8') : '';

  const until = async (isSo: () => boolean): Promise<void> => {
    while (!isSo() && started.length > 0) await new Promise((resolve) => setTimeout(resolve, 100));
  };

  test.each(GOOD)('it takes %s', async (_name, files) => {
    await start(OLD);
    await start(files);
    expect([copyOf(files), refusal(), log]).toEqual([files, '', '']);
  });

  test.each(BAD)('it keeps the old pair for %s, and says why', async (_name, files, fault) => {
    await start(OLD);
    await start(files);
    expect(copyOf(OLD)).toEqual(OLD);
    expect(refusal()).toContain(fault);
  });

  test('a first start gets what there is', async () => {
    await start(EXPIRED);
    expect([copyOf(EXPIRED), refusal()]).toEqual([EXPIRED, expect.stringContaining('has expired')]);
  });

  test('a Secret that never had ca.crt is renewed', async () => {
    const [before, after] = [OLD, NEW].map(({ 'ca.crt': _authority, ...pair }) => pair);
    await start(before);
    await start(after);
    expect([copyOf(after), refusal()]).toEqual([after, '']);
  });

  test('a certificate that expires in a running server is reported in the next minute', async () => {
    const clock = mkdtempSync(join(folder, 'clock'));
    const end = Date.parse(new X509Certificate(OLD['tls.crt']).validTo) / 1000;
    const setTime = (seconds: number) => writeFileSync(join(clock, 'now'), `@${seconds}`);
    writeFileSync(join(clock, 'date'), `#!/bin/sh\nexec /bin/date -d "$(cat ${clock}/now)" "$@"\n`, { mode: 0o755 });
    setTime(end - 1);
    await start(OLD, `${clock}:${PATH}`);
    expect(refusal()).toBe('');
    setTime(end + 60);
    await until(() => refusal() !== '');
    expect(refusal()).toContain('tls.crt has expired');
  });

  test('a running server gets the refusal in its log, and then the corrected pair', async () => {
    await start(OLD);
    setSecret({ ...NEW, 'tls.key': OLD['tls.key'] });
    await until(() => log.includes('(certificate-unusable)'));
    expect(copyOf(OLD)).toEqual(OLD);
    setSecret(NEW);
    await until(() => refusal() === '');
    expect(copyOf(NEW)).toEqual(NEW);
  });
});
