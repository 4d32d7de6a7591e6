/** Claims that have outgrown their template, which cannot change: each is an object of the chart. */
import type { ApiObject } from 'cdk8s';
import type { VolumeClaimTemplate } from './volume-claim-template';
import { KEPT } from '../../manifest/keep-marks';
import type * as kplus from '../kplus';
import { plainObject } from '../render/plain-object';
import { refuse } from '../validation/refuse';

/** @returns the claims, which have to be applied before the set: its controller would create them in the old size */
export function grownClaims(
  workload: kplus.Workload,
  template: VolumeClaimTemplate,
  replicas: number | undefined,
  start = 0,
): ApiObject[] {
  const { matchLabels } = workload;
  const { namespace } = workload.metadata;
  const storage = template._grownStorage;
  if (storage === undefined) return [];
  if (replicas === undefined) {
    refuse(
      template,
      `PVC '${template.name}' has initialStorage, and the StatefulSet has no replicas`,
      'it is not known which PVCs exist',
      'Write replicas, or leave initialStorage out and take the steps that `plan` prints',
    );
  }
  const { metadata, spec } = template._toJson();
  return Array.from({ length: replicas }, (_, index) => start + index).map((ordinal) =>
    plainObject(
      template,
      String(ordinal),
      'v1',
      'PersistentVolumeClaim',
      {
        name: `${template.name}-${workload.name}-${ordinal}`,
        namespace,
        labels: { ...metadata.labels, ...matchLabels },
        // Fewer replicas take claims out of the chart.
        annotations: { ...metadata.annotations, ...KEPT },
      },
      () => ({ ...spec, resources: { requests: { storage: storage.asString() } } }),
    ),
  );
}
