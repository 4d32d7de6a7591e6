/** Parts of an `AsWorkload` that do not depend on the engine. */
import { userOf } from './same-server';
import type { JsonObject } from '../../../manifest/objects';
import { list, object, same, text } from '../../../manifest/values';
import { POD, type SecretKey, type ChartWorkload } from '../../release/chart-workload';
import { bitnamiName } from '../../release/labels';
import { OWNER_IS_GONE, withoutOwner } from '../../release/owner';
import { without } from '../../release/plain';
import { isOfOldPod } from '../../translate/notes';
import { withOwnAntiAffinity } from '../../translate/properties';
import { CannotAdopt } from '../adopter';

export const fromSecret = (name: string, { secret, key }: SecretKey): JsonObject => ({
  name,
  valueFrom: { secretKeyRef: { name: secret, key } },
});

/** Variables that the charts set for the scripts of all images. */
const OF_ALL_CHARTS = /BITNAMI_DEBUG|OPENSSL_FIPS|ALLOW_EMPTY_PASSWORD|MY_POD_\w+/;

/** Whether a variable is one that the user added, such as TZ. @param own the variables of the image */
export const isKeptVariable = (variable: JsonObject, own: RegExp): boolean =>
  !new RegExp(`^(?:${own.source}|${OF_ALL_CHARTS.source})$`).test(text(variable, 'name'));

/** The official images would start as root. */
export function sameUser(server: ChartWorkload): JsonObject {
  const { user, group } = userOf(server);
  return { ...object(server.container, 'securityContext'), runAsUser: user, runAsGroup: group };
}

/** With OnDelete or a partition, old pods would stay. */
export const isReplacedWhileRunning = ({ set, spec }: ChartWorkload): boolean =>
  set.kind === 'StatefulSet' && spec.updateStrategy === undefined;

/** Otherwise a probe must not wait for the other servers: after a stop of all, they would never be created. */
export const startsTogether = ({ spec }: ChartWorkload): boolean => spec.podManagementPolicy === 'Parallel';

/** The obstacle for servers that may wait for each other after a stop of all. */
export const strategyObstacle = (server: ChartWorkload): string | undefined =>
  server.replicas > 1 && !isReplacedWhileRunning(server)
    ? 'its update strategy is not a plain RollingUpdate'
    : undefined;

interface Changes {
  readonly initContainers: JsonObject[];
  readonly containers: JsonObject[];
  /** More volumes. All that no container mounts are left out, old or new. */
  readonly volumes: readonly JsonObject[];
}

/** The set with other containers. Marks the fields of the server that every engine replaces. */
export function withPod(server: ChartWorkload, { initContainers, containers, volumes }: Changes): JsonObject {
  const { set, spec, pod, account } = server;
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
  server.variables(OF_ALL_CHARTS, 'replaced', 'only the scripts of the image read it');
  server.mark(
    ['envFrom'],
    'open',
    "the container keeps it, but the new server does not read the variables of Bitnami's image",
  );
  for (const field of ['initContainers', 'containers']) {
    list(pod, field).forEach((container, index) => {
      if (!all.includes(container) || bitnamiName(container) === undefined) return;
      account.mark(set, [...POD, field, index, 'image'], 'open', 'it is still an image of Bitnami. Write another one');
    });
  }
  const mounted = new Set(all.flatMap((each) => list(each, 'volumeMounts')).map(({ name }) => name));
  list(pod, 'volumes').forEach(({ name }, index) => {
    if (!mounted.has(name)) account.mark(set, [...POD, 'volumes', index], 'replaced', 'see the mounts of the volume');
  });
  const template = object(spec, 'template');
  const metadata = object(template, 'metadata');
  const [labels, annotations] = ['labels', 'annotations'].map((field) => {
    const [written, selector] = [object(metadata, field), object(object(spec, 'selector'), 'matchLabels')];
    const own = Object.entries(withoutOwner(written)).filter(([key, value]) => !isOfOldPod(key, value));
    const kept = { ...Object.fromEntries(own), ...(field === 'labels' ? selector : {}) };
    for (const key of Object.keys(written).filter((each) => !(each in kept))) {
      account.mark(set, ['spec', 'template', 'metadata', field, key], 'replaced', OWNER_IS_GONE);
    }
    return kept;
  });
  const placed = withOwnAntiAffinity(spec, pod, set.namespace);
  if (!same(placed, pod)) account.mark(set, [...POD, 'affinity'], 'taken');
  const used = [...list(pod, 'volumes'), ...volumes].filter(({ name }) => mounted.has(name));
  const changed = { ...placed, initContainers, containers, volumes: used };
  return withoutEmpty({
    ...set.raw,
    kind: 'StatefulSet',
    spec: { ...specOfSet(server), template: { metadata: { ...metadata, labels, annotations }, spec: changed } },
  });
}

/** Kubernetes leaves `$(NAME)` as it is if the variable is gone. In a path, the server would begin an empty folder. */
function requireReferences(server: ChartWorkload, written: JsonObject): void {
  const namesIn = (container: JsonObject): string[] => list(container, 'env').map((each) => text(each, 'name'));
  const values = JSON.stringify([written.env, written.args]);
  const lost = namesIn(server.container).find(
    (name) => !namesIn(written).includes(name) && values.includes(`$(${name})`),
  );
  if (lost === undefined) return;
  throw new CannotAdopt(
    `a setting of ${server.name} refers to $(${lost}), which the new servers lack. ` +
      'Write it without that variable first',
  );
}

/** A Deployment with one server becomes a set that mounts the same claim. */
function specOfSet({ set, spec, account, name, replicas }: ChartWorkload): JsonObject {
  if (set.kind === 'StatefulSet') return spec;
  if (replicas !== 1) {
    throw new CannotAdopt(
      `Deployment ${name} has ${replicas} replicas, and its claim is for one server. ` + 'Scale it to 1 first',
    );
  }
  const own = ['strategy', 'progressDeadlineSeconds'];
  for (const path of [['kind'], ...own.map((field) => ['spec', field])]) {
    account.mark(set, path, 'replaced', 'a StatefulSet never runs two servers on one claim');
  }
  return without(spec, own);
}

/** Leaves out undefined fields, empty lists and empty annotations, as the objects of the input do. */
const withoutEmpty = (raw: JsonObject): JsonObject =>
  JSON.parse(
    JSON.stringify(raw, (key, value) =>
      (Array.isArray(value) && value.length === 0) || (key === 'annotations' && Object.keys(value ?? {}).length === 0)
        ? undefined
        : value,
    ),
  );
