/** Sets the variables from which drivers read the CA of the servers. Each names one file, for all databases of a container. */
import { ApiObject } from 'cdk8s';
import { Servers } from '../model/servers';
import { curlContainer } from '../pods/supporting-pod';
import { AppIndex } from '../render/app-index';
import { Container, Pod, replaceByName } from '../render/workloads';
import { script } from '../scripts/script';
import { warn } from '../validation/refuse';

/** The name of the init container that joins the CAs of several databases, and of its volume. */
export const CA_BUNDLE = 'database-ca-bundle';
const BUNDLE_MOUNT = { name: CA_BUNDLE, mountPath: `/etc/${CA_BUNDLE}` };
const BUNDLE_FILE = `${BUNDLE_MOUNT.mountPath}/ca.crt`;

/** The volume with the file `ca.crt` of one database. */
export interface AuthorityMount {
  readonly name: string;
  readonly mountPath: string;
}

/** The CAs that `trust` has given to each rendered container, by their variable. */
const TRUSTED = new WeakMap<Container, Map<string, AuthorityMount[]>>();

export const isTrusted = (container: Container, variable: string): boolean =>
  TRUSTED.get(container)?.has(variable) ?? false;

/** Whether the program has set the variable, directly or from a ConfigMap or Secret of the same chart. */
export function hasOwn({ chart }: ApiObject, container: Container, variable: string): boolean {
  const { env = [], envFrom = [] } = container;
  const isIn = ({ configMapRef, secretRef, prefix = '' }: (typeof envFrom)[number]): boolean =>
    AppIndex.of(chart)
      .objectsNamed((configMapRef ?? secretRef)?.name ?? '')
      .filter(({ kind, node }) => kind === (configMapRef ? 'ConfigMap' : 'Secret') && node.scopes.includes(chart))
      .map((source) => source.toJson())
      .some(({ data, stringData }) => Object.keys({ ...data, ...stringData }).some((key) => prefix + key === variable));
  return !isTrusted(container, variable) && (env.some(({ name }) => name === variable) || envFrom.some(isIn));
}

export function warnOfOwn({ workload }: Servers, object: ApiObject, container: Container, variable: string): void {
  warn(
    object,
    `the container '${container.name}' has its own ${variable}`,
    `its driver reads only that file, and refuses ${workload.name} unless its CA is in it`,
    'Add the CA to that file, or remove the variable',
  );
}

export function trust(servers: Servers, pod: Pod, container: Container, name: string, mount: AuthorityMount): void {
  const byVariable = TRUSTED.get(container) ?? new Map<string, AuthorityMount[]>();
  const mounts = replaceByName(byVariable.get(name), mount);
  TRUSTED.set(container, byVariable.set(name, mounts));
  const variable = { name, value: mounts.length === 1 ? `${mount.mountPath}/ca.crt` : BUNDLE_FILE };
  // It keeps its place, because a new order would restart the pods.
  const { env = [] } = container;
  const position = env.findIndex((each) => each.name === name);
  container.env = position < 0 ? [...env, variable] : env.with(position, variable);
  if (mounts.length === 1) return;
  addBundle(servers, pod, mounts);
  container.volumeMounts = replaceByName(container.volumeMounts, { ...BUNDLE_MOUNT, readOnly: true });
}

function addBundle(servers: Servers, { spec }: Pod, mounts: readonly AuthorityMount[]): void {
  let bundler = spec.initContainers?.find(({ name }) => name === CA_BUNDLE);
  if (!bundler) {
    bundler = curlContainer(servers, CA_BUNDLE, script('shared/bundle-authorities.sh', { bundle: BUNDLE_FILE }), {});
    spec.initContainers = [bundler, ...(spec.initContainers ?? [])];
    spec.volumes = replaceByName(spec.volumes, { name: CA_BUNDLE, emptyDir: {} });
  }
  for (const mount of [BUNDLE_MOUNT, ...mounts]) bundler.volumeMounts = replaceByName(bundler.volumeMounts, mount);
}
