import { admit } from '../../admission/admit';
import { causesText } from '../../admission/field';
import { namespaceOption } from '../../advice/kubectl';
import type { PersistentVolumeClaim, StatefulSetSpec } from '../../manifest/api/types';
import { deepMerge, type JsonObject } from '../../manifest/json';
import { objectName, sortedEntries } from '../../manifest/metadata';
import type { Subject } from '../../subject';
import type { Snapshot, TimelineStep } from '../timeline';

/** A change of a set that the API server rejects, with its answer. */
export interface RefusedChange {
  readonly command: string;
  readonly answer: string;
}

/**
 * The immutable fields of a set that users most often try to change
 * (apps/validation/validation.go:ValidateStatefulSetUpdate).
 */
export const IMMUTABLE_FIELDS = ['serviceName', 'podManagementPolicy', 'selector', 'volumeClaimTemplates'];

/** A patch of the spec with another value for the field. */
function patchOf(spec: StatefulSetSpec, field: string): JsonObject {
  switch (field) {
    case 'serviceName':
      return { serviceName: `${spec.serviceName || 'service'}-next` };
    case 'podManagementPolicy':
      return { podManagementPolicy: spec.podManagementPolicy === 'Parallel' ? 'OrderedReady' : 'Parallel' };
    case 'selector': {
      const labels = Object.fromEntries(
        sortedEntries(spec.selector?.matchLabels).map(([key, value]) => [key, `${value}-next`]),
      );
      return { selector: { matchLabels: labels }, template: { metadata: { labels } } };
    }
    default:
      return { volumeClaimTemplates: (spec.volumeClaimTemplates ?? []).map(largerClaim) };
  }
}

/** Only the fields that a user would write. */
function largerClaim(claim: PersistentVolumeClaim): JsonObject {
  const { accessModes, storageClassName } = claim.spec ?? {};
  return {
    metadata: { name: objectName(claim) },
    spec: { accessModes, storageClassName, resources: { requests: { storage: '2Ti' } } },
  };
}

/**
 * A change of this field, with the server's answer as kubectl prints it (kubectl/pkg/cmd/util/helpers.go:checkErr).
 * Undefined where the field cannot be changed, such as the claims of a set without any.
 */
export function refusedChange({ manifest, kubernetes }: Subject, field: string): RefusedChange | undefined {
  const { name } = manifest;
  const stored = manifest.object;
  const patch = { spec: patchOf(stored.spec, field) };
  const { causes } = admit(kubernetes.version, 'StatefulSet', deepMerge(stored, patch), stored, {
    gates: kubernetes.gates,
  });
  if (causes.length === 0) return undefined;
  return {
    command: `kubectl patch statefulset/${name}${namespaceOption(manifest)} -p '${JSON.stringify(patch)}'`,
    answer: `The StatefulSet "${name}" is invalid: ${causesText(causes)}`,
  };
}

/** The rejected change as a step that leaves the state as it is. */
export function refusedStep({ command, answer }: RefusedChange, index: number, after: Snapshot): TimelineStep {
  return {
    index,
    actor: 'user',
    action: 'a change that is refused',
    command,
    watch: [],
    events: [],
    claims: [],
    dns: [],
    rollout: [],
    note: answer,
    after,
  };
}
