/** Counts or explores the trials of one stated guarantee for one StatefulSet. */
import { plural } from '../../../base/format';
import { MAX_NODES } from '../../../cluster/placement';
import { unique } from '../../../manifest/grouped';
import type { Stated } from '../../../manifest/stated';
import { type Subject, subjectWith } from '../../../subject';
import type { Caveat } from '../../caveats';
import type { RunQuery } from '../../question';
import { isUnrestricted } from '../../question/fewer';
import { problemOf } from '../../question/scenarios';
import { STATIC } from '../../report';
import { claimOf, DESCRIPTIONS, directAnswer, trialsOf } from '../../stated';
import type { Trial } from '../../stated/description';
import type { Decision, UnrenderedRefutation } from '../decision';
import type { Explorations } from '../explorations';
import { exploreScenario } from '../explored';
import { doubtAbout, reasonOf } from '../judge';
import { undecidedCell } from '../named';
import { scenarioCells } from '../scenario-cells';
import { SetExplorer } from '../set-explorer';
import type { Manifests } from '../../../manifest/objects';
import type { DirectAnswer } from '../../outages/answer';

export interface StatedRun {
  readonly query: RunQuery;
  readonly explorations: Explorations;
  readonly caveats: readonly Caveat[];
}

export interface StatedAnswer {
  /** They end with the first refutation. */
  readonly decisions: readonly Decision[];
  /** Why it is refuted without a run. */
  readonly refutedBy?: string;
  /** Present if the guarantee needs no search. */
  readonly direct?: DirectAnswer;
  /** The scenarios that the query leaves out. */
  readonly leftOut: readonly string[];
}

export const isRefuted = ({ decisions, refutedBy }: StatedAnswer): boolean =>
  refutedBy !== undefined || decisions.some(({ cell }) => cell.verdict === 'REFUTED');

/** The most states in which to look for a run, if counting has already refuted the guarantee. */
const STATES_FOR_EXAMPLE = 100_000;

function sizesOf({ id }: Stated, { replicas, autoscales }: Subject): number[] {
  return unique([replicas, autoscales?.[DESCRIPTIONS[id].worseEnd] ?? replicas].map((count) => Math.max(1, count)));
}

/** @param showsRun false if a refutation needs no counterexample */
export function decideStated(
  stated: Stated,
  { subject, manifests }: { readonly subject: Subject; readonly manifests: Manifests },
  run: StatedRun,
  showsRun = true,
): StatedAnswer {
  const { query, caveats } = run;
  const decisions: Decision[] = [];
  const leftOut: string[] = [];
  /** Notes the caveat on which a refutation depends, if there is one. */
  const isDoubted = (scenario: string, addsPods = false): boolean => {
    const doubt = doubtAbout({ scenario, addsPods }, caveats, claimOf(stated));
    if (doubt !== undefined) decisions.push({ cell: undecidedCell(stated.id, reasonOf(doubt)) });
    return doubt !== undefined;
  };
  if (isDoubted(STATIC)) return { decisions, leftOut };
  const direct = directAnswer({ stated, subject, manifests });
  if (direct !== undefined) return withoutSearch(stated, direct);
  const refutedBy = DESCRIPTIONS[stated.id].whySwitchedOff?.(stated, subject);
  if (refutedBy !== undefined) return { decisions, refutedBy, leftOut };
  for (const count of sizesOf(stated, subject)) {
    const set = count === subject.replicas ? subject : subjectWith(subject, count);
    const explorer = explorerFor(stated, set, run);
    for (const trial of trialsOf(stated, set, query.faults)) {
      const { name, counted } = trial;
      if (!query.scenarios.includes(name)) leftOut.push(name);
      else if (counted?.holds) decisions.push(provedByCounting(stated, set, trial));
      else if (isDoubted(name)) continue;
      else if (counted !== undefined) {
        const example = showsRun ? exampleOf(stated, subject, set, trial, run) : undefined;
        if (example === undefined) return { decisions, refutedBy: `when ${trial.title}, ${counted.why}`, leftOut };
        if (!isDoubted(name, example.refutation.problem.slots > count))
          return { decisions: [...decisions, example], leftOut };
      } else {
        for (const decision of explore(stated, subject, set, trial, explorer)) {
          if (!('refutation' in decision)) decisions.push(decision);
          else if (!isDoubted(name, decision.refutation.problem.slots > count))
            return { decisions: [...decisions, decision], leftOut };
        }
      }
    }
  }
  if (decisions.length + leftOut.length === 0)
    decisions.push({ cell: undecidedCell(stated.id, 'no run puts it to the test') });
  return { decisions, leftOut: unique(leftOut) };
}

function withoutSearch({ id }: Stated, direct: DirectAnswer): StatedAnswer {
  if (direct.verdict === 'breaks') return { decisions: [], refutedBy: direct.why, direct, leftOut: [] };
  if (direct.verdict === 'undecided')
    return { decisions: [{ cell: undecidedCell(id, direct.why) }], direct, leftOut: [] };
  const claim = `${DESCRIPTIONS[id].restsOnServers ? 'From the settings and the backups' : 'By counting'}: ${direct.why}.`;
  const cell = { guarantee: id, scenario: STATIC, verdict: 'PROVED', claim, severity: 'error', witnesses: [] } as const;
  return { decisions: [{ cell }], direct, leftOut: [] };
}

const explorerFor = ({ id }: Stated, set: Subject, { query, explorations }: StatedRun, most = Infinity): SetExplorer =>
  new SetExplorer({ ...query, guarantees: [id], maxStates: Math.min(query.maxStates, most) }, set, explorations);

const provedByCounting = ({ id }: Stated, { replicas }: Subject, { name, title, counted }: Trial): Decision => ({
  cell: {
    guarantee: id,
    scenario: name,
    verdict: 'PROVED',
    claim: `By counting, for ${plural(replicas, 'replica')}, when ${title}: ${counted!.why}.`,
    severity: 'error',
    witnesses: [],
  },
});

function explore(stated: Stated, subject: Subject, set: Subject, trial: Trial, explorer: SetExplorer): Decision[] {
  const { replicas } = problemOf(set, trial, 0);
  if (trial.name === 'drain-each-node' && replicas >= MAX_NODES && !isUnrestricted(set.placement))
    return [{ cell: undecidedCell(stated.id, `drains are explored on at most ${MAX_NODES} nodes`) }];
  const found = scenarioCells(trial, exploreScenario(set, trial, explorer), subject, explorer);
  if (found.some(({ cell }) => cell.verdict === 'BOUNDED')) explorer.boundWork();
  // In a certificate, the replicas of the manifest stand for all sizes, unless the guarantee counts pods.
  const isCertified = set === subject || stated.pods !== undefined;
  return found.map((each) => (isCertified || 'refutation' in each ? each : { cell: each.cell }));
}

function exampleOf(
  stated: Stated,
  subject: Subject,
  set: Subject,
  trial: Trial,
  run: StatedRun,
): UnrenderedRefutation | undefined {
  const explorer = explorerFor(stated, set, run, STATES_FOR_EXAMPLE);
  return explore(stated, subject, set, trial, explorer).find((each) => 'refutation' in each);
}
