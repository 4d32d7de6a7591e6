/** Runs the shell scripts of MongoDB's pods, with simulated answers of the server. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { AddressInfo, createServer, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer as createTlsServer } from 'node:tls';
import { gzipSync } from 'node:zlib';
import { synthesize, fileOf, SCRIPTS } from './manifests';
import { InitialData } from '../../../src';
import { authority } from '../shared/authority';
import { backupClaim, withScriptsInCommands } from '../shared/synthesized';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'mongodb-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** The answer to `hello` with boolean fields in BSON: each has its type, its name and one byte. */
function reply(fields: { readonly [name: string]: boolean }): Buffer {
  const body = Object.entries(fields)
    .map(([name, value]) => `\x08${name}\0${value ? '\x01' : '\0'}`)
    .join('');
  const message = Buffer.concat([Buffer.alloc(25), Buffer.from(`${body}\0`, 'latin1')]);
  message.writeInt32LE(message.length, 0);
  message.writeInt32LE(2013, 12);
  message.writeInt32LE(message.length - 21, 21);
  return message;
}

/** Runs a synthesized script, with the folder and port of this test. */
function run(
  name: string,
  port: number,
  environment: NodeJS.ProcessEnv,
  ...args: string[]
): Promise<{ readonly code: number; readonly output: string }> {
  const script = join(folder, name);
  writeFileSync(
    script,
    fileOf(SCRIPTS, name)
      .replaceAll('27017', String(port))
      .replaceAll('/tmp/', `${folder}/`)
      .replaceAll(/\/data\/db|\/scripts/g, folder),
  );
  return new Promise((resolve) =>
    execFile(
      'bash',
      [script, ...args],
      { env: { PATH: `${folder}:${process.env.PATH}`, ...environment } },
      (error, output) => resolve({ code: error ? Number(error.code) : 0, output }),
    ),
  );
}

async function listening<T>(server: Server, use: (port: number) => Promise<T>): Promise<T> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    return await use((server.address() as AddressInfo).port);
  } finally {
    server.close();
  }
}

test.each([
  ['without', false],
  ['with', true],
])('a server is ready if it is primary or secondary, %s encryption', async (_case, encrypted) => {
  const files = encrypted ? authority('DNS:localhost') : {};
  const asks = async (fields: { readonly [name: string]: boolean }): Promise<number> => {
    const answer = (socket: any) =>
      socket
        .once('data', (question: Buffer) => {
          expect([
            question.length,
            question.readInt32LE(0),
            question.readInt32LE(12),
            question.readInt32LE(21),
          ]).toEqual([52, 52, 2013, 31]);
          expect(question.subarray(25).toString('latin1')).toBe('\x10hello\0\x01\0\0\0\x02$db\0\x06\0\0\0admin\0\0');
          socket.write(reply(fields));
        })
        .on('error', () => undefined);
    const server = encrypted
      ? createTlsServer({ key: files['tls.key'], cert: files['tls.crt'] }, answer)
      : createServer(answer);
    return (
      await listening(server, (port) => run('ready.sh', port, { CERTIFICATES: encrypted ? '/certificates' : '' }))
    ).code;
  };
  expect(await asks({ isWritablePrimary: true, secondary: false })).toBe(0);
  expect(await asks({ isWritablePrimary: false, secondary: true })).toBe(0);
  expect(await asks({ isWritablePrimary: false, secondary: false, isreplicaset: true })).toBe(1);
});

test('start.sh waits until its own host name resolves, writes the key file, runs join.js until it succeeds, and then the others', async () => {
  const program = (name: string, text: string) =>
    writeFileSync(join(folder, name), `#!/bin/bash\ncd ${folder}\n${text}\n`, { mode: 0o755 });
  writeFileSync(join(folder, 'replicas'), '5');
  // A server with data. One without first waits for the others, which test/disasters checks.
  writeFileSync(join(folder, 'WiredTiger'), '');
  // The first address is that of an earlier pod. join.js succeeds in its second run.
  program('getent', 'echo "10.0.0.$([ -e asked ] && echo 7 || echo 71) STREAM $2"; touch asked');
  // Ends the loop of the accounts, as the end of the container would.
  program('sleep', 'if grep -qs accounts.js joined; then kill $PPID; fi');
  program('mongosh', 'echo "$REPLICAS $2 ${3##*/}" >> joined; [ "$(wc -l < joined)" -ge 2 ]');
  program('mongod', 'until grep -qs accounts.js joined; do /bin/sleep 0.05; done; echo "mongod $@"');
  const primary = createServer((socket) =>
    socket.on('error', () => undefined).once('data', () => socket.end(reply({ isWritablePrimary: true }))),
  );
  const { code, output } = await listening(primary, (port) =>
    run(
      'start.sh',
      port,
      {
        HOST: 'db-0.db-headless.shop.svc',
        POD_IP: '10.0.0.7',
        KEY: 'c2VjcmV0',
        CERTIFICATES: '',
        EXPORTER_PASSWORD: 'word',
      },
      '--replSet=db',
    ),
  );
  expect({ code, output }).toEqual({
    code: 0,
    output: 'Waiting until db-0.db-headless.shop.svc leads to 10.0.0.7.\nmongod --replSet=db\n',
  });
  expect(readFileSync(join(folder, 'joined'), 'utf8')).toMatch(
    /^(5 mongodb:\/\/127\.0\.0\.1\/admin\?directConnection=true&tlsAllowInvalidHostnames=true join.js\n){2}5 --nodb exporter.js\n5 --nodb accounts.js\n$/,
  );
  expect([readFileSync(join(folder, 'key'), 'utf8'), statSync(join(folder, 'key')).mode % 0o1000]).toEqual([
    'c2VjcmV0\n',
    0o600,
  ]);
});

test('a server that waits for its host name ends on SIGTERM', async () => {
  writeFileSync(join(folder, 'replicas'), '3');
  writeFileSync(join(folder, 'getent'), '#!/bin/sh', { mode: 0o755 });
  writeFileSync(join(folder, 'start.sh'), fileOf(SCRIPTS, 'start.sh').replaceAll(/\/tmp|\/scripts/g, folder));
  const server = spawn('bash', [join(folder, 'start.sh')], {
    env: {
      PATH: `${folder}:${process.env.PATH}`,
      HOST: 'db-0.db-headless.shop.svc',
      POD_IP: '10.0.0.7',
      KEY: 'c2VjcmV0',
      CERTIFICATES: '',
    },
  });
  await once(server.stdout, 'data');
  server.kill('SIGTERM');
  // The script must handle the signal itself: the kernel ignores unhandled signals for process 1.
  expect(await once(server, 'exit')).toEqual([143, null]);
});

test.each([
  [true, 'restored with --oplogReplay'],
  [false, 'restored'],
])('a backup is restored with the oplog if it has one: %s', (hasLog, restored) => {
  const objects = synthesize({
    initialData: InitialData.fromBackupsInClaim(backupClaim(), { file: 'old.archive.gz' }),
  });
  const [
    {
      command: [, , script],
    },
  ] = withScriptsInCommands(objects).find(({ metadata }) => metadata.name.startsWith('db-restore')).spec.template.spec
    .containers;
  const program = (name: string, text: string) =>
    writeFileSync(join(folder, name), `#!/bin/bash\n${text}\n`, { mode: 0o755 });
  program(
    'mongosh',
    'case $STEP in state) cat "$0.state" 2> /dev/null || echo empty ;; finish) echo "restored $FILE" > "$0.state" ;; esac',
  );
  program(
    'mongorestore',
    `log=; for each; do case $each in --oplogReplay) log=" with $each" ;; --dryRun | --nsTo=*) dry=yes ;; esac; done
    if [ -n "$log" ] && ! ${hasLog}; then echo 'Failed: no oplog file to replay; make sure you run mongodump with --oplog' >&2; exit 1; fi
    [ -n "$dry" ] || echo "restored$log"`,
  );
  writeFileSync(join(folder, 'old.archive.gz'), gzipSync('archive'));
  const env = {
    PATH: `${folder}:${process.env.PATH}`,
    NAME: 'db',
    HOST: 'db-client',
    PASSWORD: 'secret',
    CERTIFICATES: '',
    FOLDER: folder,
    FILE: 'old.archive.gz',
  };
  const output = execFileSync('bash', ['--norc', '-c', script.replaceAll('/tmp/', `${folder}/`)], {
    env,
    encoding: 'utf8',
  });
  expect(output).toBe(
    `Waiting for the primary of db.\nRestoring old.archive.gz.\n${restored}\nRestored old.archive.gz.\n`,
  );
});
