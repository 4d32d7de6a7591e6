import { Api, ApiObject, Change } from './api';

const PROVISIONER = 'disks.test';

/**
 * The default class. With `Immediate`, the scheduler of 1.34 sometimes misses that a claim was bound, and tries its pod
 * again only after five minutes.
 */
const STORAGE_CLASS = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: PROVISIONER,
  volumeBindingMode: 'WaitForFirstConsumer',
  allowVolumeExpansion: true,
};

/** For tests that create it. */
export const ZONAL_CLASS = { ...STORAGE_CLASS, metadata: { name: 'zonal' } };
const ZONE = 'topology.kubernetes.io/zone';

const PROVISIONED_BY = 'volume.kubernetes.io/storage-provisioner';

/** A storage driver: it makes, enlarges and deletes volumes, which exist in the API only. */
export class Volumes {
  constructor(private readonly api: Api) {}

  public async createClass(): Promise<void> {
    await this.api.create('/apis/storage.k8s.io/v1/storageclasses', STORAGE_CLASS);
  }

  public async seeClaim({ type, object: claim }: Change): Promise<void> {
    const {
      metadata: { name, namespace, uid, annotations },
      spec,
      status,
    } = claim;
    // The annotation appears as soon as the scheduler has found a node for the pod.
    if (type === 'DELETED' || annotations?.[PROVISIONED_BY] !== PROVISIONER) return;
    if (spec.volumeName === undefined) {
      await this.api.create('/api/v1/persistentvolumes', volumeFor(claim, await this.affinityOf(claim)));
      return;
    }
    const { storage } = spec.resources.requests;
    if (status.phase !== 'Bound' || status.capacity?.storage === storage) return;
    const capacity = { storage };
    await this.api.patch(`/api/v1/persistentvolumes/${spec.volumeName}`, { spec: { capacity } });
    await this.api.patch(`/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}/status`, {
      metadata: { uid },
      status: { capacity },
    });
  }

  /** A volume of the class `zonal` stays in the zone of the node that first needed it. */
  private async affinityOf({ metadata, spec }: ApiObject): Promise<object | undefined> {
    if (spec.storageClassName !== ZONAL_CLASS.metadata.name) return undefined;
    const node = await this.api.get(`/api/v1/nodes/${metadata.annotations!['volume.kubernetes.io/selected-node']}`);
    const matchExpressions = [{ key: ZONE, operator: 'In', values: [node.metadata.labels[ZONE]] }];
    return { required: { nodeSelectorTerms: [{ matchExpressions }] } };
  }

  public async seeVolume({
    type,
    object: {
      metadata: { name, uid },
      spec,
      status,
    },
  }: Change): Promise<void> {
    if (type === 'DELETED' || status.phase !== 'Released' || spec.persistentVolumeReclaimPolicy !== 'Delete') return;
    await this.api.delete(`/api/v1/persistentvolumes/${name}`, uid);
  }
}

export function volumeFor({ metadata: { name, namespace, uid }, spec }: ApiObject, nodeAffinity?: object): object {
  const volume = `pvc-${uid}`;
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volume, annotations: { 'pv.kubernetes.io/provisioned-by': PROVISIONER } },
    spec: {
      capacity: { storage: spec.resources.requests.storage },
      accessModes: spec.accessModes,
      storageClassName: spec.storageClassName,
      persistentVolumeReclaimPolicy: 'Delete',
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid },
      nodeAffinity,
      hostPath: { path: `/volumes/${volume}` },
    },
  };
}
