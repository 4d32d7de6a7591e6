import { posix } from 'path';
import { typed } from '../../manifest/api/typed';
import type { JsonObject } from '../../manifest/json';
import type { RepositoryFiles } from '../units/repository-files';
import { mistakeIn } from '../units/yaml-objects';

export const CHART_FILE = 'Chart.yaml';

export const isChartFile = (path: string): boolean => posix.basename(path) === CHART_FILE;

/** The folders of a chart from which helm takes objects (pkg/chart/v2/loader/load.go). */
const PARTS: readonly string[] = ['templates', 'charts', 'crds'];

/** A library chart has templates for other charts, and no objects. */
export interface Chart {
  readonly folder: string;
  readonly name: string;
  readonly isLibrary: boolean;
}

/** Undefined for a file that only has the name of a chart's file. A broken one still makes its folder a chart. */
export function chartIn(
  file: string,
  [document]: readonly JsonObject[],
  { textAt, exists }: RepositoryFiles,
): Chart | undefined {
  const folder = posix.dirname(file);
  const { name, type } = typed(document, 'ChartFile');
  if (name) return { folder, name, isLibrary: type === 'library' };
  const isBroken = exists(posix.join(folder, 'templates')) || mistakeIn(textAt(file) ?? '') !== undefined;
  return isBroken ? { folder, name: posix.basename(folder), isLibrary: false } : undefined;
}

/** Such as `values-prod.yaml`, `values.prod.yaml`, `prod.values.yaml` and `values/prod.yaml`. */
const ENVIRONMENT = /^(?:values[-._][^/]+|[^/]+[-._]values|(?:values|envs?|environments)\/[^/]+)\.ya?ml$/;
/** Files with such names are templates for people, or are added to the values of an environment. */
const NO_ENVIRONMENT =
  /(?:^|[-._/])(?:examples?|samples?|template|schema|secrets?|enc|sops|common|global|base|defaults?|shared)[-._]/i;

/** Whether a file of a chart, by its path in the chart, has the values of one environment. */
export const isEnvironment = (name: string): boolean => ENVIRONMENT.test(name) && !NO_ENVIRONMENT.test(name);

/** Whether a file of a chart counts only where a unit names it: values, and what people and tests read. */
export const isBesideChart = (name: string): boolean =>
  ENVIRONMENT.test(name) || /(?:^|\/)(?:README|CHANGELOG)[^/]*$|^(?:ci|tests|\.fixtures)\//.test(name);

/** Whether a path is in one of these folders of a chart, such as a template or a chart that is part of another. */
export function isPartOfChart(charts: ReadonlySet<string>, path: string): boolean {
  for (let folder = path; folder !== posix.dirname(folder); folder = posix.dirname(folder)) {
    if (PARTS.includes(posix.basename(folder)) && charts.has(posix.dirname(folder))) return true;
  }
  return false;
}
