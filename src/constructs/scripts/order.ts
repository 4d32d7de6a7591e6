/**
 * Puts the ConfigMaps with scripts at the end of their chart, where a reviewer can skip them.
 *
 * kubectl applies objects in the order of the file. So the StatefulSets and Deployments that mount these ConfigMaps
 * stand directly before them: a rollout then takes longer to replace its first pod than kubectl takes to reach the new files.
 * Only objects that depend on one of them come later.
 */
import { ApiObject, Chart, DependencyGraph } from 'cdk8s';
import { joinLines, RenderedConfigMap } from './whole-lines';
import { originOf } from '../../manifest/scripts';
import { overrideChartRendering } from '../render/overrides';
import { editRendered, observeRendered } from '../render/phases';

type Place = 'workloads' | 'scripts';

/** By rendered object. */
const PLACES = new WeakMap<object, Place>();
const SORTED_CHARTS = new WeakSet<Chart>();

export function putWorkloadLast(workload: ApiObject): void {
  observeRendered(workload, (json) => PLACES.set(json, 'workloads'));
}

/** If the ConfigMap has scripts, their lines are joined, and it comes last. */
export function showScriptsLast(configMap: ApiObject): void {
  editRendered(configMap, 'seal', joinLines);
  observeRendered(configMap, (json) => {
    if (hasScripts(json)) PLACES.set(json, 'scripts');
  });
  const { chart } = configMap;
  if (SORTED_CHARTS.has(chart)) return;
  SORTED_CHARTS.add(chart);
  overrideChartRendering(chart, (objects) => deferDependents(sortByPlace(objects), findDependencies(chart, objects)));
}

function hasScripts({ data = {} }: RenderedConfigMap): boolean {
  return Object.values(data).some((text) => originOf(text) !== undefined);
}

function sortByPlace(objects: readonly object[]): object[] {
  const at = (place: Place | undefined): object[] => objects.filter((json) => PLACES.get(json) === place);
  return [...at(undefined), ...at('workloads'), ...at('scripts')];
}

type Dependencies = ReadonlyMap<object, readonly object[]>;

/**
 * The dependencies of each rendered object, without the dependencies of a workload on scripts. cdk8s has by now copied
 * the dependencies of constructs to their objects.
 *
 * @param rendered in the order of cdk8s: `chartToKube` in its app.ts
 */
function findDependencies(chart: Chart, rendered: readonly object[]): Dependencies {
  const sorted = new DependencyGraph(chart.node).topology();
  const objects = sorted.filter((each) => ApiObject.isApiObject(each) && Chart.of(each) === chart);
  // A subclass of Chart can render other objects.
  if (objects.length !== rendered.length) return new Map();
  const renderings = new Map(objects.map((object, index) => [object, rendered[index]]));
  return new Map(
    [...renderings].map(([{ node }, json]) => {
      const targets = node.dependencies.flatMap((target) => renderings.get(target) ?? []);
      return [json, targets.filter((target) => PLACES.get(json) !== 'workloads' || PLACES.get(target) !== 'scripts')];
    }),
  );
}

/** Takes the first object whose dependencies are placed. There always is one, because cdk8s refuses cycles. */
function deferDependents(objects: readonly object[], dependencies: Dependencies): object[] {
  const waiting = [...objects];
  const placed = new Set<object>();
  while (waiting.length > 0) {
    const index = waiting.findIndex((json) => (dependencies.get(json) ?? []).every((target) => placed.has(target)));
    placed.add(waiting.splice(index, 1)[0]);
  }
  return [...placed];
}
