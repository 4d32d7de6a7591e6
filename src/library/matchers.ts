import { policiesBeside, type Provable, readManifestsOf, readProvable, yamlOf } from './charts';
import { headline, withInertErrors } from './messages';
import { changesBetween } from './same-behaviour';
import { REMEMBERING } from '../cache/remembering';
import type { ClusterOptions } from '../environment/options';
import { plan, type PlanOptions } from '../plan';
import { prove, replayToken, type ProveOptions, type TokenOptions } from '../prove';
import type { Report } from '../prove/report';
import { alertsOf, alertsOfPlan } from '../report/ci/alerts';
import { join, safe } from '../report/format/safe';
import { planText } from '../report/plan/text';
import { text } from '../report/prove/text';
import { replayedTokenText } from '../report/timeline/replayed-token';

const uncheckedIn = ({ sets }: Report): string[] =>
  sets.flatMap(({ name, summary }) =>
    (summary?.statements ?? [])
      .filter(({ topic, status }) => topic === 'stated' && status === 'unknown')
      .map((statement) => `${name}: the stated guarantee ${statement.text}`),
  );

/**
 * Expects every guarantee of every StatefulSet to be proved.
 *
 * An inconclusive proof (bounded, vacuous, not modelled, unreadable) passes neither `toBeProved()` nor
 * `not.toBeProved()`: a test of a counterexample must not pass because the budget ran out.
 */
export function toBeProved(
  this: { readonly isNot?: boolean },
  received: Provable,
  options: ProveOptions = {},
): { pass: boolean; message: () => string } {
  const { report, source } = withInertErrors(() => {
    const read = readProvable(received);
    return { report: prove(read.input, { ...options, explorer: REMEMBERING }), source: read.source };
  });
  // A test that passes prints nothing else.
  for (const warning of report.exitCode === 0 ? uncheckedIn(report) : []) console.warn(safe(warning));
  const isExpected = report.exitCode === (this.isNot ? 1 : 0);
  const expectation = this.isNot ? 'expected a guarantee to be refuted' : 'expected every guarantee to be proved';
  return {
    // With `not`, a matcher passes if it returns false.
    pass: isExpected !== (this.isNot ?? false),
    message: () => {
      const head = this.isNot ? expectation : headline(alertsOf(report, options), expectation);
      return `${head}\n\n${text(report, { source, failOn: options.failOn, onlyFailures: !this.isNot })}`;
    },
  };
}

/**
 * Expects the run of this token to break a guarantee.
 *
 * An invalid token, or one for another StatefulSet, throws, also with `not`: a misspelt token must not make a test
 * pass.
 */
export function toBeRefutedBy(
  received: Provable,
  token: string,
  options: Omit<TokenOptions, 'token'> = {},
): { pass: boolean; message: () => string } {
  const replayed = withInertErrors(() => replayToken(readProvable(received).input, { ...options, token }));
  const pass = replayed.counterexample !== undefined;
  const expectation = pass
    ? 'expected the run of this token to be gone'
    : 'expected the run of this token to be a counterexample';
  return { pass, message: () => `${expectation}\n\n${replayedTokenText(replayed)}` };
}

/**
 * Expects an upgrade from `old` that is accepted, finishes and keeps all data.
 *
 * As with `toBeProved`, an inconclusive answer passes neither way.
 */
export function toUpgradeSafelyFrom(
  this: { readonly isNot?: boolean },
  received: Provable,
  old: Provable,
  options: PlanOptions = {},
): { pass: boolean; message: () => string } {
  const planned = withInertErrors(() => {
    // The policies of the platform's chart are no part of this chart's change.
    const policies = policiesBeside(received);
    return plan(readProvable(old, policies).input, readProvable(received, policies).input, options, REMEMBERING);
  });
  const isExpected = planned.exitCode === (this.isNot ? 1 : 0);
  const expectation = this.isNot
    ? 'expected the change to be refused, to get stuck or to lose data'
    : 'expected a change that the running StatefulSet survives';
  const message = (): string => {
    const head = this.isNot ? expectation : headline(alertsOfPlan(planned), expectation);
    return `${head}\n\n${planText(planned)}`;
  };
  return { pass: isExpected !== (this.isNot ?? false), message };
}

/**
 * Expects the same behaviour as `since`: only the text of the manifests may differ.
 *
 * Manifests that cannot be read, or that are empty, throw, also with `not`: they would seem to be equal.
 */
export function toChangeNothing(
  this: { readonly isNot?: boolean },
  received: Provable,
  since: Provable,
  options: ClusterOptions = {},
): { pass: boolean; message: () => string } {
  const [old, written] = withInertErrors(() =>
    [since, received].map((each) => {
      const { input } = readManifestsOf(each);
      const mistake = input.diagnostics.find(({ severity }) => severity === 'error');
      if (mistake !== undefined) throw new Error(`${mistake.where?.file}:${mistake.where?.line}: ${mistake.message}`);
      if (input.objects === 0) throw new Error('there is nothing to compare: the manifests have no object');
      return input;
    }),
  );
  const changes = withInertErrors(() => changesBetween(yamlOf(since), yamlOf(received), options));
  const message = (): string =>
    changes.length === 0
      ? 'expected a change of behaviour, and the API server stores every object as before'
      : `${join(changes.map(safe))}\nexpected no change of behaviour\n\n${planText(plan(old, written, options, REMEMBERING))}`;
  return { pass: changes.length === 0, message };
}

/** The argument of `expect.extend`, in jest and in vitest. */
export const matchers = { toBeProved, toBeRefutedBy, toChangeNothing, toUpgradeSafelyFrom };
