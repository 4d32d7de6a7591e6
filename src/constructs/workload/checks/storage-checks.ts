import { ApiObject, Chart } from 'cdk8s';
import { acceptableMistake, FinishedWorkload, mistake, Mistake } from './mistake';
import * as kplus from '../../kplus';
import { containersOfConstruct } from '../../render/workloads';
import { ClaimRetention } from '../../storage/claim-retention';
import { VolumeClaimTemplate } from '../../storage/volume-claim-template';

export function unmountedClaims(finished: FinishedWorkload): Mistake[] {
  return finished.claims
    .filter((claim) => !claim._isUsedBy(containersOfConstruct(finished.workload)))
    .map((claim) =>
      mistake(
        `PVC '${claim.name}' is mounted by no container`,
        'every pod would get storage that nobody uses, while its data goes to the container and is lost with it',
        `${claim.isDevice ? 'Attach' : 'Mount'} what addClaim returned, as in ${usageOf(claim)}, or remove the PVC`,
      ),
    );
}

/** The code by which a container gets the claim. */
function usageOf({ name, isDevice }: VolumeClaimTemplate): string {
  return isDevice ? `claim.attachTo(container, '/dev/${name}')` : `container.mount('/var/lib/${name}', claim)`;
}

export function mountedDevices(finished: FinishedWorkload): Mistake[] {
  const mounts = finished.claims
    .filter((claim) => claim.isDevice)
    .flatMap((claim) =>
      containersOfConstruct(finished.workload)
        .filter((container) => claim._isMountedBy(container))
        .map((container) => ({ claim, container })),
    );
  return mounts.map(({ claim, container }) =>
    mistake(
      `container '${container.name}' mounts PVC '${claim.name}', which is a bare device`,
      'it has no file system, so the pod would never start',
      `Write ${usageOf(claim)}, or leave out volumeMode`,
    ),
  );
}

function volumesOf(finished: FinishedWorkload): kplus.Volume[] {
  return [
    ...new Set([
      ...finished.workload.volumes,
      ...containersOfConstruct(finished.workload).flatMap(({ mounts }) => mounts.map(({ volume }) => volume)),
    ]),
  ];
}

/**
 * The API server accepts a volume with the name of a claim, and the controller replaces it in every pod:
 * statefulset/stateful_set_utils.go:updateStorage.
 */
export function replacedVolumes(finished: FinishedWorkload): Mistake[] {
  const { claims } = finished;
  return volumesOf(finished)
    .filter((volume) => claims.some((claim) => claim.name === volume.name && claim.volume !== volume))
    .map((volume) =>
      mistake(
        `a volume has the name of PVC '${volume.name}'`,
        'the controller replaces the volume with the PVC, so its files are missing in the pod',
        'Give the volume another name',
      ),
    );
}

/** core/validation/validation.go:ValidateVolumeMounts and ValidateVolumeDevices, 1.28 to 1.36. */
export function doubleMounts(finished: FinishedWorkload): Mistake[] {
  return containersOfConstruct(finished.workload).flatMap(({ name, mounts }) => {
    const paths = mounts.map(({ path }) => path);
    return [...new Set(paths.filter((path, index) => paths.indexOf(path) < index))].map((path) =>
      mistake(
        `container '${name}' mounts two volumes at '${path}'`,
        'the API server rejects the pod',
        'Mount one of them elsewhere',
      ),
    );
  });
}

/** A claim that is not part of the set, mounted by all of its pods although only one node can mount it. */
export function sharedClaims(finished: FinishedWorkload): Mistake[] {
  const { workload, replicas = 1, hasAutoscaler } = finished;
  const names = volumesOf(finished).flatMap((volume) => volume._toKube().persistentVolumeClaim?.claimName ?? []);
  if (names.length === 0 || (replicas < 2 && !hasAutoscaler) || staysOnOneNode(workload)) return [];
  return names
    .filter((name) => claimsNamed(workload, name).some(isForOneNode))
    .map((name) =>
      acceptableMistake(
        'hygiene/shared-claim',
        `all replicas mount the one PVC '${name}', which only one node can mount`,
        "those on other nodes never start, and those on the same node write each other's files",
        'Give each replica its own with addClaim',
      ),
    );
}

function staysOnOneNode(workload: kplus.Workload): boolean {
  const { affinity, nodeName } = workload.scheduling._toKube();
  const attractions = affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return nodeName !== undefined || attractions.some(({ topologyKey }) => topologyKey === kplus.Topology.HOSTNAME.key);
}

function claimsNamed(workload: kplus.Workload, name: string): ApiObject[] {
  const objects = Chart.of(workload).node.findAll().filter(ApiObject.isApiObject);
  return objects.filter((object) => object.kind === 'PersistentVolumeClaim' && object.name === name);
}

function isForOneNode(claim: ApiObject): boolean {
  const modes: string[] = claim.toJson().spec?.accessModes ?? [];
  return modes.every((mode) => mode.startsWith('ReadWriteOnce'));
}

export function autoscaledData({ hasAutoscaler, props, claims }: FinishedWorkload): Mistake[] {
  const deletesClaims = props.persistentVolumeClaimRetentionPolicy?.whenScaled === ClaimRetention.DELETE;
  if (!hasAutoscaler || claims.length === 0 || !deletesClaims) return [];
  return [
    acceptableMistake(
      'storage/kept',
      'an autoscaler deletes data whenever the load falls, because whenScaled is Delete',
      'each pod that it removes loses its PVCs, without a decision by a person',
      'Write whenScaled: ClaimRetention.RETAIN',
    ),
  ];
}
