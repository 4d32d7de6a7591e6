/** Goal: for the database of every release, `plan` stops the update with steps that keep its PVCs. */
import { basename } from 'node:path';
import { ENGINES } from '.';
import { RELEASES, samplesOf } from './shared/releases';
import { planOf } from '../plan/manifests';
import { frozenText } from '../released/frozen';

const CASES = ENGINES.flatMap((engine) =>
  RELEASES.flatMap((release) => samplesOf(engine, release)).map((sample) => ({
    ...sample,
    name: `${engine.name}, ${basename(sample.file)}`,
  })),
);

// No stored sample names its defaults.
test.each(CASES)('$name', ({ file, synthesize }) => {
  const [{ consequences, claims, afterSteps }] = planOf(frozenText(file), synthesize()).sets;
  const failing = consequences.filter(({ fails }) => fails);
  expect(failing.map(({ rule }) => rule).filter((rule) => rule !== 'rejected')).toEqual(['defaults']);
  const commands = failing.flatMap(({ details }) => details).flatMap((detail) => detail.commands ?? []);
  expect(commands.join('\n')).toMatch(/kubectl scale statefulset \S+ --replicas=0\n.*--for=delete.*\nkubectl delete/);
  expect(afterSteps?.claims ?? claims).toEqual({ created: [], deleted: [], left: [] });
});
