import { writeInDatabase } from './database-advice';
import { found, POD, podOf, workloadTitle } from './pods';
import type { StaticRule } from './rule';
import { inProse } from '../../base/format';
import { imageWithExtensions } from '../../images/extension-images';
import { BUNDLED_EXTENSIONS } from '../../images/parameters/recorded';
import { repositoryOf, tagOf } from '../../images/reference';
import { unique } from '../../manifest/grouped';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { ownEngineOf } from '../../subject/database';
import { readRows } from '../../subject/database/accounts';

const id = 'hygiene/extensions';

/** With failover, /usr/local/sbin has the copy of Patroni. */
const MAY_BRING_EXTENSIONS = /extension|^\/usr\/(?!local\/sbin$)/;

export const extensions: StaticRule = {
  id,
  title: 'the image of a StatefulDatabase has the extensions that it declares',
  check: (subject, manifests) => {
    const missing = findMissingExtensions(subject, manifests);
    if (missing.length === 0) return [];
    return [
      found(id, subject, [...POD, 'containers', 0, 'image'], {
        severity: 'error',
        message: `${workloadTitle(subject)} declares ${inProse(missing)}, which the official image does not have`,
        reason: 'the servers cannot apply the declarations, so new logins and migrations wait forever',
        advice: adviseImage(subject, missing),
      }),
    ];
  },
};

/** An image with another C library would harm the indexes of a database that runs. */
export function adviseImage(set: Subject, missing: readonly string[]): string {
  const [{ image = '' }] = podOf(set).containers;
  const published = imageWithExtensions(image, missing);
  if (published !== undefined) return writeInDatabase(`image: '${published}'`);
  return `${writeInDatabase('image')}, with one that has ${inProse(missing)}. If the database has data, build it FROM ${image}, so that text is sorted as before`;
}

export function findMissingExtensions(set: Subject, manifests: Manifests): string[] {
  if (ownEngineOf(set) !== 'postgresql') return [];
  const [server] = podOf(set).containers;
  const { image = '', volumeMounts = [] } = server;
  // Alpine's images also have the procedural languages, and a volume can bring any extension.
  if (repositoryOf(image) !== 'library/postgres' || tagOf(image).includes('alpine')) return [];
  if (volumeMounts.some(({ mountPath }) => MAY_BRING_EXTENSIONS.test(mountPath))) return [];
  const names = readRows(set, manifests, 'declared').flatMap(([kind, , name]) => (kind === 'extension' ? name : []));
  return unique(names).filter((name) => !BUNDLED_EXTENSIONS.includes(name));
}
