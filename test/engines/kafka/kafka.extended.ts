/** Runs the scripts of Kafka's pods in a shell, without a server. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Credentials, Engine } from '../../../src';
import { joinLines } from '../shared/scripts';
import { synthesized } from '../shared/synthesized';

const OBJECTS = synthesized({
  name: 'db',
  engine: Engine.kafka({ version: '4.3.1' }),
  replicas: 3,
  credentials: Credentials.fromSecretName('passwords'),
  tlsSecretName: 'certificate',
});

/** Runs the start script with its files in a temporary folder, and with programs that do nothing. */
function start(PASSWORD: string): { readonly status: number | null; readonly stderr: string } {
  const folder = mkdtempSync(join('/tmp', 'kafka-'));
  for (const file of ['tls.key', 'tls.crt']) writeFileSync(join(folder, file), '');
  const script = OBJECTS.find(({ kind }) => kind === 'ConfigMap')
    .data['start.sh'].replaceAll(/\/(var\/lib\/kafka\/data|tmp)\//g, `${folder}/`)
    .replaceAll(/\/opt\/kafka\/bin\S+|\b(java|bash)(?= [-"])/g, 'true')
    .replace('while sleep 10', 'while false');
  const { status, stderr } = spawnSync('sh', ['-c', script], {
    env: {
      PATH: process.env.PATH,
      POD_NAME: 'db-0',
      CONTROLLERS: '1',
      CLUSTER_ID: 'K',
      CERTIFICATES: folder,
      PASSWORD,
    },
    encoding: 'utf8',
  });
  rmSync(folder, { recursive: true });
  return { status, stderr };
}

test.each(['a,b', 'ü', 'a\nb'])('a password that Kafka would not read correctly is refused: %j', (password) => {
  expect(start(password)).toEqual({ status: 1, stderr: expect.stringContaining('Write a new one into the Secret') });
});

test.each(['a "pass\\word\'s" of $HOME-~+', 'with a line end\n'])('any other password is accepted: %j', (password) => {
  expect(start(password)).toEqual({ status: 0, stderr: '' });
});

interface Ends {
  readonly [broker: number]: string;
}

/**
 * Runs one round of hand-over.sh of server 1, the last leader of a partition with the replicas 2, 0 and 1. The tools
 * answer as those of Kafka 4.3.1 do, and each server with the leader epoch and the offset of its copy.
 */
function handOver(ends: Ends): string {
  const folder = mkdtempSync(join('/tmp', 'kafka-'));
  const tools = {
    'topics':
      "printf 'Topic: orders\\tTopicId: x\\n\\tTopic: orders\\tPartition: 0\\tLeader: none\\tReplicas: 2,0,1\\tIsr: \\tElr: 1\\tLastKnownElr: 1\\n'",
    'reassign-partitions': `cat ${folder}/reassignment.json >> ${folder}/calls`,
    'leader-election': `cat ${folder}/election.json`,
  };
  for (const [name, script] of Object.entries(tools))
    writeFileSync(join(folder, `kafka-${name}.sh`), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  for (const [broker, end] of Object.entries(ends)) writeFileSync(join(folder, broker), `orders-0 ${end}\n`);
  const script = joinLines(OBJECTS.find(({ kind }) => kind === 'ConfigMap').data['hand-over.sh'])
    .replaceAll(/\/(opt\/kafka\/bin|tmp|var\/lib\/kafka\/data)\//g, `${folder}/`)
    .replace(/^is_open.*/m, 'is_open() { true; }')
    .replace(/^peer_offsets.*/m, `peer_offsets() { cat "${folder}/$1"; }`)
    .replace('sleep 1', '')
    .replace('sleep 5', `cat ${folder}/calls; exit`);
  const { stdout, stderr } = spawnSync('bash', ['-c', script, 'hand-over.sh', 'db-0'], {
    env: { PATH: process.env.PATH, POD_NAME: 'db-1' },
    encoding: 'utf8',
  });
  rmSync(folder, { recursive: true });
  return stdout + (/^Refused.*(?:\n[- ].*)*/m.exec(stderr)?.[0] ?? '');
}

test('an emptied server has the first other copy elected if no copy is later', () => {
  for (const other of ['3 900', '3 100', '2 1000'])
    expect(handOver({ 0: other, 2: '3 900' })).toBe('{"partitions":[{"topic":"orders","partition":0}]}\n');
});

test('an emptied server first moves a later copy to the front', () => {
  for (const later of ['3 1000', '4 100']) {
    expect(handOver({ 0: later, 2: '3 900' })).toBe(
      'The copy of orders-0 on db-0 is the latest, and is to lead.\n{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[0,2]}]}\n',
    );
  }
});

test('an emptied server waits for a copy that does not answer with two numbers', () => {
  for (const ends of [{ 2: '3 900' }, { 0: '3 none', 2: '3 900' }] as Ends[]) {
    expect(handOver(ends)).toMatch(
      /^Refused .* would lead orders-0\. It waits to compare the copies of: db-0\.\n.* touch \S+elect$/s,
    );
  }
});
