/** Lets one container of a pod use the API server. */
import { ApiObject, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import * as kplus from '../kplus';
import { Metadata } from '../render/plain-object';

export const TOKEN_FOLDER = '/token';

/** A rule of a Role. */
export interface Right {
  /** Default: the core group. */
  readonly apiGroups?: string[];
  readonly resources: string[];
  /** Default: all. */
  readonly resourceNames?: string[];
  readonly verbs: string[];
}

/** The directory in which the clients of Kubernetes look for a token. */
export const DEFAULT_TOKEN_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

/** `automountServiceAccountToken` would give the token to all containers of the pod. */
const tokenSources = (expirationSeconds: number): kplus.k8s.VolumeProjection[] => [
  { serviceAccountToken: { path: 'token', expirationSeconds } },
  { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
  { downwardApi: { items: [{ path: 'namespace', fieldRef: { fieldPath: 'metadata.namespace' } }] } },
];

const renderedVolume = (sources: readonly kplus.k8s.VolumeProjection[]): { name: string; projected: object } => ({
  name: 'token',
  projected: { sources: sources.map(({ downwardApi, ...others }) => ({ ...others, downwardAPI: downwardApi })) },
});

/**
 * For pods that keep running. A token is invalid once its ServiceAccount is deleted, and the kubelet asks for the next
 * one only after 80% of its lifetime (pkg/kubelet/token). Ten minutes are the minimum.
 */
export const SHORT_TOKEN_SOURCES: readonly kplus.k8s.VolumeProjection[] = tokenSources(600);
export const SHORT_TOKEN_VOLUME = renderedVolume(SHORT_TOKEN_SOURCES);

/** For Jobs. Another lifetime would change their names, and so run each migration again. */
export const TOKEN_VOLUME = renderedVolume(tokenSources(3600));

/** For a script that includes kubernetes-api.sh. */
export const TOKEN_MOUNT = { name: TOKEN_VOLUME.name, mountPath: TOKEN_FOLDER, readOnly: true };

/**
 * Creates a ServiceAccount with these rights, and returns the objects that have to exist before its pods.
 *
 * @param rights is called at synthesis
 * @param account the name of the ServiceAccount
 */
export function addRights(
  scope: Construct,
  metadata: Metadata,
  rights: () => readonly Right[],
  account: string = metadata.name,
): ApiObject[] {
  const serviceAccount = new ApiObject(scope, 'ServiceAccount', {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { ...metadata, name: account },
  });
  return [serviceAccount, ...addRole(scope, metadata, { name: account }, rights)];
}

interface Subject {
  readonly name: string;
  /** Default: the namespace of the Role. */
  readonly namespace?: string;
}

/**
 * Gives a ServiceAccount of another namespace these rights, and returns the Role and its binding.
 *
 * @param rights is called at synthesis
 */
export function bindRights(
  scope: Construct,
  metadata: Metadata,
  subject: Subject,
  rights: () => readonly Right[],
): ApiObject[] {
  const own = new Construct(scope, `Rights-${metadata.namespace}-${metadata.name}`);
  return addRole(own, metadata, subject, rights);
}

/** Gives an existing ServiceAccount these rights, and returns the Role and its binding. */
export function addRole(
  scope: Construct,
  metadata: Metadata,
  subject: Subject,
  rights: () => readonly Right[],
): ApiObject[] {
  const apiGroup = 'rbac.authorization.k8s.io';
  const add = (kind: string, fields: object): ApiObject =>
    new ApiObject(scope, kind, { apiVersion: `${apiGroup}/v1`, kind, metadata, ...fields });
  const rules = Lazy.any({ produce: () => rights().map((right) => ({ apiGroups: [''], ...right })) });
  return [
    add('Role', { rules }),
    add('RoleBinding', {
      roleRef: { apiGroup, kind: 'Role', name: metadata.name },
      subjects: [{ kind: 'ServiceAccount', ...subject }],
    }),
  ];
}
