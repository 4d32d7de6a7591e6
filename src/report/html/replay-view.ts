import { code, row } from './cards';
import { runView } from './run-view';
import type { Card, RunView, View } from './view';
import { kubernetesText } from '../../environment/kubernetes';
import { otherWaysOf } from '../../prove/counterexample/lazy-counterexample';
import type { ReplayedToken } from '../../prove/replay/replay-token';
import type { Timeline } from '../../prove/timeline';
import { harmless } from '../format/safe';

/** A scenario as a page. */
export function timelineView(timeline: Timeline): View {
  const shown = harmless(timeline);
  const { troubles = [] } = shown;
  return viewOf(shown, {
    tone: troubles.length === 0 ? 'good' : 'bad',
    result:
      troubles.length === 0
        ? 'The StatefulSet reaches the state that its spec asks for.'
        : 'The StatefulSet does not reach the state that its spec asks for.',
    run: runView('What happens', shown),
    rows: troubles.flatMap(({ problem, look, fix }) => [
      ...row('wrong', problem),
      ...code('look', look),
      ...row('end it', fix),
    ]),
  });
}

/** The run of a token as a page. */
export function replayedTokenView(replayed: ReplayedToken): View {
  const { counterexample, gone = '', timeline, guarantee } = harmless(replayed);
  if (counterexample !== undefined) {
    const run = runView('How it happens', counterexample.timeline, otherWaysOf(counterexample));
    const result = `The run of this token breaks ${guarantee}: ${counterexample.ending}.`;
    return viewOf(counterexample.timeline, { tone: 'bad', result, run, rows: row('repair', counterexample.remedy) });
  }
  const rest = { tone: 'good', result: `${gone}.`, rows: [] } as const;
  return timeline === undefined
    ? { title: TITLE, ...rest, sections: [], remarks: [] }
    : viewOf(timeline, { ...rest, run: runView('The steps that are still possible', timeline) });
}

const TITLE = 'What the cluster does';

function viewOf(
  { set, namespace, scenario, kubernetes, featureGates, cluster }: Timeline,
  { tone, result, run, rows }: Pick<View, 'tone' | 'result'> & Pick<Card, 'rows'> & { readonly run: RunView },
): View {
  const card: Card = { id: 'run', tone: 'plain', title: scenario, rows, runs: [run], more: [] };
  return {
    title: TITLE,
    tone,
    result,
    sections: [{ title: `${namespace}/${set}`, tone: 'plain', what: cluster ?? '', cards: [card], remarks: [] }],
    remarks: [`Kubernetes ${kubernetesText(kubernetes, featureGates)}`],
  };
}
