/** Parts of an `AsWorkload` that do not depend on the engine. */
import { userOf } from './same-server';
import type { Container, EnvVar, SecurityContext, StringMap, Volume } from '../../../manifest/api/types';
import { same } from '../../../manifest/compare';
import type { JsonObject } from '../../../manifest/json';
import { metadataOf } from '../../../manifest/metadata';
import { POD, type SecretKey, ChartWorkload } from '../../release/chart-workload';
import { CONTAINER_LISTS } from '../../release/fields';
import { bitnamiName } from '../../release/labels';
import { OWNER_IS_GONE, withoutOwner } from '../../release/owner';
import { without } from '../../release/plain';
import { isOfOldPod } from '../../translate/notes';
import { withOwnAntiAffinity } from '../../translate/properties';
import { CannotAdopt } from '../adopter';
import { anyOf, wholly } from '../../../base/patterns';

export const fromSecret = (name: string, { secret, key }: SecretKey): EnvVar => ({
  name,
  valueFrom: { secretKeyRef: { name: secret, key } },
});

/** Variables that the charts set for the scripts of all images. */
const CHART_VARIABLES = /BITNAMI_DEBUG|OPENSSL_FIPS|ALLOW_EMPTY_PASSWORD|MY_POD_\w+/;

/** Whether a variable is one that the user added, such as TZ. @param own the variables of the image */
export const isKeptVariable = (variable: EnvVar, own: RegExp): boolean =>
  !wholly(anyOf(own, CHART_VARIABLES)).test(variable.name);

/** The official images would start as root. */
export function sameUser(server: ChartWorkload): SecurityContext {
  const { user, group } = userOf(server);
  return { ...server.container.securityContext, runAsUser: user, runAsGroup: group };
}

/** With OnDelete or a partition, old pods would stay. */
export const isReplacedWhileRunning = ({ set, spec }: ChartWorkload): boolean =>
  set.kind === 'StatefulSet' && spec.updateStrategy === undefined;

/** Otherwise a probe must not wait for the other servers: after a stop of all, they would never be created. */
export const startsTogether = ({ spec }: ChartWorkload): boolean => spec.podManagementPolicy === 'Parallel';

/** The obstacle for servers that may wait for each other after a stop of all. */
export const strategyObstacle = (server: ChartWorkload): string | undefined => {
  if (server.replicas > 1 && !isReplacedWhileRunning(server)) {
    return 'its update strategy is not a plain RollingUpdate';
  }
  return undefined;
};

interface Changes {
  readonly initContainers: Container[];
  readonly containers: Container[];
  /** More volumes. All that no container mounts are left out, old or new. */
  readonly volumes: readonly Volume[];
}

/** The set with other containers. Marks the fields of the server that every engine replaces. */
export function withPod(server: ChartWorkload, { initContainers, containers, volumes }: Changes): JsonObject {
  const { set, spec, pod, ledger } = server;
  const all = [...initContainers, ...containers];
  requireReferences(
    server,
    containers.find(({ name }) => name === server.containerName)!,
  );
  for (const field of [
    'image',
    'command',
    'args',
    'securityContext',
    'startupProbe',
    'livenessProbe',
    'readinessProbe',
  ]) {
    server.mark([field], 'replaced', 'the official image needs another');
  }
  server.markVariables(CHART_VARIABLES, 'replaced', 'only the scripts of the image read it');
  server.mark(
    ['envFrom'],
    'open',
    "the container keeps it, but the new server does not read the variables of Bitnami's image",
  );
  for (const field of CONTAINER_LISTS) {
    (pod[field] ?? []).forEach((container, index) => {
      if (!all.includes(container) || bitnamiName(container) === undefined) return;
      ledger.mark(set, [...POD, field, index, 'image'], 'open', 'it is still an image of Bitnami. Write another one');
    });
  }
  const mounted = new Set(all.flatMap((container) => container.volumeMounts ?? []).map(({ name }) => name));
  pod.volumes?.forEach(({ name }, index) => {
    if (!mounted.has(name)) ledger.mark(set, [...POD, 'volumes', index], 'replaced', 'see the mounts of the volume');
  });
  const metadata = metadataOf(spec.template);
  const labels = keepPodMetadata(server, 'labels');
  const annotations = keepPodMetadata(server, 'annotations');
  const placed = withOwnAntiAffinity(spec, pod, set.namespace);
  if (!same(placed, pod)) ledger.mark(set, [...POD, 'affinity'], 'taken');
  const used = [...(pod.volumes ?? []), ...volumes].filter(({ name }) => mounted.has(name));
  const changed = { ...placed, initContainers, containers, volumes: used };
  return withoutEmpty({
    ...set.raw,
    kind: 'StatefulSet',
    spec: { ...specOfSet(server), template: { metadata: { ...metadata, labels, annotations }, spec: changed } },
  });
}

/** The labels or annotations of the new pods. Marks those that are left out. The labels of the selector always stay. */
function keepPodMetadata({ set, spec, ledger }: ChartWorkload, field: 'labels' | 'annotations'): StringMap {
  const before = metadataOf(spec.template)[field] ?? {};
  const own = Object.entries(withoutOwner(before)).filter(([key, value]) => !isOfOldPod(key, value));
  const after = Object.fromEntries(own);
  if (field === 'labels') Object.assign(after, spec.selector?.matchLabels);
  for (const key of Object.keys(before)) {
    if (!(key in after)) ledger.mark(set, ['spec', 'template', 'metadata', field, key], 'replaced', OWNER_IS_GONE);
  }
  return after;
}

/** Kubernetes leaves `$(NAME)` as it is if the variable is gone. In a path, the server would begin an empty folder. */
function requireReferences(server: ChartWorkload, newContainer: Container): void {
  const namesIn = (container: Container): string[] => (container.env ?? []).map((variable) => variable.name);
  const values = JSON.stringify([newContainer.env, newContainer.args]);
  const lost = namesIn(server.container).find(
    (name) => !namesIn(newContainer).includes(name) && values.includes(`$(${name})`),
  );
  if (lost === undefined) return;
  throw new CannotAdopt(
    `a setting of ${server.name} refers to $(${lost}), which the new servers lack. ` +
      'Write it without that variable first',
  );
}

/** A Deployment with one server becomes a set that mounts the same claim. */
function specOfSet({ set, spec, ledger, name, replicas }: ChartWorkload): JsonObject {
  if (set.kind === 'StatefulSet') return spec;
  if (replicas !== 1) {
    throw new CannotAdopt(
      `Deployment ${name} has ${replicas} replicas, and its PVC is for one server. ` + 'Scale it to 1 first',
    );
  }
  const own = ['strategy', 'progressDeadlineSeconds'];
  for (const path of [['kind'], ...own.map((field) => ['spec', field])]) {
    ledger.mark(set, path, 'replaced', 'a StatefulSet never runs two servers on one PVC');
  }
  return without(spec, own);
}

/** Leaves out undefined fields, empty lists and empty annotations, as the objects of the input do. */
const withoutEmpty = (raw: JsonObject): JsonObject =>
  JSON.parse(
    JSON.stringify(raw, (key, value) => {
      if (
        (Array.isArray(value) && value.length === 0) ||
        (key === 'annotations' && Object.keys(value ?? {}).length === 0)
      ) {
        return undefined;
      }
      return value;
    }),
  );
