/**
 * The monitoring stack of OpenShift, whose operator copies these settings into objects of Prometheus Operator. Sources
 * are files of github.com/openshift/cluster-monitoring-operator at f581865b4, and the sources of prometheus.ts.
 */
import { below, isAdded, isRemoved, isSameSize, textAt, valueAt } from '../fields';
import type { FieldChange, FieldRule, Settings } from '../resource';

const source = 'pkg/manifests/manifests.go';

const ALL_STOP = 'all its pods at once: its StatefulSet is deleted and created again';

/** The pods of one component. */
const stopsAll = ({ path }: FieldChange): string[] => path.slice(0, 2);

const templateName = (template: FieldChange['from']): string => textAt(template, 'metadata.name');

/** @param servers the components that can have claims */
function rulesOf(servers: string, others: string): FieldRule[] {
  const of = (components: string, fields: string): string[] =>
    below('spec', components).flatMap((component) => below(component, fields));
  const templates = of(servers, 'volumeClaimTemplate');
  const isEphemeral = ({ old, path: [, component] }: FieldChange): boolean =>
    servers.split(' ').includes(component) && valueAt(old, ['spec', component, 'volumeClaimTemplate']) === undefined;
  const OF_PODS = 'nodeSelector tolerations resources topologySpreadConstraints';
  return [
    {
      paths: templates,
      when: isAdded,
      effect: 'restarts',
      stopsAll,
      says: `${ALL_STOP}. They start with empty PVCs`,
      source,
    },
    {
      paths: templates,
      when: (change) => isRemoved(change) || templateName(change.from) !== templateName(change.to),
      effect: 'detaches',
      says: 'the new pods do not get the old PVCs, and start empty',
      instead: 'keep the volumeClaimTemplate and its name, or copy the data',
      source,
    },
    {
      paths: templates.map((template) => `${template}.spec.resources.requests.storage`),
      when: isSameSize,
      effect: 'none',
      says: '',
      source,
    },
    {
      paths: templates.map((template) => `${template}.spec`),
      effect: 'restarts',
      stopsAll,
      says: `${ALL_STOP}. Existing PVCs keep their size and class`,
      source,
    },
    {
      paths: [...of(`${servers} ${others}`, OF_PODS), ...of(servers, 'logLevel')],
      effect: 'restarts',
      says: (change) =>
        isEphemeral(change)
          ? `the pods of ${change.path[1]}; they have no PVCs, so they start without their data`
          : 'the pods of these components, one at a time',
      source,
    },
    {
      paths: of(servers, 'retention retentionSize'),
      effect: 'online',
      says: 'samples beyond the new limit are deleted; before Prometheus 3.11 the pods restart for it',
      source,
    },
  ];
}

const settings = (configMap: string, servers: string, others: string): Settings => ({
  operator: 'Cluster Monitoring Operator',
  configMap,
  key: 'config.yaml',
  fields: rulesOf(servers, others),
});

export const OPENSHIFT_MONITORING: readonly Settings[] = [
  settings(
    'cluster-monitoring-config',
    'prometheusK8s alertmanagerMain',
    `kubeStateMetrics metricsServer
    monitoringPlugin openshiftStateMetrics prometheusOperator telemeterClient thanosQuerier`,
  ),
  settings('user-workload-monitoring-config', 'prometheus alertmanager thanosRuler', 'prometheusOperator'),
];
