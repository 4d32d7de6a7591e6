/** What a count of the pods in one node or zone takes for granted about the cluster. */
import { assumed, type Finding, unknown } from './fact';
import { inProse } from '../../base/format';
import { type Ground, type Place, placesIn } from '../../environment/outages/ground';
import type { Limit } from '../../environment/outages/limit';
import { nodeTermsOf } from '../../environment/placement/node-selection';
import { classOf } from '../../environment/placement/refused-claim';
import { ZONE, ZONE_KEYS } from '../../environment/profile';
import type { PodSpec } from '../../manifest/api/types';
import { classNameOf } from '../../manifest/claims';
import { unique } from '../../manifest/grouped';
import type { Subject } from '../../subject';

const COUNTED_BY_HAND = 'remove that field, or leave the line to diagnose, which counts the running pods';

/** Present if the rules of the pods do not show where they run. */
export function unknownRules(pod: PodSpec, ground: Ground, place: Place): Finding | undefined {
  const { schedulerName = 'default-scheduler', runtimeClassName, nodeName } = pod;
  if (nodeName) return unknown('nodeName passes over the scheduler', 'remove nodeName');
  if (schedulerName !== 'default-scheduler')
    return unknown(`the scheduler ${schedulerName} may follow other rules`, COUNTED_BY_HAND);
  if (runtimeClassName && ground.topology.spread.length > 0)
    return unknown(`the runtime class ${runtimeClassName} may select fewer nodes for the spread`, COUNTED_BY_HAND);
  const unlabelled = place === 'zone' ? placesIn(ground, place).get('')?.[0] : undefined;
  return unlabelled && unknown(`the node ${unlabelled.name} has no label ${ZONE}`, 'give each node its zone');
}

/** The scheduler counts only the nodes and zones that the pods may use at that moment. */
function enoughPlaces(pod: PodSpec, { count, place }: NonNullable<Limit['assumes']>): Finding {
  const keys = unique([
    ...Object.keys(pod.nodeSelector ?? {}),
    ...(nodeTermsOf(pod) ?? []).flatMap(({ matchExpressions = [] }) => matchExpressions.map(({ key }) => key)),
  ]);
  const usable = keys.length === 0 ? 'for the pods' : `that the pods select by ${inProse(keys)}`;
  return assumed(
    place === 'zone' ? `each of ${count} zones has a node ${usable}` : `there are ${count} nodes ${usable}`,
  );
}

/** Anti-affinity has no effect on nodes without its label, and newer clusters lack the older labels for zones. */
const olderLabels = ({ affinity }: PodSpec): Finding[] =>
  (affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
    .filter(({ topologyKey }) => topologyKey !== ZONE && ZONE_KEYS.includes(topologyKey))
    .map(({ topologyKey }) => assumed(`the nodes have the label ${topologyKey}`));

export const assumedNodes = (pod: PodSpec, { isAssumed }: Ground, { assumes }: Limit): Finding[] => [
  ...(assumes ? [enoughPlaces(pod, assumes)] : []),
  ...(isAssumed ? olderLabels(pod) : []),
];

/** A class that creates volumes leaves the pods free to take others than the PersistentVolumes of the files. */
export function assumedStaticClass(subject: Subject, { volumes }: Ground): Finding[] {
  if (volumes === undefined || volumes.every(({ claim }) => claim !== undefined)) return [];
  const template = subject.manifest.object.spec.volumeClaimTemplates?.find(
    (each) => classNameOf(each) !== '' && classOf(subject, each) === undefined,
  );
  if (template === undefined) return [];
  const name = classNameOf(template);
  return [
    assumed(`${name ? `the storage class ${name} creates no` : 'no default storage class creates'} other volumes`),
  ];
}
