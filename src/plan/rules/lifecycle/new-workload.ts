/** A Deployment, DaemonSet or CronJob that the change adds. */
import type { ObjectChange } from '../../changes/object-change';
import { plural } from '../../../base/format';
import { typed } from '../../../manifest/api/typed';
import { isKind } from '../../../manifest/registered';
import { declaredReplicas } from '../../../manifest/workloads';
import { latestOf } from '../../apply/applied';
import type { Consequence, Detail } from '../../report';
import { detail } from '../details';

export function newWorkload(change: ObjectChange): Consequence | undefined {
  const start = change.applied.outcome === 'created' ? describeStart(change) : undefined;
  return start && { rule: 'created', headline: 'CREATED', fails: false, details: [start] };
}

function describeStart({ applied }: ObjectChange): Detail | undefined {
  const workload = latestOf(applied);
  if (isKind(workload, 'DaemonSet')) return detail('starts', 'a pod on each node that it selects');
  if (isKind(workload, 'Deployment')) return detail('starts', plural(declaredReplicas(workload.raw) ?? 1, 'pod'));
  if (!isKind(workload, 'CronJob')) return undefined;
  const { suspend, schedule } = typed(workload.raw.spec, 'CronJobSpec');
  return detail('runs', suspend ? 'not while suspend is true' : `on schedule ${schedule}`);
}
