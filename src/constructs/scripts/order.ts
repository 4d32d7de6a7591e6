/**
 * Puts the ConfigMaps with scripts at the end of their chart, where a reviewer can skip them.
 *
 * kubectl applies objects in the order of the file. So the StatefulSets and Deployments that mount these ConfigMaps
 * stand directly before them: a rollout then takes longer to replace its first pod than kubectl takes to reach the new files.
 */
import { ApiObject, Chart } from 'cdk8s';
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
  editRendered(configMap, 'scripts', joinLines);
  observeRendered(configMap, (json) => {
    if (hasScripts(json)) PLACES.set(json, 'scripts');
  });
  const { chart } = configMap;
  if (SORTED_CHARTS.has(chart)) return;
  SORTED_CHARTS.add(chart);
  overrideChartRendering(chart, sortByPlace);
}

function hasScripts({ data = {} }: RenderedConfigMap): boolean {
  return Object.values(data).some((text) => originOf(text) !== undefined);
}

function sortByPlace(objects: readonly object[]): object[] {
  const at = (place: Place | undefined): object[] => objects.filter((json) => PLACES.get(json) === place);
  return [...at(undefined), ...at('workloads'), ...at('scripts')];
}
