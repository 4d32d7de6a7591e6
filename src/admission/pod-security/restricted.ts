/**
 * The checks that the level restricted adds (pod-security-admission, policy/check_*.go), in the order of upstream.
 */
import { addedCapabilities, procMount, seccomp, unlessInUserNamespace, uses } from './baseline';
import { containersThat, counted, has, inOrder, named, quoted, settersOf } from './pod';
import type { Check, CheckedPod, Objection } from './pod';
import type { JsonObject } from '../../manifest/json';
import { list, object, text, texts } from '../values';

const escalation = ({ spec }: CheckedPod): Objection | undefined =>
  containersThat(
    spec,
    ({ security }) => security.allowPrivilegeEscalation !== false,
    (found) => `${named(found)} must set securityContext.allowPrivilegeEscalation=false`,
  );

function capabilities({ spec }: CheckedPod): Objection | undefined {
  const keeping = containersThat(
    spec,
    ({ security }) => !texts(object(security, 'capabilities'), 'drop').includes('ALL'),
    (found) => `${named(found)} must set securityContext.capabilities.drop=["ALL"]`,
  );
  const objections = [keeping, addedCapabilities(spec, ['NET_BIND_SERVICE'])].filter((each) => each !== undefined);
  return objections.length === 0
    ? undefined
    : { detail: objections.map(({ detail }) => detail).join('; '), path: objections[0].path };
}

const VOLUMES = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
];

function volumes({ spec }: CheckedPod): Objection | undefined {
  const all = list(spec, 'volumes');
  const found = all.filter((volume) => !VOLUMES.some((type) => has(volume, type)));
  if (found.length === 0) return undefined;
  const types = inOrder(found.map((volume) => Object.keys(volume).find((key) => has(volume, key)) ?? 'unknown'));
  return {
    detail: `${counted('volume', found)} ${quoted(found.map((volume) => text(volume, 'name')))} ${uses(found)} ${counted('restricted volume type', types)} ${quoted(types)}`,
    path: ['volumes', all.indexOf(found[0])],
  };
}

function nonRoot({ spec }: CheckedPod): Objection | undefined {
  const setters = settersOf(spec, ({ runAsNonRoot }) => runAsNonRoot === false);
  if (setters !== undefined)
    return { detail: `${setters.who} must not set securityContext.runAsNonRoot=false`, path: setters.path };
  if (object(spec, 'securityContext').runAsNonRoot === true) return undefined;
  return containersThat(
    spec,
    ({ security }) => security.runAsNonRoot !== true,
    (found) => `pod or ${named(found)} must set securityContext.runAsNonRoot=true`,
  );
}

function rootUser({ spec }: CheckedPod): Objection | undefined {
  const setters = settersOf(spec, ({ runAsUser }) => runAsUser === 0);
  return setters && { detail: `${setters.who} must not set runAsUser=0`, path: setters.path };
}

function seccompSet(pod: CheckedPod): Objection | undefined {
  const hasProfile = (security: JsonObject) => has(security, 'seccompProfile');
  return (
    seccomp(pod) ??
    (hasProfile(object(pod.spec, 'securityContext'))
      ? undefined
      : containersThat(
          pod.spec,
          ({ security }) => !hasProfile(security),
          (found) =>
            `pod or ${named(found)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
        ))
  );
}

/**
 * Skips the check for pods that declare Windows as their system, which they can from 1.25 on: Windows does not have
 * these fields.
 */
const unlessOnWindows =
  (check: Check['find']): Check['find'] =>
  (pod, minor) =>
    minor >= 25 && text(object(pod.spec, 'os'), 'name') === 'windows' ? undefined : check(pod, minor);

export const RESTRICTED: readonly Check[] = [
  { reason: 'allowPrivilegeEscalation != false', find: unlessOnWindows(escalation), since: 8 },
  { reason: 'unrestricted capabilities', find: unlessOnWindows(capabilities), since: 22 },
  { reason: 'procMount', find: procMount, since: 35 },
  { reason: 'restricted volume types', find: volumes },
  { reason: 'runAsNonRoot != true', find: nonRoot, until: 35 },
  { reason: 'runAsNonRoot != true', find: unlessInUserNamespace(nonRoot), since: 35 },
  { reason: 'runAsUser=0', find: rootUser, since: 23, until: 35 },
  { reason: 'runAsUser=0', find: unlessInUserNamespace(rootUser), since: 35 },
  { reason: 'seccompProfile', find: unlessOnWindows(seccompSet), since: 19 },
];
