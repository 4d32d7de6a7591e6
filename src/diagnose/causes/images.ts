/** Images that cannot be pulled, told apart by the error of the container runtime. */
import {
  containerPatch,
  readOnlyStep,
  manualRemedy,
  NOT_KNOWN,
  templateChange,
  templatePatch,
  thenDelete,
} from './advice';
import type { CauseRule, ExistingPod, Explained, Remedy } from './cause';
import { architectureRemedy, fullDisk } from './node-faults';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { correctedReference, registryOf } from '../../images/reference';
import { withdrawalOf } from '../../images/registries';
import type { PodSpec } from '../../manifest/api/types';
import { podSpec } from '../../manifest/workloads';
import { isApplied } from '../live/objects';
import type { LiveContainer } from '../live/pod';
import { findContainer, liveContainers, nodeNameOf } from '../live/pod';
import { linear } from '../../manifest/linear';

const HUB = 'docker.io';

const REASONS = [
  'ErrImagePull',
  'ImagePullBackOff',
  'InvalidImageName',
  'ErrImageNeverPull',
  'ImageInspectError',
  'RegistryUnavailable',
  'SignatureValidationFailed',
];

/** The part of a cause that depends on the error. Undefined if the cause is gone. */
type Explanation = (context: ExistingPod, container: LiveContainer, error: string) => Explained | undefined;

export const images: CauseRule = (context) => {
  const container = liveContainers(context.pod).find(({ reason }) => REASONS.includes(reason));
  if (container === undefined) return undefined;
  // The event has the error, while the container's state often says only that the kubelet retries.
  const event = context.events.find(
    ({ message }) =>
      ['pull', 'inspect'].some((verb) => message.startsWith(`Failed to ${verb} image "${container.image}`)) ||
      (container.reason === 'ImageInspectError' && message.startsWith('Failed to inspect image')),
  );
  const message = event?.message ?? container.message;
  // Names can contain anything, such as `app:401`.
  const error = `${container.reason} ${container.image === '' ? message : message.replaceAll(container.image, '')}`;
  const explain = EXPLANATIONS.find(([pattern]) => pattern.test(error))?.[1] ?? unknown;
  const explained = explain(context, container, error);
  return (
    explained && {
      id: 'image',
      stage: 'start',
      evidence: [{ object: `Pod ${context.name}`, reason: container.reason, message }],
      persistsIn: (template) => hasImage(template, container),
      ...explained,
    }
  );
};

const hasImage = (template: PodSpec, { name, image }: LiveContainer): boolean =>
  (findContainer(template, name)?.image ?? image) === image;

const whose = ({ image }: LiveContainer): string => `whose image ${image}`.trimEnd();

const otherImage = ({ workload }: ExistingPod, { name }: LiveContainer, image = 'IMAGE'): Remedy =>
  templateChange(workload, {
    words: `${image === 'IMAGE' ? 'an image that exists' : `the image ${image}`}${name === '' ? '' : ` for ${name}`}`,
    command: (target) => ['set', 'image', target, `${name}=${image}`],
    container: name,
  });

const notFound: Explanation = (context, container) => ({
  which: `${whose(container)} is not found`,
  why: 'the registry has no such name or tag',
  remedy: otherImage(context, container),
  prefersUndo: true,
});

/** Registries answer for an image that they have removed as for one that is mistyped, or private. */
const unlessWithdrawn =
  (otherwise: Explanation): Explanation =>
  (context, container, error) => {
    const withdrawal = withdrawalOf(container.image);
    if (withdrawal === undefined) return otherwise(context, container, error);
    return {
      which: `${whose(container)} is not in its registry any more`,
      why: [withdrawal.why, withdrawal.then ?? []].flat().join('; '),
      remedy: otherImage(context, container, withdrawal.instead),
    };
  };

const invalid: Explanation = (context, container) => ({
  which: `${whose(container)} is not a valid name`,
  remedy: otherImage(context, container, correctedReference(container.image)),
  prefersUndo: true,
});

const unknown: Explanation = (context, container) => ({
  which: `${whose(container)} cannot be pulled`,
  ...(context.events.length === 0
    ? {
        why: 'only the events of the pod have the error of the registry',
        look: readOnlyStep(kubectl(context.workload, ['describe', 'pod', context.name])),
      }
    : { why: NOT_KNOWN }),
  prefersUndo: true,
});

/** CRI-O from 1.34 on, and Podman's library before it, do not guess the registry of a name such as `postgres:17`. */
const shortName: Explanation = (context, container) => {
  const { image } = container;
  const full = `${HUB}/${image.includes('/') ? '' : 'library/'}${image}`;
  return {
    which: `${whose(container)} names no registry, and CRI-O on its node does not guess one`,
    why: `if the image is from Docker Hub, its name has to begin with ${HUB}`,
    remedy:
      image === ''
        ? manualRemedy('the name of the image with its registry, such as docker.io')
        : otherImage(context, container, full),
  };
};

const pullSecretsIn = (spec: PodSpec): string[] =>
  (spec.imagePullSecrets ?? []).map((reference) => reference.name ?? '');

/** The kubelet reads pull secrets at each try, but only those that the pod names. */
const denied: Explanation = (context, container, error) => {
  const { live, workload, pod, events } = context;
  const named = pullSecretsIn(podSpec(pod));
  if (named.some((name) => isApplied(live, 'Secret', name))) return undefined;
  const warning = events.find(({ reason }) => reason === 'FailedToRetrieveImagePullSecret');
  const absent = /secrets \(([^,)]+)/.exec(warning?.message ?? '')?.[1];
  const known = {
    which: `${whose(container)} the registry refuses without valid credentials`,
    persistsIn: (template: PodSpec) =>
      hasImage(template, container) && pullSecretsIn(template).every((name) => named.includes(name)),
  };
  if (absent !== undefined) {
    const remedy: Remedy = { steps: [pullSecret(context, container, absent)], changes: 'cause' };
    return { ...known, why: `its pull secret ${absent} does not exist`, remedy };
  }
  if (named.length > 0) {
    return {
      ...known,
      remedy: manualRemedy(`valid credentials for this image in the pull secret ${named.join(', ')}`),
    };
  }
  // Docker Hub gives the same answer for a repository that does not exist.
  const mayBeMistyped = /repository does not exist/.test(error);
  const secret = `${workload.name}-pull`;
  const change = templateChange(workload, {
    words: 'a pull secret for the registry in imagePullSecrets',
    command: templatePatch({ imagePullSecrets: [{ name: secret }] }),
  });
  const isTyped = change.steps[0].commands !== undefined;
  const first = mayBeMistyped ? { first: `make sure that ${container.image} is spelled correctly` } : {};
  return {
    ...known,
    why: `${mayBeMistyped ? 'the repository does not exist, or it is private and ' : ''}the pod has no pull secret`,
    remedy: isTyped
      ? { ...change, steps: [{ ...first, ...pullSecret(context, container, secret) }, ...change.steps] }
      : change,
    ...(mayBeMistyped && { prefersUndo: true }),
  };
};

function pullSecret({ workload }: ExistingPod, { image }: LiveContainer, name: string): Step {
  const server = `--docker-server=${registryOf(image) === HUB ? 'https://index.docker.io/v1/' : registryOf(image)}`;
  const account = ['--docker-username=USER', '--docker-password=PASSWORD'];
  return {
    commands: [kubectl(workload, ['create', 'secret', 'docker-registry', name, server, ...account])],
    cost: 'restarts nothing',
  };
}

const limited: Explanation = (context, container) => ({
  which: `${whose(container)} is held back by the rate limit of its registry (429)`,
  why: 'the image is not wrong, and the kubelet retries every five minutes',
  remedy: manualRemedy(
    `wait until the limit ends; or use a pull secret or a mirror of the registry${thenDelete(context)}`,
  ),
  persistsIn: (template) => hasImage(template, container) && pullSecretsIn(template).length === 0,
});

const never: Explanation = (context, container) => {
  const { name, image } = container;
  const node = nodeNameOf(context.pod) || 'its node';
  const isLocal = registryOf(image) === HUB || registryOf(image).startsWith('localhost');
  return {
    which: `${whose(container)} is not on ${node}, and imagePullPolicy is Never`,
    remedy: isLocal
      ? manualRemedy(
          `load the image into ${node}, as kind load docker-image and minikube image load do; the pod then starts`,
        )
      : templateChange(context.workload, {
          words: 'imagePullPolicy: IfNotPresent',
          command: containerPatch(context, container, { imagePullPolicy: 'IfNotPresent' }),
          cost: 'lets nodes pull the image',
          container: name,
        }),
    persistsIn: (template) =>
      hasImage(template, container) && findContainer(template, name)?.imagePullPolicy === 'Never',
  };
};

const otherPlatform: Explanation = (context, container) => ({
  which: `${whose(container)} is not built for the architecture of its node`,
  ...architectureRemedy(context, container),
});

const unreachable: Explanation = ({ pod }, container) => ({
  which: `${whose(container)} cannot be pulled: the node does not reach or trust the registry`,
  remedy: manualRemedy(
    `a way from ${nodeNameOf(pod) || 'the node'} to ${registryOf(container.image)} ` +
      '(its name, DNS, proxy, certificate); the kubelet retries by itself',
  ),
});

/** The first match wins: a message can have several codes, such as `NotFound` for another platform. */
const EXPLANATIONS: readonly (readonly [error: RegExp, explanation: Explanation])[] = [
  [/ErrImageNeverPull/, never],
  [linear(/short name mode is enforcing|short-name .{0,300}did not resolve|short-name resolution enforced/), shortName],
  [/InvalidImageName/, invalid],
  [/no space left on device/, (context) => ({ ...fullDisk(context), persistsIn: undefined })],
  [/no match for platform|no matching manifest for|no image found in (?:image index|manifest list)/, otherPlatform],
  [/\b429\b|toomanyrequests|too many requests|rate limit|pull QPS exceeded/i, limited],
  [
    /\b40[13]\b|unauthorized|denied|authentication required|no basic auth|authorization failed|forbidden/i,
    unlessWithdrawn(denied),
  ],
  [/not ?found|manifest unknown|name unknown|\b404\b/i, unlessWithdrawn(notFound)],
  [
    /no such host|timeout|connection re|x509|tls:|unreachable|deadline exceeded|HTTP response to HTTPS|\b50\d /,
    unreachable,
  ],
];
