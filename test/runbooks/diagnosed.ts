/** Runs `diagnose` as the page for the person on call does, and types the commands that it prints. */
import { CORE } from '../../src/cli/core';
import type { Diagnosis } from '../../src/diagnose';
import { runCli } from '../cli/fake';
import { commandsOf, keepObjects } from '../diagnose/promised';
import { snippet } from '../docs/manual';
import type { Fixture } from '../fixture/fixture';
import { pause } from '../nodes/processes';

const GET = snippet('how-to/on-call', 'kubectl get po,', { ' | npx --no cdk8s-stateful diagnose': '' });

async function diagnose({ cluster }: Fixture): Promise<{ diagnosis: Diagnosis; text: string }> {
  const input = Buffer.from(await cluster.type(GET));
  const run = (...options: string[]) =>
    runCli(['diagnose', ...options], CORE, { stdin: () => input, now: () => Date.now() / 1000 }).out;
  return { diagnosis: JSON.parse(run('--output', 'json')), text: process.env.VERBOSE ? run() : '' };
}

/** @param name the name under which `REWRITE=1` keeps the objects, for test/diagnose/promises.test.ts */
export async function untilDiagnosis(
  site: Fixture,
  name: string,
  isSo: (diagnosis: Diagnosis) => boolean,
): Promise<Diagnosis> {
  const { cluster } = site;
  let last!: Awaited<ReturnType<typeof diagnose>>;
  await cluster
    .until(
      `diagnose shows ${name}`,
      async () => isSo((last = await diagnose(site)).diagnosis) || pause(4).then(() => false),
    )
    .catch((error) => {
      throw new Error(`${JSON.stringify(last.diagnosis.sets, undefined, 1)}\n${error.message}`);
    });
  if (process.env.VERBOSE) process.stdout.write(`$ diagnose # ${name}\n${last.text}\n`);
  if (process.env.REWRITE && name !== 'all is well')
    keepObjects(name, cluster.namespace, JSON.parse(await cluster.type(GET.replace('yaml', 'json'))).items);
  return last.diagnosis;
}

/** Waits until `diagnose` advises such a command, and returns all commands of that answer. */
export const untilAdvised = async (site: Fixture, name: string, wanted: RegExp): Promise<string[]> =>
  commandsOf(await untilDiagnosis(site, name, (diagnosis) => commandsOf(diagnosis).some((each) => wanted.test(each))));

export async function typeAll({ cluster }: Fixture, commands: readonly string[]): Promise<void> {
  expect(commands).not.toEqual([]);
  for (const command of commands) await cluster.type(command);
}

export const untilWell = (site: Fixture, name = 'all is well'): Promise<Diagnosis> =>
  untilDiagnosis(
    site,
    name,
    ({ sets: [{ state, promises = [] }] }) =>
      state === 'SETTLED' && promises.every(({ verdict }) => verdict === 'holds'),
  );
