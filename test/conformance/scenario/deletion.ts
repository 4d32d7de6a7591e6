/** The API server's handling of deletions. */
import type { Change, Claim, Pod } from '../../../conformance/trace-format';

export const isOver = ({ ph }: Pod): boolean => ph === 'Failed';

/** A pod without a running process is removed at once (registry/core/pod/strategy.go:CheckGracefulDelete). */
export function deletedPod(pod: Pod): Change[] {
  if (!pod.node || isOver(pod)) return [goneObject(pod)];
  return pod.del ? [] : [{ ...pod, del: true }];
}

export const goneObject = ({ k, n, uid }: Pod): Change => ({ k, n, uid, gone: true }) as Pod;

/** A claim stays until the claim protection removes its finalizer. */
export function claimDeleted(claim: Claim | undefined): Change[] | undefined {
  return claim === undefined || claim.del ? undefined : [{ ...claim, del: true }];
}
