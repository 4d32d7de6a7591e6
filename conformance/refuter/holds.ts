/** Lets pods wait for the scheduler, and PVCs for the garbage collector, until a replay gives them their turn. */

const HOLD = 'example.com/replay';

export const LIFTED_GATE = { schedulingGates: [{ name: HOLD, $patch: 'delete' }] };
export const RELEASED_DELETION = { metadata: { labels: { [HOLD]: null } } };
export const RELEASED_REMOVAL = { metadata: { '$deleteFromPrimitiveList/finalizers': [HOLD] } };

/** @param spec of a StatefulSet */
export function holdPods({ template: { spec } }: any): void {
  spec.schedulingGates = [...(spec.schedulingGates ?? []), { name: HOLD }];
}

/** @param spec of a StatefulSet */
export function holdClaims({ volumeClaimTemplates = [] }: any): void {
  for (const { metadata } of volumeClaimTemplates)
    Object.assign(metadata, { labels: { [HOLD]: '' }, finalizers: [HOLD] });
}

const POLICY = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'held-claims' } };

/** The garbage collector tries a refused deletion again. */
export const HOLDING_POLICY = [
  {
    ...POLICY,
    kind: 'ValidatingAdmissionPolicy',
    spec: {
      matchConstraints: {
        objectSelector: { matchLabels: { [HOLD]: '' } },
        resourceRules: [
          { apiGroups: [''], apiVersions: ['v1'], operations: ['DELETE'], resources: ['persistentvolumeclaims'] },
        ],
      },
      validations: [{ expression: 'false' }],
    },
  },
  {
    ...POLICY,
    kind: 'ValidatingAdmissionPolicyBinding',
    spec: { policyName: POLICY.metadata.name, validationActions: ['Deny'] },
  },
];
