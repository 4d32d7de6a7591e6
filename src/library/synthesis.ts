import type { Chart } from 'cdk8s';
import { inputOfCharts } from './charts';
import { KNOWING } from '../cache/known';
import { readFile } from '../input/files';
import { UsageError } from '../input/usage-error';
import { type ProveOptions, RequestError, prove } from '../prove';
import { synthesisText, text } from '../report/prove/text';

/** The contents of the files that `app.synth()` writes, by file name. */
export interface SynthesizedFiles {
  readonly [path: string]: string;
}

/** Options of a proof, with the path of the cluster profile in place of its contents. */
export interface SynthesisOptions extends Omit<ProveOptions, 'cluster'> {
  readonly cluster?: string;
}

export interface SynthesisProof {
  readonly isProved: boolean;
  /** The list of proved guarantees, or else the report of the failures. */
  readonly text: string;
}

export function proveCharts(
  charts: readonly Chart[],
  files: SynthesizedFiles,
  options: SynthesisOptions,
): SynthesisProof {
  const read = Object.entries(files).map(([path, yaml]) => ({ path, bytes: new TextEncoder().encode(yaml) }));
  const { input, source } = inputOfCharts(read, charts);
  const { cluster, ...rest } = options;
  try {
    const profile = cluster === undefined ? {} : { cluster: readFile(cluster) };
    const report = prove(input, { explorer: KNOWING, ...rest, ...profile });
    if (report.exitCode === 0) return { isProved: true, text: synthesisText(report, { failOn: options.failOn }) };
    const failures = text(report, { source, failOn: options.failOn, onlyFailures: true });
    return { isProved: false, text: `not proved\n\n${failures}` };
  } catch (error) {
    if (error instanceof RequestError || error instanceof UsageError) {
      return { isProved: false, text: `cannot be proved: ${error.message}` };
    }
    throw error;
  }
}
