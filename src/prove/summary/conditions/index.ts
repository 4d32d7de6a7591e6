/** The conditions under which the ticks of one StatefulSet hold. */
import { FIELDS } from './fields';
import { unique } from '../../../manifest/grouped';
import type { Manifests } from '../../../manifest/objects';
import type { Subject } from '../../../subject';
import type { Statement } from '../../report';

const CONDITIONS = unique(Object.values(FIELDS).flatMap((rows) => rows.flatMap(({ conditions }) => conditions)));

/** Returns the words after "only if", or undefined for a tick without a condition. */
export type ConditionOf = (claim: Pick<Statement, 'topic' | 'guarantee'>) => string | undefined;

export function conditionsOf(subject: Subject, manifests: Manifests): ConditionOf {
  const found = CONDITIONS.map(({ claims, find }) => ({ claims, text: find(subject, manifests) })).filter(
    ({ text }) => text !== undefined,
  );
  return ({ topic, guarantee }) =>
    found
      .filter(({ claims }) => claims.includes(guarantee) || claims.includes(`${topic} ${guarantee}`))
      .map(({ text }) => text)
      .join(', and if ') || undefined;
}
