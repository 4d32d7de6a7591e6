import { Chart } from 'cdk8s';
import { IConstruct } from 'constructs';
import { ProofOptions } from './proof-options';
import { proveCharts, synthesizedFiles } from './prover';
import type { SynthesisProof } from '../../library';

/**
 * Proves the StatefulSets of an app during its synthesis, in any language: in `cdk8s synth`, `app.synth()` and
 * `Testing.synth(chart)`.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/prove-a-repository.md
 */
export class Proof {
  /**
   * Makes the synthesis fail with the report of the command line if a guarantee is refuted or the proof is
   * inconclusive.
   *
   * The proof takes longer than the synthesis. Identical StatefulSets are proved once.
   *
   * @param scope an app for all its charts, a chart for itself and its nested charts, or a construct for its chart
   * @param options options of the proof
   */
  public static inSynth(scope: IConstruct, options: ProofOptions = {}): void {
    const knownFailures = new Map<string, string[]>();
    let isRendering = false;
    scope.node.addValidation({
      validate: () => {
        // Rendering the charts validates the app again, which leads back here.
        if (isRendering) return [];
        isRendering = true;
        try {
          const charts = chartsOf(scope);
          const files = synthesizedFiles(charts);
          const key = JSON.stringify(files);
          const failures = knownFailures.get(key) ?? reportProof(proveCharts(charts, files, options));
          knownFailures.set(key, failures);
          return failures;
        } finally {
          isRendering = false;
        }
      },
    });
  }

  private constructor() {}
}

/** Prints a pass, and returns a failure. Standard output may be for the manifests. */
function reportProof({ isProved, text }: SynthesisProof): string[] {
  if (!isProved) return [text];
  process.stderr.write(text);
  return [];
}

function chartsOf(scope: IConstruct): Chart[] {
  const charts = scope.node.findAll().filter(Chart.isChart);
  return charts.length > 0 ? charts : [Chart.of(scope)];
}
