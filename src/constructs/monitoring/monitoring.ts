/** Objects of a database for the Prometheus operator. Each is rendered after all calls of the user. */
import { ApiObject } from 'cdk8s';
import { alertRules } from './alerts';
import { isOn } from '../../defaults/features';
import { PrometheusOptions } from '../model/options/add-on-options';
import { metadataOf, Servers } from '../model/servers';
import { plainObject } from '../render/plain-object';
import { refuse } from '../validation/refuse';

const MONITORING = 'monitoring.coreos.com/v1';

/** Tools such as Flux's `commonMetadata` replace the labels `app.kubernetes.io/*` of Services. */
const METRICS_LABEL = 'cdk8s-stateful/metrics-of';

/** The labels by which the ServiceMonitor selects the Service of the metrics. */
export function metricsLabels({ props, workload }: Servers): { [key: string]: string } | undefined {
  return isOn(props, 'metricsLabel') ? { [METRICS_LABEL]: workload.name } : undefined;
}

/** @param current gives the servers, which a later call may create anew */
export function createPrometheusRule(current: () => Servers, { labels }: PrometheusOptions): ApiObject {
  const servers = current();
  return plainObject(servers.scope, 'Alerts', MONITORING, 'PrometheusRule', metadataOf(servers, labels), () => ({
    groups: [{ name: servers.workload.name, rules: alertRules(current()) }],
  }));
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
