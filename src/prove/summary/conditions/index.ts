/** The conditions under which the ticks of one StatefulSet hold. */
import { FIELDS } from './fields';
import { unique } from '../../../manifest/grouped';
import type { Manifests } from '../../../manifest/objects';
import type { Subject } from '../../../subject';
import { withRangeOfKeda } from '../../../subject/keda';
import type { Cell, Statement } from '../../report';

const CONDITIONS = unique(Object.values(FIELDS).flatMap((rows) => rows.flatMap(({ conditions }) => conditions)));

/** Returns the words after "only if", or undefined for a tick without a condition. */
export type ConditionOf = (claim: Pick<Statement, 'topic' | 'guarantee'>) => string | undefined;

/** The scenarios of a start give each pod a node. Only the scenario `placement` shows whether there is one. */
const PLACED = { claims: ['boot/completes', 'boot/restarts'], text: 'each pod gets a node and its volumes' };
const strandsPod = ({ scenario, verdict }: Cell): boolean => scenario === 'placement' && verdict === 'REFUTED';

/** @param explored the cells of the scenarios */
export function conditionsOf(subject: Subject, manifests: Manifests, explored: readonly Cell[] = []): ConditionOf {
  const scaled = withRangeOfKeda(subject, manifests);
  const found = CONDITIONS.map(({ claims, find }) => ({ claims, text: find(scaled, manifests) })).filter(
    ({ text }) => text !== undefined,
  );
  const all = explored.some(strandsPod) ? [PLACED, ...found] : found;
  return ({ topic, guarantee }) =>
    all
      .filter(({ claims }) => claims.includes(guarantee) || claims.includes(`${topic} ${guarantee}`))
      .map(({ text }) => text)
      .join(', and if ') || undefined;
}
