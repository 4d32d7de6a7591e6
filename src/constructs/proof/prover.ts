import { Chart, Names, Yaml } from 'cdk8s';
import type { ProofOptions } from './proof-options';
import type * as library from '../../library';

/**
 * The files that `app.synth()` writes with its default options, except that charts that depend on each other get no
 * number before their names.
 */
export function synthesizedFiles(charts: readonly Chart[]): library.SynthesizedFiles {
  return Object.fromEntries(
    charts.map((chart) => [`${Names.toDnsLabel(chart)}.k8s.yaml`, Yaml.stringify(...chart.toJson())]),
  );
}

export function proveCharts(
  charts: readonly Chart[],
  files: library.SynthesizedFiles,
  options: ProofOptions,
): library.SynthesisProof {
  const { kubernetes, ...rest } = options;
  return loadProver().proveCharts(charts, files, {
    ...rest,
    ...(kubernetes === undefined ? {} : { kubernetes: kubernetes.version, featureGates: kubernetes.featureGates }),
  });
}

/**
 * Loads the prover on first use: that takes as long as loading cdk8s-plus, and most runs need only the constructs.
 */
function loadProver(): typeof library {
  // oxlint-disable-next-line typescript/no-require-imports
  return require('../../library');
}
