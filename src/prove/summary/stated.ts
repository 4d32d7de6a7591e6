/** The tick of a stated guarantee: the author's words, with the events that the proof leaves out. */
import { takesUnreadyFirst, unseenByGuard } from './clauses';
import { STALE_CACHES } from './evidence';
import { type Stated, statedText } from '../../manifest/stated';
import type { Subject } from '../../subject';
import type { Statement } from '../report';

function exceptionsOf({ id, during = [] }: Stated, subject: Subject): string[] {
  switch (id) {
    case 'stated/at-least-ready':
      return [
        'a pod that fails after another pod was stopped',
        ...(during.includes('scale-down')
          ? [`a scale-down below that number${subject.quorum ? ' or a majority' : ''}`]
          : []),
        ...(subject.guards.order === 'on' ? unseenByGuard(subject) : []),
      ];
    case 'stated/keeps-volumes':
      return subject.guards.deletionProtection === 'on' ? [] : ['a request to delete a PVC or its namespace'];
    case 'stated/scales-down-in-order':
      return [STALE_CACHES, ...(subject.parallel ? ['unready pods', 'a scale-down to zero'] : [])];
    case 'stated/updates-in-order':
      return [STALE_CACHES, ...(takesUnreadyFirst(subject) ? ['unready pods'] : [])];
    case 'stated/starts-from-nothing':
      return [];
    default:
      return [STALE_CACHES];
  }
}

export function statedStatement(stated: Stated, subject: Subject): Statement {
  const exceptions = exceptionsOf(stated, subject);
  return {
    topic: 'stated',
    status: 'proved',
    guarantee: stated.id,
    text: statedText(stated),
    ...(exceptions.length > 0 && { exceptions }),
  };
}
