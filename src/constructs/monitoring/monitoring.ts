/** Objects of a database for the Prometheus operator and Grafana. Each is rendered after all calls of the user. */
import { ApiObject, Lazy } from 'cdk8s';
import { databaseAlerts } from './alerts';
import { MONITORING, PrometheusOptions, prometheusRule } from '../alerts/prometheus-rule';
import { dashboard, dashboardName } from './dashboard';
import { DashboardOptions } from '../model/options/add-on-options';
import { metadataOf, Servers } from '../model/servers';
import { plainObject } from '../render/plain-object';
import { refuse, warn } from '../validation/refuse';

/** Tools such as Flux's `commonMetadata` replace the labels `app.kubernetes.io/*` of Services. */
const METRICS_LABEL = 'cdk8s-stateful/metrics-of';

/** The labels by which the ServiceMonitor selects the Service of the metrics. */
export function metricsLabels({ workload }: Servers): { [key: string]: string } {
  return { [METRICS_LABEL]: workload.name };
}

/** @param current gives the servers, which a later call may create anew */
export function createPrometheusRule(current: () => Servers, { labels, runbookUrl }: PrometheusOptions): ApiObject {
  const servers = current();
  const rule = { metadata: metadataOf(servers, labels), kind: 'Database', runbookUrl };
  return prometheusRule(servers.scope, rule, () => databaseAlerts(current()));
}

export function createServiceMonitor(servers: Servers, { labels }: PrometheusOptions): ApiObject {
  const { scope, props, workload } = servers;
  if (!props.metrics) {
    refuse(
      scope,
      'there is a monitor, and metrics is false',
      'Prometheus would find nothing to read',
      'Leave metrics out',
    );
  }
  // The other Services have the same labels, and the governing one may have the same port.
  const onlyMetrics = {
    action: 'keep',
    sourceLabels: ['__meta_kubernetes_service_name'],
    regex: `${workload.name}-metrics`,
  };
  return plainObject(scope, 'Monitor', MONITORING, 'ServiceMonitor', metadataOf(servers, labels), () => ({
    selector: { matchLabels: metricsLabels(servers) ?? workload.matchLabels },
    endpoints: [{ port: 'metrics', relabelings: [onlyMetrics] }],
  }));
}

/** The label that the sidecar of Grafana's chart selects by default. */
const DASHBOARD_LABELS = { grafana_dashboard: '1' };

export function createDashboard(current: () => Servers, { labels = DASHBOARD_LABELS }: DashboardOptions): ApiObject {
  const { scope, workload } = current();
  const produce = (): object => {
    const servers = current();
    if (servers.props.metrics === undefined) {
      warn(
        scope,
        'there is a dashboard, and no metrics',
        'it shows no writes, lag or connections',
        'Call addMonitor(), or write metrics: false',
      );
    }
    return { [`${dashboardName(servers)}.json`]: `${JSON.stringify(dashboard(servers), undefined, 2)}\n` };
  };
  const metadata = { ...metadataOf(current(), labels), name: `${workload.name}-dashboard` };
  return new ApiObject(scope, 'Dashboard', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata,
    data: Lazy.any({ produce }),
  });
}
