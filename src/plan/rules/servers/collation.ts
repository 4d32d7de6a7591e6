/** Another C library under data whose indexes are sorted by it. */
import { serverRule } from '../rule';
import { engineOf } from '../../../images';
import { cLibraryOf, isOtherLibrary } from '../../../images/c-library';
import { upgradeProblem } from '../../../images/upgrades';
import { keepsData, pairedContainers } from '../../changes/containers';
import { upgradesDataOf } from '../../changes/own-database';
import { detail } from '../details';

export const collation = serverRule(['updated'], (change) => {
  for (const { before, after, settingsBefore } of pairedContainers(change)) {
    const sorts = engineOf(after)?.sortsByCLibrary;
    if (sorts === undefined || !keepsData(change.before, before)) continue;
    const { image: oldImage = '' } = before;
    const { image: newImage = '' } = after;
    const oldLibrary = cLibraryOf(oldImage);
    const newLibrary = cLibraryOf(newImage);
    if (!isOtherLibrary(oldLibrary, newLibrary)) continue;
    // Data that have to be dumped get new indexes.
    const isDumped = upgradeProblem(oldImage, newImage) !== undefined && !upgradesDataOf(change.after, oldImage);
    if (isDumped || sorts.unless.test(settingsBefore().everything)) continue;
    const details = [
      detail('data', `${newLibrary} may sort text otherwise than ${oldLibrary}: ${sorts.why}`),
      detail('instead', `keep the system of the old image. Or stop the writers, merge, and run ${sorts.mend}`),
    ];
    return { rule: 'collation', headline: 'BREAKS', fails: true, details };
  }
  return undefined;
});
