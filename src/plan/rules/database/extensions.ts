/** A StatefulDatabase declares an extension that the official image of PostgreSQL does not have. */
import { adviseImage, findMissingExtensions } from '../../../prove/rules/extensions';
import type { Consequence } from '../../report';
import { detail, listed } from '../details';
import { ruleFor } from '../rule';

export const missingExtensions = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const earlier = findMissingExtensions(change.before, change.surroundings.before);
  const missing = findMissingExtensions(change.after, change.surroundings.after).filter(
    (name) => !earlier.includes(name),
  );
  if (missing.length === 0) return undefined;
  return {
    rule: 'accounts',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('extension', `the official image has no ${listed(missing)}, so new logins and migrations wait forever`),
      detail('instead', adviseImage(change.after, missing)),
    ],
  };
});
