import { refusedPods } from './refused-pods';
import type { StaticRule } from './rule';
import { ADMITTED } from '../../manifest/findings';

/** A set that the API server rejects never becomes a subject, so only its pods remain to be checked. */
export const admitted: StaticRule = {
  id: ADMITTED,
  title: 'the API server accepts the StatefulSet, its PVCs and its pods',
  check: (subject) => {
    const refused = refusedPods(subject);
    return refused === undefined ? [] : [refused.diagnostic];
  },
};
