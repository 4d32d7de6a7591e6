/** The conditions under which the ticks of one StatefulSet hold. */
import { FIELDS } from './fields';
import { unique } from '../../../manifest/grouped';
import type { Manifests } from '../../../manifest/objects';
import type { Subject } from '../../../subject';
import type { Cell } from '../../report';
import { type Caveat, caveatIf } from '../caveat';
import { strandsPod } from '../events';

const CONDITIONS = unique(Object.values(FIELDS).flatMap((rows) => rows.flatMap(({ conditions }) => conditions)));

export function conditionsOf(subject: Subject, manifests: Manifests, cells: readonly Cell[]): Caveat[] {
  return [
    ...caveatIf(
      'condition',
      ['boot/completes', 'boot/restarts'],
      cells.some(strandsPod) && 'each pod gets a node and its volumes',
    ),
    ...CONDITIONS.flatMap(({ claims, find, doubtsRun }) =>
      caveatIf('condition', claims, find(subject, manifests), { doubtsRun }),
    ),
  ];
}
