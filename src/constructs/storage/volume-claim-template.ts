import { Size } from 'cdk8s';
import { Construct } from 'constructs';
import { ClaimDataSource } from './claim-data-source';
import { dnsLabel, dnsSubdomain } from '../../admission/names';
import * as kplus from '../kplus';
import { overrideRendering } from '../render/overrides';
import { refuse } from '../validation/refuse';
import { requireLabels, requireName } from '../validation/require';
import { requireWholeSize } from '../validation/whole-size';

/** Options of a volumeClaimTemplate. Once the StatefulSet exists, only `maxStorage` can change, and `storage` with `initialStorage`. */
export interface VolumeClaimTemplateOptions {
  /**
   * The storage of each pod.
   *
   * PVCs never shrink. To grow the PVCs of a StatefulSet that exists, write the old size in `initialStorage`.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/grow-claims.md
   */
  readonly storage: Size;

  /**
   * The `storage` with which the StatefulSet was created. The volumeClaimTemplate keeps this size, because the API
   * server rejects any change of it. The PVCs become objects of the chart, and grow to `storage` without a restart.
   *
   * @default - the same as `storage`, and the chart has no PVCs
   */
  readonly initialStorage?: Size;

  /**
   * Lets each PVC grow by itself up to this size: it doubles when two thirds of it are used. The pods get a sidecar, and
   * the right to change these PVCs. The storage class needs `allowVolumeExpansion: true`.
   *
   * @default - the PVCs keep their size
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/grow-claims.md
   */
  readonly maxStorage?: Size;

  /**
   * The storage class. The empty string means no class: only a volume that was created by hand fits.
   *
   * @default - the default class of the cluster
   */
  readonly storageClassName?: string;

  /**
   * The access modes. `READ_WRITE_ONCE_POD` cannot be combined with others.
   *
   * @default - ReadWriteOnce
   */
  readonly accessModes?: kplus.PersistentVolumeAccessMode[];

  /**
   * Whether the volume is a file system, for `container.mount`, or a raw block device, for `claim.attachTo`.
   *
   * @default - left to the API server: Filesystem
   */
  readonly volumeMode?: kplus.PersistentVolumeMode;

  /**
   * The initial contents of the volume.
   *
   * @default - an empty volume
   */
  readonly dataSource?: ClaimDataSource;

  /**
   * Selects existing volumes by their labels. No volume is provisioned for a PVC with a selector.
   *
   * @default - any volume
   */
  readonly selector?: kplus.LabelSelector;

  /**
   * The VolumeAttributesClass, which sets the performance of the volume if its driver supports that. Needs Kubernetes
   * 1.34.
   *
   * @default - none
   * @see https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/
   */
  readonly volumeAttributesClassName?: string;

  /**
   * Labels of the PVCs, for example for backup tools.
   *
   * @default - the labels of the selector of the StatefulSet, which the controller adds to every PVC
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations of the PVCs.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };
}

/**
 * A template from which each pod gets its own PVC. Mount it like other storage:
 * `container.mount('/var/lib/data', claim)`.
 *
 * In contrast, `Volume.fromPersistentVolumeClaim` makes all pods share one PVC.
 *
 * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#volume-claim-templates
 */
export class VolumeClaimTemplate extends Construct implements kplus.IStorage {
  /** The name of the template. The PVCs are called `<name>-<set>-<ordinal>`. */
  public readonly name: string;

  /** The volume that containers mount. In each pod, the controller replaces it with the PVC of the pod. */
  public readonly volume: kplus.Volume;

  private options: VolumeClaimTemplateOptions;
  private readonly attachments = new Map<kplus.Container, string>();

  /**
   * @throws if the API server refuses a name or label, if no storage is requested, or if the access modes exclude each
   * other
   */
  constructor(scope: Construct, id: string, name: string, options: VolumeClaimTemplateOptions) {
    super(scope, id);
    if (dnsLabel(name).length > 0) {
      refuse(
        this,
        `the PVC name '${name}' is not a DNS label`,
        'the API server rejects it as the name of a volume',
        "Use at most 63 lower-case letters, digits and hyphens, such as 'data'",
      );
    }
    requireWholeSize(this, 'storage', options.storage);
    requireWholeSize(this, 'initialStorage', options.initialStorage);
    if (options.storage.toKibibytes() <= 0) {
      refuse(
        this,
        `PVC '${name}' asks for ${options.storage.asString()} of storage`,
        'the API server accepts only positive sizes',
        'Write how much each pod needs, such as Size.gibibytes(10)',
      );
    }
    requireGrowth(this, options);
    // The empty string is valid: no class.
    requireName(this, 'storageClassName', options.storageClassName || undefined, dnsSubdomain);
    requireName(this, 'volumeAttributesClassName', options.volumeAttributesClassName, dnsSubdomain);
    requireLabels(this, 'labels', options.labels);
    requireModes(this, name, options.accessModes);
    this.name = name;
    this.options = options;
    // cdk8s-plus has no volume without a source, so use an empty directory. pod-spec.ts removes it from the manifest.
    this.volume = kplus.Volume.fromEmptyDir(this, 'Volume', name);
  }

  /** Whether the PVC is for a raw block device instead of a file system. */
  public get isDevice(): boolean {
    return this.options.volumeMode === kplus.PersistentVolumeMode.BLOCK;
  }

  /** The VolumeAttributesClass of the PVC. */
  public get volumeAttributesClassName(): string | undefined {
    return this.options.volumeAttributesClassName;
  }

  public asVolume(): kplus.Volume {
    return this.volume;
  }

  /**
   * Gives a container the raw block device of a PVC with `volumeMode: PersistentVolumeMode.BLOCK`.
   *
   * @param container a container of the workload
   * @param devicePath the path of the device in the container, such as `/dev/data`
   * @throws if the PVC is for a file system, or if the path is not absolute
   */
  public attachTo(container: kplus.Container, devicePath: string): void {
    if (!this.isDevice) {
      refuse(
        this,
        `PVC '${this.name}' is attached as a device`,
        'it asks for a file system',
        'Mount it with container.mount, or give it volumeMode: PersistentVolumeMode.BLOCK',
      );
    }
    if (!devicePath.startsWith('/')) {
      refuse(
        this,
        `the device path of PVC '${this.name}' is '${devicePath}'`,
        'the container runtime needs an absolute path',
        "Write one such as '/dev/data'",
      );
    }
    this.attachments.set(container, devicePath);
  }

  /** @internal */
  public get _grownStorage(): Size | undefined {
    return this.options.initialStorage && this.options.storage;
  }

  /** @internal */
  public get _storage(): Size {
    return this.options.storage;
  }

  /** @internal */
  public get _maxStorage(): Size | undefined {
    return this.options.maxStorage;
  }

  /**
   * Sets the size of the claims, and leaves the size in the template as it is.
   *
   * @internal
   */
  public _growTo(storage: Size): void {
    this.options = { ...this.options, initialStorage: this.options.storage, storage };
    requireGrowth(this, this.options);
  }

  /** @internal */
  public _addMetadata({ labels, annotations }: Pick<VolumeClaimTemplateOptions, 'labels' | 'annotations'>): void {
    const { options } = this;
    this.options = {
      ...options,
      labels: labels ? { ...options.labels, ...labels } : options.labels,
      annotations: annotations ? { ...options.annotations, ...annotations } : options.annotations,
    };
  }

  /**
   * Gives the volume that containers mount a source of its own.
   *
   * @internal
   */
  public _replaceBy(sourceFor: (storage: Size) => object): void {
    overrideRendering(this.volume, () => ({ name: this.name, ...sourceFor(this.options.storage) }));
  }

  /** @internal */
  public _isUsedBy(containers: readonly kplus.Container[]): boolean {
    return containers.some((container) => this.attachments.has(container) || this._isMountedBy(container));
  }

  /** @internal */
  public _isMountedBy(container: kplus.Container): boolean {
    return container.mounts.some((mount) => mount.volume === this.volume);
  }

  /** @internal */
  public _deviceOf(container: kplus.Container): kplus.k8s.VolumeDevice | undefined {
    const devicePath = this.attachments.get(container);
    return devicePath === undefined ? undefined : { name: this.name, devicePath };
  }

  /**
   * The claim template in the manifest. Written without the generated converter, which drops fields that it does not
   * know.
   *
   * @internal
   */
  public _toJson(): any {
    const {
      storage,
      initialStorage = storage,
      storageClassName,
      accessModes,
      volumeMode,
      dataSource,
      selector,
      volumeAttributesClassName,
      labels,
      annotations,
    } = this.options;
    return {
      metadata: { name: this.name, labels, annotations },
      spec: {
        accessModes: accessModes ?? [kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE],
        storageClassName,
        volumeAttributesClassName,
        volumeMode,
        resources: { requests: { storage: initialStorage.asString() } },
        selector: selector?._toKube(),
        // The older field dataSource accepts only snapshots and claims. The API server copies each field to the other.
        dataSourceRef: dataSource && { apiGroup: dataSource.apiGroup, kind: dataSource.kind, name: dataSource.name },
      },
    };
  }
}

function requireGrowth(where: Construct, { storage, initialStorage = storage }: VolumeClaimTemplateOptions): void {
  if (initialStorage.toKibibytes() > 0 && initialStorage.toKibibytes() <= storage.toKibibytes()) return;
  refuse(
    where,
    `initialStorage is ${initialStorage.asString()}, and storage ${storage.asString()}`,
    'a PVC can only grow',
    'Write the size with which the StatefulSet was created in initialStorage, and a larger one in storage',
  );
}

/** core/validation/validation.go:ValidatePersistentVolumeClaimSpec, 1.28 to 1.36. */
function requireModes(where: Construct, name: string, modes: kplus.PersistentVolumeAccessMode[] | undefined): void {
  if (modes === undefined) return;
  if (modes.length === 0) {
    refuse(
      where,
      `PVC '${name}' has no access mode`,
      'the API server wants at least one',
      'Leave accessModes out for ReadWriteOnce',
    );
  }
  if (modes.length > 1 && modes.includes(kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE_POD)) {
    refuse(
      where,
      `PVC '${name}' has READ_WRITE_ONCE_POD beside other access modes`,
      'a volume for one pod alone cannot be for others as well',
      'Write only READ_WRITE_ONCE_POD, or leave it out',
    );
  }
}
