/** Another C library under data whose indexes are sorted by it. */
import { keepsData } from './engine-upgrade';
import { detail, ruleFor } from './rule';
import { engineOf } from '../../images';
import { cLibraryOf, isOtherLibrary } from '../../images/c-library';
import { upgradeProblem } from '../../images/upgrades';
import { pairedContainers } from '../containers';
import { upgradesDataOf } from '../own-database';
import type { Consequence } from '../report';

export const collation = ruleFor(
  ['updated'],
  (change) =>
    pairedContainers(change).flatMap((pair): Consequence[] => {
      const { before, after } = pair;
      const sorts = engineOf(after)?.sortsByCLibrary;
      const [old, written] = [before.image ?? '', after.image ?? ''];
      const [from, to] = [old, written].map(cLibraryOf);
      if (sorts === undefined || !isOtherLibrary(from, to) || !keepsData(change.old, before)) return [];
      // Data that have to be dumped get new indexes.
      const isDumped = upgradeProblem(old, written) !== undefined && !upgradesDataOf(change.new, old);
      if (isDumped || sorts.unless.test(pair.from().everything)) return [];
      return [
        {
          rule: 'collation',
          headline: 'BREAKS',
          fails: true,
          details: [
            detail('data', `${to} may sort text otherwise than ${from}: ${sorts.why}`),
            detail('instead', `keep the system of the old image. Or stop the writers, merge, and run ${sorts.mend}`),
          ],
        },
      ];
    })[0],
);
