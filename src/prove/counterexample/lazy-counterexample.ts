import type { OtherWay } from './other-ways';
import type { Counterexample } from '../report';

/** The functions that compute the parts of a counterexample. */
export type Makers = { readonly [part in Exclude<keyof Counterexample, 'omittedSteps'>]-?: () => Counterexample[part] };

/** Properties of a counterexample that are not in the JSON report. */
interface Besides {
  /** The number of steps. */
  readonly steps: number;
  readonly otherWays: () => readonly (readonly OtherWay[])[];
}

interface Lazy extends Besides {
  readonly makers: Makers;
}

const known = new WeakMap<object, Lazy>();

/**
 * A counterexample whose parts are computed when they are read: rendering the counterexamples of a thousand sets takes
 * longer than finding them, and few are shown.
 */
export function lazyCounterexample(makers: Makers, besides: Besides): Counterexample {
  const made: {
    -readonly [part in Exclude<keyof Counterexample, 'timeline'>]?: { readonly value: Counterexample[part] };
  } = {};
  const counterexample: Counterexample = {
    get ending() {
      return (made.ending ??= { value: makers.ending() }).value;
    },
    get stuck() {
      return (made.stuck ??= { value: makers.stuck() }).value;
    },
    get kubectlSays() {
      return (made.kubectlSays ??= { value: makers.kubectlSays() }).value;
    },
    get remedy() {
      return (made.remedy ??= { value: makers.remedy() }).value;
    },
    // Not cached: the steps of a thousand sets take gigabytes, and a writer needs each once.
    get timeline() {
      return makers.timeline();
    },
    get token() {
      return (made.token ??= { value: makers.token() }).value;
    },
  };
  known.set(counterexample, { makers, ...besides });
  return counterexample;
}

/** The number of steps, without rendering them. */
export const stepsOf = (counterexample: Counterexample): number =>
  known.get(counterexample)?.steps ?? counterexample.omittedSteps ?? counterexample.timeline.steps.length;

/** The other steps that were possible in each state of the run. Empty for a report that was read from a file. */
export const otherWaysOf = (counterexample: Counterexample): readonly (readonly OtherWay[])[] =>
  known.get(counterexample)?.otherWays() ?? [];

/** The same with a change applied to every part when it is computed; undefined for an ordinary object. */
export function mapLazily(value: object, change: <T>(part: T) => T): Counterexample | undefined {
  const lazy = known.get(value);
  if (lazy === undefined) return undefined;
  const {
    makers: { ending, stuck, kubectlSays, remedy, timeline, token },
    steps,
    otherWays,
  } = lazy;
  return lazyCounterexample(
    {
      ending: () => change(ending()),
      stuck,
      kubectlSays: () => change(kubectlSays()),
      remedy: () => change(remedy()),
      timeline: () => change(timeline()),
      token: () => change(token()),
    },
    { steps, otherWays: () => change(otherWays()) },
  );
}
