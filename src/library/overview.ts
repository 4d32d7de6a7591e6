import { type Provable, readProvable } from './charts';
import { withInertErrors } from './messages';
import type { ClusterOptions } from '../environment/options';
import { overviewText } from '../report/overview';
import { subjectsNamed } from '../subject/chosen';
import { completeOverviewText } from '../report/overview/complete';

export interface OverviewOptions extends ClusterOptions {
  /**
   * Shows every property and patch of a database, and every field of other objects, so that each change of the program
   * changes the text. It leaves out what only the library decides, such as the images and rights of its own pods.
   *
   * @default false - only selected fields
   */
  readonly complete?: boolean;
}

/**
 * The choices in a chart that a reviewer decides on, as text for `toMatchSnapshot()`: pods, images, storage, settings,
 * accounts, rights, network, losses and, from `Defaults.V1_4` on, backups. It has no scripts and no checksums, so few
 * updates of the library change it.
 * Pass `{ complete: true }` for a new snapshot.
 */
export function overview(provable: Provable, options: OverviewOptions = {}): string {
  return withInertErrors(() => {
    const { subjects, manifests } = subjectsNamed(readProvable(provable, []).input, options);
    return (options.complete ? completeOverviewText : overviewText)(subjects, manifests);
  });
}
