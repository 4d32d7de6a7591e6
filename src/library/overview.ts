import { type Provable, readProvable } from './charts';
import { withInertErrors } from './messages';
import type { ClusterOptions } from '../environment/options';
import { overviewText } from '../report/overview';
import { subjectsNamed } from '../subject/chosen';

export interface OverviewOptions extends ClusterOptions {
  /** It selects nothing: each overview is complete. */
  readonly complete?: boolean;
}

/**
 * The choices in a chart that a reviewer decides on, as text for `toMatchSnapshot()`: every property and patch of a
 * database, and every field of other objects. So each change of the program changes the text. It leaves out what only
 * the library decides, such as scripts, and the images and rights of its own pods.
 */
export function overview(provable: Provable, options: OverviewOptions = {}): string {
  return withInertErrors(() => {
    const { subjects, manifests } = subjectsNamed(readProvable(provable, []).input, options);
    return overviewText(subjects, manifests);
  });
}
