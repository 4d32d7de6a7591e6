/** Jobs that run, and CronJobs, whose changes take effect with a later run. */
import type { ObjectChange } from '../../changes/object-change';
import { typed } from '../../../manifest/api/typed';
import { isKind } from '../../../manifest/registered';
import { latestOf } from '../../apply/applied';
import { differencesOf, isVersionLabel } from '../../changes/differences';
import { beforeWorkloads } from '../database/migrations';
import type { Consequence } from '../../report';
import { detail } from '../details';

export function cronJob({ applied }: ObjectChange): Consequence | undefined {
  const { outcome, storedBefore, storedAfter } = applied;
  if (outcome !== 'configured' || !isKind(latestOf(applied), 'CronJob') || storedBefore === undefined) return undefined;
  if (differencesOf(storedBefore.spec, storedAfter?.spec).every(isVersionLabel)) return undefined;
  const { suspend, schedule } = typed(storedAfter?.spec, 'CronJobSpec');
  const next = suspend ? 'no Job starts while suspend is true' : `the next Job has the change (schedule ${schedule})`;
  const details = [detail('runs', `${next}; running Jobs stay as they are`)];
  return { rule: 'waiting', headline: 'CHANGES', fails: false, details };
}

export function newJob({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const { after, outcome, storedAfter } = applied;
  if (outcome !== 'created' || !isKind(after!, 'Job')) return undefined;
  if (typed(storedAfter, 'Job').spec?.suspend) return undefined;
  const details = [detail('runs', 'once, when it is applied'), ...beforeWorkloads(applied, surroundings.results)];
  return { rule: 'created', headline: 'CREATED', fails: false, details };
}
