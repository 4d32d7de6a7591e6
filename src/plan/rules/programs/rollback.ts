/** Flux returns to the old image by itself, although the new one may have converted the data. */
import { upgradeProblem } from '../../../images/upgrades';
import { writersOf } from '../../changes/writers';
import type { Consequence } from '../../report';
import { controllerOf, decide } from '../../tools/table';
import { detail, warning } from '../details';
import type { Change } from '../rule';

export function automaticRollback(change: Change, others: readonly Consequence[]): Consequence[] {
  const { before, after: applier } = change.surroundings.sync.appliers;
  if (before === undefined || applier === undefined) return [];
  if (decide('refused', controllerOf(applier), { applier })?.id !== 'release-rolls-back') return [];
  const versions = others.filter(({ rule }) => rule === 'engine-version');
  // A server that refuses the old data has not changed them.
  if (versions.some(({ fails }) => fails)) return [];
  const isFinal = writersOf(change).some((writer) =>
    upgradeProblem(writer.after.image ?? '', writer.before.image ?? ''),
  );
  if (!isFinal && versions.length === 0) return [];
  const outcome = isFinal ? 'cannot start on the converted data' : 'may not start on converted data';
  return [
    warning('engine-version', [
      detail(
        'sync',
        `if the upgrade fails or outlasts its timeout, Flux rolls the release back, and the old version ${outcome}`,
      ),
      detail(
        'instead',
        'write upgrade.strategy.name: RetryOnFailure in the HelmRelease, with which Flux tries the new version again',
      ),
    ]),
  ];
}
