/** Where the pods and volumes of a running StatefulSet are, and the steps that spread them. */
import { podSpec } from '../../manifest/workloads';
import { selects } from '../../manifest/selector';
import type { Promiser, PromiseStep } from './check';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import type { Place } from '../../environment/outages/ground';
import { ZONE_KEYS } from '../../environment/profile';
import { isObject, type JsonObject } from '../../manifest/json';
import { labelsOf, objectName } from '../../manifest/metadata';
import { type PlacedPod, podsByPlace, type Running } from '../../subject/running';
import { contextOf } from '../causes';
import { podDeletion } from '../causes/advice';
import type { PodContext } from '../causes/cause';
import { ordinalIn } from '../live/metadata';
import { isPatroniPrimary, synchronousStandbys } from '../live/patroni';
import { isReady, nodeNameOf } from '../live/pod';
import {
  isNodeDown,
  nodeAffinityTerms,
  nodesReaching,
  volumesOfPod,
  zoneLabelsOf,
  volumeNameOf,
  asClusterVolume,
} from '../live/storage';
import { moveVolume } from '../causes/new-volume';

export const podContext = ({ live, workload }: Promiser, pod: JsonObject): PodContext =>
  contextOf(live, workload, objectName(pod), pod);

const zoneIn = (object: JsonObject | undefined): string | undefined =>
  ZONE_KEYS.map((key) => labelsOf(object)[key]).find((zone) => zone !== undefined);

/** The one zone from which a volume of the pod can be used. CSI drivers have keys of their own that end with `zone`. */
function zoneOfVolumes(context: PodContext): string | undefined {
  const zones = volumesOfPod(context).map((volume) => {
    const expressions = nodeAffinityTerms(volume).flatMap(({ matchExpressions = [] }) => matchExpressions);
    const required = expressions.filter(({ operator }) => operator === 'In');
    return [...required, ...zoneLabelsOf(volume)]
      .filter(({ key }) => key.endsWith('/zone'))
      .flatMap(({ values = [] }) => values);
  });
  return zones.find((values) => new Set(values).size === 1)?.[0];
}

/** From Kubernetes 1.35 on, a pod has the zone label of its node. */
function placed(set: Promiser, pods: readonly JsonObject[]): PlacedPod[] {
  const nodeOf = (pod: JsonObject): JsonObject | undefined => set.live.find('Node', nodeNameOf(pod));
  return pods
    .filter((pod) => isReady(pod) && !isNodeDown(nodeOf(pod) ?? {}))
    .map((pod) => ({
      name: objectName(pod),
      node: nodeNameOf(pod),
      zone: zoneIn(nodeOf(pod)) ?? zoneIn(pod) ?? zoneOfVolumes(podContext(set, pod)),
      staysInZone: zoneOfVolumes(podContext(set, pod)) !== undefined,
    }));
}

export function runningOf(set: Promiser): Running {
  const { live, workload, subject } = set;
  const isWanted = (pod: JsonObject): boolean => (ordinalIn(objectName(pod)) ?? 0) < subject.start + subject.replicas;
  const pods = workload.pods.filter(isWanted);
  const byOrdinal = (a: PlacedPod, b: PlacedPod): number => (ordinalIn(a.name) ?? 0) - (ordinalIn(b.name) ?? 0);
  return {
    servers: placed(set, pods).sort(byOrdinal),
    podsWith: (matchLabels) =>
      placed(
        set,
        live
          .ofKind('Pod', subject.namespace)
          .map(({ raw }) => raw)
          .filter((pod) => selects({ matchLabels }, labelsOf(pod))),
      ),
    volumesOf(name) {
      const volumes = pods.map((pod) => {
        const claim = podSpec(pod).volumes?.find((volume) => volume.name === name)?.persistentVolumeClaim?.claimName;
        return live.find(
          'PersistentVolume',
          volumeNameOf(live.find('PersistentVolumeClaim', claim ?? '', subject.namespace) ?? {}),
        );
      });
      return volumes.length > 0 && volumes.every(isObject) ? volumes.map(asClusterVolume) : undefined;
    },
  };
}

/** Whether the volumes of a pod keep it on its node or in its zone. Undefined if the input does not show that. */
export function isKeptIn(place: Place, context: PodContext): boolean | undefined {
  if (context.claims.length === 0) return false;
  if (volumesOfPod(context).length < context.claims.length || context.live.ofKind('Node').length === 0)
    return undefined;
  const isTied = volumesOfPod(context).some(
    (volume) => nodeAffinityTerms(volume).length + zoneLabelsOf(volume).length > 0,
  );
  const places = nodesReaching(context).map((node) => (place === 'node' ? objectName(node) : zoneIn(node)));
  return isTied && new Set(places).size <= 1;
}

/** The pods that have to leave, so that no place has more than `most`. The primary stays, and its successor goes last. */
function surplus(set: Promiser, place: Place, most: number): string[] {
  const primary = objectName(set.workload.pods.find(isPatroniPrimary) ?? {});
  const synchronous = synchronousStandbys(set.live, set.workload) ?? [];
  const rank = (pod: string): number => (pod === primary ? 2 : Number(synchronous.includes(pod)));
  return podsByPlace(runningOf(set).servers, place)
    .flatMap(([, pods]) =>
      pods
        .map(({ name }) => name)
        .sort((a, b) => rank(b) - rank(a))
        .slice(most),
    )
    .reverse();
}

/** A wait for the pod alone fails until the controller has created it, and the status of the StatefulSet may be old. */
const untilBack = ({ subject }: Promiser, pod: string): Step => ({
  commands: [
    kubectl(subject, [
      'wait',
      `statefulset/${subject.name}`,
      `--for=jsonpath={.status.readyReplicas}=${subject.replicas}`,
      '--timeout=24h',
    ]),
    kubectl(subject, ['wait', `pod/${pod}`, '--for=condition=Ready', '--timeout=24h']),
  ],
  cost: 'go on only after this has succeeded',
});

function moveSteps(set: Promiser, place: Place, pod: JsonObject): Step[] {
  const { workload } = set;
  const context = podContext(set, pod);
  const { name } = context;
  const isKept = isKeptIn(place, context);
  if (isKept === undefined)
    return [
      {
        words: `move ${name} to another ${place}. For the commands, give diagnose the nodes and the PersistentVolumes`,
      },
    ];
  if (!isKept)
    return [podDeletion(workload, name, `${name} restarts in another ${place}, with its data`), untilBack(set, name)];
  return [...moveVolume(context, place), untilBack(set, name)];
}

/** Moves one pod at a time. The rules of the pods have to allow no more than `most` in one place. */
export function spreadSteps(set: Promiser, place: Place, most: number): PromiseStep[] {
  const byName = new Map(set.workload.pods.map((pod) => [objectName(pod), pod]));
  return surplus(set, place, most)
    .flatMap((name) => moveSteps(set, place, byName.get(name)!))
    .map((step) => ({ ...step, moves: true }));
}
