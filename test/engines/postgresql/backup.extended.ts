import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cron, Size, Testing } from 'cdk8s';
import { Engine, StatefulDatabase } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';

/** Runs the synthesized backup script with a fake pg_dumpall. situations.suite.ts makes real backups. */
let claim: string;
let programs: string;
beforeEach(() => {
  [claim, programs] = ['claim', 'programs'].map((name) => mkdtempSync(join(tmpdir(), `${name}-`)));
  writeFileSync(join(programs, 'pg_isready'), '#!/bin/sh\n', { mode: 0o755 });
  // It runs as long as the file BUSY exists.
  writeFileSync(
    join(programs, 'pg_dumpall'),
    '#!/bin/sh\necho begin\nwhile [ -e "$BUSY" ]; do sleep 0.1; done\necho end\n',
    { mode: 0o755 },
  );
});
afterEach(() => [claim, programs].forEach((folder) => rmSync(folder, { recursive: true })));

/** The command and environment of a database's backup CronJob, with the claim in a temporary folder. */
function backupOf(name: string): { readonly command: readonly string[]; readonly env: NodeJS.ProcessEnv } {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'database', {
    name,
    engine: Engine.postgresql({ version: '17' }),
    replicas: 1,
    storage: Size.gibibytes(1),
    credentialsSecretName: 'passwords',
    backup: {
      schedule: Cron.daily(),
      claim: kplus.PersistentVolumeClaim.fromClaimName(chart, 'backups', 'backups'),
      keep: 1,
    },
  });
  const [container] = Testing.synth(chart).find(({ kind }) => kind === 'CronJob').spec.jobTemplate.spec.template.spec
    .containers;
  const given = Object.fromEntries(container.env.map((variable: any) => [variable.name, variable.value ?? 'secret']));
  return {
    command: container.command,
    env: { ...given, FOLDER: claim, PATH: `${programs}:${process.env.PATH}`, BUSY: join(programs, 'busy') },
  };
}

test("databases with the same backup claim do not delete each other's files, finished or not", async () => {
  // The second name starts with the first and continues with a digit, like the date in the names of the first one's
  // files.
  const [orders, other] = ['orders', 'orders-2'].map(backupOf);
  const once = ({ command: [program, ...args], env }: typeof orders) =>
    spawnSync(program, args, { env: { ...env, BUSY: '' }, encoding: 'utf8' });
  const finished = /^Wrote (.*)\.$/m.exec(once(other).stdout)![1];

  writeFileSync(other.env.BUSY!, '');
  const running = spawn(other.command[0], other.command.slice(1), { env: other.env, stdio: 'ignore' });
  const ended = new Promise((resolve) => running.on('close', resolve));
  const unfinished = () => readdirSync(claim).find((name) => name.startsWith('.unfinished-'));
  while (unfinished() === undefined) await new Promise((resolve) => setTimeout(resolve, 20));
  // Make the file look as if the backup had waited for a lock for two hours.
  const path = join(claim, unfinished()!);
  utimesSync(path, Date.now() / 1000 - 7200, Date.now() / 1000 - 7200);
  expect(once(orders)).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Wrote orders-\d{8}T/) });
  expect(existsSync(path)).toBe(true);
  expect(readdirSync(claim)).toContain(finished);

  rmSync(other.env.BUSY!);
  expect(await ended).toBe(0);
});
