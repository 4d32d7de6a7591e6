import { steps } from './steps';
import { kubernetesText } from '../../environment/kubernetes';
import type { ReplayedToken } from '../../prove/replay/replay-token';
import type { Timeline } from '../../prove/timeline';
import { counted, wrap } from '../format/layout';
import { PLAIN, type Palette } from '../format/palette';
import { harmless, join } from '../format/safe';
import { run } from '../prove/finding';

/** The run of a token as `prove` printed it, and whether it still breaks the guarantee. */
export function replayedTokenText(replayed: ReplayedToken, palette: Palette = PLAIN): string {
  const shown = harmless(replayed);
  const { guarantee, counterexample, gone = '', timeline, sameProblem } = shown;
  if (counterexample !== undefined) {
    return join([
      ...heading(counterexample.timeline, palette),
      ...wrap(`the run of this token breaks ${guarantee}`, '').map(palette.bad),
      ...run(counterexample, palette),
      ...(sameProblem
        ? []
        : wrap(`${otherProblem(shown)}; its run is possible here too, as ${counterexample.token}`, 'note: ')),
    ]);
  }
  return join([
    ...(timeline === undefined ? [] : [...heading(timeline, palette), '', ...steps(timeline, palette), '']),
    ...wrap(gone, '').map(palette.good),
    ...wrap(
      sameProblem ? 'the problem is the one that it was made for, so cdk8s-stateful has changed' : otherProblem(shown),
      'note: ',
    ),
    ...wrap(
      `${sameProblem ? '' : 'expected after a fix of the same StatefulSet, but '}no proof: ` +
        `other runs may break ${guarantee}, which only prove can find`,
      'note: ',
    ),
  ]);
}

/** Says that the token belongs to a problem other than the problem of this set. */
function otherProblem({ scenario, replicas, faults, namespace, set }: ReplayedToken): string {
  const replicasText = replicas === undefined ? '' : `${counted(replicas, 'replica')} and `;
  const faultsText =
    faults < 0 ? 'any number of faults' : faults === 0 ? 'no fault' : `at most ${counted(faults, 'fault')}`;
  return (
    `the token is of ${scenario} with ${replicasText}${faultsText},` +
    ` and was not made for StatefulSet ${namespace}/${set} as it is here: ` +
    'the manifests, the cluster or cdk8s-stateful have changed,' +
    ' or it is the token of another StatefulSet (it holds no names)'
  );
}

function heading({ namespace, set, scenario, kubernetes, featureGates }: Timeline, palette: Palette): string[] {
  return wrap(
    `StatefulSet ${namespace}/${set}, scenario ${scenario}, Kubernetes ${kubernetesText(kubernetes, featureGates)}`,
    '',
  ).map(palette.strong);
}
