/**
 * One run on the most ordinary schedule, as a real cluster without faults would show it. In: a set among manifests, and
 * a scenario or a replay by name. Out: its timeline, in kubectl's output.
 */
import { nameTroubles, crashOf, passwordTroubles } from './outside-model';
import { REPLAYS, commandsOf } from './replays';
import { replayScript } from './script';
import { RequestError, knownNames } from '../../base/request';
import type { ClusterOptions } from '../../environment/options';
import { type ProveInput, chosenSubject } from '../../subject/chosen';
import { SCENARIOS, problemOf } from '../question/scenarios';
import { refuseObstacles } from '../rules';
import { refusedPods } from '../rules/refused-pods';
import type { Timeline } from '../timeline';
import { imagesOf } from '../timeline/names';

export interface ReplayOptions extends ClusterOptions {
  /** The StatefulSet, as name or namespace/name. @default - the only one */
  readonly set?: string;
  /** One of SCENARIOS or of REPLAYS. */
  readonly scenario: string;
  /** The image that the scenario rolls out. @default - the manifest's own repository with the tag `next` */
  readonly image?: string;
}

/** Throws a RequestError where the scenario does not exist or cannot begin. */
export function replay(input: ProveInput, options: ReplayOptions): Timeline {
  const { subject, manifests } = chosenSubject(input, options);
  const scenarios = [...SCENARIOS, ...REPLAYS];
  knownNames(
    'scenario',
    scenarios.map(({ name }) => name),
    [options.scenario],
  );
  const scenario = scenarios.find(({ name }) => name === options.scenario)!;
  const excluded = scenario.excludes?.(subject);
  if (excluded !== undefined) {
    throw new RequestError(`the scenario ${scenario.name} does not apply to ${subject.name}: ${excluded}`);
  }
  const refused = refusedPods(subject)?.timeline;
  if (refused?.scenario === scenario.name) return refused;
  refuseObstacles(subject, manifests, `the scenario ${scenario.name}`);
  const ordinary = problemOf(subject, scenario, 0);
  const isRollout = ordinary.templates === 2 && ordinary.brokenTemplates === 0;
  const crash = isRollout ? crashOf(subject, options.image) : undefined;
  const problem = crash === undefined ? ordinary : { ...ordinary, brokenTemplates: 0b10 };
  const timeline = replayScript(subject, {
    scenario: scenario.name,
    problem,
    commands: 'commands' in scenario ? scenario.commands(subject) : commandsOf(scenario.name, problem),
    images: imagesOf(subject, ordinary.templates, ordinary.brokenTemplates, options.image),
    ...(crash === undefined ? {} : { crash }),
  });
  const troubles = [
    ...(timeline.troubles ?? []),
    ...nameTroubles(subject, manifests),
    ...passwordTroubles(subject, manifests, scenario.name),
  ];
  return { ...timeline, troubles };
}
