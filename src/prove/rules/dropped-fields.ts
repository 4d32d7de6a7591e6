import { found } from './pods';
import type { Path } from './pods';
import type { StaticRule } from './rule';
import { fieldAt, type JsonObject } from '../../manifest/json';

const id = 'hygiene/dropped-fields';

/**
 * Fields that the API server drops without a warning while a feature gate is off
 * (registry/apps/statefulset/strategy.go:dropStatefulSetDisabledFields).
 */
const GATED: readonly { readonly path: Path; readonly gate: string }[] = [
  { path: ['spec', 'updateStrategy', 'rollingUpdate', 'maxUnavailable'], gate: 'MaxUnavailableStatefulSet' },
  { path: ['spec', 'persistentVolumeClaimRetentionPolicy'], gate: 'StatefulSetAutoDeletePVC' },
  { path: ['spec', 'ordinals'], gate: 'StatefulSetStartOrdinal' },
];

export const droppedFields: StaticRule = {
  id,
  title: 'the API server drops no field of the StatefulSet',
  check: (subject) => {
    const { name } = subject;
    const { raw, object } = subject.manifest;
    const { version } = subject.kubernetes;
    const isIn = (of: JsonObject, path: Path) => (fieldAt(of, path.map(String)) ?? null) !== null;
    return GATED.filter(({ path }) => isIn(raw, path) && !isIn(object, path)).map(({ path, gate }) =>
      found(id, subject, path, {
        severity: 'warning',
        message: `Kubernetes ${version} drops ${path.at(-1)} of StatefulSet ${name}: the feature gate ${gate} is off`,
        reason: 'the API server stores the object without the field, and gives no warning',
        advice:
          'leave it out, or turn the gate on in API server and controller manager,' +
          ` and prove with --feature-gates ${gate}=true`,
      }),
    );
  },
};
