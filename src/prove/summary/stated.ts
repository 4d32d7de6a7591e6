/** The tick of a stated guarantee: the author's words, with the events that the proof leaves out. */
import { plural } from '../../base/format';
import { readinessGuess, takesUnreadyFirst, unseenByGuard } from './clauses';
import { LATER_FAILURE, STALE_CACHES } from './evidence';
import { type Stated, statedText } from '../../manifest/stated';
import type { Subject } from '../../subject';
import { lowestSize } from '../question/stated';
import type { Statement } from '../report';

function exceptionsOf({ id, pods = 0, during = [] }: Stated, subject: Subject): string[] {
  switch (id) {
    case 'stated/at-least-ready':
      return [
        LATER_FAILURE,
        ...(during.includes('scale-down') ? [`a scale-down below ${plural(lowestSize(pods, subject), 'pod')}`] : []),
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
  const detail = ['stated/starts-from-nothing', 'stated/at-least-ready'].includes(stated.id) && readinessGuess(subject);
  const exceptions = exceptionsOf(stated, subject);
  return {
    topic: 'stated',
    status: 'proved',
    guarantee: stated.id,
    text: statedText(stated),
    ...(detail && { detail }),
    ...(exceptions.length > 0 && { exceptions }),
  };
}
