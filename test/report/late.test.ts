import { badRoll, error, HOSTILE, limit, report, set } from './fixture';
import { lazyCounterexample, type Makers } from '../../src/prove/counterexample/lazy-counterexample';
import type { Cell, RefutedByRun, Report } from '../../src/prove/report';
import { json } from '../../src/report/json';
import { verboseText } from '../../src/report/prove/verbose';

/** Goal: only the printed parts of a counterexample are computed, and the time of computing does not change the output. */

/** The same cell with a counterexample that is computed on first access. */
function late(cell: RefutedByRun, changed: Partial<Makers> = {}): RefutedByRun {
  const { ending, stuck, kubectlSays, remedy, timeline, token } = cell.counterexample;
  const makers: Makers = {
    ending: () => ending,
    stuck: () => stuck,
    kubectlSays: () => kubectlSays,
    remedy: () => remedy,
    timeline: () => timeline,
    token: () => token,
  };
  return {
    ...cell,
    counterexample: lazyCounterexample(
      { ...makers, ...changed },
      { steps: timeline.steps.length, otherWays: () => [] },
    ),
  };
}

const reportOf = (...cells: Cell[]): Report => report({ sets: [set({ cells })], exitCode: 1 });
const isNotNeeded = () => {
  throw new Error('nobody asked for it');
};

test.each(['error', 'limit'] as const)(
  'text and JSON are the same, whichever findings are printed in full (--fail-on %s)',
  (failOn) => {
    const made = reportOf(error, limit);
    const lazy = reportOf(late(error), late(limit));
    expect(verboseText(lazy, { failOn })).toBe(verboseText(made, { failOn }));
    expect(json(lazy)).toBe(json(made));
  },
);

test('no step of a limit is decoded, and nothing at all of a limit that every set of the kind has', () => {
  const told = late(limit, { timeline: isNotNeeded, token: isNotNeeded });
  expect(verboseText(reportOf(told))).toBe(verboseText(reportOf(limit)));
  const nothing: Makers = {
    ending: isNotNeeded,
    stuck: isNotNeeded,
    kubectlSays: isNotNeeded,
    remedy: isNotNeeded,
    timeline: isNotNeeded,
    token: isNotNeeded,
  };
  expect(verboseText(reportOf(late({ ...limit, everySet: true }, nothing)))).toBe(
    verboseText(reportOf({ ...limit, everySet: true })),
  );
});

test('the shorter of two runs is chosen without computing either', () => {
  const longer = {
    ...limit,
    scenario: 'scale-up',
    counterexample: {
      ...limit.counterexample!,
      timeline: { ...badRoll, steps: [...badRoll.steps, ...badRoll.steps] },
      remedy: 'kubectl wait',
    },
  };
  const both = [longer, limit].map((cell) => late(cell, { timeline: isNotNeeded }));
  expect(verboseText(reportOf(...both))).toContain(limit.counterexample!.remedy);
  expect(verboseText(reportOf(...both))).not.toContain('kubectl wait');
});

test('strings that are computed late are escaped too', () => {
  const steps = badRoll.steps.map((step) => ({ ...step, action: HOSTILE, command: HOSTILE, note: HOSTILE }));
  const hostile = {
    ending: HOSTILE,
    remedy: HOSTILE,
    kubectlSays: HOSTILE,
    token: HOSTILE,
    timeline: { ...badRoll, steps },
  };
  const cell = { ...error, counterexample: { ...error.counterexample!, ...hostile } };
  expect(verboseText(reportOf(late(cell)))).toBe(verboseText(reportOf(cell)));
  expect(verboseText(reportOf(late(cell)))).not.toMatch(/[^\n -~]/);
});

test('short parts are computed once, and steps are not kept in memory', () => {
  const made: string[] = [];
  const { counterexample } = late(error, {
    remedy: () => `kubectl ${made.push('remedy')}`,
    timeline: () => ({ ...badRoll, scenario: String(made.push('timeline')) }),
  });
  expect([counterexample!.remedy, counterexample!.remedy]).toEqual(['kubectl 1', 'kubectl 1']);
  expect([counterexample!.timeline.scenario, counterexample!.timeline.scenario]).toEqual(['2', '3']);
});
