import { ApiObject } from 'cdk8s';
import { HELPERS } from '../../images/helpers';
import * as kplus from '../kplus';
import { TaskScheduling } from '../bucket/backups';
import { Servers } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { Container } from '../render/workloads';
import { variable } from '../toolkit/logins/variables';
import { NOBODY, RESTRICTED } from '../pod-parts/container-parts';
import { placement } from '../pod-parts/placement';
import { pullSecrets } from '../workload/pod-spec';

/** A rendered container that runs a script in the image of curl. */
export function curlContainer(
  { props }: Servers,
  name: string,
  text: string,
  variables: { [name: string]: string },
): Container {
  const { user = NOBODY } = props.securityContext ?? props.engine.securityContext;
  return {
    name,
    image: props.accounts?.image ?? HELPERS.curl.image,
    command: ['sh', '-c', text],
    env: Object.entries(variables).map(([each, value]) => variable(each, value)),
    resources: { requests: { cpu: '10m', memory: '32Mi' }, limits: { memory: '128Mi' } },
    // The image names its user, and the kubelet can only check a number.
    securityContext: { ...RESTRICTED, runAsUser: leavesUserToCluster(props) ? undefined : user },
  };
}

/** Whether the servers may not run as root and name no user, as on OpenShift. No other pod may name one then. */
export function leavesUserToCluster(props: StatefulDatabaseProps): boolean {
  const { securityContext } = props;
  if (securityContext === undefined) return false;
  return securityContext.user === undefined && securityContext.ensureNonRoot !== false;
}

/**
 * The pull secrets of the servers, for a pod with another ServiceAccount. The pull secrets of the servers'
 * ServiceAccount are known only if this app creates it.
 */
export function pullSecretNames({ imagePullSecretNames = [], serviceAccount }: StatefulDatabaseProps): string[] {
  if (imagePullSecretNames.length > 0) return imagePullSecretNames;
  const account = serviceAccount?.node?.defaultChild;
  if (!account || !ApiObject.isApiObject(account)) return [];
  const secrets: kplus.k8s.LocalObjectReference[] = account.toJson().imagePullSecrets ?? [];
  return secrets.flatMap(({ name }) => name ?? []);
}

/** The spec of a pod, with the user's choice of nodes and the Secrets for registries. */
export function placedPod(
  pod: kplus.AbstractPod,
  nodes?: TaskScheduling,
  secrets?: readonly string[],
): kplus.k8s.PodSpec {
  const spec = pod._toPodSpec();
  return { ...spec, ...placement(nodes), imagePullSecrets: pullSecrets(spec, secrets) };
}
