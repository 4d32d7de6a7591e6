import { EXISTING, ruleForRun } from '../rule';
import { engineOf } from '../../../images';
import { pairedContainers } from '../../changes/containers';
import { detail } from '../details';

/**
 * A setting is lowered that a standby must not have lower than its primary. Pods are replaced from the highest ordinal
 * down, so the standbys get the new value first, and do not start.
 */
export const engineSettings = ruleForRun(EXISTING, (change) => {
  const { name, run } = change;
  if (change.after.replicas < 2 || run.deleted.length === 0) return undefined;
  const lowered = pairedContainers(change).flatMap(({ after, settingsBefore, settingsAfter }) => {
    const settings = engineOf(after)?.standbySettings;
    if (settings === undefined || settings.unless.test(settingsAfter().text)) return [];
    return settings.names.flatMap((setting) => {
      const high = Number(settingsBefore().values.get(setting));
      const low = Number(settingsAfter().values.get(setting));
      return low < high ? [`${setting} ${high} -> ${low}`] : [];
    });
  });
  if (lowered.length === 0) return undefined;
  return {
    rule: 'engine-setting',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail(
        'stuck',
        `at ${name}-${run.deleted[0]}: a standby does not start with ${lowered.join(', ')} while the primary has more`,
      ),
      detail('first', 'ALTER SYSTEM SET the lower value on the primary and restart it; then merge'),
    ],
  };
});
