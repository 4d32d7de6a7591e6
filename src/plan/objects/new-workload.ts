/** A Deployment, DaemonSet or CronJob that the change adds. */
import type { ObjectChange } from './context';
import { plural } from '../../base/format';
import { isKind } from '../../manifest/registered';
import { flag, object, text } from '../../manifest/values';
import { detail } from '../consequences/rule';
import type { Consequence, Detail } from '../report';

export function newWorkload(change: ObjectChange): Consequence | undefined {
  const start = change.applied.outcome === 'created' ? startOf(change) : undefined;
  return start && { rule: 'created', headline: 'CREATED', fails: false, details: [start] };
}

function startOf({ applied: { new: written, after } }: ObjectChange): Detail | undefined {
  const spec = object(after ?? written!.raw, 'spec');
  if (isKind(written!, 'DaemonSet')) return detail('starts', 'a pod on each node that it selects');
  if (isKind(written!, 'CronJob')) {
    const when = flag(spec, 'suspend') ? 'not while suspend is true' : `on schedule ${text(spec, 'schedule')}`;
    return detail('runs', when);
  }
  return isKind(written!, 'Deployment') ? detail('starts', plural(Number(spec.replicas ?? 1), 'pod')) : undefined;
}
