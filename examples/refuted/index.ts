/** A manifest that looks right but is broken, with the expected findings. */
export interface Refuted {
  /** Name of the folder, which has `broken.yaml`, `fixed.yaml` and a README. */
  readonly name: string;
  /** For a limit of Kubernetes that fails `prove` only if its scenario is named. */
  readonly scenario?: string;
  readonly story: string;
  /** The refuted rules. The first is the one that the example demonstrates. */
  readonly errors: readonly string[];
  /** Guarantees that Kubernetes does not give to such a set: reported, but they do not fail the run by default. */
  readonly limits: readonly string[];
  /** Limits that remain after the fix. */
  readonly remaining: readonly string[];
}

export const REFUTED: readonly Refuted[] = [
  {
    name: 'quorum-ordered',
    story: 'etcd-0 becomes ready only with a majority, but the other pods are created only after etcd-0 is ready',
    errors: ['boot/completes', 'boot/restarts', 'rollout/converges'],
    limits: [],
    remaining: ['availability/quorum'],
  },
  {
    name: 'peers-ordered',
    story: 'RabbitMQ starts once; after all pods have stopped, work-0 waits for its peers, which wait for work-0',
    errors: ['boot/restarts', 'rollout/converges'],
    limits: [],
    remaining: ['rollout/converges', 'availability/quorum', 'rollout/recovers'],
  },
  {
    name: 'no-governing-service',
    story: 'every pod is ready, but the pods cannot find each other: their DNS names do not resolve',
    errors: ['network/governing-service'],
    limits: ['availability/quorum'],
    remaining: ['availability/quorum'],
  },
  {
    name: 'bad-image-ordered',
    scenario: 'bad-roll-then-fix',
    story: 'after an image that cannot be pulled is corrected, web-2 still has the wrong one',
    errors: [],
    limits: ['rollout/recovers'],
    remaining: [],
  },
  {
    name: 'rescale-deletes',
    story: 'after scaling down and up again, cache-2 has lost its data, or is not created until the set is edited',
    errors: [],
    limits: ['storage/kept', 'rollout/converges'],
    remaining: [],
  },
];
