/**
 * Images of Bitnami: pods that have to pull one that is gone, and databases that leave one by a change of the manifest.
 */
import type { Container } from '../../../manifest/api/types';
import { engineOf } from '../../../images';
import { repositoryOf } from '../../../images/reference';
import { withdrawalOf } from '../../../images/registries';
import { pairedContainers } from '../../changes/containers';
import { detail, warning } from '../details';
import { serverRule } from '../rule';
import { changesTemplate } from './data-place';

const isBitnami = ({ image = '' }: Container): boolean =>
  /(?:^|\/)bitnami(?:legacy|secure)?\//.test(repositoryOf(image));

/** It fails no run: a mirror or a node may still have the image, and `dataPlace` judges the folders. */
export const bitnamiImage = serverRule(['updated'], (change) => {
  const createsPods = change.set ? Boolean(change.set.run?.created.length) : changesTemplate(change);
  if (!createsPods) return undefined;
  const pairs = pairedContainers(change);
  const [gone] = pairs.flatMap(({ after }) => (isBitnami(after) ? (withdrawalOf(after.image ?? '') ?? []) : []));
  const leaves = pairs.some(
    ({ before, after }) => isBitnami(before) && !isBitnami(after) && engineOf(after)?.keepsData === true,
  );
  if (gone === undefined && !leaves) return undefined;
  const adopt = 'give the old manifests to `npx --no cdk8s-stateful adopt`';
  const text =
    gone === undefined
      ? `the images of Bitnami have their own users, directories and settings: ${adopt}`
      : `a node without a copy cannot pull it any more; it is now ${gone.instead}.` +
        ` To move a database to an official image, ${adopt}`;
  if (gone !== undefined) return warning('image', [detail('image', text)]);
  return { rule: 'image', headline: 'CHANGES', fails: false, details: [detail('image', text)] };
});
