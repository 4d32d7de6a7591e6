/** The events about an object, as `kubectl get events -o yaml` has them, of either API group. */
import { uidOf } from './metadata';
import type { LiveObjects } from './objects';
import { secondsIn } from './time';
import { typed } from '../../manifest/api/typed';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { linear } from '../../manifest/linear';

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
  const event = typed(raw, 'Event');
  const regarding = event.involvedObject ?? event.regarding ?? {};
  const times = [
    event.lastTimestamp,
    event.series?.lastObservedTime,
    event.deprecatedLastTimestamp,
    event.eventTime,
    event.metadata?.creationTimestamp,
  ];
  const message = event.message || (event.note ?? '');
  const [, restarted, killed] = CONTAINER_IN_MESSAGE.exec(message) ?? [];
  return {
    isWarning: event.type === 'Warning',
    reason: event.reason ?? '',
    message,
    about: { kind: regarding.kind ?? '', name: regarding.name ?? '', namespace },
    uid: regarding.uid ?? '',
    container: linear(/\{(.+)\}$/).exec(regarding.fieldPath ?? '')?.[1] ?? restarted ?? killed ?? '',
    last: Math.max(0, ...times.map(secondsIn).filter(Number.isFinite)),
  };
}

export const objectKey = ({ kind, namespace, name }: Named): string => `${kind} ${namespace} ${name}`;

const latestFirst = perObject((live: LiveObjects) =>
  live
    .ofKind('Event')
    .map(eventOf)
    .sort((a, b) => b.last - a.last),
);
const eventsIn = perObject((live: LiveObjects) => Map.groupBy(latestFirst(live), ({ about }) => objectKey(about)));
const eventsByNamespace = perObject((live: LiveObjects) =>
  Map.groupBy(latestFirst(live), ({ about }) => about.namespace),
);

/**
 * The latest event first.
 *
 * @param object the object, whose uid excludes events about an earlier object of the same name
 */
export function eventsAbout(live: LiveObjects, about: Named, object?: JsonObject): LiveEvent[] {
  const uid = object === undefined ? '' : uidOf(object);
  return (eventsIn(live).get(objectKey(about)) ?? []).filter(
    (event) => uid === '' || event.uid === '' || event.uid === uid,
  );
}

/** The events of a namespace, of all objects, the latest first. */
export const eventsOfNamespace = (live: LiveObjects, namespace: string): readonly LiveEvent[] =>
  eventsByNamespace(live).get(namespace) ?? [];
