/** The alerts of a database, from the metrics of kube-state-metrics, the kubelet, cert-manager and its exporter. */
import { cronJobsOf, signalsOf } from './series';
import { absenceAlert, absentSet, Alert, cronJobAlerts, growingAlerts, setAlerts } from '../alerts/alerts';
import { selector } from '../alerts/series';
import { accountsName, POOLER } from '../model/names';
import { isFollowing, Servers } from '../model/servers';
import { objectsIn } from '../render/workloads';

export function databaseAlerts(servers: Servers): Alert[] {
  // Programs patch rules by their index, so new alerts come last.
  const parts = [
    serverAlerts,
    accountAlerts,
    taskAlerts,
    certificateAlerts,
    exporterAlerts,
    signalAlerts,
    absenceAlerts,
    restoreAlerts,
    bucketAlerts,
    poolerAlerts,
    slotAlerts,
    expiryAlerts,
    growthAlerts,
    followerAlerts,
  ];
  return parts.flatMap((alertsOf) => alertsOf(servers));
}

const serverAlerts = (servers: Servers): Alert[] => setAlerts(servers, servers.request.backupClaim?.name);

function growthAlerts(servers: Servers): Alert[] {
  const { workload, props } = servers;
  if (props.maxStorage === undefined) return [];
  const names =
    props.claim?._existingName ??
    `(${workload._claimTemplates.map(({ name }) => name).join('|')})-${workload.name}-[0-9]+`;
  return growingAlerts(servers, names, props.maxStorage);
}

function accountAlerts(servers: Servers): Alert[] {
  if (!servers.accounts.isDeployed) return [];
  const deployment = selector(servers, `deployment="${accountsName(servers.workload.name)}"`);
  const expr = `kube_deployment_status_replicas_unavailable${deployment} > 0`;
  return [{ alert: 'DatabaseAccountsNotApplied', expr, for: '10m', summary: 'a declared login does not work' }];
}

/** The CronJobs of a stopped database are suspended on purpose. */
const taskAlerts = (servers: Servers): Alert[] =>
  servers.props.replicas === 0 ? [] : cronJobAlerts(cronJobsOf(servers));

function restoreAlerts(servers: Servers): Alert[] {
  if (servers.props.initialData === undefined || !servers.request.restore) return [];
  const jobs = selector(servers, `job_name=~"${servers.workload.name}-restore-[0-9a-f]+", condition="true"`);
  const summary = 'the Job that loads its initial data has failed';
  return [{ alert: 'DatabaseInitialDataFailed', expr: `kube_job_failed${jobs} == 1`, for: '1m', summary }];
}

function bucketAlerts(servers: Servers): Alert[] {
  const { unrestorable: expr } = signalsOf(servers);
  if (expr === undefined || servers.backups?.method !== 'continuous') return [];
  const summary = 'the bucket lacks a backup or WAL, or did so in the last ten minutes';
  return [{ alert: 'DatabaseNotRestorable', expr, for: '5m', summary }];
}

function followerAlerts(servers: Servers): Alert[] {
  const { follower } = signalsOf(servers);
  if (follower === undefined || (servers.props.follows ?? servers.props.takeover) === undefined) return [];
  return [
    {
      alert: 'DatabaseNotFollowing',
      expr: follower.stopped,
      for: '5m',
      summary: 'it does not follow, or its takeover waits',
    },
    {
      alert: 'DatabaseFollowerBehind',
      expr: follower.behind,
      for: '10m',
      summary: 'it is more than a minute behind its source',
    },
  ];
}

function poolerAlerts(servers: Servers): Alert[] {
  if (!servers.accounts.hasPooler) return [];
  const pooler = selector(servers, `deployment="${servers.workload.name}-${POOLER}"`);
  const expr = `kube_deployment_status_replicas_available${pooler} == 0 and kube_deployment_spec_replicas${pooler} > 0`;
  return [{ alert: 'DatabasePoolerDown', expr, for: '2m', summary: 'no pooler is ready', isCritical: true }];
}

function slotAlerts(servers: Servers): Alert[] {
  const { endangeredSlot: expr } = signalsOf(servers);
  const summary = 'a logical slot has used half of the WAL that it may keep, or is lost';
  return expr === undefined ? [] : [{ alert: 'DatabaseSlotBehind', expr, for: '2m', summary }];
}

function certificateAlerts(servers: Servers): Alert[] {
  const { props, engine, profile, workload } = servers;
  const needsRestart = !engine.reloadsCertificates || profile.server.restartsForCertificate;
  if (props.tlsSecretName === undefined || !needsRestart) return [];
  const containers = selector(servers, `pod=~"${workload.name}-[0-9]+", container="${workload.containers[0].name}"`);
  // The namespace of this series depends on `honorLabels`.
  const issued = `certmanager_certificate_not_before_timestamp_seconds{name="${props.tlsSecretName}"}`;
  const expr = `kube_pod_container_state_started${containers} < scalar(max(${issued}))`;
  return [{ alert: 'DatabaseCertificateNotLoaded', expr, for: '1h', summary: 'a server has its old certificate' }];
}

const EXPIRY_NOTICE_SECONDS = 14 * 24 * 3600;

/**
 * cert-manager reports its Certificates, and https://github.com/enix/x509-certificate-exporter any Secret. A certificate
 * that lasts for days wakes nobody before its renewal is due.
 */
function expiryAlerts({ props, workload }: Servers): Alert[] {
  const name = props.tlsSecretName;
  if (name === undefined) return [];
  const { namespace } = workload.metadata;
  // Without `honorLabels`, Prometheus renames the label to exported_namespace.
  const ofCertificate = (metric: string): string =>
    namespace === undefined
      ? `certmanager_certificate_${metric}_timestamp_seconds{name="${name}"}`
      : `(${['namespace', 'exported_namespace'].map((label) => `certmanager_certificate_${metric}_timestamp_seconds{${label}="${namespace}", name="${name}"}`).join(' or ')})`;
  const inNamespace = namespace === undefined ? '' : `secret_namespace="${namespace}", `;
  const ofSecret = `x509_cert_not_after{${inNamespace}secret_name="${name}", secret_key="${props.tlsSecretKeys?.['tls.crt'] ?? 'tls.crt'}"}`;
  const expiring = `((${ofCertificate('expiration')} > 0) or ${ofSecret}) < time() + ${EXPIRY_NOTICE_SECONDS}`;
  const expr = `${expiring} unless on () ${ofCertificate('renewal')} > time()`;
  return [{ alert: 'DatabaseCertificateExpires', expr, for: '1h', summary: 'its certificate expires within 14 days' }];
}

function exporterAlerts(servers: Servers): Alert[] {
  const { failure } = signalsOf(servers);
  return failure ? [{ ...failure, for: '10m' }] : [];
}

const scrapes = (servers: Servers): string => `up${selector(servers, `service="${servers.workload.name}-metrics"`)}`;

function signalAlerts(servers: Servers): Alert[] {
  const { props } = servers;
  if (props.replicas === 0) return [];
  const { primary, lag, connections } = signalsOf(servers);
  const alerts: Alert[] = [];
  if (primary !== undefined && !isFollowing(props)) {
    // Without any metrics, nothing is known of the primary.
    const expr = `count by (namespace) (${scrapes(servers)} == 1) unless on (namespace) (${primary})`;
    const summary = 'no server reports a primary or leader that takes writes';
    alerts.push({ alert: 'DatabaseNoPrimary', expr, for: '2m', summary, isCritical: true });
  }
  // The leader of a follower is a standby too, and would count as one that does not replicate.
  if (lag !== undefined && props.replicas > 1 && !isFollowing(props)) {
    alerts.push({
      alert: 'DatabaseCopiesBehind',
      expr: lag,
      for: '10m',
      summary: 'a replica lags, or does not replicate',
    });
  }
  if (connections !== undefined) {
    const summary = 'a server uses more than 80% of its connections';
    alerts.push({ alert: 'DatabaseConnectionsNearLimit', expr: `${connections} > 0.8`, for: '5m', summary });
  }
  return alerts;
}

function absenceAlerts(servers: Servers): Alert[] {
  const { props, scope } = servers;
  if (props.replicas === 0) return [];
  const causes = [absentSet(servers)];
  // A monitor of the user may give its targets other labels.
  if (objectsIn(scope).some(({ kind }) => kind === 'ServiceMonitor')) {
    causes.push(`absent(${scrapes(servers)})`, `${scrapes(servers)} == 0`);
  }
  return [absenceAlert(causes)];
}
