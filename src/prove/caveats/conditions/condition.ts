import type { Manifests } from '../../../manifest/objects';
import type { Subject } from '../../../subject';
import type { Caveat } from '../caveat';

/** Something that the model leaves out, and without which some ticks are false. */
export interface Condition extends Pick<Caveat, 'claims' | 'doubtsRun'> {
  /** Completes "only if". Undefined if the manifests need no such condition. */
  readonly find: (subject: Subject, manifests: Manifests) => string | undefined;
}

export const NODE_UPGRADES = 'stated/node-upgrades-finish';

/** The claims that need new pods to become ready. */
export const BECOMES_READY = [
  'stated/starts-from-nothing',
  'boot/completes',
  'boot/restarts',
  'rollout/converges',
  'rollout/recovers',
  'availability/drainable',
  NODE_UPGRADES,
];
export const FITS = ['placement/schedulable', ...BECOMES_READY];
export const BINDS = ['storage/binds', ...FITS];
export const DRAIN_ENDS = ['availability/drainable', NODE_UPGRADES];
export const DRAIN_SPARES = ['drain availability/quorum', 'drain availability/standby'];
export const ROLLOUT_SPARES = ['update', 'scale-down'].flatMap((operation) =>
  ['availability/quorum', 'availability/standby'].map((id) => `${operation} ${id}`),
);
