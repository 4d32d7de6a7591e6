/** Nothing stays in a Namespace that any unit deletes. The row of the Namespace fails for the data (contents.ts). */
import { hasNamespace, latestOf } from '../../apply/applied';
import type { Consequence, Detail } from '../../report';
import { detail } from '../details';
import type { Change } from '../rule';

/** Corrects the details that say that an object or its claims stay. */
export function withNamespaceFate(consequence: Consequence, { applied, surroundings }: Change): Consequence {
  const { kind, namespace } = latestOf(applied);
  if (!hasNamespace(kind) || !surroundings.live.deletesNamespace(namespace)) return consequence;
  const details = consequence.details.flatMap((kept) => asDeleted(kept, namespace));
  return { ...consequence, details };
}

function asDeleted(kept: Detail, namespace: string): Detail[] {
  const lines = kept.internal?.ifDeleted;
  if (lines === undefined) return [kept];
  return lines.map((line) => detail(kept.label, `${line} with Namespace ${namespace}`));
}
