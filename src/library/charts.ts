// The only file below `constructs` that uses cdk8s: the matchers take charts.
import type { ApiObject, Chart } from 'cdk8s';
import { type Input, inputFrom, nothingToProve } from '../input';
import { callSiteIn } from '../input/cdk8s/call-site';
import { withProgramLines } from '../input/cdk8s/program-lines';
import { CALL_STACK, stackOf } from '../manifest/creations';
import { isSharedPolicy } from '../manifest/guards/objects';
import type { WrittenObject } from '../manifest/objects';
import type { ManifestFile } from '../manifest/read';

/** Loads cdk8s on first use: the plugin and manifests in YAML do without. */
const cdk8s = (): typeof import('cdk8s') => module.require('cdk8s');

/** A chart, the result of `Testing.synth(chart)`, or YAML. */
export type Provable = Chart | readonly object[] | string;

/** Reads the input of a matcher as if `cdk8s synth` had written it, so that the proof is about what is deployed. */
export function readProvable(provable: Provable, policies: readonly object[] = policiesBeside(provable)): Input {
  const read = readManifestsOf(provable, policies);
  const nothing = nothingToProve(read.input);
  if (nothing !== undefined) throw new Error(nothing);
  return read;
}

/** The same for manifests that need not have a StatefulSet. */
export function readManifestsOf(provable: Provable, policies: readonly object[] = []): Input {
  const chart = isChart(provable) ? provable : undefined;
  const file = {
    path: chart ? `${chart.node.id}.k8s.yaml` : 'manifests.yaml',
    bytes: new TextEncoder().encode(yamlOf(provable)),
  };
  const beside = {
    path: 'guard-policies.k8s.yaml',
    bytes: new TextEncoder().encode(policies.length > 0 ? yamlOf(policies) : ''),
  };
  const files = policies.length > 0 ? [file, beside] : [file];
  return chart ? inputOfCharts(files, [chart]) : inputFrom(files);
}

/** Reads the files of charts. Each location also has its construct, and the line that created that construct. */
export function inputOfCharts(files: readonly ManifestFile[], charts: readonly Chart[]): Input {
  const madeAs = objectsIn(charts);
  const { input, source } = inputFrom(files, [() => (object) => madeAs(object)[0]?.node.path]);
  const manifests = withProgramLines(input.manifests, (object) => {
    // Two charts can have objects of the same name.
    const [made, ...namesakes] = madeAs(object);
    const creator = made?.node.scopes.find((scope) => CALL_STACK in scope);
    return creator && namesakes.length === 0 ? callSiteIn(stackOf(creator), '.') : undefined;
  });
  return { input: { ...input, manifests }, source };
}

/** The policies of GuardPolicies in another chart of the same app. The workloads of this chart rely on them. */
export function policiesBeside(provable: Provable): object[] {
  if (!isChart(provable)) return [];
  const { ApiObject, Chart } = cdk8s();
  const policies = provable.node.root.node.findAll().filter(ApiObject.isApiObject).filter(isSharedPolicy);
  if (policies.some((each) => Chart.of(each) === provable)) return [];
  // An app for several clusters has one construct for each cluster.
  return policies.filter((each) => each.node.scope === policies[0].node.scope).map((each) => each.toJson());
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

/** Finds the constructs that can have made an object. */
function objectsIn(charts: readonly Chart[]): (object: WrittenObject) => ApiObject[] {
  const { ApiObject } = cdk8s();
  const objects = charts.flatMap((chart) => chart.node.findAll()).filter(ApiObject.isApiObject);
  return (object) => [...new Set(objects.filter((each) => isSame(each, object)))];
}

function isSame(made: ApiObject, object: WrittenObject): boolean {
  return (
    made.kind === object.kind &&
    made.name === object.name &&
    (made.metadata.namespace ?? 'default') === object.namespace
  );
}
