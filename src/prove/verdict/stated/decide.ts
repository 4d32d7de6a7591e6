/** Decides one stated guarantee for one StatefulSet. */
import { MAX_NODES } from '../../../cluster/placement';
import { unique } from '../../../manifest/grouped';
import type { Stated } from '../../../manifest/stated';
import { type Subject, subjectWith } from '../../../subject';
import type { RunQuery } from '../../question';
import { isUnrestricted } from '../../question/fewer';
import { SHARED } from '../../question/guarantees/availability';
import { problemOf } from '../../question/scenarios';
import { statedScenarios } from '../../question/stated';
import type { Decision } from '../decision';
import type { Explorations } from '../explorations';
import { exploreScenario } from '../explored';
import { scenarioCells } from '../scenario-cells';
import { SetExplorer } from '../set-explorer';

export interface StatedRun {
  readonly query: RunQuery;
  readonly explorations: Explorations;
  /** Completes "only if". Present if the drains of the model are not those of the manifests. */
  readonly drainCondition?: string;
  /** Whether more pods than the replicas may find no node, volume or quota. */
  readonly mayLackRoom?: boolean;
}

export interface StatedAnswer {
  /** They end with the first refutation. */
  readonly decisions: readonly Decision[];
  /** Why it is refuted without a run. */
  readonly switchedOff?: string;
  /** Why the explorations do not prove it. */
  readonly undecided?: string;
  /** Present if the query leaves out some of its scenarios. */
  readonly isPartial?: true;
}

export const isRefuted = ({ decisions, switchedOff }: StatedAnswer): boolean =>
  switchedOff !== undefined || decisions.some(({ cell }) => cell.verdict === 'REFUTED');

export const isProved = ({ decisions, undecided, isPartial }: StatedAnswer): boolean =>
  undecided === undefined &&
  !isPartial &&
  decisions.length > 0 &&
  decisions.every(({ cell }) => cell.verdict === 'PROVED');

function whySwitchedOff({ id, pods = 0, during }: Stated, { onDelete, claims, replicas }: Subject): string | undefined {
  if (id === 'stated/keeps-volumes' && claims.length === 0) return 'there are no volumeClaimTemplates';
  if (during !== undefined && replicas < pods) return `replicas is ${replicas}`;
  const isAboutUpdates = id.startsWith('stated/updates-') || during?.includes('update');
  return onDelete && isAboutUpdates
    ? 'updateStrategy is OnDelete, so whoever deletes the pods decides that'
    : undefined;
}

/** Fewer pods are the worst case for ready pods, and more pods for a partition or a percentage. */
function countsOf({ id }: Stated, { replicas, autoscales }: Subject): number[] {
  if (autoscales === undefined) return [Math.max(1, replicas)];
  const worst = id.startsWith('stated/updates-') ? autoscales.maxReplicas : autoscales.minReplicas;
  return unique([replicas, worst].map((count) => Math.max(1, count)));
}

export function decideStated(stated: Stated, subject: Subject, run: StatedRun): StatedAnswer {
  const { query, explorations, drainCondition, mayLackRoom } = run;
  const switchedOff = whySwitchedOff(stated, subject);
  if (switchedOff !== undefined) return { decisions: [], switchedOff };
  const decisions: Decision[] = [];
  let undecided: string | undefined;
  let isPartial: true | undefined;
  for (const count of countsOf(stated, subject)) {
    const set = count === subject.replicas ? subject : subjectWith(subject, count);
    const explorer = new SetExplorer({ ...query, guarantees: [stated.id] }, set, explorations);
    for (const scenario of statedScenarios(stated, set)) {
      if (!query.scenarios.includes(scenario.name)) {
        isPartial = true;
        continue;
      }
      const obstacle =
        scenario.name === 'drain-each-node'
          ? whyNoDrains(set, problemOf(set, scenario, 0).replicas, drainCondition)
          : undefined;
      undecided ??= obstacle;
      if (obstacle !== undefined) continue;
      for (const decision of scenarioCells(scenario, exploreScenario(set, scenario, explorer), subject, explorer)) {
        if ('refutation' in decision && mayLackRoom && decision.refutation.problem.slots > set.replicas) {
          undecided ??= `it breaks with ${decision.refutation.problem.slots} pods, for which the cluster may lack room`;
          continue;
        }
        if ('refutation' in decision) return { decisions: [...decisions, decision] };
        // A certificate has proofs only for the replicas of the manifest.
        decisions.push(set === subject ? decision : { cell: decision.cell });
        if (decision.cell.verdict === 'BOUNDED') explorer.boundWork();
      }
    }
  }
  if (decisions.length === 0 && !isPartial) undecided ??= 'no run puts it to the test';
  return { decisions, undecided, isPartial };
}

function whyNoDrains({ sharesBudget, placement }: Subject, pods: number, condition?: string): string | undefined {
  if (sharesBudget) return SHARED;
  if (condition !== undefined) return `drains are modelled only if ${condition}`;
  return pods < MAX_NODES || isUnrestricted(placement)
    ? undefined
    : `drains are explored on at most ${MAX_NODES} nodes`;
}
