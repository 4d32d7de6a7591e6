/** The pods that try, while the old servers run, what the later steps depend on. */
import { helperPod, onVolume, ROOT } from './move';
import { isMissingInLegacy } from '../../images/registries';
import type { JsonObject } from '../../manifest/objects';
import { list, number, object, podOf, text } from '../../manifest/values';
import type { EngineSteps } from '../engines/adopter';
import type { ChartWorkload } from '../release/chart-workload';
import { containersOf } from '../release/images';
import { podLabelsOf } from '../release/labels';
import type { Storage } from '../release/volumes';
import { memberPorts, MEMBERS_SUFFIX } from '../translate/policies';
import { nameOf } from '../translate/workload';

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
  const policies = new Map(sets.flatMap(containersOf).map((each) => [text(each, 'image'), each.imagePullPolicy]));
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

/** A volume may refuse root, as NFS with root_squash does. */
const volumeScript = (owners: readonly string[]): string => `fail() { echo "$*" >&2; exit 1; }
[ -n "$(ls -A "$DATA")" ] ||
  fail "root finds no files in $DATA. If the volume squashes root, allow root until the last step."
own=/volume/.adopt-trial
refused() {
  rm -rf "$own"
  fail 'The volume does not let root give files to another user.' \\
    'Allow that until the last step, or copy the data to a new database.'
}
rm -rf "$own" "$own.moved"
mkdir -m 700 "$own" && touch "$own/file" || refused
for owner in ${owners.join(' ')}; do
  chown -R "$owner" "$own" && [ "$(stat -c %u:%g "$own/file")" = "$owner" ] || refused
done
mv "$own" "$own.moved" && rm -r "$own.moved" || refused
echo 'The volume lets root move files and change their owner.'`;

/** Shows that the new image runs, and that the pods of the move are admitted and can work on the first claim. */
export function trialPod(server: ChartWorkload, storage: Storage, image: string, steps: EngineSteps): JsonObject {
  const {
    forth: { move },
    back,
    trial = ['sh', '-c', 'echo The image runs.'],
  } = steps;
  const name = `${server.name}-trial`;
  const { limits } = object(server.container, 'resources');
  const resources = { requests: REQUESTS, limits };
  if (move === undefined || storage.isForOnePod) {
    const securityContext = move ? ROOT : NOBODY;
    return helperPod(server, name, {
      containers: [{ name: 'adopt', image, command: [...trial], securityContext, resources }],
    });
  }
  const script = [volumeScript([move.owner, back.move!.owner]), ...(move.trial ? [move.trial.script] : [])].join('\n');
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
 * A pod with the labels of the new servers connects to the old primary, which has them too. So the cluster's own
 * policies decide, also those that the input lacks. Empty if there is nothing to try.
 *
 * @param written the new objects
 */
export function networkTrial(server: ChartWorkload, set: JsonObject, written: readonly JsonObject[]): JsonObject[] {
  const old = list(server.container, 'ports').map(({ containerPort }) => containerPort);
  const port = memberPorts(set).find((each) => old.includes(each.containerPort))?.containerPort;
  const service = server.find('Service', text(server.spec, 'serviceName'));
  // With a required anti-affinity, there may be no node for one more pod with these labels.
  const terms = object(object(server.pod, 'affinity'), 'podAntiAffinity');
  const isApart = 'requiredDuringSchedulingIgnoredDuringExecution' in terms;
  if (number(object(set, 'spec'), 'replicas') < 2 || port === undefined || service === undefined || isApart) return [];
  const host = object(service.raw, 'spec').clusterIP === 'None' ? `${server.pods[0]}.${service.name}` : service.name;
  const script =
    'for try in 1 2 3 4 5; do if timeout 5 bash -c \': < "/dev/tcp/$HOST/$PORT"\'; then ' +
    'echo "New servers can reach $HOST."; exit; fi; sleep 2; done; ' +
    'echo "A pod with the labels of the new servers cannot reach $HOST at port $PORT. Allow that first." >&2; exit 1';
  const name = `${server.name}-network`;
  const pod = helperPod(
    server,
    name,
    {
      containers: [
        {
          name: 'adopt',
          image: text(list(podOf(set), 'containers')[0], 'image'),
          command: ['bash', '-c', script],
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
    podLabelsOf(set),
  );
  const policies = written.filter(
    (each) => each.kind === 'NetworkPolicy' && nameOf(each) === nameOf(set) + MEMBERS_SUFFIX,
  );
  return [...policies.map((each) => ({ ...each, metadata: { name, namespace: server.namespace } })), pod];
}
