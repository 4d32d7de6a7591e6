import type { Labels } from './pods';

/** Labels that charts and release tools change with every release (helm.sh, Helm's best practices for labels). */
const CHANGING = /(?:^|[-_./a-z])(?:chart|version|tag)$/i;
/** Such as `scanner-3.1.0`, `v1.4.1` and `2024.10.3`. `v1` usually names a variant that stays. */
const VERSION = /(?:^|[-_v])\d+\.\d+/;
/** Three numbers are a version in any label, unless they are part of an address. */
const WHOLE_VERSION = /(?:^|[-_v])\d+\.\d+\.\d+(?![.\d])/;

/** The keys of the labels that have the version of a release. */
export const releaseLabels = (labels: Labels): string[] =>
  Object.entries(labels)
    .filter(
      ([key, value]) =>
        key === 'app.kubernetes.io/version' || (CHANGING.test(key) ? VERSION : WHOLE_VERSION).test(value),
    )
    .map(([key]) => key);
