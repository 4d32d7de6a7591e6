/** A StatefulDatabase with earlier defaults gets the present ones, or goes back. All of its servers have to stop. */
import { describeDefaultsEffects } from './defaults-effects';
import { ruleFor } from '../rule';
import { PRESENT_DEFAULTS } from '../../../manifest/annotations';
import { defaultsChange } from '../../changes/earlier-defaults';
import { failoverChange } from '../../changes/failover';
import { stopAndDelete } from '../../recipes/cold-start';
import { aroundMerge, recipes } from '../../recipes/steps';
import { breaks, detail, detailIf } from '../details';

const MANUAL =
  'https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/update-the-library.md#databases-with-earlier-defaults';

export const defaults = ruleFor(['updated'], (change) => {
  const { name, before, after, isRemade, surroundings } = change;
  const versions = defaultsChange(before, after);
  if (versions === undefined) return undefined;
  const failover = failoverChange(before, after);
  // The rule `failover` has the only way to give up Patroni.
  if (failover === 'removed') return undefined;
  const steps = aroundMerge(surroundings.sync.appliers, {
    namespace: before.namespace,
    resource: `statefulset ${name}`,
    deletion: stopAndDelete(before),
  });
  return breaks('defaults', [
    detail(
      'stops',
      `all servers have to stop: they have the defaults of release ${versions.from}, and must not run beside those of ${versions.to}`,
    ),
    ...detailIf(
      failover === 'added',
      'primary',
      `${name}-0 has to stop before Patroni starts, or there are two primaries. From then on, any server can be the primary`,
    ),
    ...describeDefaultsEffects(change),
    detail('see', `the other changes, in ${MANUAL}`),
    // A refusal has these steps among its own.
    ...(isRemade ? [] : recipes('instead', steps)),
    ...detailIf(
      versions.to === PRESENT_DEFAULTS && failover === undefined,
      'no stop',
      'first roll out release 1.7.0 of the library with its newest defaults, as its own plan says. Then update again',
    ),
  ]);
});
