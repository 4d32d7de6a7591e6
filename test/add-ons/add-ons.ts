/** cert-manager, kube-state-metrics and Prometheus in one pod. The Prometheus operator does not run: `scrapeOf` does its part. */
import { addOn } from './programs';
import { installed } from '../engines/shared/servers';
import { Cluster } from '../nodes/cluster';
import { Image } from '../nodes/image';

export const ADD_ONS = 'add-ons';

export const addOnsImage = (): Image => ({
  users: {},
  folders: {
    '/opt/cert-manager': addOn('cert-manager'),
    '/opt/kube-state-metrics': addOn('kube-state-metrics'),
    '/opt/prometheus': `${installed('prometheus')}/programs`,
  },
});

const META = '__meta_kubernetes';
const keep = (label: string, regex: string) => ({ action: 'keep', source_labels: [`${META}_${label}`], regex });
const copy = (label: string, target: string) => ({ source_labels: [`${META}_${label}`], target_label: target });

/** The job of a ServiceMonitor, with the labels that the operator gives to each target. */
function scrapeOf({ metadata, spec }: any): object {
  const [{ port, relabelings }] = spec.endpoints;
  const selected = Object.entries<string>(spec.selector.matchLabels);
  return {
    job_name: metadata.name,
    kubernetes_sd_configs: [{ role: 'endpoints', namespaces: { names: [metadata.namespace] } }],
    relabel_configs: [
      ...selected.map(([key, value]) => keep(`service_label_${key.replace(/\W/g, '_')}`, value)),
      keep('endpoint_port_name', port),
      copy('namespace', 'namespace'),
      copy('service_name', 'service'),
      copy('pod_name', 'pod'),
      ...relabelings.map(({ sourceLabels, ...rest }: any) => ({ ...rest, source_labels: sourceLabels })),
    ],
  };
}

function prometheusFiles(objects: readonly any[]): Record<string, string> {
  const find = (kind: string) => objects.find((each) => each.kind === kind);
  const settings = {
    global: { scrape_interval: '5s', evaluation_interval: '5s' },
    rule_files: ['rules.json'],
    scrape_configs: [
      scrapeOf(find('ServiceMonitor')),
      { job_name: 'kube-state-metrics', static_configs: [{ targets: ['127.0.0.1:8080'] }] },
      {
        job_name: 'kubelet',
        kubernetes_sd_configs: [{ role: 'node' }],
        scheme: 'https',
        tls_config: { insecure_skip_verify: true },
      },
    ],
  };
  return { 'settings.json': JSON.stringify(settings), 'rules.json': JSON.stringify(find('PrometheusRule').spec) };
}

/** Lets the API server store a kind of the Prometheus operator. */
function definitionOf(kind: string): object {
  const [group, plural] = ['monitoring.coreos.com', `${kind.toLowerCase()}s`];
  const schema = { openAPIV3Schema: { 'type': 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
  };
}

/** @param objects those of a database with a monitor and alerts, in another namespace */
export async function startAddOns(cluster: Cluster, objects: readonly any[]): Promise<void> {
  const { namespace } = cluster;
  cluster.applyAsUser(['ServiceMonitor', 'PrometheusRule'].map(definitionOf));
  await cluster.type(`set -e
    kubectl apply --server-side --filename=${addOn('cert-manager')}/crds
    kubectl wait --for=condition=Established crd --all
    kubectl create clusterrolebinding ${namespace} --clusterrole=cluster-admin --serviceaccount=${namespace}:default`);
  const commands = {
    'cert-manager': '/opt/cert-manager/cert-manager',
    'kube-state-metrics': '/opt/kube-state-metrics/kube-state-metrics',
    'prometheus': '/opt/prometheus/bin/prometheus --config.file=/files/settings.json --storage.tsdb.path=/tmp/data',
  };
  const containers = Object.entries(commands).map(([name, command]) => ({
    name,
    image: `${ADD_ONS}:1`,
    command: command.split(' '),
    volumeMounts: [{ name: 'files', mountPath: '/files' }],
  }));
  const metadata = { name: ADD_ONS };
  cluster.apply([
    { kind: 'ConfigMap', metadata, data: prometheusFiles(objects) },
    { kind: 'Pod', metadata, spec: { containers, volumes: [{ name: 'files', configMap: metadata }] } },
  ]);
  await cluster.until('the add-ons run', () => cluster.areReady(ADD_ONS));
}

/** The present values of a query, by the values of their labels. */
export async function query(cluster: Cluster, expr: string): Promise<Record<string, number>> {
  const prometheus = `/api/v1/namespaces/${cluster.namespace}/pods/${ADD_ONS}:9090/proxy`;
  const answer = await cluster.type(`kubectl get --raw "${prometheus}/api/v1/query?query=${encodeURIComponent(expr)}"`);
  const samples: any[] = JSON.parse(answer).data.result;
  return Object.fromEntries(samples.map(({ metric, value }) => [Object.values(metric).join(), Number(value[1])]));
}
