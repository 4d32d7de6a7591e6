/** A workload of any kind begins to mount a claim that another one holds, and that only one node or pod can use. */
import { HOSTNAME } from '../../../environment/profile';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { claimNames, declaredReplicas, isWorkload, podSpec } from '../../../manifest/workloads';
import { identityOf } from '../../apply/applied';
import type { LiveCluster } from '../../live';
import type { Consequence } from '../../report';
import { claimNamed } from '../../storage/mounts';
import { type Exclusive, exclusiveAccess, isOnOneNode } from '../../storage/one-node';
import { detail, warning } from '../details';
import type { Rule } from '../rule';

/** Their pods never end, and so never release a volume. */
const LONG_RUNNING = ['Deployment', 'StatefulSet', 'DaemonSet'];

const usedClaims = (workload: WrittenObject | undefined): string[] =>
  declaredReplicas(workload?.raw) === 0 ? [] : claimNames(podSpec(workload?.raw));

export const secondUser: Rule = ({ applied, surroundings }) => {
  const { before, after, outcome } = applied;
  const { storage, cluster } = surroundings;
  if (after === undefined || outcome === 'unchanged' || !isWorkload(after)) return undefined;
  const oldClaims = usedClaims(before);
  for (const name of usedClaims(after).filter((claim) => !oldClaims.includes(claim))) {
    const claim = claimNamed(storage.after.claims, after.namespace, name);
    const access = claim && exclusiveAccess(claim, storage.after, cluster);
    const holder = access && findHolder(after, access, surroundings.live);
    if (access && holder) return describeWait(after, holder, access);
  }
  return undefined;
};

function findHolder(workload: WrittenObject, { claim, mode }: Exclusive, live: LiveCluster): WrittenObject | undefined {
  const { namespace } = workload;
  if (mode === 'ReadWriteOnce' && isOnOneNode(podSpec(workload.raw))) return undefined;
  // If several units have the claim, each of them is for another cluster.
  const isOneCluster = live.after.sourcesOf('PersistentVolumeClaim', namespace, claim).length === 1;
  // The pods of two Jobs take turns. A CronJob waits for ever beside a pod that never ends.
  const kinds = LONG_RUNNING.includes(workload.kind) ? [...LONG_RUNNING, 'CronJob'] : LONG_RUNNING;
  return live.after
    .mentioning(kinds, namespace, claim)
    .filter((other) => identityOf(other) !== identityOf(workload) && (isOneCluster || live.isInUnit(other)))
    .filter((other) => mode === 'ReadWriteOncePod' || podSpec(other.raw).affinity?.podAffinity === undefined)
    .find((other) => usedClaims(other).includes(claim));
}

function describeWait(
  workload: WrittenObject,
  holder: WrittenObject,
  { claim, mode, isKnown }: Exclusive,
): Consequence {
  const isForOnePod = mode === 'ReadWriteOncePod';
  const wait = isForOnePod ? 'a second pod waits' : 'a pod on another node waits (Multi-Attach error)';
  const cause = `${kindAndName(holder)} mounts ${claim} (${mode}) too: ${wait}`;
  const [follower, leader] = holder.kind === 'CronJob' ? [holder, workload] : [workload, holder];
  const affinity = `give ${follower.name} a required podAffinity to ${leader.name} with topologyKey ${HOSTNAME}`;
  const together = isForOnePod ? '' : `${affinity}, or `;
  const advice = detail('instead', `${together}use another PVC`);
  if (!isKnown) return warning('stuck', [detail('may wait', cause), advice]);
  const details = [detail('stuck', cause), advice];
  if (![workload, holder].every(({ kind }) => LONG_RUNNING.includes(kind))) return warning('stuck', details);
  return { rule: 'stuck', headline: 'STUCK', fails: true, details };
}
