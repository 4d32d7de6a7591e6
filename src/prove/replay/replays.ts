import { IMMUTABLE_FIELDS, refusedChange } from './refused-change';
import type { Command } from './script';
import { AUTOSCALER, NODE_RETURNED } from '../../cluster/label';
import {
  CASCADE_ORPHAN,
  EDIT_CREATE_SET,
  EDIT_DELETE_POD,
  EDIT_DELETE_SET,
  EDIT_REPLICAS,
  EDIT_TEMPLATE,
} from '../../cluster/problem';
import type { EditKind, Problem } from '../../cluster/problem';
import type { Subject } from '../../subject';
import type { Traits } from '../../subject/traits';
import { needsPods, needsRollingUpdate } from '../question/scenarios';

/** A scenario for replays only: it has an order of its own, or is about a rejected change or a broken image. */
export interface Replay {
  readonly name: string;
  readonly title: string;
  readonly excludes?: (subject: Subject) => string | undefined;
  readonly change: (set: Traits) => Partial<Problem>;
  readonly commands: (subject: Subject) => readonly Command[];
}

const edit = (kind: EditKind, argument = 0): Command => ({ kind: 'edit', edit: { kind, argument } });

const step = (actor: number, object: number): Command => ({ kind: 'step', actor, object });

/**
 * The edits of a scenario in a cluster at rest, and other steps that belong to it. Where the prover chooses any object,
 * a replay takes the first.
 */
export function commandsOf(scenario: string, { edits, autoscalesFrom, autoscalesTo }: Problem): Command[] {
  const commands: Command[] = [...edits.map(({ kind, argument }) => edit(kind, argument))];
  if (autoscalesTo > 0) commands.push(step(AUTOSCALER, autoscalesTo), step(AUTOSCALER, autoscalesFrom));
  if (scenario === 'node-lost') commands.push(step(NODE_RETURNED, 0));
  return commands;
}

export const REPLAYS: readonly Replay[] = [
  {
    name: 'delete-set',
    title: 'the StatefulSet is deleted, and created again',
    excludes: needsPods,
    change: () => ({}),
    commands: () => [edit(EDIT_DELETE_SET), edit(EDIT_CREATE_SET)],
  },
  {
    name: 'scale-to-zero-and-delete',
    title: 'the StatefulSet is scaled to zero, which ends its pods in order, and then deleted',
    excludes: needsPods,
    change: () => ({}),
    commands: () => [edit(EDIT_REPLICAS), edit(EDIT_DELETE_SET)],
  },
  {
    name: 'immutable-fields',
    title:
      'changes of immutable fields are refused; instead the StatefulSet is deleted without its pods, and created again',
    change: () => ({}),
    commands: (subject) => [
      ...IMMUTABLE_FIELDS.map((field) => refusedChange(subject, field))
        .filter((change) => change !== undefined)
        .map((change): Command => ({ kind: 'refused', change })),
      edit(EDIT_DELETE_SET, CASCADE_ORPHAN),
      edit(EDIT_CREATE_SET),
    ],
  },
  {
    name: 'failed-update',
    title: 'an image that cannot be pulled is rolled out, and pods are deleted by hand: a new one, and an old one',
    excludes: needsRollingUpdate,
    change: () => ({ templates: 2, brokenTemplates: 0b10 }),
    commands: ({ replicas }) => [
      edit(EDIT_TEMPLATE, 1),
      edit(EDIT_DELETE_POD, replicas - 1),
      ...(replicas > 1 ? [edit(EDIT_DELETE_POD, 0)] : []),
    ],
  },
];
