// The only file below `constructs` that uses cdk8s: the matchers take charts.
import type { ApiObject, Chart } from 'cdk8s';
import { type Input, inputFrom, nothingToProve } from '../input';
import type { ConstructPath } from '../input/construct-paths';
import type { WrittenObject } from '../manifest/objects';

/** Loads cdk8s on first use: the plugin and manifests in YAML do without. */
const cdk8s = (): typeof import('cdk8s') => module.require('cdk8s');

/** A chart, the result of `Testing.synth(chart)`, or YAML. */
export type Provable = Chart | readonly object[] | string;

/** Reads the input of a matcher as if `cdk8s synth` had written it, so that the proof is about what is deployed. */
export function readProvable(provable: Provable): Input {
  const read = readManifestsOf(provable);
  const nothing = nothingToProve(read.input);
  if (nothing !== undefined) throw new Error(nothing);
  return read;
}

/** The same for manifests that need not have a StatefulSet. */
export function readManifestsOf(provable: Provable): Input {
  const chart = isChart(provable) ? provable : undefined;
  const file = {
    path: chart ? `${chart.node.id}.k8s.yaml` : 'manifests.yaml',
    bytes: new TextEncoder().encode(yamlOf(provable)),
  };
  return inputFrom([file], chart ? [() => pathsIn([chart])] : []);
}

const isChart = (provable: Provable): provable is Chart =>
  typeof provable !== 'string' && cdk8s().Chart.isChart(provable);

export function yamlOf(provable: Provable): string {
  if (typeof provable === 'string') return provable;
  const { Testing, Yaml } = cdk8s();
  if (isChart(provable)) return Yaml.stringify(...Testing.synth(provable));
  if (Array.isArray(provable)) return Yaml.stringify(...provable);
  throw new TypeError('expected a Chart, the manifests that Testing.synth(chart) gives, or YAML');
}

/** Finds the construct that made an object. */
export function pathsIn(charts: readonly Chart[]): ConstructPath {
  const { ApiObject } = cdk8s();
  const objects = charts.flatMap((chart) => chart.node.findAll()).filter(ApiObject.isApiObject);
  return (object) => objects.find((each) => isSame(each, object))?.node.path;
}

function isSame(made: ApiObject, object: WrittenObject): boolean {
  return (
    made.kind === object.kind &&
    made.name === object.name &&
    (made.metadata.namespace ?? 'default') === object.namespace
  );
}
