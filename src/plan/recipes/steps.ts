/** Steps that the user takes. test/cluster-bench/plan-recipes.suite.ts types their commands on a real control plane. */
import { type InNamespace, kubectl } from '../../advice/kubectl';
import { type Step, wordsOf } from '../../advice/step';
import type { Subject } from '../../subject';
import { type Consequence, type Detail, stepsOf } from '../report';
import { listed, podNames } from '../rules/details';
import { ordinalsOf } from '../controller/run';
import type { Appliers } from '../tools';
import { pauseSteps, resumeSteps } from '../tools/pause';

export const command = (line: string): Step => ({ commands: [line] });

/** Manifests can put line breaks into words, and these would end the comment. */
const comment = (words: string): string => `# ${words.replace(/\s+/g, ' ')}`;

const withoutComments = (step: Step): Step => ({
  ...step,
  commands: step.commands?.filter((line) => !line.startsWith('#')),
});

/** In `commands`, a step that a person takes becomes a comment. */
export function recipe(label: string, steps: readonly Step[]): Detail {
  const lines = steps.map(wordsOf);
  if (steps.every((step) => step.commands === undefined)) return { label, lines };
  const commands = steps.flatMap((step) => step.commands ?? [comment(wordsOf(step))]);
  return { label, lines, commands, internal: { steps: steps.map(withoutComments) } };
}

/** Steps in groups, such as those up to the merge and those after it. */
export type Stages = readonly (readonly Step[])[];

export const recipes = (label: string, stages: Stages): Detail[] =>
  stages.map((steps, at) => recipe(at === 0 ? label : 'then', steps));

/** An object that the user deletes, so that the merge creates it again. */
export interface Deleted extends InNamespace {
  /** Such as `statefulset db`. */
  readonly resource: string;
  /** The steps before the pause; those that delete it; and those once it exists again. */
  readonly before?: readonly Step[];
  readonly deletion: readonly Step[];
  readonly after?: readonly Step[];
  /** Continues the words of the merge, and begins with its punctuation. */
  readonly note?: string;
}

/** If the tool is known, the steps pause and resume it. To resume before the merge would undo the deletion. */
export function aroundMerge({ before: applier, after: merged }: Appliers, deleted: Deleted): Stages {
  const { resource, before = [], deletion, after = [], note = '' } = deleted;
  const first = [...before, ...pauseSteps(applier), ...deletion];
  if (applier === undefined) return [[...first, merge(`merge, and resume${note}`, deleted, resource), ...after]];
  const fetched = applier.tool.startsWith('Flux') ? ', and wait until Flux has fetched the commit' : '';
  const exists = until(kubectl(deleted, `get ${resource}`));
  const waits = { words: `wait until ${resource} exists again`, commands: [exists] };
  return [
    [...first, { words: `merge${fetched}${note}` }],
    [...resumeSteps(applier, merged), waits, ...after],
  ];
}

/** Deletes a set, and leaves its pods running. */
export const orphanPods = (set: Subject): Step =>
  command(kubectl(set, `delete statefulset ${set.name} --cascade=orphan`));

/**
 * The merge of a deleted object. Its command waits for the new object, which the later steps need.
 *
 * @param resource such as `statefulset db`
 */
export const merge = (words: string, scope: InNamespace, resource: string): Step => ({
  words,
  commands: [comment(words), until(kubectl(scope, `get ${resource}`))],
});

export const until = (line: string): string => `until ${line}; do sleep 2; done`;

export const replacePod = (set: Subject, pod: string): string[] => [
  kubectl(set, `delete pod ${pod}`),
  until(kubectl(set, `wait pod ${pod} --for=condition=Ready`)),
];

/** Deletes pods in this order. If a new pod does not become ready, the commands wait, and the others keep running. */
export function replaceInTurn(set: Subject, ordinals: readonly number[], why: string): Step {
  const pods = podNames(set, ordinals);
  const others = pods.length > 1 ? `, then ${listed(pods.slice(1))}, each once the last is ready again` : '';
  return {
    words: `${kubectl(set, `delete pod ${pods[0]}`)}${others} (${why})`,
    commands: pods.flatMap((pod) => replacePod(set, pod)),
  };
}

/** Deletes the pods of a deleted set. The first is the primary: it sends its last writes to the others. */
export function stopAll(set: Subject): Step[] {
  const pods = podNames(set);
  const others = pods.length > 1 ? `, then ${listed(pods.slice(1))}` : '';
  return [
    {
      words: `${kubectl(set, `delete pod ${pods[0]}`)}${others} (the database stops until the new pods are ready)`,
      commands: pods.map((pod) => kubectl(set, `delete pod ${pod}`)),
    },
  ];
}

/** `rollout restart` only changes the template, so it restarts no pod under OnDelete or below a partition. */
export function restart(set: Subject): Step[] {
  if (set.replicas === 0) return [];
  if (!set.onDelete && set.partition === 0) return [command(kubectl(set, `rollout restart statefulset ${set.name}`))];
  const why = set.onDelete
    ? 'under OnDelete, no pod restarts by itself'
    : 'below the partition, no pod restarts by itself';
  return [replaceInTurn(set, ordinalsOf(set).reverse(), why)];
}

const isFirst = ({ label }: Detail): boolean => label === 'first';

/**
 * Moves the preparations of the other consequences, such as copying the data, to the start of the steps of a refusal.
 * Otherwise, they would stand below the steps that make them impossible.
 */
export function withPreparations(all: readonly Consequence[]): Consequence[] {
  const refusal = all.find(({ rule }) => rule === 'rejected');
  const steps = refusal?.details.find(({ commands }) => commands !== undefined);
  if (refusal === undefined || steps === undefined) return [...all];
  const isUnprepared = ({ fails, afterSteps, details, internal }: Consequence): boolean =>
    fails && !internal?.isInSteps && afterSteps === true && !details.some(isFirst);
  const preparations = all.flatMap(({ details }) => details.filter(isFirst)).flatMap(stepsOf);
  if (all.some(isUnprepared)) preparations.unshift({ words: 'first settle what comes "after these steps", below' });
  const first = preparations.map(wordsOf);
  const prepared: Detail = {
    ...steps,
    lines: [...first, ...steps.lines],
    commands: [...first.map(comment), ...steps.commands!],
    internal: { steps: [...preparations, ...stepsOf(steps)] },
  };
  return all.map((consequence) => {
    const details = consequence.details
      .map((detail) => (detail === steps ? prepared : detail))
      .filter((detail) => detail === prepared || !isFirst(detail));
    return details.length === 0 ? consequence : { ...consequence, details };
  });
}
