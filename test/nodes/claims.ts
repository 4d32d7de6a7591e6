import { Namespace } from './namespace';

/** The size of a claim that a pod names, and that no manifest has. */
const DEFAULT_MEBIBYTES = 10_240;

/** The names of the claims that a pod uses. */
export function claimsOf(spec: any): string[] {
  return (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }: any) => persistentVolumeClaim?.claimName ?? []);
}

/** The claims of a namespace, and the disks behind them. */
export class Claims {
  constructor(private readonly namespace: Namespace) {}

  /** Creates a claim unless it exists, and returns it. */
  public ensure(name: string, mebibytes = DEFAULT_MEBIBYTES): any {
    const { namespace } = this;
    // With this annotation, machine/volumes.py does not wait for a pod.
    const annotations = namespace.isLocal ? { 'volume.kubernetes.io/storage-provisioner': 'example.com/disks' } : {};
    return (
      namespace.get('pvc', name) ??
      JSON.parse(
        namespace.kubectl(['create', '--filename=-', '--output=json'], {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { name, annotations },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: `${mebibytes}Mi` } } },
        }),
      )
    );
  }

  public folderOf(name: string): string {
    const { machine } = this.namespace;
    const wait = [
      'wait',
      '--for=jsonpath={.spec.volumeName}',
      '--timeout=5m',
      '--output=jsonpath={.spec.volumeName}',
      `pvc/${name}`,
    ];
    return machine.folderOf(this.ensure(name).spec.volumeName ?? this.namespace.kubectl(wait));
  }

  /** Does nothing to a claim without a volume. */
  public change(action: 'cut-power' | 'wipe', name: string): void {
    const volume = this.namespace.get('pvc', name)?.spec.volumeName;
    if (volume) this.namespace.machine.changeVolume(action, volume);
  }
}
