/** Known databases in Deployments. Nothing is explored for them, so their findings fail no run by default. */
import type { Cluster } from '../../environment';
import type { Kubernetes } from '../../environment/kubernetes';
import { engineOf } from '../../images';
import { startOf } from '../../images/container';
import { ENGINES } from '../../images/servers';
import { typed } from '../../manifest/api/typed';
import type { Diagnostic } from '../../manifest/diagnostic';
import { isNamed } from '../../manifest/named';
import { type Manifests, mayMention, type WrittenManifests, type WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { claimNames, podSpec, startsFirst } from '../../manifest/workloads';
import { type Pods, workloadPods } from '../../subject/pods';
import { mountsClaim, storesOf } from '../rules/data-fate';
import { found, workloadTitle } from '../rules/pods';
import { sharedClaim } from '../rules/shared-claim';
import { checkWorkload } from './pod-start';
import { type Acceptance, acceptedBy } from './accept';

const DATABASE_IMAGE = new RegExp(
  ENGINES.flatMap(({ keepsData, imageNames }) => (keepsData ? imageNames : [])).join('|'),
);

/** Deployments whose text names no such image are not parsed. Without a claim, a script probably runs a client. */
function runsDatabase(object: WrittenObject): boolean {
  if (!isKind(object, 'Deployment')) return false;
  if (!mayMention(object, DATABASE_IMAGE)) return false;
  const pod = podSpec(object.raw);
  return pod.containers.some((container) => {
    const engine = engineOf(container);
    return engine?.keepsData && (claimNames(pod).length > 0 || startOf(container, engine) !== 'script');
  });
}

export const deployedDatabases = ({ others }: WrittenManifests): WrittenObject[] => others.filter(runsDatabase);

export interface DeployedFinding {
  readonly pods: Pods;
  readonly finding: Diagnostic;
}

export function checkDeployedDatabases(
  manifests: Manifests,
  kubernetes: Kubernetes,
  cluster: Cluster,
): DeployedFinding[] {
  return deployedDatabases(manifests).flatMap((deployment) => {
    const pods = workloadPods(deployment, kubernetes, cluster);
    const findings = [...checkWorkload(pods, manifests), ...overlappingServers(pods, manifests)];
    return findings.map((finding): DeployedFinding => ({ pods, finding: { ...finding, severity: 'warning' } }));
  });
}

/** The findings that the user has asked for and not accepted, and the acceptances that the others need. */
export function withoutAccepted(
  all: readonly DeployedFinding[],
  accept: readonly Acceptance[] = [],
  guarantees?: readonly string[],
) {
  const asked = all.filter(({ finding }) => guarantees?.includes(finding.rule) ?? true);
  const open = asked.filter(({ pods, finding }) => !acceptedBy(pods, accept).reasons.has(finding.rule));
  const needed = accept.filter(({ rule, set }) =>
    all.some(({ pods, finding }) => finding.rule === rule && isNamed(pods, set)),
  );
  return { findings: open.map(({ finding }) => finding), needed };
}

function overlappingServers(pods: Pods, manifests: Manifests): Diagnostic[] {
  const { replicas = 1, strategy = {} } = typed(pods.manifest.raw.spec, 'DeploymentSpec');
  const overlaps = replicas > 1 || (strategy.type === 'RollingUpdate' && startsFirst(strategy, replicas));
  const store = storesOf(pods, manifests).find((server) => server.start !== 'script' && mountsClaim(pods, server));
  if (!overlaps || store === undefined) return [];
  const moment = replicas > 1 ? '' : ' in each update';
  return [
    found(sharedClaim.id, pods, ['spec', 'strategy'], {
      severity: 'warning',
      message: `${workloadTitle(pods)} runs two servers of ${store.engine.name} on one PVC${moment}`,
      reason: 'on one node both use the same files, and on another node the second waits for the volume',
      advice:
        'use a StatefulSet, or one replica with strategy: {type: Recreate}; if it runs already,' +
        ' plan shows whether your tool can apply that',
    }),
  ];
}
