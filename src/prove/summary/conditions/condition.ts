import type { Manifests } from '../../../manifest/objects';
import type { Subject } from '../../../subject';

/** Something that the model leaves out, and without which some ticks are false. */
export interface Condition {
  /** Ids of guarantees. With a topic in front, as in `drain availability/quorum`, only the tick of that topic. */
  readonly claims: readonly string[];
  /** Completes "only if". Undefined if the manifests need no such condition. */
  readonly find: (subject: Subject, manifests: Manifests) => string | undefined;
}

/** The claims that need new pods to become ready. */
export const BECOMES_READY = [
  'stated/starts-from-nothing',
  'boot/completes',
  'boot/restarts',
  'rollout/converges',
  'rollout/recovers',
  'availability/drainable',
];
export const FITS = ['placement/schedulable', ...BECOMES_READY];
export const BINDS = ['storage/binds', ...FITS];
export const DRAIN_ENDS = ['availability/drainable'];
export const DRAIN_SPARES = ['drain availability/quorum', 'drain availability/standby'];
