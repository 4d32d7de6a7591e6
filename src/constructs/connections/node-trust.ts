/** Makes Node trust the CA of the servers. Most of its drivers take no path of a CA from a URL or a variable. */
import { ApiObject } from 'cdk8s';
import { Servers } from '../model/servers';
import { curlContainer } from '../pods/supporting-pod';
import { Container, Pod, replaceByName } from '../render/workloads';
import { script } from '../scripts/script';
import { warn } from '../validation/refuse';

/** It names one file: https://nodejs.org/api/cli.html#node_extra_ca_certsfile */
const VARIABLE = 'NODE_EXTRA_CA_CERTS';

/** The name of the init container that joins the CAs of several databases, and of its volume. */
export const CA_BUNDLE = 'database-ca-bundle';
const BUNDLE_MOUNT = { name: CA_BUNDLE, mountPath: `/etc/${CA_BUNDLE}` };
const BUNDLE_FILE = `${BUNDLE_MOUNT.mountPath}/ca.crt`;

/** The volume with the file `ca.crt` of one database. */
export interface AuthorityMount {
  readonly name: string;
  readonly mountPath: string;
}

/** The CAs that `trustInNode` has given to each rendered container. */
const TRUSTED = new WeakMap<Container, AuthorityMount[]>();

export function trustInNode(
  servers: Servers,
  { object, pod, container }: { readonly object: ApiObject; readonly pod: Pod; readonly container: Container },
  mount: AuthorityMount,
): void {
  if (!TRUSTED.has(container) && container.env?.some(({ name }) => name === VARIABLE)) {
    warn(
      object,
      `the container '${container.name}' has its own ${VARIABLE}`,
      `Node reads only that file, and refuses ${servers.workload.name} unless its CA is in it`,
      'Add the CA to that file, or remove the variable',
    );
    return;
  }
  const trusted = replaceByName(TRUSTED.get(container), mount);
  TRUSTED.set(container, trusted);
  if (trusted.length === 1) {
    container.env = replaceByName(container.env, { name: VARIABLE, value: `${mount.mountPath}/ca.crt` });
    return;
  }
  addBundle(servers, pod, trusted);
  container.volumeMounts = replaceByName(container.volumeMounts, { ...BUNDLE_MOUNT, readOnly: true });
  container.env = replaceByName(container.env, { name: VARIABLE, value: BUNDLE_FILE });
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
