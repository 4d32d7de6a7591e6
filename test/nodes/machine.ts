import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { archiveOf, fullName, PLACEHOLDER, UNMOUNTED } from './archive';
import { Image } from './image';
import { layersOf, systemWith } from './layers';
import { CACHE, installed } from '../engines/shared/servers';

const RUN = join(CACHE, 'nodes');
export const NODE_PACKAGES = [
  'containerd',
  'runc',
  'containernetworking-plugins',
  'iptables',
  'ipset',
  'nftables',
  'conntrack',
  'iproute2',
  'catatonit',
  'procps',
];
const SNAPSHOTS = '/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots';
/** The mounts are read-only, because containerd deletes the files of a snapshot that no image has any more. */
const importAs = (name: string): string => `exec 9> /run/import.lock; flock 9
ctr --namespace k8s.io images import -
for file in ${SNAPSHOTS}/*/fs/${PLACEHOLDER}; do
  [ ! -e "$file" ] || mount --bind -o ro "$(cat "$file")" "\${file%/*}"
done
ctr --namespace k8s.io images tag --force ${UNMOUNTED} '${fullName(name)}'
ctr --namespace k8s.io images remove ${UNMOUNTED}`;

const ELSEWHERE =
  'On another machine, set KUBECONFIG to a cluster with three nodes, such as one of kind. It runs the official images,' +
  ' and the tests that need no power cut, cut network or files of a volume.';

function run([program, ...args]: readonly string[], input?: string | Buffer): string {
  return execFileSync(program, args, {
    env: { ...process.env, NODES_CACHE: CACHE },
    input,
    encoding: 'utf8',
    stdio: 'pipe',
  }).trim();
}

/** Real Kubernetes nodes on this machine, and what only their owner can do to them. See machine/up.sh. */
export class Machine {
  /**
   * Joins the cluster that runs below .cache, or starts one.
   *
   * @param owner a new cluster ends with this process. Without one, it runs until `Machine.stop`
   */
  public static start(owner?: number, nodes = 3): Machine {
    if (process.getuid?.() !== 0) throw new Error(`Real nodes need root on Linux. ${ELSEWHERE}`);
    for (const name of ['kubernetes-1.34', 'coredns'] as const) installed(name);
    systemWith(NODE_PACKAGES);
    run(['bash', join(__dirname, 'machine/up.sh'), ...(owner === undefined ? [] : [String(owner)])]);
    const machine = new Machine();
    machine.ensureNodes(nodes);
    return machine;
  }

  public static stop(): void {
    run(['bash', join(__dirname, 'machine/down.sh')]);
  }

  /** The folder with `kubectl`, `in-cluster`, `on-hub` and `on-node`. */
  public readonly programs = join(RUN, 'bin');
  /** The command that starts kubectl in the network of the cluster. */
  public readonly kubectl = [
    join(this.programs, 'in-cluster'),
    join(installed('kubernetes-1.34'), 'programs/bin/kubectl'),
  ];
  public readonly kubeconfig = join(RUN, 'pki/kubeconfig');

  /** The stand-ins that this process has put on the nodes, by their names. */
  private readonly loaded = new Map<string, string>();

  private constructor() {}

  public get nodes(): string[] {
    return readdirSync(RUN).filter((name) => /^node-\d$/.test(name));
  }

  /** Starts more nodes, up to nine. They stay until the cluster ends. */
  public ensureNodes(count: number): void {
    const added = Array.from({ length: count }, (_, index) => `node-${index + 1}`).filter(
      (name) => !this.nodes.includes(name),
    );
    if (added.length === 0) return;
    const layers = systemWith(NODE_PACKAGES);
    for (const name of added) {
      const command = `setsid bash ${RUN}/machine/node.sh ${name.at(-1)} "$0" > ${RUN}/log/${name}.log 2>&1 &`;
      this.onHub(['sh', '-c', command, [...layers].reverse().join(':')]);
    }
    for (const condition of ['create', 'condition=Ready']) {
      for (const name of added) this.onHub(['kubectl', 'wait', `--for=${condition}`, '--timeout=5m', `node/${name}`]);
    }
    const pause = { users: {}, user: 65535, entrypoint: ['/usr/bin/catatonit', '-P'] };
    for (const name of added) this.onNode(name, importAs('localhost/pause:1'), archiveOf(pause, layers.map(onNode)));
  }

  /** Puts a stand-in on all nodes under the name of the image that it stands for. */
  public load(name: string, image: Image): void {
    const key = JSON.stringify([image, this.nodes]);
    if (this.loaded.get(name) === key) return;
    const archive = archiveOf(image, layersOf(image).map(onNode));
    for (const node of this.nodes) this.onNode(node, importAs(name), archive);
    this.loaded.set(name, key);
  }

  /** Starts the NetworkPolicy controller of kube-router on the nodes that lack it. */
  public enforcePolicies(): void {
    const command =
      `${onNode(installed('kube-router'))}/kube-router --kubeconfig=/etc/kubeconfig --run-firewall --run-router=false` +
      ' --run-service-proxy=false --enable-cni=false --service-cluster-ip-range=10.96.0.0/16';
    for (const node of this.nodes)
      this.onNode(node, `setsid flock --nonblock /run/kube-router ${command} >> /var/log/kube-router.log 2>&1 &`);
  }

  /** While its kubelet is stopped, nobody probes or restarts the pods of a node, and the control plane hears nothing. */
  public setKubeletFrozen(node: string, isFrozen: boolean): void {
    this.onNode(node, `kill -${isFrozen ? 'STOP' : 'CONT'} "$(cat /run/kubelet.pid)"`);
  }

  /** Drops each packet from and to a node and its pods, without an error for the sender, or lets them pass again. */
  public setCutOff(node: string, isCutOff: boolean): void {
    const table = 'table ip cut-off';
    const chains = ['input', 'forward', 'output'].map(
      (hook) => `chain ${hook}s { type filter hook ${hook} priority -20; policy drop; }`,
    );
    const rules = isCutOff ? [`${table} {`, ...chains, '}'] : [];
    this.onNode(node, 'cat | nft -f -', [table, `delete ${table}`, ...rules, ''].join('\n'));
  }

  public onNode(node: string, script: string, input?: string | Buffer): string {
    return run([join(this.programs, 'on-node'), node, 'sh', '-ec', script], input);
  }

  /** See machine/volumes.py. */
  public changeVolume(action: 'cut-power' | 'wipe', volume: string): void {
    this.onHub(['python3', '-IS', `${RUN}/machine/volumes.py`, action, volume]);
  }

  /** While a volume is stalled, each write to it waits and gets no error, as with a disk that no longer answers. */
  public setStalled(volume: string, isStalled: boolean): void {
    this.onHub(['fsfreeze', isStalled ? '--freeze' : '--unfreeze', `${RUN}/volumes/${volume}`]);
  }

  /** Limits the bytes that a process and the others of its container write to a volume in a second. 0 ends the limit. */
  public limitWrites(pid: number, volume: string, bytes: number): void {
    const device = this.onHub(['mountpoint', '--fs-devno', `${RUN}/volumes/${volume}`]);
    const groups = readFileSync(`/proc/${pid}/cgroup`, 'utf8');
    const v1 = /:blkio:(.*)/.exec(groups)?.[1];
    if (v1) writeFileSync(`/sys/fs/cgroup/blkio${v1}/blkio.throttle.write_bps_device`, `${device} ${bytes}`);
    else writeFileSync(`/sys/fs/cgroup${/^0::(.*)/m.exec(groups)![1]}/io.max`, `${device} wbps=${bytes || 'max'}`);
  }

  /** The files of a volume, which is mounted only in the cluster. */
  public folderOf(volume: string): string {
    return `/proc/${readFileSync(join(RUN, 'pid'), 'utf8').split(' ')[0]}/root${RUN}/volumes/${volume}`;
  }

  /** Chooses the address of a pod that is about to start. Without an address, the choice ends. */
  public chooseAddress(namespace: string, pod: string, address?: string): void {
    const file = join(RUN, 'addresses', `${namespace}_${pod}`);
    if (address === undefined) rmSync(file, { force: true });
    else writeFileSync(file, address);
  }

  /** Sends the packets for an address to a node, on which a pod has chosen it. Without a node, to the one that owns it. */
  public route(address: string, node?: string): void {
    const script = `ip route del ${address}/32 proto static 2> /dev/null || true`;
    const added =
      node === undefined ? script : `${script}; ip route add ${address}/32 via 10.99.0.1${node.at(-1)} proto static`;
    for (const each of this.nodes) this.onNode(each, each === node ? script : added);
    this.onHub(['sh', '-ec', added]);
  }

  /** The ids of the processes of a pod or of one of its containers, the oldest first. */
  public processesOf(node: string, uid: string, container?: string): number[] {
    const root = `${/^(?:pids|unified) (.*)$/m.exec(readFileSync(join(RUN, 'cgroups'), 'utf8'))![1]}/${node}/kubepods`;
    const pod = ['', 'burstable', 'besteffort'].map((quality) => join(root, quality, `pod${uid}`)).find(existsSync);
    if (pod === undefined) return [];
    const groups =
      container === undefined ? readdirSync(pod).filter((name) => /^[0-9a-f]{64}$/.test(name)) : [container];
    // Field 22 of the status is the time of the start.
    const startOf = (pid: number): number =>
      Number(readIfThere(`/proc/${pid}/stat`).split(') ')[1]?.split(' ')[19] ?? Infinity);
    return groups
      .flatMap((group) => readIfThere(join(pod, group, 'cgroup.procs')).match(/\d+/g) ?? [])
      .map((pid) => [startOf(Number(pid)), Number(pid)])
      .sort(([a], [b]) => a - b)
      .map(([, pid]) => pid);
  }

  private onHub(command: readonly string[]): string {
    return run([join(this.programs, 'on-hub'), ...command]);
  }
}

/** The path of a folder of the cache on a node. */
const onNode = (folder: string): string => join('/cache', relative(CACHE, folder));

/** Files of processes and cgroups can vanish at any moment. */
export function readIfThere(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
