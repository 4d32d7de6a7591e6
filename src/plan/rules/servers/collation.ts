/** Another C library under data whose indexes are sorted by it. */
import { serverRule } from '../rule';
import { engineOf } from '../../../images';
import { cLibraryOf, isExactLibrary, isOtherLibrary } from '../../../images/c-library';
import { lastPartOf } from '../../../images/reference';
import { upgradeProblem } from '../../../images/upgrades';
import { keepsData, pairedContainers } from '../../changes/containers';
import { upgradesDataOf } from '../../changes/own-database';
import { breaks, detail, warning } from '../details';

export const collation = serverRule(['updated'], (change) => {
  const found = pairedContainers(change).flatMap(({ before, after, settingsBefore }) => {
    const sorts = (engineOf(after) ?? engineOf(before))?.sortsByCLibrary;
    if (sorts === undefined || !keepsData(change.before, before)) return [];
    const { image: oldImage = '' } = before;
    const { image: newImage = '' } = after;
    // Data that have to be dumped get new indexes.
    const isDumped = upgradeProblem(oldImage, newImage) !== undefined && !upgradesDataOf(change.after, oldImage);
    if (oldImage === newImage || isDumped || sorts.unless.test(settingsBefore().everything)) return [];
    const [oldLibrary, newLibrary] = [oldImage, newImage].map(cLibraryOf);
    const instead = detail(
      'instead',
      `keep the system of the old image. Or stop the writers, merge, and run ${sorts.mend}`,
    );
    if (isOtherLibrary(oldLibrary, newLibrary)) {
      return breaks('collation', [
        detail('data', `${newLibrary} may sort text otherwise than ${oldLibrary}: ${sorts.why}`),
        instead,
      ]);
    }
    const doubt = doubtAbout(oldImage, newImage);
    return doubt === undefined ? [] : warning('collation', [detail('data', `${doubt}, ${sorts.why}`), instead]);
  });
  return found.find(({ fails }) => fails) ?? found[0];
});

/** Only one of the images shows its library. Adding the system to a tag is what `hygiene/image-tag` advises. */
function doubtAbout(oldImage: string, newImage: string): string | undefined {
  const [wasKnown, isKnown] = [oldImage, newImage].map(cLibraryOf).map(isExactLibrary);
  if (wasKnown === isKnown || (isKnown && lastPartOf(oldImage) === lastPartOf(newImage))) return undefined;
  const [known, unknown] = wasKnown ? [oldImage, newImage] : [newImage, oldImage];
  return `${unknown} does not show its C library. If that is not ${cLibraryOf(known)}, as in ${known}`;
}
