/** The full texts of the model's events (src/prove/timeline/event-texts.ts). */
import type { EventText } from './rollout-correlator';
import type { History } from './rollout-history';
import { text } from '../src/admission/values';
import { claimEvent, podEvent } from '../src/prove/timeline/event-texts';
import type { Verb } from '../src/prove/timeline/event-texts';

/** @param event reason and object as in trace-writes.ts. The text of a failure ends before the error. */
export function eventText(
  event: string,
  { profile, set: name }: History,
  claimTemplates: readonly string[],
): EventText {
  const [, outcome, verb, kind, object] =
    /^(Successful|Failed)(Create|Update|Delete) (pod|claim)\/(.*)$/.exec(event) ?? [];
  if (verb === undefined) return { type: 'Warning', reason: event.trim(), message: 'PersistentVolumeClaim ' };
  const error = outcome === 'Failed' ? '' : undefined;
  const [set, does] = [{ name, profile }, verb.toLowerCase() as Verb];
  if (kind === 'pod') return podEvent(set, does, object, error);
  const template = claimTemplates.find((each) => object.startsWith(`${each}-${name}-`)) ?? '';
  return claimEvent(set, does, object, object.slice(template.length + 1), error);
}

/** The most seconds between a write and its event. */
const DELAY = 1;

/** The number of these events that did not arrive soon after a moment. */
export function missingEvents(
  history: History,
  moment: number,
  events: readonly string[],
  claimTemplates: readonly string[],
): number {
  const { t } = history.moments[moment].row;
  const soon = history.moments
    .slice(moment)
    .filter(({ row }) => row.kind === 'Event' && row.t <= t + DELAY)
    .map(({ row }) => text(row.obj!, 'message'));
  return events.filter(
    (event) => !soon.some((message) => message.includes(eventText(event, history, claimTemplates).message)),
  ).length;
}
