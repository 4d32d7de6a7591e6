import { type Provable, readProvable } from './charts';
import { withInertErrors } from './messages';
import type { ClusterOptions } from '../environment/options';
import { overviewText } from '../report/overview';
import { subjectsNamed } from '../subject/chosen';

/**
 * The choices in a chart that a reviewer decides on, as text for `toMatchSnapshot()`: pods, images, storage, settings,
 * accounts, rights, network, losses and, from `Defaults.V1_4` on, backups. It has no scripts and no checksums, so few
 * updates of the library change it.
 *
 * @param options the cluster
 */
export function overview(provable: Provable, options: ClusterOptions = {}): string {
  return withInertErrors(() => {
    const { subjects, manifests } = subjectsNamed(readProvable(provable).input, options);
    return overviewText(subjects, manifests);
  });
}
