import { found } from './pods';
import { releaseLabels } from './release-labels';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';
import { inProse } from '../../base/format';

const id = 'hygiene/selector-labels';

/** apps/validation/validation.go: ValidateStatefulSetUpdate. Kustomize writes `commonLabels` into selectors. */
export const selectorLabels: StaticRule = {
  id,
  title: 'the selector stays the same from release to release',
  check: (subject) => {
    const { matchLabels = {}, matchExpressions = [] } = subject.manifest.object.spec.selector;
    const single = matchExpressions.flatMap(({ key, operator, values = [] }) =>
      operator === 'In' && values.length === 1 ? [[key, values[0]] as const] : [],
    );
    const keys = releaseLabels({ ...matchLabels, ...Object.fromEntries(single) });
    if (keys.length === 0) return [];
    return [
      found(id, subject, ['spec', 'selector', 'matchLabels', keys[0]], {
        severity: 'warning',
        message:
          `the selector of StatefulSet ${subject.name} has a version in ${inProse(keys)},` +
          ' which the next release changes',
        reason:
          'a selector cannot be changed, so the API server rejects that release,' +
          ' and Services with the new label select no pod',
        advice: ifRunning(
          'orphan',
          `leave ${inProse(keys)} out of the selectors; with kustomize, write it under labels, not commonLabels`,
        ),
      }),
    ];
  },
};
