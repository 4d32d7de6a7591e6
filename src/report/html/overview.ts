/** The first table of a page: each StatefulSet with its result, its stated guarantees, and its worst loss. */
import type { MarkedLine, OverviewRow, Tone } from './view';
import { isStated } from '../../manifest/stated';
import type { SetReport } from '../../prove/report';
import { findings } from '../prove/findings';
import { statementsOf } from '../prove/guarantee-list';
import { worstLosses } from '../prove/losses';
import { MARKS, type Meaning } from '../prove/marks';
import type { SameSet } from '../prove/same-sets';
import { actionOf, nameOf, undecidedOf } from '../prove/set-text';
import { statedLines } from '../prove/stated-list';

export const TONES = { PASSED: 'good', FAILED: 'bad', UNDECIDED: 'doubtful' } as const;

const MARK_TONES: { readonly [meaning in Meaning]: Tone } = {
  'proved': 'good',
  'calculated': 'good',
  'condition': 'doubtful',
  'switched off': 'plain',
  'limit': 'doubtful',
  'undecided': 'doubtful',
  'failed': 'bad',
};

export const marked = (meaning: Meaning, text: string): MarkedLine => ({
  tone: MARK_TONES[meaning],
  mark: MARKS[meaning],
  meaning,
  text,
});

/** @param section the id of the StatefulSet's section */
export const overviewRow = ({ set, outcome, units }: SameSet, section: string): OverviewRow => ({
  section,
  title: nameOf(set),
  units: units.join(', '),
  tone: TONES[outcome.status],
  status: outcome.status,
  what: actionOf(outcome),
  stated: [
    ...brokenLines(set),
    ...undecidedOf(outcome.open.filter(({ guarantee }) => isStated(guarantee))).map(({ names, why }) =>
      marked('undecided', `${names.join(', ')}: ${why}`),
    ),
    ...statementsOf(set)
      .filter(({ topic, status }) => topic === 'stated' && status === 'unknown')
      .map(({ text }) => marked('undecided', text)),
    ...statedLines([set]).map(({ meaning, text }) => marked(meaning, text)),
  ],
  losses: worstLosses(set.losses),
});

const brokenLines = (set: SetReport): MarkedLine[] =>
  findings(set)
    .filter(({ diagnostic }) => isStated(diagnostic.rule))
    .map(({ diagnostic: { message }, accepted }) =>
      accepted === undefined ? marked('failed', message) : marked('limit', `accepted: ${message}`),
    );
