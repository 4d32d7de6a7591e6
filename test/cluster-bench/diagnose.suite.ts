import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { Bench, isReady } from './bench';
import { CONTAINERS } from './diagnose/containers';
import { CONTROLLERS } from './diagnose/controllers';
import { Scene, startBench } from './diagnose/scene';
import { Situation } from './diagnose/situation';
import { STORAGE } from './diagnose/storage';
import { Diagnosis } from '../../src/diagnose';
import { listAllCommand } from '../../src/diagnose/gaps/missing';
import { RepairStep } from '../../src/diagnose/report';
import { diagnosisText } from '../../src/report/diagnose/text';
import { diagnosisOf, diagnosisOfText } from '../diagnose/live';
import { RECORDED, Recording } from '../diagnose/recordings';
import { APPLY_AGAIN, FIND_THE_FIELD, pattern } from '../messages';

/**
 * Goal: the advice of `diagnose`, typed as it is printed, settles the workload on a real control plane, and does no
 * harm: every volume stays with its claim, a majority that was ready stays so, and no pod is removed by force while its
 * node runs. `REWRITE=1` keeps the input of each situation for `test/diagnose/recorded.test.ts`.
 */

let bench: Bench;
beforeAll(async () => {
  bench = await startBench();
});
afterAll(() => bench?.end());

/** The words in capitals that a person replaces. Others are taken as they are. */
const IMAGE = 'registry.test/server:2';

test.concurrent.each(Object.entries({ ...STORAGE, ...CONTAINERS, ...CONTROLLERS }))(
  '%s',
  async (name, situation) => {
    const scene = new Scene(bench, name);
    await scene.open();
    await situation.make(scene);
    const objects = later(JSON.parse(await scene.type(listAllCommand(name).replace('-o yaml', '-o json'))).items);
    const diagnosis = diagnosisOf(objects);
    if (process.env.REWRITE) await record(scene, objects);
    expect(diagnosisText(diagnosis)).toMatch(situation.says);
    expect(diagnosis.missing).toEqual([]);

    const volumes = scene.volumes;
    const losses = watchMajority(
      scene,
      objects.find(({ kind }) => kind === scene.manifest.kind).spec.replicas ?? scene.pods.length,
    );
    for (const step of stepsOf(diagnosis)) await take(scene, situation, step);
    await situation.finish?.(scene);
    await scene.settled();
    expect(losses()).toEqual([]);
    if (!situation.replacesVolume) expect(scene.volumes).toMatchObject(volumes);
    expect(
      Object.values(volumes).filter((volume) => scene.nodes.find('PersistentVolume', volume) === undefined),
    ).toEqual([]);
  },
  400_000,
);

test.concurrent('the error of an update that changes a claim template', async () => {
  const scene = new Scene(bench, 'refused-update');
  await scene.open();
  await scene.run();
  const apply = () => scene.kubectl('apply -f -', JSON.stringify(scene.manifest).replace('1Gi', '2Gi'));
  const error = await apply().catch(({ message }) => message);
  const [pods, volumes] = [scene.pods.map(({ metadata }) => metadata.uid), scene.volumes];
  const person = [
    [pattern`^${FIND_THE_FIELD}`, async () => undefined],
    [pattern`^apply db ${APPLY_AGAIN}`, apply],
  ] as const;
  const steps = stepsOf(diagnosisOfText(error));
  expect(steps.length).toBe(3);
  for (const step of steps) await take(scene, { person }, step);
  await scene.settled();
  expect([scene.pods.map(({ metadata }) => metadata.uid), scene.volumes]).toEqual([pods, volumes]);
}, 400_000);

test.concurrent('the commands that only look, for less input than all objects', async () => {
  const scene = new Scene(bench, 'less-input');
  await scene.open();
  await scene.deploy({ container: { image: 'registry.test/server:crash' } });
  await scene.shows(/CrashLoopBackOff/);
  const set = JSON.parse(await scene.kubectl('get statefulset db -o json'));
  const texts = [
    ...['CrashLoopBackOff', 'Pending', 'Completed'].map(
      (status) => `db-0 0/1 ${status} ${status === 'Completed' ? 0 : 3} 2h`,
    ),
    'db-0 0/1 Pending 0 2h\n2m Warning FailedScheduling pod/db-0 pod has unbound immediate PersistentVolumeClaims',
    'Multi-Attach error for volume "pvc-1" Volume is already exclusively attached to one node',
    JSON.stringify({ ...set, status: { ...set.status, replicas: 0, observedGeneration: 0 } }),
    await scene.kubectl('describe pod db-0'),
  ];
  const commands = texts
    .map((text) =>
      diagnosisOfText(`$ kubectl get -n less-input\n${text}`, {
        clock: { now: Date.now() / 1000 + 600, isPiped: true },
      }),
    )
    .flatMap((diagnosis) => [...stepsOf(diagnosis), ...diagnosis.missing].flatMap(({ command }) => command ?? []));
  expect(commands.join('\n')).toMatch(
    /--all-containers[^]*describe pod[^]*get pod db-0 -o yaml[^]*describe pvc[^]*get volumeattachments[^]*get leases[^]*get sts/,
  );
  for (const command of new Set(commands)) await scene.type(command);
}, 400_000);

const stepsOf = ({ sets, workloads }: Diagnosis): RepairStep[] => [...sets, ...workloads].flatMap(({ steps }) => steps);

async function take(
  scene: Scene,
  { person = [] }: Pick<Situation, 'person'>,
  { command, missing }: RepairStep,
): Promise<void> {
  if (command !== undefined) {
    const forced = /delete pod (\S+) .*--force/.exec(command)?.[1];
    if (forced !== undefined) expect(scene.nodes.isOff(scene.nodeOf(forced))).toBe(true);
    await scene.type(command.replace('=IMAGE', `=${IMAGE}`));
  }
  if (missing === undefined) return;
  const act = person.find(([words]) => words.test(missing))?.[1];
  if (act === undefined) throw new Error(`nobody knows what to do about: ${missing}`);
  await act(scene, missing);
}

/** Returns a function that ends the watch, and lists the moments without a majority, or without either pod of a pair. */
function watchMajority(scene: Scene, members: number): () => string[] {
  const needed = members < 2 ? 0 : Math.ceil(members / 2);
  const losses: string[] = [];
  let most = 0;
  const look = (): void => {
    const ready = scene.pods.filter(isReady).length;
    if (most >= needed && ready < needed) losses.push(`${ready} of ${members} ready`);
    most = Math.max(most, ready);
  };
  look();
  scene.nodes.watchers.add(look);
  return () => {
    scene.nodes.watchers.delete(look);
    return losses;
  };
}

/** The same objects 20 minutes later: ready nodes have reported again, and kubelets have repeated their warnings. */
function later(objects: any[]): any[] {
  const time = new Date(Date.now() + 20 * 60_000).toISOString();
  for (const each of objects) {
    if (each.kind === 'Event' && each.type === 'Warning' && each.source?.component === 'kubelet')
      each.lastTimestamp = time;
    const ready =
      each.kind === 'Node' &&
      each.status.conditions?.find(({ type, status }: any) => type === 'Ready' && status === 'True');
    if (ready) ready.lastHeartbeatTime = time;
  }
  return objects;
}

/** Without the nodes and volumes of other situations. */
async function record(scene: Scene, objects: any[]): Promise<void> {
  const isOwn = ({ kind, metadata, spec }: any): boolean =>
    ({
      Node: metadata.labels?.pool === scene.pool,
      PersistentVolume: spec?.claimRef?.namespace === scene.namespace,
      VolumeAttachment: spec?.source?.persistentVolumeName === scene.namespace,
    })[kind as string] ?? true;
  const recording: Recording = {
    objects: objects.filter(isOwn),
    described: await scene.kubectl(`describe ${scene.manifest.kind},pods,pvc`),
    tables: await scene.type(`kubectl get pods,pvc -n ${scene.namespace}; kubectl get events -n ${scene.namespace}`),
  };
  mkdirSync(join(RECORDED, scene.namespace), { recursive: true });
  writeFileSync(join(RECORDED, scene.namespace, 'input.json.gz'), gzipSync(JSON.stringify(recording)));
}
