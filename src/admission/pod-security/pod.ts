/** The pods that the checks read, and the wording of objections (pod-security-admission, policy/helpers.go). */
import { isObject, type JsonObject } from '../../manifest/json';
import { list, object, text } from '../values';

export interface CheckedPod {
  readonly annotations: JsonObject;
  readonly spec: JsonObject;
}

/** A path in the spec of the pod. */
export type SpecPath = readonly (string | number)[];

/** The reason why a check forbids a pod, and the first field that is wrong. */
export interface Objection {
  readonly detail: string;
  readonly path: SpecPath;
  /** Replaces the reason of the check. */
  readonly reason?: string;
}

export interface PodContainer {
  readonly name: string;
  readonly container: JsonObject;
  readonly security: JsonObject;
  readonly path: SpecPath;
}

/** In the order of policy/visitor.go. */
const allContainers = (spec: JsonObject): PodContainer[] =>
  ['initContainers', 'containers'].flatMap((field) =>
    list(spec, field).map((container, index) => ({
      name: text(container, 'name'),
      container,
      security: object(container, 'securityContext'),
      path: [field, index],
    })),
  );

export const quoted = (items: readonly string[]): string => items.map((item) => `"${item}"`).join(', ');
export const counted = (noun: string, items: readonly unknown[]): string => (items.length === 1 ? noun : `${noun}s`);
export const inOrder = (items: readonly string[]): string[] => [...new Set(items)].sort();

export const named = (found: readonly PodContainer[]): string =>
  `${counted('container', found)} ${quoted(found.map(({ name }) => name))}`;

/** An objection to all containers that break a rule. */
export function containersThat(
  spec: JsonObject,
  breaks: (container: PodContainer) => boolean,
  detail: (found: readonly PodContainer[]) => string,
): Objection | undefined {
  const found = allContainers(spec).filter(breaks);
  return found.length === 0 ? undefined : { detail: detail(found), path: found[0].path };
}

/** The pod and containers with a securityContext that is not allowed. */
export function settersOf(
  spec: JsonObject,
  isBad: (security: JsonObject) => boolean,
): { readonly who: string; readonly path: SpecPath; readonly securities: readonly JsonObject[] } | undefined {
  const ofPod = object(spec, 'securityContext');
  const bad = allContainers(spec).filter(({ security }) => isBad(security));
  const who = [...(isBad(ofPod) ? ['pod'] : []), ...(bad.length === 0 ? [] : [named(bad)])];
  return who.length === 0
    ? undefined
    : {
        who: who.join(' and '),
        path: isBad(ofPod) ? ['securityContext'] : bad[0].path,
        securities: [...(isBad(ofPod) ? [ofPod] : []), ...bad.map(({ security }) => security)],
      };
}

/** Whether the field is an object, even an empty one. */
export const has = (of: JsonObject, name: string): boolean => isObject(of[name]);

/** A check of a level, and the versions of the policy that contain it, as minor versions of Kubernetes. */
export interface Check {
  readonly reason: string;
  readonly find: (pod: CheckedPod, minor: number) => Objection | undefined;
  /** @default 0 */
  readonly since?: number;
  /** The first version without it. */
  readonly until?: number;
  /** From this version on, the level restricted replaces this check with a stricter one. */
  readonly stricterFrom?: number;
}
