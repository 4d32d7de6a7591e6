/** Plays lost nodes, lost zones and an upgrade of all nodes. The real scheduler has chosen each placement. */
import { hasNode, Stage } from './stage';
import { LEAST_READY } from './traits';
import { Check, Witness } from './witness';
import type { Placement } from '../../src/manifest/diagnostic';
import { isReady } from '../../test/cluster-bench/bench';

type Place = 'node' | 'zone';

export const kindOf = ({ pods: [{ node, place }] }: Placement): Place => (place === node ? 'node' : 'zone');

const placeOf = ({ draft }: Stage, place: Place, node: string): string =>
  place === 'node' ? node : draft.zoneOf(node)!;

/**
 * The pods of the place stop, and the ready pods are counted. Then the lost pods are deleted, as a cloud does after some
 * minutes, and may get other nodes before their own nodes return.
 */
export async function lose(
  stage: Stage,
  witness: Witness,
  { place, name, when, exception }: { place: Place; name: string; when: string; exception?: string },
): Promise<boolean> {
  const isLost = (node?: string): boolean => node !== undefined && placeOf(stage, place, node) === name;
  const nodes: string[] = stage
    .all('Node')
    .map(({ metadata }) => metadata.name)
    .filter(isLost);
  for (const node of nodes) await stage.cordon(node, true);
  await stage.withOnly(
    ({ spec }) => !isLost(spec.nodeName),
    async () => {
      await stage.rests();
      const ready = stage.pods.filter(isReady).length;
      const event = `too few pods stay ready after the loss of a ${place} ${when}`;
      const more = { words: [`a ${place}`], exception };
      witness.check(ready < LEAST_READY, event, ['stated/ready-after-loss'], more);
      // Pods that vote are ready only with a majority.
      witness.check(ready === 0, event, ['stated/survives'], more);
      for (const { metadata, spec } of stage.pods) if (isLost(spec.nodeName)) await stage.deletePod(metadata.name);
      await stage.rests();
    },
  );
  for (const node of nodes) await stage.cordon(node, false);
  return stage.settles();
}

/** Loses the node with the most pods, and then the zone with the most pods. Returns whether the StatefulSet recovers. */
export async function loseEachKind(stage: Stage, witness: Witness, when: string, exception?: string): Promise<boolean> {
  for (const place of ['node', 'zone'] as const) {
    const groups = [...Map.groupBy(stage.pods, ({ spec }) => placeOf(stage, place, spec.nodeName))];
    const [[name]] = groups.sort(([, a], [, b]) => b.length - a.length);
    if (!(await lose(stage, witness, { place, name, when, exception }))) return false;
  }
  return true;
}

/** As managed clusters do it: a new node joins, and the old node is drained and deleted. */
async function upgradeNodes(stage: Stage, witness: Witness): Promise<boolean> {
  let isFinished = true;
  for (const node of [...stage.draft.nodes]) {
    await stage.addSuccessorOf(node);
    isFinished = await stage.drains(node.metadata.name);
    if (!isFinished) break;
    await stage.deleteNode(node.metadata.name);
  }
  isFinished &&= await stage.settles();
  witness.checkEnd(!isFinished, 'an upgrade of the nodes', ['stated/node-upgrades-finish']);
  return isFinished;
}

export async function playOutages(stage: Stage): Promise<Check[]> {
  const witness = new Witness(stage);
  const { replicas, majority, autoscales } = stage.draft;
  const scale = async (to: number): Promise<boolean> => {
    await stage.edit({ replicas: to });
    return stage.settles();
  };
  const acts = [
    () => stage.settles(),
    () => loseEachKind(stage, witness, 'at the start'),
    () => loseEachKind(stage, witness, 'after other losses'),
    () => upgradeNodes(stage, witness),
    () => loseEachKind(stage, witness, 'after an upgrade of the nodes'),
    () => scale(majority),
    async () => !autoscales || loseEachKind(stage, witness, "at the autoscaler's minimum"),
    () => scale(replicas),
    () => loseEachKind(stage, witness, 'after a scale-down and a scale-up', 'earlier scale-down'),
  ];
  await stage.install();
  for (const act of acts) if (!(await act())) break;
  // The scheduler would try a pending pod again after each change of another case.
  if (!stage.pods.every(hasNode)) await stage.uninstall();
  return witness.checks;
}
