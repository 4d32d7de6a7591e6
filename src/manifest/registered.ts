/** The kinds of Kubernetes' own API groups. Another kind in these groups must be misspelt. */
import { distance as editDistance } from 'fastest-levenshtein';
import { linear } from './linear';

export interface Type {
  readonly apiVersion: string;
  readonly kind: string;
}

const KINDS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    'apps/v1': ['ControllerRevision', 'DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'],
    'v1': [
      'Binding',
      'ComponentStatus',
      'ConfigMap',
      'Endpoints',
      'Event',
      'LimitRange',
      'List',
      'Namespace',
      'Node',
      'PersistentVolume',
      'PersistentVolumeClaim',
      'Pod',
      'PodTemplate',
      'ReplicationController',
      'ResourceQuota',
      'Secret',
      'Service',
      'ServiceAccount',
    ],
    'batch/v1': ['CronJob', 'Job'],
    'autoscaling/v2': ['HorizontalPodAutoscaler'],
    'autoscaling/v1': ['HorizontalPodAutoscaler', 'Scale'],
    'policy/v1': ['Eviction', 'PodDisruptionBudget'],
    'storage.k8s.io/v1': [
      'CSIDriver',
      'CSINode',
      'CSIStorageCapacity',
      'StorageClass',
      'VolumeAttachment',
      'VolumeAttributesClass',
    ],
    'networking.k8s.io/v1': ['Ingress', 'IngressClass', 'IPAddress', 'NetworkPolicy', 'ServiceCIDR'],
    'scheduling.k8s.io/v1': ['PriorityClass'],
    'events.k8s.io/v1': ['Event'],
  }),
);

/** Short names, which kubectl accepts on its command line, but no API server in a manifest. */
const SHORT_NAMES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cm: 'ConfigMap',
    hpa: 'HorizontalPodAutoscaler',
    netpol: 'NetworkPolicy',
    pdb: 'PodDisruptionBudget',
    pvc: 'PersistentVolumeClaim',
    sc: 'StorageClass',
    sts: 'StatefulSet',
    svc: 'Service',
  }),
);

const TYPES: readonly Type[] = [...KINDS].flatMap(([apiVersion, kinds]) => kinds.map((kind) => ({ apiVersion, kind })));

/** As `kubectl api-resources` would name them: `policy/v1/PodDisruptionBudget`. */
export const SERVED: readonly string[] = TYPES.map(({ apiVersion, kind }) => `${apiVersion}/${kind}`);

/** Removed versions, whose kinds are not listed here. */
const FORMER = [
  'extensions/v1beta1',
  'apps/v1beta1',
  'apps/v1beta2',
  'batch/v1beta1',
  'batch/v2alpha1',
  'policy/v1beta1',
  'autoscaling/v2beta1',
  'autoscaling/v2beta2',
];

/** Stable versions of groups that only Kubernetes' own projects may use (KEP 2337). */
const RESERVED = /^(?:[^/]*\.)?(?:k8s|kubernetes)\.io\/(?:.*\/)?v\d+$/;

/** Groups of resource definitions have a dot; k8s.io is kept for Kubernetes' own projects (KEP 2337). */
const OWN = /^(?:[^/.]*\/)?[^/]*$|^[^/]*\.k8s\.io\//;

/** Whether Kubernetes itself has the type. Knative has a Service too, and Longhorn a Node. */
export const isOwn = ({ apiVersion }: Type): boolean => OWN.test(apiVersion);

export const isKind = (type: Type, kind: string): boolean => type.kind === kind && isOwn(type);

/** The kinds of Flux and Argo CD that apply others. With a misspelt one, all of those would look removed. */
const DECLARING_KINDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['argoproj.io', ['ApplicationSet', 'Application']],
  ['helm.toolkit.fluxcd.io', ['HelmRelease']],
  ['kustomize.toolkit.fluxcd.io', ['Kustomization']],
]);

/** A mistake in an apiVersion or kind. */
export interface Mistake {
  /** The type that was probably meant. */
  readonly meant?: Type;
  /** All kinds of the version, if none of them is similar. */
  readonly known?: readonly string[];
}

/**
 * The mistake in a type that no API server has. A resource definition needs a group with a dot
 * (apiextensions-apiserver, validation.go:validateCustomResourceDefinitionSpec), so groups without one are Kubernetes'
 * own. Files of other programs have an apiVersion and a kind too, such as kubeconfig: a type in an unknown group that
 * resembles no type of Kubernetes is not a mistake.
 */
export function mistakeIn({ apiVersion, kind }: Type): Mistake | undefined {
  const declaring = DECLARING_KINDS.get(apiGroup({ apiVersion }));
  if (declaring !== undefined && !declaring.includes(kind.replace(/List$/, ''))) {
    const similar = declaring.find((name) => editDistance(kind.slice(0, 40).toLowerCase(), name.toLowerCase()) <= 2);
    if (similar !== undefined) return { meant: { apiVersion, kind: similar } };
  }
  const known = KINDS.get(apiVersion);
  if (known?.includes(kind.replace(/List$/, ''))) return undefined;
  const exact = TYPES.find((type) => type.kind === kind);
  if (exact !== undefined && FORMER.includes(apiVersion)) return undefined;
  const hasDot = linear(/^[^/]*\..*\//).test(apiVersion);
  if (hasDot && known === undefined) return exact && RESERVED.test(apiVersion) ? { meant: exact } : undefined;
  const meant = exact ?? nearestType(apiVersion, kind);
  if (meant !== undefined) return { meant };
  return known === undefined || hasDot || apiVersion === 'v1' ? undefined : { known };
}

/**
 * At most one letter in five may be wrong, so that Role does not match Node. Of equally similar types, the type of the
 * same version wins.
 */
function nearestType(apiVersion: string, kind: string): Type | undefined {
  // Input methods for Chinese and Japanese write wide letters, which look nearly the same.
  const word = kind.normalize('NFKC').toLowerCase();
  const short = SHORT_NAMES.get(word);
  if (short !== undefined) return TYPES.find((type) => type.kind === short);
  const most = Math.max(1, Math.floor(word.length / 5)) + 1;
  let nearest: { readonly type?: Type; readonly distance: number } = { distance: most };
  // Comparing takes long for long words, so kinds that are much longer or shorter are skipped.
  for (const type of TYPES.filter((candidate) => Math.abs(candidate.kind.length - word.length) < most)) {
    const distance = editDistance(word, type.kind.toLowerCase()) + (type.apiVersion === apiVersion ? 0 : 0.5);
    if (distance < nearest.distance) nearest = { type, distance };
  }
  return nearest.type;
}

/** Empty for the core group. */
export const apiGroup = ({ apiVersion = '' }: { readonly apiVersion?: string }): string =>
  apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
