/** Whether the budgets let a drain end: the budget of the StatefulSet, and each budget of pods that can share its nodes. */
import { against, assumed, type Finder, type Finding, read, unknown } from './fact';
import { rangeOf } from './poolers';
import { plural } from '../../base/format';
import { READY_MAJORITY, READY_SELF } from '../../cluster/problem';
import { mayRunOn } from '../../environment/placement/node-selection';
import type { PodSpec } from '../../manifest/api/types';
import { groupedByAll } from '../../manifest/grouped';
import { nearby } from '../../manifest/nearby';
import {
  kindAndName,
  type ManifestObject,
  type Manifests,
  type PodDisruptionBudget,
  type WrittenObject,
} from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { podSpec } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { budgetIn, needsScale, podOwnersSelected } from '../../subject/surroundings';
import { mostEvicted } from '../question/fewer';

type Budget = ManifestObject<PodDisruptionBudget>;

/** A drain waits for no pod to return. So beyond the budget, all evicted pods can be down together. */
export function mayStopAll({ readiness: { model }, problem, replicas }: Subject): boolean {
  const left = replicas - mostEvicted(problem);
  return model !== READY_SELF && (model === READY_MAJORITY ? 2 * left <= problem.peers : left < 1);
}

const allowsNone = (budget: Budget, replicas: number): boolean => mostEvicted({ ...budgetIn([budget]), replicas }) < 1;

const COUNTS_JOBS = 'also selects the pods of a CronJob, and allows no eviction while one of them exists';
const OWN_PODS = 'let it select only the pods of one workload';

function ofOwnBudget({ budgets, isBlockedByCronJob, replicas, autoscales, manifest }: Subject): Finding {
  if (budgets.length > 1)
    return against(
      'the API server evicts no pod that several PodDisruptionBudgets select',
      'keep one of them',
      budgets,
    );
  if (budgets.length === 0) return read('no PodDisruptionBudget selects the pods', [manifest]);
  if (isBlockedByCronJob) return against(`${kindAndName(budgets[0])} ${COUNTS_JOBS}`, OWN_PODS, budgets);
  const sizes = [replicas, ...(autoscales ? [autoscales.minReplicas, autoscales.maxReplicas] : [])];
  const blocked = sizes.find((size) => allowsNone(budgets[0], Math.max(1, size)));
  if (blocked === undefined) return read('the PodDisruptionBudget allows an eviction', budgets);
  const why = `with ${plural(blocked, 'pod')}, the PodDisruptionBudget allows no eviction, so the first drain never ends`;
  return against(why, undefined, budgets);
}

/** A drain passes over the pods of a DaemonSet, and the other pods end by themselves or are deleted by force. */
const NOT_EVICTED = ['DaemonSet', 'Job', 'CronJob', 'Pod'];
/** More pods than any budget counts. */
const COUNTLESS = 1_000_000;

interface Held {
  /** Absent if the files do not have the workload. */
  readonly workload?: WrittenObject;
  readonly finding: Finding;
}

const heldWorkloads = perObject((manifests: Manifests): Held[] => {
  const selections = manifests.disruptionBudgets.map((budget) => {
    const all = podOwnersSelected(nearby(manifests, budget.namespace), budget.object.spec.selector);
    return { budget, all, lasting: all.filter(({ kind }) => !NOT_EVICTED.includes(kind)) };
  });
  const byWorkload = groupedByAll(selections, ({ lasting }) => lasting);
  return selections.flatMap(({ budget, all, lasting }): Held[] => {
    const title = kindAndName(budget);
    if (all.length === 0 && budget.object.spec.selector !== undefined && allowsNone(budget, COUNTLESS))
      return [
        {
          finding: unknown(
            `${title} allows no eviction, and its pods are not among the files`,
            'write maxUnavailable: 1 there',
            [budget],
          ),
        },
      ];
    const ranges = lasting.map((workload) => rangeOf(workload, manifests));
    const pods = ranges.reduce((sum, { fewest, most }) => sum + Math.min(most, Math.max(1, fewest)), 0);
    const countsJobs = needsScale(budget.object.spec) && all.some(({ kind }) => kind === 'CronJob');
    return lasting.flatMap((workload, at) => {
      const held = (why: string, advice: string): Held => ({
        workload,
        finding: against(`no pod of ${kindAndName(workload)} can be evicted, because ${why}`, advice, [
          workload,
          budget,
        ]),
      });
      if (ranges[at].most === 0) return [];
      if (byWorkload.get(workload)!.length > 1)
        return held('several PodDisruptionBudgets select it', 'keep one of them');
      if (countsJobs) return held(`${title} ${COUNTS_JOBS}`, OWN_PODS);
      return allowsNone(budget, pods)
        ? held(`${title} allows no eviction with ${plural(pods, 'pod')}`, `write maxUnavailable: 1 in ${title}`)
        : [];
    });
  });
});

export function canShareNode({ manifest, cluster }: Subject, other: PodSpec): boolean {
  const own = manifest.object.spec.template.spec;
  if (cluster.nodes) return cluster.nodes.some((node) => mayRunOn(own, node) && mayRunOn(other, node));
  return Object.entries(own.nodeSelector ?? {}).every(([key, value]) => (other.nodeSelector?.[key] ?? value) === value);
}

export const evictions: Finder = ({ subject, manifests }) => {
  const isOwn = ({ kind, namespace, name }: WrittenObject): boolean =>
    kind === 'StatefulSet' && namespace === subject.namespace && name === subject.name;
  const held = heldWorkloads(manifests).find(
    ({ workload }) => workload === undefined || (!isOwn(workload) && canShareNode(subject, podSpec(workload.raw))),
  );
  return [
    ofOwnBudget(subject),
    held?.finding ?? assumed('no other PodDisruptionBudget of the cluster holds up a drain'),
  ];
};
