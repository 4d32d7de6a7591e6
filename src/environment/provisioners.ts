import { HOSTNAME, ZONE } from './profile';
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

  disk(/^(?:ebs\.csi\.aws\.com|ebs\.csi\.eks\.amazonaws\.com|kubernetes\.io\/aws-ebs)$/, [ZONE], {
    sharesBlocks: true,
  }),
  disk(/^(?:pd\.csi\.storage\.gke\.io|kubernetes\.io\/gce-pd)$/, [ZONE], {
    accessModes: ONE_WRITER,
    sharesBlocks: true,
  }),
  disk(/^(?:disk\.csi\.azure\.com|kubernetes\.io\/azure-disk)$/, [ZONE], { sharesBlocks: true }),
  disk(/^(?:cinder\.csi\.openstack\.org|kubernetes\.io\/cinder)$/, [ZONE], { sharesBlocks: true }),
  disk(/^csi\.hetzner\.cloud$/, [REGION]),
  disk(/^dobs\.csi\.digitalocean\.com$/, [REGION]),
  disk(/^linodebs\.csi\.linode\.com$/, [REGION]),
  disk(/^block\.csi\.vultr\.com$/, [REGION]),

  disk(/^driver\.longhorn\.io$/, [], { accessModes: ALL, sharesBlocks: true }),
  disk(/(?:^|\.)rbd\.csi\.ceph\.com$/, [], { accessModes: ONE_WRITER, sharesBlocks: true }),

  share(/(?:^|\.)cephfs\.csi\.ceph\.com$/, { isShare: false }),
  share(/^nfs\.csi\.k8s\.io$/, { ignoresSize: true }),
  share(linear(/\/nfs-subdir-external-provisioner$|^(?:cluster\.local\/.*nfs.*|fuseim\.pri\/ifs)$/), {
    expands: false,
  }),
  share(/^efs\.csi\.aws\.com$/, { expands: false }),
  share(/^(?:file\.csi\.azure\.com|kubernetes\.io\/azure-file)$/),
  share(/^filestore\.csi\.storage\.gke\.io$/),
  share(/^smb\.csi\.k8s\.io$/, { expands: false }),
];

export const provisionerOf = (name: string | undefined): Provisioner | undefined =>
  name === undefined ? undefined : PROVISIONERS.find((provisioner) => provisioner.name.test(name));
