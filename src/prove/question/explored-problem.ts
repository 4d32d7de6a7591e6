import { promisedOf } from './guarantees';
import { SCENARIOS, type Scenario, problemOf } from './scenarios';
import { windowProblem } from './window';
import { plural } from '../../base/format';
import { faultsIn, RequestError, knownNames } from '../../base/request';
import type { Problem } from '../../cluster/problem';
import { kubernetesText } from '../../environment/kubernetes';
import type { ClusterOptions } from '../../environment/options';
import type { Subject } from '../../subject';
import { type ProveInput, chosenSubject } from '../../subject/chosen';
import { EVERY_COUNT } from '../report';
import { refuseObstacles } from '../rules';

/** One problem as `prove` explores it, for an exporter. */
export interface ExploredProblem {
  /** A title: the set, what happens to it, and the version. */
  readonly title: string;
  readonly problem: Problem;
  /** The ids of the guarantees with a monitor. */
  readonly guarantees: readonly string[];
  /** The guarantee that every run ends well. Absent where the scenario does not test that. */
  readonly converges?: string;
  /** Only for the window: the problem of the whole set, with the fields that the window changes or leaves out. */
  readonly set?: Problem;
}

export interface ExploredProblemOptions extends ClusterOptions {
  /** One of SCENARIOS, or `every replica count` for the window. @default 'bootstrap' */
  readonly scenario?: string;
  /** The most faults in one run. The window has any number. @default 1 */
  readonly faults?: number;
}

/** The scenarios whose problem can be exported. */
export const EXPLORED_SCENARIOS: readonly { readonly name: string; readonly title: string }[] = [
  ...SCENARIOS,
  {
    name: EVERY_COUNT,
    title: 'any scaling, partition, template and fault at any time, in the window that stands for every replica count',
  },
];

/** The problem of one set in one scenario. Throws a RequestError where the scenario does not apply. */
export function exploredProblem(input: ProveInput, options: ExploredProblemOptions): ExploredProblem {
  const { subject, manifests } = chosenSubject(input, options);
  const [name] = knownNames(
    'scenario',
    EXPLORED_SCENARIOS.map((scenario) => scenario.name),
    [options.scenario ?? 'bootstrap'],
  );
  refuseObstacles(subject, manifests, `the scenario ${name}`);
  return name === EVERY_COUNT
    ? windowOf(subject)
    : scenarioOf(
        subject,
        SCENARIOS.find((scenario) => scenario.name === name)!,
        faultsIn(options.faults),
      );
}

const where = ({ name, kubernetes: { version, changed } }: Subject): string =>
  `StatefulSet ${name} on Kubernetes ${kubernetesText(version, changed)}`;

function windowOf(subject: Subject): ExploredProblem {
  return {
    title: `${where(subject)}: every replica count, any number of faults`,
    problem: windowProblem(subject),
    set: subject.problem,
    // The window leaves the order guard out, and with it the guarantees that rest on that guard.
    guarantees: promisedOf({ ...subject, problem: { ...subject.problem, orderGuard: false } }).flatMap(
      ({ id, everyReplicaCount }) => (everyReplicaCount === 'two ordinals' ? [id] : []),
    ),
  };
}

function scenarioOf(subject: Subject, scenario: Scenario, faults: number): ExploredProblem {
  const { name, title, converges, tests, excludes } = scenario;
  const excluded = excludes?.(subject);
  if (excluded !== undefined) {
    throw new RequestError(`the scenario ${name} does not apply to ${subject.name}: ${excluded}`);
  }
  return {
    title: `${where(subject)}: ${name} (${title}), at most ${plural(faults, 'fault')}`,
    problem: problemOf(subject, scenario, faults),
    guarantees: promisedOf(subject).flatMap(({ id, monitor }) =>
      monitor !== undefined && (tests?.includes(id) ?? true) ? [id] : [],
    ),
    ...(converges === undefined ? {} : { converges }),
  };
}
