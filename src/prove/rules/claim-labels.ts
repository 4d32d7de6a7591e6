import { type Labels, found } from './pods';
import { releaseLabels } from './release-labels';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';

const id = 'hygiene/claim-labels';

/** Annotations with a digest of the configuration, as Helm's documentation proposes them for pods. */
const DIGEST = /^checksum\//;

const changing = (written: Labels): string[] => [
  ...releaseLabels(written),
  ...Object.keys(written).filter((key) => DIGEST.test(key)),
];

/**
 * volumeClaimTemplates cannot be changed, their labels neither
 * (apps/validation/validation.go:ValidateStatefulSetUpdate; helm/charts#7803).
 */
export const claimLabels: StaticRule = {
  id,
  title: 'the labels of volumeClaimTemplates stay the same from release to release',
  check: (subject) =>
    (subject.manifest.object.spec.volumeClaimTemplates ?? []).flatMap(({ metadata }, index) =>
      (['labels', 'annotations'] as const).flatMap((field) => {
        const keys = changing(metadata[field] ?? {});
        if (keys.length === 0) return [];
        return [
          found(id, subject, ['spec', 'volumeClaimTemplates', index, 'metadata', field, keys[0]], {
            severity: 'warning',
            message:
              `the volumeClaimTemplate ${metadata.name} of StatefulSet ${subject.name} has` +
              ` ${keys.join(' and ')} among` +
              ` its ${field}, which the next release changes`,
            reason:
              'a volumeClaimTemplate cannot be changed,' +
              ' so the API server rejects every later upgrade of the StatefulSet',
            advice: ifRunning('orphan', `leave ${keys.join(' and ')} out of the volumeClaimTemplate`),
          }),
        ];
      }),
    ),
};
