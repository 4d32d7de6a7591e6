import { type Provable, readProvable } from './charts';
import { withInertErrors } from './messages';
import { REMEMBERING } from '../cache/remembering';
import { EXIT } from '../manifest/exit-code';
import { prove, type ProveOptions } from '../prove';
import { guaranteesSnapshot } from '../report/prove/snapshot';
import { text } from '../report/prove/text';

/**
 * The proved guarantees and limits of each StatefulSet, as text for `toMatchSnapshot()`. It has no versions and no
 * numbers of states, so an update of the library changes it only if an answer changes.
 *
 * @throws if the manifests cannot be read
 */
export function guarantees(provable: Provable, options: ProveOptions = {}): string {
  return withInertErrors(() => {
    const { input, source } = readProvable(provable);
    const report = prove(input, { ...options, explorer: REMEMBERING });
    if (report.exitCode === EXIT.unreadable) throw new Error(text(report, { source, onlyFailures: true }));
    return guaranteesSnapshot(report, options.failOn);
  });
}
