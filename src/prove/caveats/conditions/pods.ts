/** Fields of the pods that need something of the nodes, of admission, or of another controller. */
import { BECOMES_READY, type Condition, DRAIN_ENDS, FITS } from './condition';
import { CORDONED, toleratesNode } from '../../../environment/placement/tolerations';
import type { PodSpec } from '../../../manifest/api/types';
import { ofKind } from '../../../manifest/nearby';
import { allContainers, claimTemplates } from '../../../manifest/workloads';
import { podOf } from '../../rules/pods';

const ofPod = (claims: readonly string[], find: (pod: PodSpec) => string | false | undefined): Condition => ({
  claims,
  find: (subject) => find(podOf(subject)) || undefined,
});

export const readinessGates = ofPod(
  BECOMES_READY,
  ({ readinessGates: [gate] = [] }) => gate && `another controller sets the readiness gate ${gate.conditionType}`,
);

export const finalizers: Condition = {
  claims: BECOMES_READY.filter((claim) => claim !== 'boot/completes'),
  find: ({ manifest }) =>
    manifest.object.spec.template.metadata?.finalizers?.map(
      (name) => `another controller removes the finalizer ${name} from deleted pods`,
    )[0],
};

export const claimOwners: Condition = {
  claims: ['stated/keeps-volumes', 'storage/kept', 'storage/sticky'],
  find: ({ manifest }) =>
    claimTemplates(manifest.raw)
      .flatMap(({ metadata }) => metadata?.ownerReferences ?? [])
      .map(({ kind, name }) => `${kind} ${name} stays, which the ownerReferences of the PVCs name`)[0],
};

export const cordon: Condition = {
  ...ofPod(
    DRAIN_ENDS,
    (pod) =>
      toleratesNode(pod, [CORDONED]) && 'no evicted pod returns to the drained node, whose cordon the pods tolerate',
  ),
  doubtsRun: ({ scenario, waitsForNode }) => scenario === 'drain-each-node' && waitsForNode?.() === true,
};

const priorityClasses = ofKind('scheduling.k8s.io/v1 PriorityClass');

/** plugin/pkg/admission/priority refuses a pod whose value differs from the value of its class. */
const ofPriorityClass = (
  field: 'priority' | 'preemptionPolicy',
  inClass: string,
  usual: number | string,
): Condition => ({
  claims: FITS,
  find(subject, manifests) {
    const { priorityClassName: name, [field]: value } = podOf(subject);
    if (value === undefined) return undefined;
    const given = priorityClasses(manifests).find((each) =>
      name ? each.name === name : each.raw.globalDefault === true,
    );
    if ((given !== undefined || !name) && value === (given?.raw[inClass] ?? usual)) return undefined;
    return `${name ? `PriorityClass ${name}` : 'the default PriorityClass'} has ${field} ${value}; otherwise the API server refuses each pod, so remove ${field}`;
  },
});

export const priority = ofPriorityClass('priority', 'value', 0);
export const preemptionPolicy = ofPriorityClass('preemptionPolicy', 'preemptionPolicy', 'PreemptLowerPriority');

export const overhead = ofPod(
  FITS,
  (pod) =>
    Object.keys(pod.overhead ?? {}).length > 0 &&
    'the pods get a RuntimeClass with this overhead; otherwise the API server refuses each pod',
);

/** The scheduler ignores `os`, and the kubelet refuses a pod for another system. */
export const operatingSystem = ofPod(
  BECOMES_READY,
  ({ os, nodeSelector }) =>
    os !== undefined &&
    os.name !== (nodeSelector?.['kubernetes.io/os'] ?? 'linux') &&
    `the nodes run ${os.name}, as os.name asks`,
);

export const userNamespaces = ofPod(
  BECOMES_READY,
  ({ hostUsers }) => hostUsers === false && 'nodes and volumes support user namespaces (hostUsers: false)',
);

/** pkg/kubelet/sysctl/safe_sysctls.go */
const SAFE_SYSCTL =
  /^(?:kernel.shm_rmid_forced|net.ipv4.(?:ip_local_(?:port_range|reserved_ports)|ip_unprivileged_port_start|ping_group_range|tcp_(?:syncookies|keepalive_\w+|fin_timeout|[rw]mem)))$/;

export const nodeSecurity = ofPod(BECOMES_READY, (pod) => {
  const unsafe = pod.securityContext?.sysctls?.find(({ name }) => !SAFE_SYSCTL.test(name));
  if (unsafe !== undefined) return `the kubelets allow the unsafe sysctl ${unsafe.name}`;
  const [profile] = [pod, ...allContainers(pod)].flatMap(
    ({ securityContext: context }) =>
      context?.seccompProfile?.localhostProfile ?? context?.appArmorProfile?.localhostProfile ?? [],
  );
  return profile && `each node has the localhostProfile ${profile}`;
});

export const localImages = ofPod(
  BECOMES_READY,
  (pod) =>
    allContainers(pod).some(({ imagePullPolicy }) => imagePullPolicy === 'Never') &&
    'each node has the images (imagePullPolicy: Never)',
);

export const stoppedContainers = ofPod(
  BECOMES_READY,
  ({ containers }) =>
    containers.some(({ restartPolicy = 'Always' }) => restartPolicy !== 'Always') &&
    'no container with its own restartPolicy ends',
);

export const ownResolvers = ofPod(
  ['network/peers'],
  ({ dnsPolicy }) => dnsPolicy === 'None' && 'the nameservers of dnsConfig know the names of the cluster',
);

export const hostPaths = ofPod(
  BECOMES_READY,
  ({ volumes = [] }) =>
    volumes.flatMap(({ hostPath }) =>
      hostPath?.type && !hostPath.type.endsWith('OrCreate') ? `each node has the hostPath ${hostPath.path}` : [],
    )[0],
);

export const DISKS = [
  'awsElasticBlockStore',
  'azureDisk',
  'cinder',
  'fc',
  'flocker',
  'gcePersistentDisk',
  'iscsi',
  'photonPersistentDisk',
  'portworxVolume',
  'rbd',
  'scaleIO',
  'storageos',
  'vsphereVolume',
] as const;

export const sharedDisks = ofPod(
  [...FITS, 'storage/single-writer'],
  ({ volumes = [] }) =>
    DISKS.flatMap((disk) =>
      volumes.some((volume) => volume[disk]) ? `each pod can attach the same ${disk} volume` : [],
    )[0],
);

/** For a field of which the model knows nothing. */
export const harmless = (field: keyof PodSpec & string, claims: readonly string[]): Condition =>
  ofPod(claims, (pod) => pod[field] !== undefined && `${field} does not prevent it, which is not modelled`);
