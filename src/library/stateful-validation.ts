import { readFileSync } from 'fs';
import { relative } from 'path';
import { checkedProperties, type StatefulValidationProperties } from './properties';
import type { ValidationContext } from './validation';
import { violations } from './violations';
import { thousands } from '../base/format';
import { KNOWING } from '../cache/known';
import { kubernetesText } from '../environment/kubernetes';
import { inputFrom } from '../input';
import { constructPaths } from '../input/construct-paths';
import { prove } from '../prove';
import { synthesisText, text } from '../report/prove/text';

/**
 * Proves every StatefulSet of the app in `cdk8s synth`, which fails if a guarantee is refuted. In cdk8s.yaml:
 *
 *     validations:
 *       - package: ./node_modules/cdk8s-stateful/lib/plugin
 *         version: 2.0.0
 *         class: StatefulValidation
 *
 * Write the package as a path: cdk8s-cli would install a package name from the registry a second time, and does not
 * support sub-paths.
 */
export class StatefulValidation {
  private readonly properties: StatefulValidationProperties;

  constructor(properties: StatefulValidationProperties = {}) {
    this.properties = properties;
  }

  async validate(context: ValidationContext): Promise<void> {
    const { cluster, ...rest } = checkedProperties(this.properties);
    const options = {
      ...rest,
      ...(cluster === undefined ? {} : { cluster: { path: cluster, bytes: readFileSync(cluster) } }),
    };
    const files = context.manifests.map((path) => ({ path: relative(process.cwd(), path), bytes: readFileSync(path) }));
    const { input, source } = inputFrom(files, [(manifests) => constructPaths(context.metadata, manifests)]);
    const report = prove(input, { explorer: KNOWING, ...options });
    for (const violation of violations(report, options.failOn, context.metadata)) {
      context.report.addViolation(violation);
    }
    // The table of cdk8s-cli has no room for a counterexample, so log it. If standard output is for the manifests,
    // print nothing else there.
    if (report.exitCode !== 0 && !context.stdout) {
      context.logger.log(text(report, { source, failOn: options.failOn, onlyFailures: true }));
    }
    if (report.exitCode === 0 && report.sets.length > 0 && !context.stdout) {
      context.logger.log(synthesisText(report, { failOn: options.failOn }));
    }
    context.report.submit(report.exitCode === 0 ? 'success' : 'failure', {
      'Stateful sets': thousands(report.sets.length),
      'Kubernetes': kubernetesText(report.kubernetes, report.featureGates),
    });
  }
}
