import { cardIds, code, type IfItFits, type MakeId, row, runsThatFit } from './cards';
import { marked, overviewRow, TONES } from './overview';
import { placementView } from './placement-view';
import { runView } from './run-view';
import type { Card, GuaranteesView, RunView, Section, TableView, Tone, View } from './view';
import { EXIT } from '../../manifest/exit-code';
import { otherWaysOf } from '../../prove/counterexample/lazy-counterexample';
import { LOSSES, type LossTable } from '../../prove/loss-table';
import type { Counterexample, Report, SetReport } from '../../prove/report';
import { codeAt, type Source } from '../format/code-window';
import { firstFew } from '../format/first-few';
import { PLAIN } from '../format/palette';
import { harmless } from '../format/safe';
import { replayOf, type TextOptions } from '../format/text-options';
import { assurances, testedStart } from '../prove/assurances';
import { place } from '../prove/finding';
import { fails, type Finding, findingOf, findings } from '../prove/findings';
import { listLines, scopeOf } from '../prove/guarantee-list';
import { BASIS_LEGEND, LOSS_HEADING, lossCells, mayLoseAllData } from '../prove/losses';
import { repeatedLists } from '../prove/repeated-lists';
import { type SameSet, sameSets } from '../prove/same-sets';
import { actionOf, nameOf, undecidedOf } from '../prove/set-text';
import { summary, worstFirst } from '../prove/text';
import { RECOVERY_POINTS_TITLE, UNCOVERED_ADVICE, UNCOVERED_TITLE, uncoveredClaimLines } from '../prove/volumes';

const RESULT: { readonly [exitCode: number]: string } = {
  [EXIT.passed]: 'Nothing has to change.',
  [EXIT.failed]: 'Something has to change.',
  [EXIT.unreadable]: 'Some input cannot be read.',
  [EXIT.inconclusive]: 'Not everything could be decided.',
};
const TONE_OF_EXIT: { readonly [exitCode: number]: Tone } = { [EXIT.passed]: 'good', [EXIT.inconclusive]: 'doubtful' };

/** Shared by all cards of the page. */
interface CardOptions {
  readonly source: Source;
  readonly ifItFits: IfItFits;
  readonly makeId: MakeId;
  readonly replay: (set: SetReport | undefined, token: string) => string;
}

/** The report of `prove` as a page. */
export function proveView(report: Report, options: TextOptions = {}): View {
  const { failOn = 'avoidable', source = () => undefined, replay } = options;
  const shown = harmless(report);
  const { sets, exitCode } = shown;
  const cardOptions: CardOptions = {
    source,
    ifItFits: runsThatFit(),
    makeId: cardIds(),
    replay: (set, token) => {
      const command = set && replayOf(set, sets, replay);
      return command === undefined ? token : `${command} --token ${token}`;
    },
  };
  const withoutSet = shown.diagnostics.map(findingOf);
  const failing = withoutSet.filter((finding) => fails(finding, failOn));
  const answers = worstFirst(sameSets(sets, failOn));
  const isShownInFull = firstFew(answers, rulesOf);
  const sameLists = repeatedLists(answers);
  const isAtRisk = exitCode === EXIT.passed && answers.some(({ set }) => mayLoseAllData(set));
  const ids = answers.map(({ set }) => cardOptions.makeId('set', nameOf(set)));
  const sections = [
    ...sectionsWithoutSet(
      failing,
      withoutSet.filter((finding) => !failing.includes(finding)),
      cardOptions,
    ),
    ...answers.map((answer, index) => ({
      id: ids[index],
      ...setSection(answer, isShownInFull(answer), cardOptions),
      ...(answer.outcome.status === 'PASSED' && { guarantees: guaranteesView(answer.set, sameLists.get(answer.set)) }),
    })),
    ...listSection(RECOVERY_POINTS_TITLE, '', shown.recoveryPoints ?? []),
    ...listSection(UNCOVERED_TITLE, UNCOVERED_ADVICE, uncoveredClaimLines(shown, Infinity)),
    ...limitSections(sets, failOn, cardOptions),
  ];
  return {
    title: 'What these StatefulSets guarantee',
    tone: TONE_OF_EXIT[exitCode] ?? 'bad',
    result: isAtRisk ? 'Nothing fails, but data can be lost.' : (RESULT[exitCode] ?? 'unknown'),
    remarks: [summary(shown, failOn, PLAIN).join(' ')],
    overview: answers.map((answer, index) => overviewRow(answer, ids[index])),
    sections,
  };
}

const listSection = (title: string, what: string, remarks: readonly string[]): Section[] =>
  remarks.length === 0 ? [] : [{ title, tone: 'plain', what, cards: [], remarks }];

/** The failing rules of a set. Only the first few sets with the same rules get their runs. */
const rulesOf = ({ outcome: { failing } }: SameSet): string =>
  JSON.stringify(failing.map(([{ diagnostic }]) => diagnostic.rule));

const remarkOf = ({ diagnostic: { message, advice, where } }: Finding): string =>
  `${message}${advice === undefined ? '' : `: ${advice}`}${where === undefined ? '' : ` (${place(where)})`}`;

function sectionsWithoutSet(
  failing: readonly Finding[],
  others: readonly Finding[],
  cardOptions: CardOptions,
): Section[] {
  if (failing.length + others.length === 0) return [];
  return [
    {
      title: 'Manifests',
      tone: failing.length > 0 ? 'bad' : 'plain',
      what: 'findings that concern no single StatefulSet',
      cards: failing.map((finding) => failureCard([finding], undefined, cardOptions)),
      remarks: others.map(remarkOf),
    },
  ];
}

function setSection({ set, outcome, units, others }: SameSet, isInFull: boolean, cardOptions: CardOptions): Section {
  const { status, failing, suggestions, accepted, open } = outcome;
  return {
    title: nameOf(set),
    tone: TONES[status],
    status,
    what: actionOf(outcome),
    place: place(set.where),
    cards: isInFull
      ? failing.map((same) => failureCard(same, set, cardOptions))
      : failing.map((same) => failureCard(same, set, { ...cardOptions, ifItFits: () => [] })),
    ...(set.losses && { table: lossView(set.losses) }),
    remarks: [
      ...(units.length === 0 ? [] : [`in ${units.join(', ')}`]),
      ...others.map((other) => `with a difference in ${other.units.join(', ')}: ${other.difference}`),
      ...undecidedOf(open).map(({ names, why }) => `undecided: ${names.join(', ')}: ${why}`),
      ...suggestions.map(remarkOf),
      ...accepted.map((finding) => `accepted: ${finding.diagnostic.message}, because ${finding.accepted}`),
      ...(set.remarks ?? []),
    ],
  };
}

function guaranteesView(set: SetReport, sameList: string | undefined): GuaranteesView {
  const beyond = [assurances([set])].filter((text) => text !== '');
  if (sameList !== undefined) return { lines: [], notes: [sameList, ...beyond] };
  return {
    lines: listLines([set], true).map(({ meaning, topic, text }) => ({ ...marked(meaning, text), topic })),
    notes: [...scopeOf([set], true), ...testedStart([set]), ...beyond],
  };
}

const FATE_TONES = {
  'kept': 'good',
  'latest lost': 'doubtful',
  'lost since backup': 'doubtful',
  'all lost': 'bad',
} as const;

function lossView(table: LossTable): TableView {
  const rows = lossCells(table).map((cells, index) => ({ cells, tone: FATE_TONES[table[LOSSES[index]].writes] }));
  return { heading: LOSS_HEADING, rows, legend: BASIS_LEGEND };
}

function failureCard(
  [finding, ...same]: readonly Finding[],
  set: SetReport | undefined,
  cardOptions: CardOptions,
): Card {
  const {
    diagnostic: { rule, message, advice, reason, where },
    cell,
  } = finding;
  const also = [...new Set(same.map(({ diagnostic }) => diagnostic.message))].filter((other) => other !== message);
  const run = cell?.counterexample;
  return {
    id: cardOptions.makeId(set === undefined ? '' : nameOf(set), rule),
    tone: 'bad',
    title: message,
    rows: [
      ...row('fix', advice),
      ...(where === undefined
        ? []
        : code('at', [[place(where), codeAt(where, cardOptions.source)].filter(Boolean).join(': ')])),
      ...row('why', reason),
      ...row('kubectl', run?.kubectlSays && `prints "${run.kubectlSays}"`),
      ...row('repair', run?.remedy),
    ],
    runs: run === undefined ? placementOf(finding, cardOptions) : runsOf(run, cardOptions),
    more: [
      ...row('also', also),
      ...row('rule', rule),
      ...(run?.token === undefined ? [] : code('replay', [cardOptions.replay(set, run.token)])),
    ],
  };
}

const runsOf = (run: Counterexample, { ifItFits }: CardOptions): readonly RunView[] =>
  ifItFits(() => runView('How it happens', run.timeline, otherWaysOf(run)));

const placementOf = ({ diagnostic: { placement } }: Finding, { ifItFits }: CardOptions): readonly RunView[] =>
  placement === undefined ? [] : ifItFits(() => placementView(placement));

/** Limits that no manifest avoids, once for all sets: how each happens, and which command helps. */
function limitSections(sets: readonly SetReport[], failOn: TextOptions['failOn'], cardOptions: CardOptions): Section[] {
  const cards = new Map<string, Card>();
  for (const set of sets) {
    for (const finding of findings(set)) {
      const {
        diagnostic: { runbook, rule },
        cell,
      } = finding;
      if (runbook === undefined || cards.has(runbook.event) || fails(finding, failOn ?? 'avoidable')) continue;
      const run = cell?.counterexample;
      cards.set(runbook.event, {
        id: cardOptions.makeId('runbook', rule),
        tone: 'plain',
        title: runbook.event,
        rows: [...row('effect', runbook.effect), ...row('do', runbook.action)],
        runs: run === undefined ? [] : runsOf(run, cardOptions),
        more: row('rule', rule),
        isFolded: true,
      });
    }
  }
  return cards.size === 0
    ? []
    : [
        {
          title: 'For your runbook',
          tone: 'plain',
          what: 'no manifest prevents these',
          cards: [...cards.values()],
          remarks: [],
        },
      ];
}
