import { warn } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';

/**
 * For files with a setting on each line. Line ends at the end of a value do no harm, and neither do those after a
 * backslash in a file that continues such lines.
 *
 * Warns if a line end turns a part of a setting into another one.
 */
export function checkSingleLines(
  workload: StatefulWorkload,
  file: { readonly name: string; readonly continuesLines?: boolean },
  settings: { readonly [name: string]: string } = {},
): void {
  for (const [name, value] of Object.entries(settings)) {
    const line = `${name}=${value}`.trimEnd();
    if (!/[\r\n]/.test(file.continuesLines ? line.replace(/\\\r?\n/g, '') : line)) continue;
    warn(
      workload,
      `the setting ${JSON.stringify(name)} has a line end`,
      `${file.name} has a setting on each line, so the server reads the rest as another one`,
      'Write it on one line, and give each setting a key of its own',
    );
  }
}
