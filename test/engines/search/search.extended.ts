/** Runs the readiness probe of the search engines in a shell, with simulated answers. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Credentials, DatabaseEngine, Engine } from '../../../src';
import { synthesized, withScriptsInCommands } from '../shared/synthesized';

const HEALTHY = '{"timed_out":false,"delayed_unassigned_shards":0,"number_of_in_flight_fetch":0}200';
const NEVER = 20;
const REFUSED = '{"status":401}401';

/**
 * How often the readiness probe has to run until it succeeds. `answers` are those of the server about its health; the last one is repeated.
 * `others` has the list of shards, the plan for an unassigned one, and the exit code of curl for the Service of the clients.
 */
function probes(engine: DatabaseEngine, answers: readonly string[], others: object = {}): number {
  const objects = synthesized({
    name: 'db',
    engine,
    replicas: 3,
    credentials: Credentials.fromSecretName('passwords'),
    tlsSecretName: 'certificate',
  });
  const [{ readinessProbe }] = withScriptsInCommands(objects).find(({ kind }) => kind === 'StatefulSet').spec.template
    .spec.containers;
  const folder = mkdtempSync(join(tmpdir(), 'search-'));
  try {
    writeFileSync(
      join(folder, 'curl'),
      '#!/bin/sh\ncase $* in *_cat/shards*) printf "$SHARDS" ;; *explain*) printf %s "$PLANNED" ;; *db-client*) exit "$SERVICE" ;; *) printf %s "$ANSWER" ;; esac\n',
      { mode: 0o755 },
    );
    const [program, ...args] = readinessProbe.exec.command.map((word: string) =>
      word.replaceAll('/tmp/', `${folder}/`),
    );
    const isReady = (ANSWER: string) =>
      spawnSync(program, args, {
        env: {
          PATH: `${folder}:${process.env.PATH}`,
          POD_NAME: 'db-0',
          ANSWER,
          SHARDS: '200',
          SERVICE: '0',
          ...others,
        },
      }).status === 0;
    let count = 1;
    while (count < NEVER && !isReady(answers[count - 1] ?? answers.at(-1)!)) count++;
    return count;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test.each([
  ['OpenSearch, which answers 503 until it has loaded its users', Engine.opensearch({ version: '3.4.0' }), 1],
  ['Elasticsearch, which answers 401 until it has loaded its users', Engine.elasticsearch({ version: '9.2.3' }), 12],
])('a server that refuses the password of the probe still becomes ready: %s', (_, engine, count) => {
  expect(probes(engine, [REFUSED])).toBe(count);
  expect(probes(engine, ['503', HEALTHY])).toBe(2);
});

test('an Elasticsearch server that has not loaded its users yet is not ready', () => {
  expect(probes(Engine.elasticsearch({ version: '9.2.3' }), [REFUSED, REFUSED, HEALTHY])).toBe(3);
});

test.each([
  ['is not ready while it copies a shard', 'INITIALIZING db-0\\n200', '7', NEVER],
  ['is not ready while another rebuilds a copy', 'INITIALIZING db-1\\n200', '0', NEVER],
  ['is ready meanwhile if clients have no other server', 'INITIALIZING db-1\\n200', '7', 1],
  ['is not ready if it cannot list the shards', '000', '0', NEVER],
  ['is ready while shards only move', 'RELOCATING db-1\\nSTARTED db-0\\n200', '0', 1],
])('a server that has started %s', (_, SHARDS, SERVICE, count) => {
  expect(probes(Engine.opensearch({ version: '3.4.0' }), [HEALTHY], { SHARDS, SERVICE })).toBe(count);
});

test.each([
  ['yes', NEVER],
  ['throttled', NEVER],
  ['no', 1],
])('a server that has started waits for an unassigned copy only if it can be placed: %s', (answer, count) => {
  expect(
    probes(Engine.opensearch({ version: '3.4.0' }), [HEALTHY], { PLANNED: `{"can_allocate":"${answer}"}200` }),
  ).toBe(count);
});

test('the probe gives curl the password as input, not as an argument', () => {
  const objects = synthesized({
    name: 'db',
    engine: Engine.elasticsearch({ version: '9.2.3' }),
    replicas: 3,
    credentials: Credentials.fromSecretName('passwords'),
    tlsSecretName: 'certificate',
  });
  const [{ readinessProbe }] = withScriptsInCommands(objects).find(({ kind }) => kind === 'StatefulSet').spec.template
    .spec.containers;
  const folder = mkdtempSync(join(tmpdir(), 'search-'));
  writeFileSync(join(folder, 'curl'), '#!/bin/sh\necho "$*" >&2; cat >&2\n', { mode: 0o755 });
  const [program, ...args] = readinessProbe.exec.command.map((word: string) => word.replaceAll('/tmp/', `${folder}/`));
  const password = `it's "secret" \\n${'x'.repeat(80)}`;
  const { stderr } = spawnSync(program, args, {
    env: { PATH: `${folder}:${process.env.PATH}`, ELASTIC_PASSWORD: password },
    encoding: 'utf8',
  });
  rmSync(folder, { recursive: true });
  expect(stderr.split('\n')).toEqual([
    expect.not.stringContaining('secret'),
    `Authorization: Basic ${Buffer.from(`elastic:${password}`).toString('base64')}`,
    '',
  ]);
});
