/** Advice about a field of a manifest, for the author of a `StatefulDatabase`, who has a property instead. */
import { databaseOf } from '.';
import type { Pods } from '../pods';

const PROPERTIES: readonly (readonly [field: RegExp, property: string])[] = [
  [/write whenScaled: Retain/, 'write whenScaled: ClaimRetention.RETAIN'],
  [
    /write a PodDisruptionBudget with .*|write maxUnavailable: 1.*/,
    'leave disruptionBudget out of the StatefulDatabase',
  ],
  [/write affinity: \{podAntiAffinity: \{required.*\}/, 'write antiAffinity: AntiAffinity.REQUIRED'],
  [/write affinity: \{podAntiAffinity: \{preferred.*\}/, 'write antiAffinity: AntiAffinity.PREFERRED'],
  [/write topologySpreadConstraints: .*\]/, 'write topologySpreadConstraints: [{ topology: Topology.HOSTNAME }]'],
  [/write whenUnsatisfiable: ScheduleAnyway/, 'write whenUnsatisfiable: WhenUnsatisfiable.SCHEDULE_ANYWAY'],
  [/write terminationGracePeriodSeconds: (\d+)/, 'write terminationGracePeriod: Duration.seconds($1)'],
  [/write resources\.limits\.memory: (\d+)Mi/, 'write resources: { memory: { limit: Size.mebibytes($1) } }'],
  [/write runAsUser: (\d+)/, 'write user: $1 in securityContext'],
  [/write securityContext: \{fsGroup: (\d+)\} in the pod template/, 'write fsGroup: $1 in securityContext'],
  [
    /write securityContext: \{fsGroupChangePolicy.*/,
    'write fsGroupChangePolicy: FsGroupChangePolicy.ON_ROOT_MISMATCH in securityContext',
  ],
];

/** The same text for other workloads, and for the manifests of earlier releases. */
export function inConstructWords(set: Pick<Pods, 'manifest'>, advice: string): string {
  if (databaseOf(set)?.properties === undefined) return advice;
  return PROPERTIES.reduce((text, [field, property]) => text.replace(field, property), advice);
}
