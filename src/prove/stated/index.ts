/** The stated guarantees, each described in one file. src/verify/stated.ts derives their scenarios independently. */
import { AT_LEAST_READY } from './at-least-ready';
import type { Description, Trial } from './description';
import { KEEPS_VOLUMES } from './keeps-volumes';
import { SCALES_DOWN_IN_ORDER, STARTS_IN_ORDER, UPDATES_IN_ORDER } from './order';
import { LOSES_AT_MOST, NODE_UPGRADES_FINISH, READY_AFTER_LOSS, SURVIVES } from './outages';
import { STARTS_FROM_NOTHING } from './starts-from-nothing';
import { UPDATES_AT_MOST } from './updates-at-most';
import { type Stated, statedBy, type StatedId, statedText } from '../../manifest/stated';
import type { Subject } from '../../subject';
import type { Traits } from '../../subject/traits';
import type { Caveat, Claim } from '../caveats/caveat';
import type { Question } from '../facts/fact';
import { answerOf, type DirectAnswer } from '../outages/answer';
import { establish } from '../facts';
import { volumeFacts } from '../facts/volume-backups';
import { readSidecar } from '../../subject/volume-backups';

export const DESCRIPTIONS: { readonly [id in StatedId]: Description } = {
  'stated/starts-in-order': STARTS_IN_ORDER,
  'stated/updates-in-order': UPDATES_IN_ORDER,
  'stated/scales-down-in-order': SCALES_DOWN_IN_ORDER,
  'stated/at-least-ready': AT_LEAST_READY,
  'stated/keeps-volumes': KEEPS_VOLUMES,
  'stated/updates-at-most': UPDATES_AT_MOST,
  'stated/starts-from-nothing': STARTS_FROM_NOTHING,
  'stated/ready-after-loss': READY_AFTER_LOSS,
  'stated/survives': SURVIVES,
  'stated/node-upgrades-finish': NODE_UPGRADES_FINISH,
  'stated/loses-at-most': LOSES_AT_MOST,
};

export const claimOf = (stated: Stated): Claim => ({
  guarantee: stated.id,
  operations: stated.during,
  line: statedText(stated),
});

/** Undefined for a guarantee that a search decides. */
export function directAnswer(question: Question): DirectAnswer | undefined {
  if (question.stated.id === 'stated/loses-at-most' && readSidecar(question.subject.manifest.raw))
    return answerOf(volumeFacts(question));
  const needs = DESCRIPTIONS[question.stated.id].needs?.(question);
  return needs && answerOf(establish(needs, question));
}

/** The caveats of the lines that a StatefulSet states. */
export const caveatsOfLines = (subject: Subject): Caveat[] =>
  statedBy(subject.manifest.raw).stated.flatMap((stated) =>
    (DESCRIPTIONS[stated.id].caveats?.(stated, subject) ?? []).map((each) => ({
      ...each,
      claims: [statedText(stated)],
    })),
  );

export function trialsOf(stated: Stated, set: Traits, faults: number): Trial[] {
  const { id, pods: statedPods } = stated;
  return DESCRIPTIONS[id]
    .trials(stated, set, faults)
    .filter(({ concerns, excludes }) => concerns?.(set) !== false && excludes?.(set) === undefined)
    .map((trial): Trial => ({
      ...trial,
      tests: [id],
      ...(statedPods !== undefined && {
        isExact: true,
        change: (each, allowed) => ({ statedPods, ...trial.change(each, allowed) }),
      }),
    }));
}
