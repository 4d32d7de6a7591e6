import { LIVE_KINDS } from '../../src/diagnose/live/kinds';
import { findRefusal } from '../../src/refusals';
import { diagnosisOfText } from '../diagnose/live';
import { lastRefusal } from '../durability/printed';
import { Cluster } from '../nodes/cluster';
import { pause } from '../nodes/processes';

/** The command of docs/how-to/unstick-a-rollout.md. */
const GET = `kubectl get ${LIVE_KINDS.join(',')} -o json`;

export const liveObjects = (cluster: Cluster): Promise<string> => cluster.type(GET);

export async function advisedCommands(cluster: Cluster): Promise<string[]> {
  const { sets, workloads } = diagnosisOfText(await liveObjects(cluster));
  return [...sets, ...workloads].flatMap(({ steps }) => steps).flatMap(({ command }) => command ?? []);
}

/** Waits until `diagnose` advises such a command, takes the step that has to come `first`, and types it. */
export async function followDiagnosis(cluster: Cluster, wanted: RegExp, first?: () => Promise<void>): Promise<void> {
  let command: string | undefined;
  await cluster.until(`diagnose advises ${wanted}`, async () => {
    await pause(3);
    command = (await advisedCommands(cluster)).find((each) => wanted.test(each));
    return command !== undefined;
  });
  await first?.();
  await cluster.type(command!);
}

/** Waits until the log of the named pod, or of any, has all commands of this refusal. A log arrives line by line. */
export async function commandsOfRefusal(cluster: Cluster, id: string, podName?: string): Promise<readonly string[]> {
  const stepsWithCommand = findRefusal(id)!.steps.filter(({ command }) => command);
  const findWhole = () =>
    [...cluster.pods.values()]
      .filter(({ name }) => podName === undefined || name === podName)
      .map((pod) => lastRefusal(pod.log(pod.spec.containers[0].name)))
      .find((refusal) => refusal?.id === id && refusal.commands.length === stepsWithCommand.length);
  await cluster.until(`${podName ?? 'a pod'} refuses with ${id}`, () => findWhole() !== undefined);
  return findWhole()!.commands;
}

/** Like `kubectl apply`: unlike `Cluster.apply`, it also starts the Jobs, but for those with the role `held`. */
export function applyWithJobs(cluster: Cluster, objects: any[], held?: string): void {
  cluster.apply(objects);
  for (const job of structuredClone(objects.filter(({ kind }) => kind === 'Job'))) {
    if (held !== undefined && job.metadata.labels['app.kubernetes.io/name'] === held) continue;
    const { containers, initContainers = [] } = job.spec.template.spec;
    for (const container of [...initContainers, ...containers]) {
      container.imagePullPolicy = 'IfNotPresent';
      cluster.load(container.image);
    }
    cluster.kubectl(['apply', '--filename=-'], job);
  }
}
