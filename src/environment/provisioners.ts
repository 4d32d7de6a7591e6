import { HOSTNAME, type Labels, ZONE } from './profile';
import { linear } from '../manifest/linear';

const REGION = 'topology.kubernetes.io/region';

const ONE_NODE = ['ReadWriteOnce', 'ReadWriteOncePod'];
const ONE_WRITER = [...ONE_NODE, 'ReadOnlyMany'];
const ALL = [...ONE_WRITER, 'ReadWriteMany'];

/** Properties of volumes that the provisioner decides, and that a StorageClass does not show. */
export interface Provisioner {
  /** Matches StorageClass.provisioner. */
  readonly name: RegExp;
  /** The access modes that it provisions with a file system. */
  readonly accessModes: readonly string[];
  /** Whether several nodes can mount a volume with volumeMode: Block. */
  readonly sharesBlocks?: true;
  /** See ProfileStorageClass. */
  readonly topologyKeys: readonly string[];
  readonly attachRequired: boolean;
  /** Whether each volume is a disk with a new file system, which belongs to root. */
  readonly makesDisks: boolean;
  /** Whether it is reached by NFS or SMB. */
  readonly isShare: boolean;
  /** Whether a claim can grow. */
  readonly expands: boolean;
  /** Whether it accepts each size, although a volume is only a folder of a larger file system. */
  readonly ignoresSize?: true;
  /** Whether it needs to know the node of the pod, so that volumeBindingMode: Immediate fails. */
  readonly needsNode?: true;
  /** Whether a cloud keeps its volumes outside of the nodes. Other storage may run on the nodes of the cluster. */
  readonly isInCloud?: true;
}

const folder = (name: RegExp, rest: Partial<Provisioner> = {}): Provisioner => ({
  name,
  accessModes: ONE_NODE,
  topologyKeys: [HOSTNAME],
  attachRequired: false,
  makesDisks: false,
  isShare: false,
  expands: false,
  ...rest,
});
const disk = (name: RegExp, topologyKeys: readonly string[], rest: Partial<Provisioner> = {}): Provisioner => ({
  name,
  accessModes: ONE_NODE,
  topologyKeys,
  attachRequired: true,
  makesDisks: true,
  isShare: false,
  expands: true,
  ...rest,
});
const cloudDisk: typeof disk = (name, topologyKeys, rest) => disk(name, topologyKeys, { isInCloud: true, ...rest });
const share = (name: RegExp, rest: Partial<Provisioner> = {}): Provisioner => ({
  name,
  accessModes: ALL,
  topologyKeys: [],
  attachRequired: false,
  makesDisks: false,
  isShare: true,
  expands: true,
  ...rest,
});

/** From the documentation of each driver, and the list at https://kubernetes-csi.github.io/docs/drivers.html. */
const PROVISIONERS: readonly Provisioner[] = [
  // github.com/rancher/local-path-provisioner, provisioner.go: "no node was specified", "Only support ReadWriteOnce".
  folder(/^(?:rancher\.io|cluster\.local)\/(?:.*-)?local-path(?:-provisioner)?$/, { needsNode: true }),
  folder(/^openebs\.io\/local$/, { needsNode: true }),
  // github.com/canonical/hostpath-provisioner, Provision: it copies the access modes, and picks a node if it has none.
  folder(/^microk8s\.io\/hostpath$/, { accessModes: ALL }),
  // On the nodes' own disks.
  disk(/^(?:local\.csi\.openebs\.io|zfs\.csi\.openebs\.io|topolvm\.(?:io|cybozu\.com))$/, [HOSTNAME]),

  cloudDisk(/^(?:ebs\.csi\.aws\.com|ebs\.csi\.eks\.amazonaws\.com|kubernetes\.io\/aws-ebs)$/, [ZONE], {
    sharesBlocks: true,
  }),
  cloudDisk(/^(?:pd\.csi\.storage\.gke\.io|kubernetes\.io\/gce-pd)$/, [ZONE], {
    accessModes: ONE_WRITER,
    sharesBlocks: true,
  }),
  cloudDisk(/^(?:disk\.csi\.azure\.com|kubernetes\.io\/azure-disk)$/, [ZONE], { sharesBlocks: true }),
  cloudDisk(/^(?:cinder\.csi\.openstack\.org|kubernetes\.io\/cinder)$/, [ZONE], { sharesBlocks: true }),
  cloudDisk(/^csi\.hetzner\.cloud$/, [REGION]),
  cloudDisk(/^dobs\.csi\.digitalocean\.com$/, [REGION]),
  cloudDisk(/^linodebs\.csi\.linode\.com$/, [REGION]),
  cloudDisk(/^block\.csi\.vultr\.com$/, [REGION]),

  disk(/^driver\.longhorn\.io$/, [], { accessModes: ALL, sharesBlocks: true }),
  disk(/(?:^|\.)rbd\.csi\.ceph\.com$/, [], { accessModes: ONE_WRITER, sharesBlocks: true }),

  share(/(?:^|\.)cephfs\.csi\.ceph\.com$/, { isShare: false }),
  share(/^nfs\.csi\.k8s\.io$/, { ignoresSize: true }),
  share(linear(/\/nfs-subdir-external-provisioner$|^(?:cluster\.local\/.*nfs.*|fuseim\.pri\/ifs)$/), {
    expands: false,
  }),
  share(/^efs\.csi\.aws\.com$/, { expands: false, isInCloud: true }),
  share(/^(?:file\.csi\.azure\.com|kubernetes\.io\/azure-file)$/, { isInCloud: true }),
  share(/^filestore\.csi\.storage\.gke\.io$/, { isInCloud: true }),
  share(/^smb\.csi\.k8s\.io$/, { expands: false }),
];

export const provisionerOf = (name: string | undefined): Provisioner | undefined =>
  name === undefined ? undefined : PROVISIONERS.find((provisioner) => provisioner.name.test(name));

/** The smallest place whose loss can take the data, the smallest first. */
export const VOLUME_PLACES = ['pod', 'node', 'zone', 'region'] as const;
export type VolumePlace = (typeof VOLUME_PLACES)[number];

/** The regional disks of Google Cloud, and the zone-redundant disks of Azure. */
const IN_SEVERAL_ZONES = /^(?:regional-pd|hyperdisk-balanced-high-availability)$|_ZRS$/i;

/** The place that the parameters of a class choose, if they choose another place than the provisioner has by default. */
export function placeByParameters(provisioner: string | undefined, parameters: Labels = {}): VolumePlace | undefined {
  if (provisionerOf(provisioner)?.isInCloud)
    return Object.values(parameters).some((value) => IN_SEVERAL_ZONES.test(value)) ? 'region' : undefined;
  // The numbers of copies of Longhorn, Mayastor, Portworx and LINSTOR.
  const hasOneCopy = Object.entries(parameters).some(
    ([key, value]) => /(?:^|\/)(?:numberOfReplicas|repl|placementCount|autoPlace)$/.test(key) && value === '1',
  );
  return hasOneCopy || parameters.dataLocality === 'strict-local' ? 'node' : undefined;
}
