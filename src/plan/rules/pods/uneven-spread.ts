/** A scale-down after which the volumes may break a required spread. */
import { inConstructWords } from '../../../subject/construct-words';
import { spreadAtRisk } from '../../../subject/uneven-spread';
import { detail, warning } from '../details';
import { EXISTING, ruleFor } from '../rule';

export const unevenSpread = ruleFor(EXISTING, ({ before, after }) => {
  if (!before.parallel || after.replicas >= before.replicas) return undefined;
  const constraint = spreadAtRisk(after, before.replicas, after.replicas);
  if (constraint === undefined) return undefined;
  const { topologyKey, maxSkew } = constraint;
  return warning('spread', [
    detail(
      'spread',
      `under Parallel, the volumes that stay can be uneven over ${topologyKey}:` +
        ` a pod that is replaced then exceeds maxSkew ${maxSkew}, and stays Pending`,
    ),
    detail(
      'first',
      inConstructWords(
        after,
        `check where the ${after.replicas} pods that stay run, or write whenUnsatisfiable: ScheduleAnyway`,
      ),
    ),
  ]);
});
