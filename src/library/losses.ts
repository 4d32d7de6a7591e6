import { type Provable, readProvable } from './charts';
import { withInertErrors } from './messages';
import { RequestError } from '../base/request';
import type { ClusterOptions } from '../environment/options';
import { findLosses } from '../prove/losses';
import type { LossTable } from '../prove/loss-table';
import { chosenSubject } from '../subject/chosen';

/**
 * What happens to a database's acknowledged writes when a pod, a node, a volume, a zone or the cluster is lost.
 *
 * @param set the database, such as `db` or `prod/db`. Needed only if the chart has more than one StatefulSet
 * @param options the cluster
 * @throws if the StatefulSet has no servers, or no engine of this library
 */
export function losses(provable: Provable, set?: string, options: ClusterOptions = {}): LossTable {
  return withInertErrors(() => {
    const { subject, manifests } = chosenSubject(readProvable(provable).input, { ...options, set });
    const table = findLosses(subject, manifests);
    if (table !== undefined) return table;
    throw new RequestError(
      `the losses of ${subject.name} are not known: name a StatefulDatabase with servers and an engine of this library`,
    );
  });
}
