/** Sets whose pods and claims are too many to name. */
import { type Applied, latestOf } from '../apply/applied';
import { thousands } from '../../base/format';
import type { Diagnostic } from '../../manifest/diagnostic';
import { declaredReplicas } from '../../manifest/workloads';
import { MAX_REPLICAS } from '../../manifest/limits';

export function tooManyReplicas(set: Applied): Diagnostic | undefined {
  const versions = [set.storedBefore, set.requested, set.storedAfter];
  const replicas = Math.max(...versions.map((version) => declaredReplicas(version) ?? 0));
  const { name, at } = latestOf(set);
  if (replicas <= MAX_REPLICAS) return undefined;
  return {
    rule: 'manifest/limit',
    severity: 'warning',
    message: `StatefulSet ${name} is not checked: it has ${thousands(replicas)} replicas`,
    reason: `a cluster runs at most ${thousands(MAX_REPLICAS)} pods`,
    advice: 'write fewer replicas',
    where: at('spec', 'replicas'),
  };
}
