import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { guardDatabase } from './default-guards';
import { growByThemselves, growDataClaims } from './growing-claims';
import { markStart } from './mark-start';
import { setProbeTimeouts } from './probe-timeouts';
import {
  CONSTRUCT_ANNOTATION,
  DEFAULTS_ANNOTATION,
  DISPOSABLE_ANNOTATION,
  ENGINE_ANNOTATION,
  QUORUM_ANNOTATION,
  PRESENT_DEFAULTS,
} from '../../manifest/annotations';
import * as kplus from '../kplus';
import { policyFor } from '../model/contract/database-engine';
import { DatabaseRequest } from '../model/contract/request-and-tasks';
import { Servers } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { DatabasePods } from '../pods/database-pods';
import { editRendered } from '../render/phases';
import { requirePod } from '../render/workloads';
import { isBuiltIn, asBuiltIn } from '../toolkit/base/built-in-engine';
import { expandUserVariables } from '../toolkit/server/user-variables';
import { RELOAD_ANNOTATION, renameCertificates } from '../toolkit/tls/certificates';
import { checkCertificates, hasCheckedCertificates } from '../toolkit/tls/checked-certificates';
import { TopologySpreadConstraint, WhenUnsatisfiable } from '../workload/options/topology-spread';
import { AntiAffinity } from '../workload/options/anti-affinity';
import { StatefulWorkload } from '../workload/stateful-workload';

/** Only a preference: the volumes of existing servers may be in one zone, and their pods could then never start. */
const OVER_ZONES: TopologySpreadConstraint[] = [
  { topology: kplus.Topology.ZONE, whenUnsatisfiable: WhenUnsatisfiable.SCHEDULE_ANYWAY },
];

/** The StatefulSet of a database, still without containers. Its annotations tell `prove` and `plan` what it runs. */
export function createServerWorkload(scope: Construct, name: string, props: StatefulDatabaseProps): StatefulWorkload {
  const { engine } = props;
  // Also for one server, so that more replicas do not restart it.
  const prefersZones = props.zones !== undefined || props.antiAffinity !== AntiAffinity.NONE;
  const workload = new StatefulWorkload(scope, 'Workload', {
    name,
    replicas: props.replicas,
    service: props.service,
    matchLabels: props.matchLabels ?? {
      'app.kubernetes.io/name': engine.applicationName,
      'app.kubernetes.io/instance': name,
    },
    podMetadata: { labels: props.labels },
    podManagementPolicy: props.podManagementPolicy ?? policyFor(engine.readinessModel),
    persistentVolumeClaimRetentionPolicy: props.persistentVolumeClaimRetentionPolicy,
    updateStrategy: props.updateStrategy,
    disruptionBudget: props.disruptionBudget,
    antiAffinity: props.antiAffinity ?? engine.antiAffinity,
    topologySpreadConstraints: props.topologySpreadConstraints ?? (prefersZones ? OVER_ZONES : undefined),
    priorityClassName: props.priorityClassName,
    imagePullSecretNames: props.imagePullSecretNames,
    serviceAccount: props.serviceAccount,
    terminationGracePeriod: props.terminationGracePeriod ?? engine.terminationGracePeriod,
    securityContext: props.securityContext ?? engine.securityContext,
    readinessModel: engine.readinessModel,
    guards: props.guards,
    kubernetes: props.kubernetes,
  });
  workload._dataClaimName = props.claimName;
  workload.metadata.addAnnotation(ENGINE_ANNOTATION, engine.applicationName);
  workload.metadata.addAnnotation(DEFAULTS_ANNOTATION, PRESENT_DEFAULTS);
  workload.metadata.addAnnotation(CONSTRUCT_ANNOTATION, scope.node.path);
  if (isBuiltIn(engine) && props.image === undefined) markStart(workload, props);
  if (props.mayStartEmpty && props.backups === undefined)
    workload.metadata.addAnnotation(DISPOSABLE_ANNOTATION, 'true');
  if (engine.needsMajority) workload.metadata.addAnnotation(QUORUM_ANNOTATION, 'majority');
  guardDatabase(workload, props);
  return workload;
}

/** Lets the engine add its containers and claim templates, and applies the user's settings for them. */
export function addEngine(
  scope: Construct,
  workload: StatefulWorkload,
  props: StatefulDatabaseProps,
  request: DatabaseRequest,
): void {
  const { engine } = props;
  const voters = engine.voters(request) ?? props.replicas;
  if (voters < props.replicas) workload.metadata.addAnnotation(QUORUM_ANNOTATION, `majority-of-first-${voters}`);
  if (props.tlsSecretName && !engine.reloadsCertificates) {
    workload.metadata.addAnnotation(RELOAD_ANNOTATION, props.tlsSecretName);
  }
  if (props.tlsSecretKeys) renameCertificates(workload, request, props.tlsSecretKeys);
  engine.addTo(workload, request);
  const templates = [...workload._claimTemplates];
  props.claim?._applyTo(scope, workload);
  if (props.initialStorage) growDataClaims(scope, workload, props);
  if (props.maxStorage !== undefined) growByThemselves(scope, workload, props, templates);
}

/** Applies the settings that concern every container, so call it after the last one is added. */
export function finishServerPods({ engine, workload, props }: Servers, pods: DatabasePods): void {
  if (isBuiltIn(engine)) expandUserVariables(workload);
  setProbeTimeouts(workload, props);
  if (hasCheckedCertificates(props)) {
    const set = ApiObject.of(workload);
    const names = workload.containers.map(({ name }) => name);
    editRendered(set, 'complete', (json) => checkCertificates(requirePod(set, json), names));
  }
  pods.addServers();
  asBuiltIn(engine)?.finishPods?.(workload);
}
