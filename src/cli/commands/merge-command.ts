import { readFile } from '../../input/files';
import { merge } from '../../prove/verdict/shards';
import { PLAIN } from '../../report/format/palette';
import { checkOutputs, parseOutputs, REPORT_FORMATS, writeOutputs } from '../output/outputs';
import { renderReport } from '../output/report-outputs';
import type { Terminal } from '../output/terminal';
import { reportIn } from '../proof/shard-report';

/** The flags as commander parses them. */
export interface MergeFlags {
  readonly output?: readonly string[];
}

/** The largest report of a shard: about the longest string that Node.js can hold. */
const MAX_REPORT_BYTES = 500 * 2 ** 20;

/**
 * `merge`: one report from the reports of all shards. It does not read the manifests, so the text shows no source
 * lines.
 */
export function mergeCommand(paths: readonly string[], flags: MergeFlags, terminal: Terminal): number {
  const outputs = parseOutputs(flags.output ?? [], REPORT_FORMATS);
  checkOutputs(outputs, paths);
  const report = merge(paths.map((path) => reportIn(readFile(path, MAX_REPORT_BYTES))));
  writeOutputs(outputs, terminal, ({ format, file }) =>
    renderReport(report, format, { palette: file === undefined ? terminal.palette : PLAIN }),
  );
  return report.exitCode;
}
