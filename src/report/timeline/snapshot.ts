import { changes, revisionWords } from './changes';
import { dnsWords } from './dns';
import { kubernetesText } from '../../environment/kubernetes';
import { snapshotVersion } from '../../kubernetes/version';
import type { Snapshot, Timeline, TimelineStep } from '../../prove/timeline';
import { harmless, join } from '../format/safe';
import { linear } from '../../manifest/linear';

/**
 * A run as the text of a snapshot test: one fact to a line, so that a difference in review is the fact that changed.
 * Revisions are numbered, because their names contain a hash of the whole template. Users keep these texts in their
 * repositories: do not reword them.
 */
export function timelineSnapshot(timeline: Timeline): string {
  const shown = harmless(timeline);
  const end = shown.steps.at(-1)?.after ?? shown.start;
  return join([
    `replay ${shown.namespace}/${shown.set} ${shown.scenario} on Kubernetes ` +
      `${kubernetesText(snapshotVersion(shown.kubernetes), shown.featureGates)}`,
    '----',
    ...(shown.cluster === undefined ? [] : [`cluster: ${shown.cluster}`]),
    ...state(shown.start),
    '----',
    ...shown.steps.flatMap((step, i) => stepText(step, i === 0 ? shown.start : shown.steps[i - 1].after)),
    '----',
    ...state(end),
    ...(shown.troubles ?? []).map(({ problem }) => `wrong: ${problem}`),
  ]);
}

/** Also numbers the revisions that the controller creates, whose names change with each script of a database. */
export function withoutHashes(text: string, { start, steps }: Timeline): string {
  const numbers = new Map<string, number>();
  // A rollback renumbers a revision, after the step that has created it.
  for (const { name, revision } of [start, ...steps.map(({ after }) => after)].flatMap(({ revisions }) => revisions)) {
    if (!numbers.has(name)) numbers.set(name, revision);
  }
  return text.replace(/(?:revision )?([\w-]+)/g, (whole, name: string) =>
    numbers.has(name) ? `revision ${numbers.get(name)}` : whole,
  );
}

/** The snapshot serializer recognizes these texts by their start. */
export const SNAPSHOT_START = linear(/^replay \S+\/\S+ \S+ on Kubernetes \S+(?: with \S.*)?\n----\n/);

function stepText(step: TimelineStep, before: Snapshot): string[] {
  const consequences = [
    ...changes(before, step.after),
    ...step.events.map((event) => `${event.type} ${event.reason} ${event.object} ${event.message}`),
    ...step.dns.map((answer) => `dns ${dnsWords(answer)}`),
    ...(step.drain ?? []).map((line) => `drain: ${line}`),
    ...step.rollout.map((line) => `rollout status: ${line}`),
    ...(step.note === undefined ? [] : [`note: ${step.note}`]),
  ];
  return [
    `> ${step.index} ${step.actor}: ${step.command === undefined ? step.action : `$ ${step.command}`}`,
    ...consequences.map((line) => `  ${line}`),
  ];
}

function state(snapshot: Snapshot): string[] {
  const lines = [
    ...snapshot.pods.map(
      (pod) =>
        `${pod.name} ${pod.ready} ${pod.status}, ${revisionWords(pod.revision, snapshot)},` +
        ` ${pod.image}${pod.address ? `, ${pod.address}` : ''}`,
    ),
    ...snapshot.claims.map((claim) => `claim ${claim.name} ${claim.status}${claim.data ? ', has data' : ''}`),
  ];
  return lines.length > 0 ? lines : ['nothing'];
}
