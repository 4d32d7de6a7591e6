import { readProvable, type Provable } from './charts';
import { withInertErrors } from './messages';
import type { ClusterOptions } from '../environment/options';
import { replay } from '../prove';
import { SNAPSHOT_START, timelineSnapshot, withoutHashes } from '../report/timeline/snapshot';
import { chosenSubject } from '../subject/chosen';
import { isDatabase } from '../subject/database';

/**
 * The run of a scenario as text for `toMatchSnapshot()`.
 *
 * @param set the StatefulSet, such as `db` or `prod/db`. Needed only if the chart has more than one
 * @param options the cluster
 */
export function timeline(provable: Provable, scenario: string, set?: string, options: ClusterOptions = {}): string {
  return withInertErrors(() => {
    const { input } = readProvable(provable);
    const request = { ...options, scenario, ...(set === undefined ? {} : { set }) };
    const run = replay(input, request);
    const text = timelineSnapshot(run);
    // The hashes of a database change with the scripts of the library.
    return isDatabase(chosenSubject(input, request).subject) ? withoutHashes(text, run) : text;
  });
}

/** Prints timelines without quotes and escapes, which would make a hundred lines hard to read. */
export const timelineSerializer = {
  test: (value: unknown): boolean => typeof value === 'string' && SNAPSHOT_START.test(value),
  serialize: (value: unknown): string => value as string,
};
