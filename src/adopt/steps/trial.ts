/** The pods that try, while the old servers run, what the later steps depend on. */
import { helperPod, onVolume, ROOT } from './move';
import { inlineScript } from './script';
import { isMissingInLegacy } from '../../images/registries';
import type { JsonObject } from '../../manifest/json';
import { containersInStartOrder, podLabels, podSpec, setSpec } from '../../manifest/workloads';
import type { EngineSteps } from '../engines/adopter';
import type { ChartWorkload } from '../release/chart-workload';
import { containerPorts, serviceSpec } from '../release/fields';
import type { Storage } from '../release/volumes';
import { isUnrestricted } from '../translate/clients';

/** Within the restricted Pod Security Standard. */
const NOBODY = {
  runAsUser: 65534,
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
};

/** Small enough for the node of a running server. A quota may ask for limits. */
const REQUESTS = { cpu: '10m', memory: '32Mi' };
const SMALL = { requests: REQUESTS, limits: { cpu: '100m', memory: '64Mi' } };

/** A container for each image of these sets. It has done its part once its image is pulled. */
export function imagesPod(server: ChartWorkload, sets: readonly JsonObject[]): JsonObject {
  const containers = sets.flatMap((set) => containersInStartOrder(podSpec(set)));
  const policies = new Map(containers.map((container) => [container.image ?? '', container.imagePullPolicy]));
  return helperPod(server, `${server.name}-images`, {
    containers: [...policies].map(([image, policy], index) => ({
      name: `image-${index + 1}`,
      image,
      // The copy on one node does not help a pod on another.
      imagePullPolicy: isMissingInLegacy(image) ? 'Always' : policy,
      command: ['true'],
      securityContext: NOBODY,
      resources: SMALL,
    })),
  });
}

/** Shows that the new image runs, and that the pods of the move are admitted and can work on the first claim. */
export function trialPod(server: ChartWorkload, storage: Storage, image: string, steps: EngineSteps): JsonObject {
  const { back, trial = ['sh', '-c', 'echo The image runs.'] } = steps;
  const { move } = steps.forth;
  const name = `${server.name}-trial`;
  const { limits } = server.container.resources ?? {};
  const resources = { requests: REQUESTS, limits };
  if (move === undefined || storage.isForOnePod) {
    const securityContext = move ? ROOT : NOBODY;
    return helperPod(server, name, {
      containers: [{ name: 'adopt', image, command: [...trial], securityContext, resources }],
    });
  }
  let script = inlineScript('steps/try-volume.sh', { new_owner: move.owner, old_owner: back.move!.owner });
  if (move.trial) script += `\n${move.trial.script}`;
  const {
    containers: [container],
    volumes,
  } = onVolume(storage, 0, script, image);
  const term = {
    topologyKey: 'kubernetes.io/hostname',
    labelSelector: { matchLabels: { 'statefulset.kubernetes.io/pod-name': server.pods[0] } },
  };
  return helperPod(server, name, {
    containers: [{ ...container, resources }],
    volumes,
    // A ReadWriteOnce volume can be mounted twice only on one node.
    affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
  });
}

/**
 * A pod with the labels of the new servers connects to the old primary, which has them too. That shows the
 * cluster's policies that the input lacks. For those of the input, the program opens the way. Empty if there is
 * nothing to try.
 *
 * @param set the new set
 */
export function networkTrial(server: ChartWorkload, set: JsonObject): JsonObject[] {
  const old = (server.container.ports ?? []).map(({ containerPort }) => containerPort);
  const port = containerPorts(podSpec(set)).find((each) => old.includes(each.containerPort))?.containerPort;
  const service = server.find('Service', server.spec.serviceName ?? '');
  // With a required anti-affinity, there may be no node for one more pod with these labels.
  const terms = server.pod.affinity?.podAntiAffinity ?? {};
  const isApart = 'requiredDuringSchedulingIgnoredDuringExecution' in terms;
  if ((setSpec(set).replicas ?? 0) < 2 || port === undefined || service === undefined || isApart) return [];
  if (!isUnrestricted(server)) return [];
  const host = serviceSpec(service.raw).clusterIP === 'None' ? `${server.pods[0]}.${service.name}` : service.name;

  const pod = helperPod(
    server,
    `${server.name}-network`,
    {
      containers: [
        {
          name: 'adopt',
          image: podSpec(set).containers[0]?.image ?? '',
          command: ['bash', '-c', inlineScript('steps/try-network.sh')],
          env: [
            { name: 'HOST', value: host },
            { name: 'PORT', value: String(port) },
          ],
          securityContext: NOBODY,
          resources: SMALL,
        },
      ],
      // It never becomes ready, so the Services for clients do not lead to it.
      readinessGates: [{ conditionType: 'cdk8s-stateful/never' }],
    },
    podLabels(set),
  );
  return [pod];
}
