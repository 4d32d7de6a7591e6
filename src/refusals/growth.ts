import type { Refusal } from './refusal';

const NOT_GROWING = { keepsServing: true, summary: 'has a volume that cannot grow' } as const;

/** Refusals of the sidecar of `maxStorage`. The server goes on until its volume is full. */
export const GROWTH_REFUSALS: readonly Refusal[] = [
  {
    ...NOT_GROWING,
    id: 'growth-class',
    problem: 'The PVC $claim cannot grow, because its storage class does not allow expansion.',
    steps: [
      { text: 'If the driver can expand volumes, write allowVolumeExpansion: true in the StorageClass.' },
      { text: 'Otherwise, move the data to another class, or leave maxStorage out.' },
    ],
  },
  {
    ...NOT_GROWING,
    id: 'growth-quota',
    problem: 'The PVC $claim cannot grow to $wanted, because a ResourceQuota does not allow that.',
    steps: [
      { text: 'Raise the quota of storage. The PVC then grows by itself.', command: 'kubectl describe resourcequota' },
    ],
  },
  {
    ...NOT_GROWING,
    id: 'growth-refused',
    problem: 'The API server does not let the PVC $claim grow to $wanted: $reason',
    steps: [{ text: 'Correct that. The PVC then grows by itself.' }],
  },
  {
    ...NOT_GROWING,
    id: 'growth-infeasible',
    problem: 'The PVC $claim cannot grow, because its storage refuses even $wanted.',
    steps: [
      {
        text: 'Lift the limit of the storage, or move the data to another class. The events of the PVC name the limit.',
      },
    ],
  },
  {
    ...NOT_GROWING,
    id: 'growth-at-limit',
    problem: 'Two thirds of the PVC $claim are used, and it has reached its limit of $limit.',
    steps: [{ text: 'Raise maxStorage, which restarts no pod, or delete data.' }],
  },
  {
    ...NOT_GROWING,
    id: 'growth-not-resized',
    problem: 'The PVC $claim has grown, and its file system has not.',
    steps: [
      { text: 'Let a new pod mount it, while the other pods are ready:', command: 'kubectl delete pod $POD_NAME' },
    ],
  },
  {
    ...NOT_GROWING,
    id: 'growth-not-measured',
    problem: 'The PVC $claim is a folder of a larger file system, so nothing shows how full it is.',
    steps: [{ text: 'Leave maxStorage out, or use a storage class that gives each PVC a disk.' }],
  },
  {
    ...NOT_GROWING,
    id: 'growth-without-limit',
    problem: 'The PVC $claim does not grow, because the ConfigMap with its limit is missing.',
    steps: [{ text: 'Apply the manifests again.' }],
  },
];
