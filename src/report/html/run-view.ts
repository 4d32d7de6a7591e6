import { broken, lanesOf, statesOf } from './lanes';
import { screensOf } from './screens';
import type { Lane, Moment, RunView } from './view';
import type { OtherWay } from '../../prove/counterexample/other-ways';
import type { PodLine, Snapshot, Timeline } from '../../prove/timeline';
import { changes } from '../timeline/changes';

/** How many alternative steps are listed. The rest are counted. */
const NAMED = 8;

/** @param otherWays the alternative steps from each state, beginning with the start */
export function runView(title: string, timeline: Timeline, otherWays: readonly (readonly OtherWay[])[] = []): RunView {
  const { start, steps } = timeline;
  const lanes = lanesOf(timeline);
  const waysFrom = (moment: number): string[] => {
    const ways = (otherWays[moment] ?? []).map(({ actor, words }) => `${actor}: ${words}`);
    return ways.length <= NAMED + 1 ? ways : [...ways.slice(0, NAMED), `and ${ways.length - NAMED} more`];
  };
  let rollout: string | undefined;
  const printed = new Map<string, PodLine>();
  const moments = steps.map((step, at): Moment => {
    const { actor, action, command, note, after } = step;
    const states = statesOf(lanes, after);
    rollout = step.rollout.at(-1) ?? rollout;
    step.watch.forEach((line) => printed.set(line.name, line));
    return {
      actor,
      words: command ?? action,
      ...(note === undefined ? {} : { note }),
      changes: changes(at === 0 ? start : steps[at - 1].after, after),
      states: note === undefined ? states : broken(states),
      screens: screensOf(timeline, asPrinted(after, printed), rollout, step),
      otherWays: waysFrom(at + 1),
    };
  });
  const first: Moment = {
    words: start.pods.length === 0 ? 'nothing is there yet' : 'the StatefulSet is running',
    changes: [],
    states: statesOf(lanes, start),
    screens: screensOf(timeline, start, undefined),
    otherWays: waysFrom(0),
  };
  return withoutIdleLanes(lanes, { title, moments: [first, ...moments] });
}

/** Takes the pods as `kubectl get -w` printed them: a terminating pod is ready there until its containers stop. */
const asPrinted = (snapshot: Snapshot, printed: ReadonlyMap<string, PodLine>): Snapshot => ({
  ...snapshot,
  pods: snapshot.pods.map((pod) => ({ ...pod, ...printed.get(pod.name) })),
});

/** Leaves out claims and nodes if nothing happens to them in this run. */
function withoutIdleLanes(lanes: readonly Lane[], { title, moments }: Omit<RunView, 'lanes'>): RunView {
  const isShown = (lane: number): boolean =>
    lanes[lane].group === 'pods' || moments.some(({ states }) => states[lane].word !== moments[0].states[lane].word);
  const shown = <T>(all: readonly T[]): T[] => all.filter((_, lane) => isShown(lane));
  return { title, lanes: shown(lanes), moments: moments.map((each) => ({ ...each, states: shown(each.states) })) };
}
