import { cardIds, code, type IfItFits, type MakeId, row, runsThatFit } from './cards';
import { runView } from './run-view';
import type { Card, CardRow, RunView, Section, View } from './view';
import type { Behaviour } from '../../plan/behaviours';
import { affectedBy, failsRun } from '../../plan/report';
import type { Affected, Plan, SetPlan } from '../../plan/report';
import { otherWaysOf } from '../../prove/counterexample/lazy-counterexample';
import { SHOWN_IN_FULL } from '../format/first-few';
import { PLAIN } from '../format/palette';
import { harmless } from '../format/safe';
import { keyOf, rowsOf } from '../plan/rows';
import { type LabelledSteps, labelledSteps } from '../plan/steps';
import { planSummary } from '../plan/summary';
import { changesText, titleOf } from '../plan/text';
import { fileAndLine, inWords } from '../prove/finding';
import { EXIT } from '../../manifest/exit-code';
import { worstFirst } from '../plan/verdict';

export interface PlanViewOptions {
  /** Events that a set handles differently after the change. @default - none are shown */
  readonly behaviours?: (set: SetPlan) => readonly Behaviour[];
}

/** The plan as a page. */
export function planView(plan: Plan, { behaviours = () => [] }: PlanViewOptions = {}): View {
  const shown = harmless(plan);
  const [ifItFits, makeId] = [runsThatFit(), cardIds()];
  const indexes = new Map(shown.sets.map((set, index) => [keyOf(set), index]));
  const indexOf = (each: Affected): number =>
    each.kind === undefined && !each.consequences[0].afterSteps ? (indexes.get(keyOf(each)) ?? -1) : -1;
  const rows = rowsOf(worstFirst(affectedBy(shown)));
  const summary = planSummary(shown, PLAIN);
  let compared = 0;
  return {
    title: 'What merging this does',
    tone: planTone(plan),
    result: summary.at(-1)!,
    sections: rows.map((each) => {
      const index = indexOf(each);
      if (index < 0) return sectionOf(each, makeId);
      // Only the first sets have comparisons, because each one takes several replays.
      const runs = compared++ < SHOWN_IN_FULL ? harmless(behaviours(plan.sets[index])) : [];
      return sectionOf(each, makeId, setCards(shown.sets[index], runs, ifItFits, makeId));
    }),
    remarks: [...shown.diagnostics.map(inWords), ...summary.slice(0, -1)],
  };
}

function objectTone({ consequences }: Affected): Section['tone'] {
  if (consequences.some(failsRun)) return 'bad';
  return consequences.some(({ headline }) => headline === 'WARNING') ? 'doubtful' : 'plain';
}

function planTone(plan: Plan): View['tone'] {
  if (plan.exitCode === EXIT.inconclusive) return 'doubtful';
  if (plan.exitCode !== EXIT.passed) return 'bad';
  return affectedBy(plan).map(objectTone).includes('doubtful') ? 'doubtful' : 'good';
}

function sectionOf(affected: Affected, makeId: MakeId, cards: readonly Card[] = []): Section {
  const { changes, consequences, where } = affected;
  const tone = objectTone(affected);
  const title = titleOf(affected);
  return {
    title,
    tone,
    status: consequences[0].headline,
    what: '',
    place: fileAndLine(where),
    cards: [
      {
        id: makeId(title),
        tone,
        title: changesText(changes),
        rows: labelledSteps(consequences).flatMap(stepRows),
        runs: [],
        more: [],
      },
      ...cards,
    ],
    remarks: [],
  };
}

function stepRows({ label, steps }: LabelledSteps): CardRow[] {
  const lines = steps.map(({ words = 'run this command' }, index) =>
    steps.length === 1 ? words : `${index + 1}. ${words}`,
  );
  if (steps.every(({ commands }) => commands === undefined)) return row(label, lines);
  return steps.flatMap(({ commands = [] }, index) => [
    ...row(index === 0 ? label : 'then', lines[index]),
    ...code('run', commands),
  ]);
}

/** The ways in which the change breaks a guarantee, and runs that differ after it. */
function setCards(set: SetPlan, behaviours: readonly Behaviour[], ifItFits: IfItFits, makeId: MakeId): Card[] {
  const title = titleOf(set);
  return [
    ...set.verdicts.flatMap(({ guarantee, counterexample }): Card[] =>
      counterexample === undefined
        ? []
        : [
            {
              id: makeId(title, guarantee),
              tone: 'bad',
              title: counterexample.ending,
              rows: row('repair', counterexample.remedy),
              runs: ifItFits(() => runView('How it happens', counterexample.timeline, otherWaysOf(counterexample))),
              more: row('rule', guarantee),
            },
          ],
    ),
    ...behaviours.map((behaviour) => comparison(behaviour, ifItFits, makeId(title, behaviour.old.scenario))),
  ];
}

/** Two runs side by side. If only one of them fits, neither is shown. */
function comparison({ title, old, new: written, same }: Behaviour, ifItFits: IfItFits, id: string): Card {
  const runs = [['before the change', old] as const, ['after the change', written] as const].flatMap(
    ([name, timeline]): readonly RunView[] => ifItFits(() => ({ ...runView(name, timeline), differsFrom: same + 1 })),
  );
  return { id, tone: 'plain', title: `when ${title}`, rows: [], runs: runs.length === 2 ? runs : [], more: [] };
}
