/**
 * The Grafana dashboard of a database. It has no variable in braces, which Flux would substitute, and no legend in double
 * braces, which Helm would render. So each query keeps one label, and Grafana names the series after it.
 *
 * @see https://grafana.com/docs/grafana/latest/dashboards/build-dashboards/view-dashboard-json-model/
 */
import { cronJobsOf, Monitored, signalsOf } from './series';
import { CAPACITY_BYTES, FREE_BYTES, ON_CLAIM, selector, serverClaims } from '../alerts/series';
import { Graph } from '../model/contract/engine-profile';
import { Servers } from '../model/servers';
import { hashOfText } from '../render/names';

const DATASOURCE = { type: 'prometheus', uid: '$datasource' };
/** In the units of Grafana's grid. */
const [WIDTH, STAT_HEIGHT, GRAPH_HEIGHT] = [24, 4, 8];

/** A panel with one present value. */
interface Stat extends Graph {
  /** The text if the query has no result. */
  readonly noValue?: string;
}

const TASK_TITLES: { readonly [role: string]: string | undefined } = {
  backup: 'Age of the last backup',
  verify: 'Age of the last verification',
};

/** Unique in a cluster, because Grafana's sidecar writes the files of all namespaces into one folder. */
export function dashboardName({ workload }: Servers): string {
  const { namespace } = workload.metadata;
  return namespace === undefined ? workload.name : `${workload.name}.${namespace}`;
}

export function dashboard(database: Servers): object {
  const servers: Monitored = { ...database, namespaceVariable: '$namespace' };
  const name = dashboardName(servers);
  const panels = [...stats(servers).map(statPanel), ...graphs(servers).map(graphPanel)];
  return {
    // It may have only 40 characters.
    uid: `cdk8s-stateful-${hashOfText(name)}`,
    title: `Database ${name}`,
    tags: ['cdk8s-stateful'],
    schemaVersion: 39,
    refresh: '30s',
    time: { from: 'now-1h', to: 'now' },
    annotations: { list: [] },
    templating: { list: variables(servers) },
    panels: panels.map((panel, index) => ({ id: index + 1, datasource: DATASOURCE, ...panel })),
  };
}

function variables({ workload }: Servers): object[] {
  const source = { name: 'datasource', label: 'Data source', type: 'datasource', query: 'prometheus' };
  if (workload.metadata.namespace !== undefined) return [source];
  const query = `label_values(kube_statefulset_replicas{statefulset="${workload.name}"}, namespace)`;
  return [source, { name: 'namespace', label: 'Namespace', type: 'query', datasource: DATASOURCE, query, refresh: 1 }];
}

function stats(servers: Monitored): Stat[] {
  const set = selector(servers, `statefulset="${servers.workload.name}"`);
  const all: Stat[] = [
    { title: 'Ready servers', unit: 'none', expr: `max(kube_statefulset_status_replicas_ready${set})` },
  ];
  for (const { role, own } of cronJobsOf(servers)) {
    const title = TASK_TITLES[role];
    const expr = `time() - max(kube_cronjob_status_last_successful_time${own})`;
    if (title !== undefined) all.push({ title, unit: 's', expr, noValue: 'No Job has succeeded' });
  }
  return all;
}

function graphs(servers: Monitored): Graph[] {
  const { writes, delay, connections } = signalsOf(servers);
  const all: Graph[] = [];
  if (writes) {
    const rates = writes.counters.map((counter) => `sum by (pod) (rate(${counter}[$__rate_interval]))`);
    all.push({ title: `Writes: ${writes.of} per second`, unit: 'short', expr: rates.join(' + ') });
  }
  if (delay && servers.props.replicas > 1) all.push(delay);
  if (connections) {
    all.push({ title: 'Connections: share of the limit', unit: 'percentunit', expr: `max by (pod) (${connections})` });
  }
  const used = `1 - ${FREE_BYTES} / ${CAPACITY_BYTES} and ${ON_CLAIM} ${serverClaims(servers)}`;
  all.push({ title: 'Disk: share in use', unit: 'percentunit', expr: `max by (persistentvolumeclaim) (${used})` });
  return all;
}

function statPanel({ title, unit, expr, noValue }: Stat, index: number, all: readonly Stat[]): object {
  const w = WIDTH / all.length;
  return {
    type: 'stat',
    title,
    gridPos: { x: index * w, y: 0, w, h: STAT_HEIGHT },
    // By default, Grafana shows each value above 80 in red.
    fieldConfig: { defaults: { unit, noValue, color: { mode: 'fixed', fixedColor: 'text' } }, overrides: [] },
    targets: [{ refId: 'A', expr, instant: true }],
  };
}

/** Two in a row. */
function graphPanel({ title, unit, expr }: Graph, index: number): object {
  const w = WIDTH / 2;
  return {
    type: 'timeseries',
    title,
    gridPos: { x: (index % 2) * w, y: STAT_HEIGHT + Math.floor(index / 2) * GRAPH_HEIGHT, w, h: GRAPH_HEIGHT },
    fieldConfig: { defaults: { unit, min: 0, max: unit === 'percentunit' ? 1 : undefined }, overrides: [] },
    targets: [{ refId: 'A', expr, legendFormat: '__auto' }],
  };
}
