/** A StatefulDatabase declares an extension that the official image of PostgreSQL does not have. */
import { BUNDLED_EXTENSIONS } from '../../../images/parameters/recorded';
import { repositoryOf, tagOf } from '../../../images/reference';
import type { Manifests } from '../../../manifest/objects';
import { settingsIn } from '../../../prove/rules/data-mounts';
import { podOf } from '../../../prove/rules/pods';
import type { Subject } from '../../../subject';
import { ownEngineOf } from '../../changes/own-database';
import type { Consequence } from '../../report';
import { detail, listed } from '../details';
import { ruleFor } from '../rule';

export const missingExtensions = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const earlier = findMissing(change.before, change.surroundings.before);
  const missing = findMissing(change.after, change.surroundings.after).filter((name) => !earlier.includes(name));
  if (missing.length === 0) return undefined;
  return {
    rule: 'accounts',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('extension', `the official image has no ${listed(missing)}, so new logins and migrations wait forever`),
      detail('instead', 'write an image that has it, such as that of pgvector/pgvector or postgis/postgis'),
    ],
  };
});

function findMissing(set: Subject, manifests: Manifests): string[] {
  if (ownEngineOf(set) !== 'postgresql') return [];
  const [server] = podOf(set).containers;
  const { image = '', volumeMounts = [] } = server;
  // Alpine's images also have the procedural languages, and a volume can bring any extension.
  if (repositoryOf(image) !== 'library/postgres' || tagOf(image).includes('alpine')) return [];
  if (volumeMounts.some(({ mountPath }) => /extension|^\/usr\//.test(mountPath))) return [];
  // constructs/engines/shared/declared.sh describes the file.
  const declared = settingsIn(set, manifests, server).files.get('/accounts/declared') ?? '';
  const names = [...declared.matchAll(/^extension\t.*\t([\w-]+)$/gm)].map(([, name]) => name);
  return [...new Set(names)].filter((name) => !BUNDLED_EXTENSIONS.includes(name));
}
