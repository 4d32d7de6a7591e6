/**
 * The prover within a program of the user: the matchers of jest and vitest, the plugin of `cdk8s synth`, and
 * `Proof.inSynth`. The package has it as one module, which loads faster than hundreds (projenrc/bundle.js).
 */
export type { Provable } from './charts';
export { guarantees } from './guarantees';
export { losses } from './losses';
export { matchers, toBeProved, toBeRefutedBy, toChangeNothing, toUpgradeSafelyFrom } from './matchers';
export { overview, type OverviewOptions } from './overview';
export type { StatefulValidationProperties } from './properties';
export { scriptSerializer } from './script-serializer';
export { StatefulValidation } from './stateful-validation';
export { proveCharts, type SynthesisOptions, type SynthesisProof, type SynthesizedFiles } from './synthesis';
export { timeline, timelineSerializer } from './timeline';
export type { ValidationContext, ValidationReport, Violation } from './validation';
