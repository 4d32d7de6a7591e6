/** Jobs that run, and CronJobs, whose changes take effect with a later run. */
import type { ObjectChange } from './context';
import { isKind } from '../../manifest/registered';
import { flag, object, text } from '../../manifest/values';
import { detail } from '../consequences/rule';
import { differencesOf, isVersionLabel } from '../differences';
import { beforeWorkloads } from '../migrations';
import type { Consequence } from '../report';

export function cronJob({ applied: { new: written, outcome, before, after } }: ObjectChange): Consequence | undefined {
  if (outcome !== 'configured' || !isKind(written!, 'CronJob') || before === undefined) return undefined;
  const [old, now] = [before, after!].map((each) => object(each, 'spec'));
  if (differencesOf(old, now).every(isVersionLabel)) return undefined;
  const next = flag(now, 'suspend')
    ? 'no Job starts while suspend is true'
    : `the next Job has the change (schedule ${text(now, 'schedule')})`;
  const details = [detail('runs', `${next}; running Jobs stay as they are`)];
  return { rule: 'waiting', headline: 'CHANGES', fails: false, details };
}

export function newJob({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const { new: written, outcome, after } = applied;
  if (outcome !== 'created' || !isKind(written!, 'Job')) return undefined;
  if (flag(object(after ?? {}, 'spec'), 'suspend')) return undefined;
  const details = [detail('runs', 'once, when it is applied'), ...beforeWorkloads(applied, surroundings.results)];
  return { rule: 'created', headline: 'CREATED', fails: false, details };
}
