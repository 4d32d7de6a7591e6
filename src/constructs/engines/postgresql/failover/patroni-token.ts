import { ApiObject } from 'cdk8s';
import { editRendered } from '../../../render/phases';
import { containersOf, containersOfConstruct, requirePod } from '../../../render/workloads';
import { DEFAULT_TOKEN_FOLDER, SHORT_TOKEN_VOLUME } from '../../../workload/api-access';
import { StatefulWorkload } from '../../../workload/stateful-workload';

const TOKEN = { ...SHORT_TOKEN_VOLUME, name: 'patroni-token' };
const NO_TOKEN = { name: 'no-token', emptyDir: {} };

/** The containers that use the API server. */
const CLIENTS = ['prepare', 'postgresql'];

/**
 * Keeps Patroni's token from the other containers of the engine, such as the exporter. Call it when all are added.
 *
 * The pod keeps `automountServiceAccountToken` for the user's sidecars, also for those that a webhook adds. That skips a
 * container with a mount of its own at the token's path: plugin/pkg/admission/serviceaccount in Kubernetes.
 */
export function confinePatroniToken(workload: StatefulWorkload): void {
  const set = ApiObject.of(workload);
  const names = containersOfConstruct(workload).map(({ name }) => name);
  // After the user's patches, which address mounts and volumes by index, and may bring a token themselves.
  editRendered(set, 'connect', (json) => {
    const pod = requirePod(set, json);
    const taken = (pod.spec.volumes ?? []).map(({ name }) => name);
    const [token, noToken] = [TOKEN, NO_TOKEN].map((volume) => ({ ...volume, name: freeName(volume.name, taken) }));
    const volumes = new Set<{ name: string }>();
    for (const container of containersOf(pod).filter(({ name }) => names.includes(name))) {
      const { name, volumeMounts = [] } = container;
      if (volumeMounts.some(({ mountPath }) => mountPath.startsWith(DEFAULT_TOKEN_FOLDER))) continue;
      const volume = CLIENTS.includes(name) ? token : noToken;
      container.volumeMounts = [
        ...volumeMounts,
        { mountPath: DEFAULT_TOKEN_FOLDER, name: volume.name, readOnly: true },
      ];
      volumes.add(volume);
    }
    pod.spec.volumes = [...(pod.spec.volumes ?? []), ...volumes];
  });
}

/** A sidecar of the user may have a volume of this name already. */
function freeName(wanted: string, taken: readonly string[]): string {
  let name = wanted;
  for (let number = 2; taken.includes(name); number++) name = `${wanted}-${number}`;
  return name;
}
