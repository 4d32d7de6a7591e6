/**
 * Compares the recorded events of the StatefulSet controller with those of the syncs that explain its writes: reason, text
 * and count, in order. A sync that fails without a write leaves no trace except its warning, so a warning only has to be one
 * that some sync of the model shortly before would emit.
 */
import { COMBINED, Correlator } from './rollout-correlator';
import type { RecordedEvent, EventText } from './rollout-correlator';
import type { Explained } from './rollout-explain';
import type { History } from './rollout-history';
import { cutAt } from './rollout-history';
import { refusalIn } from './rollout-refusals';
import { syncAt } from './rollout-sync';
import { eventText } from './rollout-texts';
import { claimTemplatesOf, worksInBatches } from './trace-state';
import { number, object, text } from '../src/admission/values';

export interface EventDifference {
  readonly moment: number;
  readonly theirs: string;
  readonly ours: string;
}

interface EventAt extends RecordedEvent {
  readonly moment: number;
}

const CONTROLLER = 'statefulset-controller';
/** The most seconds between a refused write and its warning. */
const DELAY = 1;

export function eventsIn({ moments, set }: History): EventAt[] {
  return moments.flatMap(({ row: { t, obj, type: change } }, moment) => {
    const about = object(obj ?? {}, 'involvedObject');
    const isOfController =
      obj?.kind === 'Event' && change !== 'DELETED' && text(object(obj, 'source'), 'component') === CONTROLLER;
    if (!isOfController || about.kind !== 'StatefulSet' || about.name !== set) return [];
    const [type, reason, message] = ['type', 'reason', 'message'].map((field) => text(obj, field));
    return [{ moment, t, uid: text(about, 'uid'), type, reason, message, count: number(obj, 'count') }];
  });
}

/** Events of one sync that may come in any order. */
interface Group {
  /** The moment of the first write of their sync. */
  readonly since: number;
  readonly uid: string;
  readonly left: EventText[];
}

export function eventDifferences(history: History, syncs: readonly Explained[]): EventDifference[] {
  const groups = syncs.flatMap((sync) => groupsOf(history, sync));
  const correlator = new Correlator(Number(history.story.version.split('.')[1]));
  const differences: EventDifference[] = [];
  const differs = (moment: number, theirs: string, ours: string) => {
    differences.push({ moment, theirs, ours });
  };

  const arrive = (recorded: EventAt, emitted: EventText) => {
    const forms = correlator.emit(recorded.uid, emitted);
    if (!forms.some(({ message, count }) => message === recorded.message && count === recorded.count)) {
      differs(recorded.moment, render(recorded), forms.map((form) => render({ ...recorded, ...form })).join(' or '));
    }
    correlator.record(recorded);
  };
  /** Handles events that did not arrive although a later one did. Only after too many events does client-go drop some. */
  const drop = (until: number, { t, moment }: Pick<EventAt, 't' | 'moment'>) => {
    for (const { left, uid } of groups.splice(0, until)) {
      for (const emitted of left) {
        const [{ message, count }] = correlator.emit(uid, emitted);
        if (!correlator.isFull(uid, emitted.type, t))
          differs(moment, 'no event', render({ ...emitted, message, count }));
        correlator.record({ uid, t, ...emitted, message, count }, true);
      }
    }
  };

  for (const recorded of eventsIn(history)) {
    const emitted = { type: recorded.type, reason: recorded.reason, message: recorded.message.replace(COMBINED, '') };
    if (recorded.type !== 'Normal') {
      if (!isPossible(history, recorded, emitted))
        differs(recorded.moment, render(recorded), 'no sync fails with this warning');
      arrive(recorded, emitted);
      continue;
    }
    const at = groups.findIndex(
      ({ left, uid, since }) => uid === recorded.uid && since < recorded.moment && left.some(is(emitted)),
    );
    if (at !== 0 && isWithoutEffect(history, recorded, emitted)) {
      arrive(recorded, emitted);
      continue;
    }
    if (at < 0) {
      differs(
        recorded.moment,
        render(recorded),
        groups.length === 0 ? 'no event' : groups[0].left.map(({ message }) => message).join(' or '),
      );
      correlator.record(recorded);
      continue;
    }
    drop(at, recorded);
    const { left } = groups[0];
    left.splice(left.findIndex(is(emitted)), 1);
    if (left.length === 0) groups.shift();
    arrive(recorded, emitted);
  }
  const last = history.moments.length - 1;
  drop(groups.length, { moment: last, t: history.moments[last].row.t });
  return differences;
}

const is =
  (emitted: EventText) =>
  ({ type, reason, message }: EventText) =>
    type === emitted.type && reason === emitted.reason && message === emitted.message;
const render = ({ type, reason, message, count }: Pick<RecordedEvent, 'type' | 'reason' | 'message' | 'count'>) =>
  `${type} ${reason} "${message}" (${count})`;

/** The normal events of a sync. Events of a batch of pods come in any order, and so do events of the claims of one pod. */
function groupsOf(history: History, { sync: { events, view }, moments: [since] }: Explained): Group[] {
  const set = view.set!;
  const uid = uidBefore(history, since);
  const groups: { readonly key: string; readonly group: Group }[] = [];
  for (const event of events.filter((each) => each.startsWith('Successful'))) {
    const isClaim = event.includes(' claim/');
    const key = worksInBatches(set) ? 'any' : isClaim ? 'claims' : `${groups.length}`;
    const last = groups.at(-1);
    const emitted = eventText(event, history, claimTemplatesOf(set));
    if (last?.key === key) last.group.left.push(emitted);
    else groups.push({ key, group: { since, uid, left: [emitted] } });
  }
  return groups.map(({ group }) => group);
}

function uidBefore({ moments }: History, moment: number): string {
  const set = moments
    .slice(0, moment)
    .filter(({ change }) => change?.k === 'set')
    .at(-1);
  return text(object(set?.row.obj ?? {}, 'metadata'), 'uid');
}

/** Whether the model emits this warning, at some moment shortly before, if the API server refuses the write in question. */
function isPossible(history: History, { moment, t }: EventAt, emitted: EventText): boolean {
  const { moments } = history;
  const refusal = refusalIn(emitted.message);
  for (let cut = moment; cut > 0 && moments[cut].row.t >= t - DELAY; cut--) {
    if (cut < moment && moments[cut].change === undefined) continue;
    for (const follows of [undefined, 'immediate'] as const) {
      const plans = refusal === undefined ? [] : [refusal];
      const { events, view } = syncAt(history, {
        cuts: cutAt(cut),
        at: cut,
        plans,
        now: t,
        ...(follows === undefined ? {} : { follows }),
      });
      const templates = view.set === undefined ? [] : claimTemplatesOf(view.set);
      const complaints = events
        .filter((each) => !each.startsWith('Successful'))
        .map((each) => eventText(each, history, templates));
      const fits = complaints.some(
        ({ reason, message }) => reason === emitted.reason && emitted.message.startsWith(message),
      );
      if (fits && isInPlace(emitted.message, view)) return true;
    }
  }
  return false;
}

/**
 * Whether a sync shortly before emits this event without changing anything. For example, a sync with a stale cache deletes a
 * pod that is already terminating.
 */
function isWithoutEffect(history: History, { moment, t }: EventAt, emitted: EventText): boolean {
  for (let cut = moment; cut > 0 && history.moments[cut].row.t >= t - DELAY; cut--) {
    const { seen, events, view } = syncAt(history, { cuts: cutAt(cut), at: moment, plans: [], now: t });
    if (
      seen.length === 0 &&
      view.set !== undefined &&
      events.some((event) => is(eventText(event, history, claimTemplatesOf(view.set!)))(emitted))
    )
      return true;
  }
  return false;
}

/** If the message says that a claim is being deleted, the claim must exist and be terminating. */
function isInPlace(message: string, { claims }: Explained['sync']['view']): boolean {
  const [, claim] = /\bpvc (\S+) is being deleted/.exec(message) ?? [];
  return claim === undefined || claims.get(claim)?.del === true;
}
