/** The sidecar, the rights and the limits with which the PVCs of a StatefulSet grow by themselves. */
import { ApiObject, Lazy, Size } from 'cdk8s';
import { Construct } from 'constructs';
import { addRole, Right, SHORT_TOKEN_VOLUME, TOKEN_FOLDER } from './api-access';
import { requireSince } from './checks/dropped-fields';
import { NOBODY, RESTRICTED } from '../pod-parts/container-parts';
import { StatefulWorkloadProps } from './options/stateful-workload-props';
import { ensureServiceAccount } from './service-account';
import { REFUSAL_ANNOTATION } from '../../manifest/annotations';
import * as names from '../../manifest/growth';
import * as kplus from '../kplus';
import { AppIndex } from '../render/app-index';
import { editRendered } from '../render/phases';
import { metadataFor } from '../render/plain-object';
import { Container, differ, Pod, requirePod } from '../render/workloads';
import { script } from '../scripts/script';
import { explain, refuse, warn } from '../validation/refuse';
import { requireWholeSize } from '../validation/whole-size';

const ID = 'Growth';
const LIMITS_FOLDER = '/limits';
/** Each pod has this folder in memory, also with a read-only root. */
const STARTED_FILE = '/dev/shm/volumes-have-their-size';

export interface GrowingVolume {
  /** The name of the volume in the pod. */
  readonly name: string;
  readonly storage: Size;
  readonly maxStorage: Size;
  /** The name of its PVC, if no template creates it. */
  readonly existingClaim?: string;
}

export interface SidecarOptions {
  readonly image: string;
  /** Whether no container may name a user, as on OpenShift. */
  readonly leavesUserToCluster?: boolean;
}

/** @throws unless the limit is above the storage */
export function requireRoomToGrow(where: Construct, storage: Size, maxStorage: Size): void {
  if (typeof maxStorage?.toKibibytes !== 'function')
    refuse(where, `maxStorage is ${JSON.stringify(maxStorage)}`, 'it has to be a Size', 'Write Size.gibibytes(200)');
  requireWholeSize(where, 'maxStorage', maxStorage);
  if (maxStorage.toKibibytes() > storage.toKibibytes()) return;
  refuse(
    where,
    `maxStorage is ${maxStorage.asString()}, and storage ${storage.asString()}`,
    'no PVC would grow',
    'Write a larger maxStorage, or leave it out',
  );
}

export const growthOf = ({ node }: kplus.Workload): VolumeGrowth | undefined =>
  node.tryFindChild(ID) as VolumeGrowth | undefined;

export function addGrowth(
  workload: kplus.Workload,
  props: StatefulWorkloadProps,
  volume: GrowingVolume,
  sidecar: SidecarOptions,
): void {
  (growthOf(workload) ?? new VolumeGrowth(workload, props, sidecar)).add(volume);
}

export class VolumeGrowth extends Construct {
  public readonly volumes: GrowingVolume[] = [];
  private readonly name: string;

  constructor(
    private readonly workload: kplus.Workload,
    private readonly props: StatefulWorkloadProps,
    private readonly sidecar: SidecarOptions,
  ) {
    super(workload, ID);
    this.checkProps();
    this.name = `${workload.name}-growth`;
    const metadata = metadataFor(workload, this.name);
    const data = Lazy.any({ produce: () => this.limits() });
    const set = ApiObject.of(workload);
    set.addDependency(
      new ApiObject(this, 'Limits', { apiVersion: 'v1', kind: 'ConfigMap', metadata, data }),
      ...addRole(this, metadata, { name: ensureServiceAccount(workload) }, () => this.rights()),
    );
    // After the patches, so that it moves no container that a patch names by its index.
    editRendered(set, 'complete', (json) => this.addSidecar(requirePod(set, json)));
    this.node.addValidation({ validate: () => this.claimsOfApp() });
  }

  public add(volume: GrowingVolume): void {
    this.volumes.push(volume);
  }

  /** It comes first, because other init containers copy or restore the data. */
  public addSidecar(pod: Pod): void {
    const { spec } = pod;
    spec.initContainers = [this.container(pod), ...(spec.initContainers ?? [])];
    spec.volumes = [
      ...(spec.volumes ?? []),
      { ...SHORT_TOKEN_VOLUME, name: names.GROWTH_TOKEN_VOLUME },
      // The server has to start without it too.
      { name: names.GROWTH_LIMITS_VOLUME, configMap: { name: this.name, optional: true } },
    ];
  }

  private checkProps(): void {
    const { workload, props } = this;
    const why = 'there its sidecar would be an init container that never ends, and the pod would never start';
    requireSince(workload, props.kubernetes, names.SIDECARS_SINCE, 'maxStorage', why);
    if (props.replicas === undefined) {
      refuse(
        workload,
        'there is maxStorage, and the StatefulSet has no replicas',
        'a Role has to name each PVC that the pods may change',
        'Write replicas, or leave maxStorage out',
      );
    }
    if (props.isolate) {
      warn(
        workload,
        'there is maxStorage, and isolate closes the pods',
        'no PVC grows unless they reach the API server',
        'Allow that in a NetworkPolicy',
      );
    }
  }

  private limits(): { [key: string]: string } {
    return Object.fromEntries(
      this.volumes.flatMap(({ name, storage, maxStorage }) => [
        [names.leastKeyOf(name), storage.asString()],
        [names.mostKeyOf(name), maxStorage.asString()],
      ]),
    );
  }

  private claimNames(): string[] {
    const { replicas, ordinalsStart = 0 } = this.props;
    // A rule without names would be about all PVCs, so a stopped StatefulSet keeps the first name.
    const ordinals = Array.from({ length: Math.max(1, replicas!) }, (_, index) => ordinalsStart + index);
    return this.volumes.flatMap(
      ({ name, existingClaim }) => existingClaim ?? ordinals.map((each) => `${name}-${this.workload.name}-${each}`),
    );
  }

  /** RBAC cannot limit a list to the PVCs with some labels. */
  private rights(): Right[] {
    const resources = ['persistentvolumeclaims'];
    const hasPeers = this.volumes.some(({ existingClaim }) => existingClaim === undefined);
    return [
      { resources, resourceNames: this.claimNames(), verbs: ['get', 'patch'] },
      ...(hasPeers ? [{ resources, verbs: ['list'] }] : []),
    ];
  }

  private claimsOfApp(): string[] {
    const set = ApiObject.of(this.workload);
    return this.claimNames()
      .flatMap((name) => AppIndex.of(set).objectsNamed(name))
      .filter(
        ({ kind, metadata }) => kind === 'PersistentVolumeClaim' && !differ(metadata.namespace, set.metadata.namespace),
      )
      .map(({ name, node }) =>
        explain(
          `there is maxStorage, and ${node.path} writes the PVC '${name}'`,
          'after a growth, each apply would try to shrink it, and fail',
          'Leave maxStorage out, and raise the size of that PVC. Or take the PVC out of the app without deleting it',
        ),
      );
  }

  private container(pod: Pod): Container {
    const { volumes, workload } = this;
    const text = script('shared/grow-volumes.sh', {
      volumes_folder: names.GROWING_FOLDER,
      limits_folder: LIMITS_FOLDER,
      token_folder: TOKEN_FOLDER,
      started_file: STARTED_FILE,
      checked_annotation: names.GROWTH_CHECKED_ANNOTATION,
      refusal_annotation: REFUSAL_ANNOTATION,
      report_period: names.GROWTH_REPORT_PERIOD,
    });
    const [{ existingClaim }] = volumes;
    const selector = Object.entries(workload.matchLabels).map(([key, value]) => `${key}%3D${value}`);
    // A ResourceQuota of processor limits refuses a pod in which one container has none.
    const cpu = pod.spec.containers[0].resources?.limits?.cpu && '200m';
    const container = {
      name: names.GROWTH_CONTAINER,
      image: this.sidecar.image,
      restartPolicy: 'Always',
      command: ['sh', '-c', text],
      env: [
        { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
        existingClaim ? { name: 'EXISTING_CLAIM', value: existingClaim } : { name: 'SELECTOR', value: selector.join() },
      ],
      volumeMounts: [
        ...volumes.map(({ name }) => ({ name, mountPath: `${names.GROWING_FOLDER}/${name}`, readOnly: true })),
        { name: names.GROWTH_LIMITS_VOLUME, mountPath: LIMITS_FOLDER, readOnly: true },
        { name: names.GROWTH_TOKEN_VOLUME, mountPath: TOKEN_FOLDER, readOnly: true },
      ],
      startupProbe: {
        exec: { command: ['test', '-e', STARTED_FILE] },
        periodSeconds: 1,
        timeoutSeconds: 5,
        failureThreshold: 600,
      },
      resources: { requests: { cpu: '5m', memory: '16Mi' }, limits: { memory: '64Mi', ...(cpu && { cpu }) } },
      securityContext: { ...RESTRICTED, runAsUser: this.userIn(pod) },
    };
    return container;
  }

  /** The image names its user, and the kubelet can only check a number. The user of the server can read its volume. */
  private userIn({ spec }: Pod): number | undefined {
    const contexts = [spec.containers[0].securityContext, spec.securityContext] as (
      | { runAsUser?: number }
      | undefined
    )[];
    const user = contexts[0]?.runAsUser ?? contexts[1]?.runAsUser;
    return user || (this.sidecar.leavesUserToCluster ? undefined : NOBODY);
  }
}
