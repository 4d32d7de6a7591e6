/** Objects of a database for cert-manager and the Prometheus operator. Each is rendered after all calls of the user. */
import { ApiObject, ApiObjectMetadata } from 'cdk8s';
import { CertificateOptions, PrometheusOptions } from './add-on-options';
import { alertRules } from './alerts';
import { Servers } from '../connections/servers';
import { plainObject } from '../plain-object';
import { refuse } from '../validation/refuse';

const MONITORING = 'monitoring.coreos.com/v1';

function metadataOf({ workload, props }: Servers, labels?: PrometheusOptions['labels']): ApiObjectMetadata {
  const { name, matchLabels } = workload;
  return { name, namespace: workload.metadata.namespace, labels: { ...matchLabels, ...props.labels, ...labels } };
}

export function createPrometheusRule(servers: Servers, { labels }: PrometheusOptions): ApiObject {
  return plainObject(servers.scope, 'Alerts', MONITORING, 'PrometheusRule', metadataOf(servers, labels), () => ({
    groups: [{ name: servers.workload.name, rules: alertRules(servers) }],
  }));
}

export function createServiceMonitor(servers: Servers, { labels }: PrometheusOptions): ApiObject {
  const { scope, props, workload } = servers;
  if (!props.metrics) {
    refuse(scope, 'there is a monitor, and no metrics', 'Prometheus would find nothing to read', 'Write metrics: true');
  }
  // The other Services have the same labels, and the governing one may have the same port.
  const onlyMetrics = {
    action: 'keep',
    sourceLabels: ['__meta_kubernetes_service_name'],
    regex: `${workload.name}-metrics`,
  };
  return plainObject(scope, 'Monitor', MONITORING, 'ServiceMonitor', metadataOf(servers, labels), () => ({
    selector: { matchLabels: workload.matchLabels },
    endpoints: [{ port: 'metrics', relabelings: [onlyMetrics] }],
  }));
}

export function createCertificate(
  servers: Servers,
  { issuerName, issuerKind = 'Issuer' }: CertificateOptions,
): ApiObject {
  const { scope, props, workload } = servers;
  if (props.tlsSecretName === undefined) {
    refuse(
      scope,
      'there is a Certificate, and no tlsSecretName',
      'the servers would not use it',
      `Write tlsSecretName: '${workload.name}-certificate'`,
    );
  }
  if (props.tlsSecretKeys !== undefined) {
    refuse(
      scope,
      'there is a Certificate, and tlsSecretKeys',
      'cert-manager writes only the usual keys',
      'Leave tlsSecretKeys out',
    );
  }
  if (!['Issuer', 'ClusterIssuer'].includes(issuerKind)) {
    refuse(
      scope,
      `issuerKind is '${issuerKind}'`,
      'cert-manager would issue nothing',
      "Write 'Issuer' or 'ClusterIssuer'",
    );
  }
  const metadata = { ...metadataOf(servers), name: props.tlsSecretName };
  return plainObject(scope, 'IssuedCertificate', 'cert-manager.io/v1', 'Certificate', metadata, () => ({
    secretName: props.tlsSecretName,
    issuerRef: { name: issuerName, kind: issuerKind },
    // OpenSearch needs a common name, and servers in Java a key in PKCS#8.
    commonName: workload.name,
    privateKey: { encoding: 'PKCS8' },
    dnsNames: dnsNames(servers),
    // Servers also show it to each other.
    usages: ['digital signature', 'key encipherment', 'server auth', 'client auth'],
  }));
}

/** Some servers, such as those of MongoDB, announce their names with the namespace. */
function dnsNames({ certificateNames, workload }: Servers): string[] {
  const { namespace } = workload.metadata;
  if (namespace === undefined) return certificateNames;
  const short = certificateNames.filter((name) => /^(\*\.)?[^.]+$/.test(name));
  return [...new Set([...certificateNames, ...short.map((name) => `${name}.${namespace}.svc`)])];
}
