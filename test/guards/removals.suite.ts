/** Goal: under the guards, each way to delete, replace or renumber works, or `plan` stops it, or `diagnose` prints the way out. */
import { BOTH, database, guarded, sharedPolicies, textOf } from './program';
import { deploy, RELOAD, startBench } from './stage';
import { ClaimRetention } from '../../src';
import { affectedBy } from '../../src/plan/report';
import { Bench, isReady } from '../cluster-bench/bench';
import { diagnosisOfText } from '../diagnose/live';
import { snippets } from '../docs/manual';
import { pause } from '../nodes/processes';
import { planOf } from '../plan/manifests';

const [REPLACE, FORCE, FORCE_ALL, DELETE_ALL, APPLY] = [
  ...snippets('how-to/guard-a-database', 'inline', 'kubectl replace'),
  ...snippets('how-to/guard-a-database', 'inline', 'kubectl delete -f'),
  ...snippets('how-to/guard-a-database', 'inline', 'kubectl apply'),
].map(({ text }) => text);

let bench: Bench;
beforeAll(async () => {
  bench = await startBench({ hasControllerAccounts: true });
  await bench.apply(textOf(sharedPolicies()));
}, 600_000);
afterAll(() => bench.end());

const outputOf = (commands: string, input = ''): Promise<string> => bench.type(`${commands} || true`, input);

test.concurrent.each([
  ['replace', `${FORCE_ALL} -`],
  ['delete', `${DELETE_ALL} -`],
  ['background', 'kubectl delete sts db -n background'],
  ['foreground', 'kubectl delete sts db -n foreground --cascade=foreground'],
  ['all', 'kubectl delete all,pvc,sa --all -n all'],
])(
  'after "%s", `diagnose` names the database, and an apply brings it back with its volumes',
  async (name, command) => {
    const stage = await deploy(bench, name);
    const [manifests, volumes] = [textOf(database(name)), await bench.volumes(name)];
    await outputOf(command, manifests);
    await stage.until('the pods are gone', () => stage.pod(0) === undefined && !stage.pod(1) && !stage.pod(2));
    const { sets, exitCode } = await stage.diagnosis();
    expect(sets).toMatchObject([{ name: 'db', state: 'UNDECIDED', steps: [{ missing: expect.any(String) }, {}] }]);
    expect(exitCode).toBe(3);
    await bench.type(`${APPLY} -f -`, manifests);
    await stage.settled();
    expect(await bench.volumes(name)).toEqual(volumes);
  },
  200_000,
);

test.concurrent('the error of a forced replacement has a diagnosis too', async () => {
  await deploy(bench, 'pasted');
  const error = await outputOf('kubectl replace --force -f -', textOf(database('pasted')));
  expect(diagnosisOfText(error).workloads).toMatchObject([{ name: 'db-deletion-protection', state: 'STUCK' }]);
}, 200_000);

test.concurrent.each([
  ['put', `${REPLACE} -f -`],
  ['orphan', 'kubectl delete sts db -n orphan --cascade=orphan && kubectl apply -f -'],
  ['alone', `${FORCE} -f - -n alone`],
  [
    'zero',
    'kubectl scale sts db -n zero --replicas=0 && kubectl wait pod/db-0 -n zero --for=delete && kubectl apply -f -',
  ],
])(
  '"%s" works for the StatefulSet',
  async (name, command) => {
    const stage = await deploy(bench, name);
    const volumes = await bench.volumes(name);
    await bench.type(command, textOf(database(name).filter(({ kind }) => kind === 'StatefulSet')));
    await stage.settled();
    expect(await bench.volumes(name)).toEqual(volumes);
    await stage.kubectl('rollout restart sts db');
    await stage.settled();
  },
  200_000,
);

test.concurrent('a foreground deletion that waits for protection which has stayed behind ends, and keeps the data', async () => {
  const stage = await deploy(bench, 'owned');
  const volumes = await bench.volumes('owned');
  const persistentVolumeClaimRetentionPolicy = { whenDeleted: ClaimRetention.DELETE };
  await bench.apply(textOf(database('owned', { persistentVolumeClaimRetentionPolicy })));
  await stage.until('the StatefulSet owns its PVCs', async () => {
    const owners = await stage.kubectl('get pvc -o jsonpath={.items[*].metadata.ownerReferences[*].kind}');
    return owners.split(' ').length === 3;
  });
  await stage.kubectl('delete sts db --cascade=foreground --wait=false');
  await stage.until('the pods are gone', () => [0, 1, 2].every((at) => stage.pod(at) === undefined));
  await pause(RELOAD);
  expect(await stage.followDiagnosis()).toBe('STUCK');
  await stage.kubectl('wait sts/db --for=delete --timeout=50s');
  expect(await bench.volumes('owned')).toEqual(volumes);
}, 200_000);

/** Each row has the first ordinal and the replicas, before and after. */
test.concurrent.each([
  [5, 3, 0, 3, true],
  [4, 3, 0, 3, true],
  [0, 3, 1, 1, true],
  [3, 3, 0, 3, false],
  [1, 3, 0, 3, false],
  [0, 3, 1, 3, false],
  [0, 3, 5, 3, false],
])(
  'from %d with %d pods to %d with %d pods, `plan` fails exactly if the change hangs',
  async (...row) => {
    const [name, hangs] = [`move-${row.slice(0, 4).join('-')}`, row[4]];
    const [old, next] = [0, 2].map((at) =>
      guarded(name, { ordinalsStart: row[at] as number, replicas: row[at + 1] as number, guards: BOTH }),
    );
    const stage = await deploy(bench, name, old);
    const consequences = affectedBy(planOf(textOf(old), textOf(next))).flatMap((each) => each.consequences);
    expect(consequences.some(({ rule, fails }) => rule === 'guards' && fails)).toBe(hangs);
    await bench.apply(textOf(next));
    if (hangs) {
      await stage.refused(/waits/);
      const wanted = Array.from({ length: row[3] }, (_, index) => row[2] + index);
      await stage.until('the new pods are ready', () => wanted.every((at) => stage.pod(at) && isReady(stage.pod(at))));
      await pause(RELOAD);
      // Some rows take the way out that `plan` prints, and the others that of `diagnose`.
      const printed = consequences.flatMap(({ details }) => details.flatMap(({ commands = [] }) => commands));
      if (row[0] === 4) expect(await stage.followDiagnosis()).toBe('STUCK');
      else await bench.type(printed.join('\n'));
    }
    await stage.settled();
    await stage.until('the surplus pods are gone', () => stage.size === row[3]);
  },
  200_000,
);
