/** The events about an object, as `kubectl get events -o yaml` has them, of either API group. */
import { metadataOf, uidOf } from './metadata';
import type { LiveObjects } from './objects';
import { secondsIn } from './time';
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { object, text } from '../../manifest/values';

/** Names an object. */
export interface Named {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
}

/** Stands for the name of a pod that pasted text does not name. */
export const UNNAMED_POD = 'POD';

export interface LiveEvent {
  readonly isWarning: boolean;
  readonly reason: string;
  readonly message: string;
  readonly about: Named;
  /** The uid of the object. Empty if the event has none. */
  readonly uid: string;
  /** Empty if the event is not about one container, or does not name it. */
  readonly container: string;
  /** When it was last seen, in seconds since the epoch. */
  readonly last: number;
}

/** For events without a fieldPath, as in tables (kubelet, kuberuntime_manager.go and kuberuntime_container.go). */
const CONTAINER_IN_MESSAGE = /failed container[ =]([a-z\d-]+) |^Container ([a-z\d-]+) failed \w+ probe/;

export function eventOf({ raw, namespace }: WrittenObject): LiveEvent {
  const regarding = object(raw, raw.involvedObject === undefined ? 'regarding' : 'involvedObject');
  const times = [
    text(raw, 'lastTimestamp'),
    text(object(raw, 'series'), 'lastObservedTime'),
    text(raw, 'deprecatedLastTimestamp'),
    text(raw, 'eventTime'),
    text(metadataOf(raw), 'creationTimestamp'),
  ];
  const message = text(raw, 'message') || text(raw, 'note');
  const [, restarted, killed] = CONTAINER_IN_MESSAGE.exec(message) ?? [];
  return {
    isWarning: text(raw, 'type') === 'Warning',
    reason: text(raw, 'reason'),
    message,
    about: { kind: text(regarding, 'kind'), name: text(regarding, 'name'), namespace },
    uid: text(regarding, 'uid'),
    container: /\{(.+)\}$/.exec(text(regarding, 'fieldPath'))?.[1] ?? restarted ?? killed ?? '',
    last: Math.max(0, ...times.map(secondsIn).filter(Number.isFinite)),
  };
}

const keyOf = ({ kind, namespace, name }: Named): string => `${kind} ${namespace} ${name}`;

const latestFirst = perObject((live: LiveObjects) =>
  live
    .ofKind('Event')
    .map(eventOf)
    .sort((a, b) => b.last - a.last),
);
const eventsIn = perObject((live: LiveObjects) => groupedBy(latestFirst(live), ({ about }) => keyOf(about)));
const eventsByNamespace = perObject((live: LiveObjects) =>
  groupedBy(latestFirst(live), ({ about }) => about.namespace),
);

/**
 * The latest event first.
 *
 * @param whole the object, whose uid excludes events about an earlier object of the same name
 */
export function eventsAbout(live: LiveObjects, about: Named, whole?: JsonObject): LiveEvent[] {
  const uid = whole === undefined ? '' : uidOf(whole);
  return (eventsIn(live).get(keyOf(about)) ?? []).filter(
    (event) => uid === '' || event.uid === '' || event.uid === uid,
  );
}

/** The events of a namespace, of all objects, the latest first. */
export const eventsOfNamespace = (live: LiveObjects, namespace: string): readonly LiveEvent[] =>
  eventsByNamespace(live).get(namespace) ?? [];
