/**
 * What a kubelet would report of a pod. Nothing runs: Secrets, limits, probes and the securityContext are read from the
 * pod, and its annotations say how its program behaves.
 */
import { quantityOf } from '../../src/manifest/quantity';

/** The annotation `bench/program`, as JSON. */
export interface Program {
  /** The rest holds for the pods with these ordinals only. */
  readonly only?: readonly number[];
  /** It is killed below this memory limit. */
  readonly memory?: string;
  /** It listens here. @default 5432 */
  readonly port?: number;
  readonly startSeconds?: number;
  /** It crashes, is not ready, or stays in its init container while there is no ConfigMap `remedy`. */
  readonly without?: 'crashes' | 'is not ready' | 'waits';
  /** It is not ready until the pod has the annotation `unsealed`. */
  readonly isSealed?: true;
  readonly needsGroup?: true;
  readonly architecture?: string;
  /** It does not stop while there is no ConfigMap `remedy`. */
  readonly hangs?: true;
  readonly hasManyFiles?: true;
  /** It does not listen until that pod exists. */
  readonly listensWith?: string;
  /** It is not ready until that pod has the same template. */
  readonly isReadyWith?: string;
}

export type Event = readonly [type: 'Normal' | 'Warning', reason: string, message: string];

export interface Condition {
  /** `created`: no container has started. */
  readonly stage: 'created' | 'init' | 'running' | 'ready';
  readonly waiting?: { readonly reason: string; readonly message?: string };
  readonly crash?: { readonly exitCode: number; readonly reason: string; readonly message?: string };
  readonly events?: readonly Event[];
}

export interface Surroundings {
  readonly node: any;
  /** An object of the pod's namespace. */
  readonly find: (kind: string, name: string) => any;
  readonly isAttached: boolean;
  /** The image that has written to the pod's volume before. */
  readonly writer?: string;
}

export function programOf({ metadata: { name, annotations } }: any): Program {
  const program: Program = JSON.parse(annotations?.['bench/program'] ?? '{}');
  return (program.only?.some((ordinal) => name.endsWith(`-${ordinal}`)) ?? true) ? program : {};
}

export const conditionOf = (pod: any, around: Surroundings): Condition =>
  preparing(pod, around) ??
  pulling(pod, around) ??
  creating(pod, around) ??
  crashing(pod, around) ??
  serving(pod, around);

/** Whatever the pod refers to is there, and its program works: only its image can be missing. */
export const soundCondition = (pod: any, around: Surroundings): Condition =>
  (pod.spec.containers[0].image.endsWith(':missing') ? pulling(pod, around) : undefined) ?? { stage: 'ready' };

const warning = (reason: string, message: string): Event => ['Warning', reason, message];
const creatingWith = (...events: Event[]): Condition => ({
  stage: 'created',
  waiting: { reason: 'ContainerCreating' },
  events,
});
const failedWith = (reason: string, message: string): Condition => ({
  stage: 'created',
  waiting: { reason, message },
  events: [warning('Failed', `Error: ${message}`)],
});

function preparing(pod: any, { node, find, isAttached }: Surroundings): Condition | undefined {
  for (const { name, secret, configMap } of pod.spec.volumes ?? []) {
    const [kind, wanted] = secret ? ['Secret', secret.secretName] : ['ConfigMap', configMap?.name];
    if (wanted !== undefined && !find(kind, wanted)) {
      return creatingWith(
        warning(
          'FailedMount',
          `MountVolume.SetUp failed for volume "${name}" : ${kind.toLowerCase()} "${wanted}" not found`,
        ),
      );
    }
  }
  if (!isAttached) return creatingWith();
  if (programOf(pod).hasManyFiles && !find('ConfigMap', 'remedy')) {
    return creatingWith(
      warning(
        'VolumePermissionChangeInProgress',
        'Setting volume ownership for data is taking longer than expected, consider using OnRootMismatch',
      ),
    );
  }
  const error =
    'failed to setup network for sandbox "4f1c": plugin type="bridge" failed (add): failed to allocate for range 0: no IP addresses available in range set';
  return node.metadata.annotations['bench/fault'] === 'addresses'
    ? creatingWith(
        warning('FailedCreatePodSandBox', `Failed to create pod sandbox: rpc error: code = Unknown desc = ${error}`),
      )
    : undefined;
}

/** The tag of an image says what its registry answers. */
function pulling({ spec }: any, { node, find }: Surroundings): Condition | undefined {
  const [{ image, imagePullPolicy }] = spec.containers;
  const secrets: string[] = (spec.imagePullSecrets ?? []).map(({ name }: any) => name);
  const isRemedied = find('ConfigMap', 'remedy') !== undefined;
  if (imagePullPolicy === 'Never' && !isRemedied) {
    const message = `Container image "${image}" is not present with pull policy of Never`;
    return {
      stage: 'created',
      waiting: { reason: 'ErrImageNeverPull', message },
      events: [warning('ErrImageNeverPull', message)],
    };
  }
  // The words of CRI-O 1.34: internal/storage/image.go, CandidatesForPotentiallyShortImageName.
  if (node.metadata.annotations?.['bench/fault'] === 'short names' && !/^[^/]*\.[^/]*\//.test(image)) {
    const message = `Failed to inspect image "": rpc error: code = Unknown desc = short name mode is enforcing, but image name ${image} returns ambiguous list`;
    return {
      stage: 'created',
      waiting: { reason: 'ImageInspectError', message },
      events: [warning('InspectFailed', message)],
    };
  }
  const error = {
    missing: `${image}: not found`,
    limited: !isRemedied && '429 Too Many Requests - Server message: toomanyrequests',
    private: !secrets.some((name) => find('Secret', name)) && 'failed to authorize: 401 Unauthorized',
  }[image.startsWith('bitnami/') ? 'missing' : (image.split(':')[1] as string)];
  if (!error) return undefined;
  return {
    stage: 'created',
    waiting: { reason: 'ImagePullBackOff', message: `Back-off pulling image "${image}"` },
    events: [
      ...secrets.map((name) =>
        warning(
          'FailedToRetrieveImagePullSecret',
          `Unable to retrieve some image pull secrets (${name}); attempting to pull the image may not succeed.`,
        ),
      ),
      warning('Failed', `Failed to pull image "${image}": failed to resolve reference "${image}": ${error}`),
    ],
  };
}

function creating(pod: any, { node, find }: Surroundings): Condition | undefined {
  const [container] = pod.spec.containers;
  if (pod.spec.initContainers && programOf(pod).without === 'waits' && !find('ConfigMap', 'remedy'))
    return { stage: 'init' };
  for (const { name, key } of (container.env ?? []).flatMap(({ valueFrom }: any) => valueFrom?.secretKeyRef ?? [])) {
    const secret = find('Secret', name);
    if (secret?.data?.[key] === undefined) {
      return failedWith(
        'CreateContainerConfigError',
        secret ? `couldn't find key ${key} in Secret ${pod.metadata.namespace}/${name}` : `secret "${name}" not found`,
      );
    }
  }
  const { runAsNonRoot, runAsUser } = { ...pod.spec.securityContext, ...container.securityContext } as any;
  if (runAsNonRoot && !runAsUser)
    return failedWith('CreateContainerConfigError', 'container has runAsNonRoot and image will run as root');
  return node.metadata.annotations['bench/fault'] === 'disk'
    ? failedWith(
        'CreateContainerError',
        'failed to create containerd container: mkdir /var/lib/containerd/tmp: no space left on device',
      )
    : undefined;
}

const portOf = (probe: any): number => (probe.httpGet ?? probe.tcpSocket).port;
const refused = (kind: string, probe: any): Event =>
  warning('Unhealthy', `${kind} probe failed: dial tcp 10.244.0.9:${portOf(probe)}: connect: connection refused`);

function crashing(pod: any, { node, find, writer }: Surroundings): Condition | undefined {
  const { memory, port = 5432, startSeconds = 0, without, needsGroup, architecture, listensWith } = programOf(pod);
  const [{ name, image, resources, livenessProbe, startupProbe }] = pod.spec.containers;
  const crash = (exitCode: number, reason = 'Error', message?: string, ...events: Event[]): Condition => ({
    stage: 'running',
    waiting: { reason: 'CrashLoopBackOff', message: `back-off 5m0s restarting failed container=${name}` },
    crash: { exitCode, reason, message },
    events: [
      ...events,
      warning(
        'BackOff',
        `Back-off restarting failed container ${name} in pod ${pod.metadata.name}_${pod.metadata.namespace}(${pod.metadata.uid})`,
      ),
    ],
  });
  if (architecture !== undefined && architecture !== node.metadata.labels['kubernetes.io/arch']) return crash(255);
  if (image.endsWith(':crash') || (without === 'crashes' && !find('ConfigMap', 'remedy'))) return crash(1);
  if (image.startsWith('postgres:') && writer !== undefined && writer !== image) return crash(1);
  if (needsGroup && pod.spec.securityContext?.fsGroup === undefined)
    return crash(1, 'Error', 'mkdir: cannot create directory: Permission denied');
  if (memory !== undefined && quantityOf(resources.limits?.memory ?? memory).nanos < quantityOf(memory).nanos)
    return crash(137, 'OOMKilled');
  const [kind, probe] = startupProbe ? ['Startup', startupProbe] : ['Liveness', livenessProbe];
  const isAlone = listensWith !== undefined && !find('Pod', listensWith);
  if (
    probe === undefined ||
    (!isAlone && portOf(probe) === port && probe.periodSeconds * probe.failureThreshold > startSeconds)
  )
    return undefined;
  return crash(137, 'Error', undefined, refused(kind, probe), [
    'Normal',
    'Killing',
    `Container ${name} failed ${kind.toLowerCase()} probe, will be restarted`,
  ]);
}

function serving(pod: any, { find }: Surroundings): Condition {
  const { port = 5432, without, isSealed, isReadyWith } = programOf(pod);
  const revisionOf = (each: any): string => each?.metadata.labels['controller-revision-hash'];
  const lacksPeer = isReadyWith !== undefined && revisionOf(find('Pod', isReadyWith)) !== revisionOf(pod);
  const [{ readinessProbe }] = pod.spec.containers;
  if (readinessProbe && portOf(readinessProbe) !== port)
    return { stage: 'running', events: [refused('Readiness', readinessProbe)] };
  const fails =
    lacksPeer ||
    (without === 'is not ready' && !find('ConfigMap', 'remedy')) ||
    (isSealed && !pod.metadata.annotations.unsealed);
  return fails
    ? {
        stage: 'running',
        events: [warning('Unhealthy', 'Readiness probe failed: HTTP probe failed with statuscode: 503')],
      }
    : { stage: 'ready' };
}
