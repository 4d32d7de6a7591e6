import { POD, found, maxReplicas, podOf } from './pods';
import type { StaticRule } from './rule';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { findHostnameAsPodName } from '../../subject/names/hostname';

const id = 'identity/stable';

/**
 * The controller derives a pod's name, hostname and labels from set and ordinal each time
 * (stateful_set_utils.go:initIdentity, updateIdentity), so only a manifest can break them. network/governing-service
 * checks whether the name resolves, rollout/admitted whether the API server accepts it.
 */
export const stable: StaticRule = {
  id,
  title: 'a recreated pod has the same name, hostname and labels',
  check: (subject, manifests) =>
    [
      selectsByIdentity(subject),
      sharedHostname(subject),
      longHostname(subject, maxReplicas(subject, manifests)),
      hostnameAsPodName(subject, manifests),
      nodeHostname(subject),
    ].flatMap((finding) => finding ?? []),
};

/** Labels that the controller sets on each pod, whatever the template has. */
export const CONTROLLER_LABELS = [
  'statefulset.kubernetes.io/pod-name',
  'apps.kubernetes.io/pod-index',
  'controller-revision-hash',
];

function selectsByIdentity(subject: Subject): Diagnostic | undefined {
  const { matchLabels = {}, matchExpressions = [] } = subject.manifest.object.spec.selector;
  const selected = [
    ...Object.keys(matchLabels),
    ...matchExpressions.filter(({ operator }) => operator !== 'Exists').map(({ key }) => key),
  ];
  const label = CONTROLLER_LABELS.find((each) => selected.includes(each));
  if (label === undefined) return undefined;
  return found(id, subject, ['spec', 'selector'], {
    severity: 'error',
    message:
      `the selector of StatefulSet ${subject.name} asks for the label ${label},` +
      ' which the controller gives each pod a value of its own',
    // controller_ref_manager.go:ClaimObject releases owned pods that the selector does not match.
    reason:
      'the controller lets go of the pods that it does not select, and cannot make them again,' +
      ' because their names are taken',
    advice: 'select by a label that all pods of the template have',
  });
}

/** kubelet_pods.go:GeneratePodHostNameAndDomain; up to 1.34 the API server drops the field. */
function sharedHostname(subject: Subject): Diagnostic | undefined {
  const name = podOf(subject).hostnameOverride;
  if (name === undefined) return undefined;
  return found(id, subject, [...POD, 'hostnameOverride'], {
    severity: 'error',
    message: `all pods of StatefulSet ${subject.name} have the hostname ${String(name)}, from hostnameOverride`,
    reason: 'a member that asks for its hostname takes itself for every other',
    advice: 'leave hostnameOverride out: the hostname is then the name of the pod',
  });
}

/** The kernel's limit (kubelet, util/util_linux.go:GetNodenameForKernel). */
const LONGEST_HOSTNAME = 64;

function longHostname(subject: Subject, replicas: number): Diagnostic | undefined {
  const { serviceName = '' } = subject.manifest.object.spec;
  if (podOf(subject).setHostnameAsFQDN !== true || serviceName === '' || replicas === 0) return undefined;
  const name = `${subject.name}-${subject.start + replicas - 1}.${serviceName}.${subject.namespace}.svc.cluster.local`;
  if (name.length <= LONGEST_HOSTNAME) return undefined;
  return found(id, subject, [...POD, 'setHostnameAsFQDN'], {
    severity: 'error',
    message:
      `the full name of a pod of StatefulSet ${subject.name} has ${name.length} characters,` +
      ` too many for a hostname: ${name}`,
    reason:
      `setHostnameAsFQDN makes it the hostname, which has at most ${LONGEST_HOSTNAME} characters,` +
      ' so the pod stays in ContainerCreating',
    advice: 'leave setHostnameAsFQDN out, or shorten the name of the StatefulSet, Service or namespace',
  });
}

function hostnameAsPodName(subject: Subject, manifests: Manifests): Diagnostic | undefined {
  if (podOf(subject).hostNetwork !== true) return undefined;
  const script = findHostnameAsPodName({ set: subject.manifest, manifests });
  if (script === undefined) return undefined;
  return {
    rule: id,
    severity: 'warning',
    message:
      `a script of StatefulSet ${subject.name} takes the hostname for the name of its pod,` +
      ' but with hostNetwork it is the name of the node',
    reason: 'the member gets a wrong ordinal or address, and another one on each node',
    advice: 'read $POD_NAME instead, with env: [{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]',
    where: script.where(),
  };
}

/** kuberuntime_sandbox.go:generatePodSandboxConfig gives such a pod no hostname. */
function nodeHostname(subject: Subject): Diagnostic | undefined {
  if (podOf(subject).hostNetwork !== true) return undefined;
  return found(id, subject, [...POD, 'hostNetwork'], {
    severity: 'limit',
    message: `the hostname in the pods of StatefulSet ${subject.name} is the name of the node, because of hostNetwork`,
    reason: 'a pod that comes back on another node has another hostname and another address',
    advice: 'let the member take its name from metadata.name through the downward API, not from its hostname',
  });
}
