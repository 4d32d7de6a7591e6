import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { connect, Server } from 'node:net';
import { join } from 'node:path';
import { Api, ApiObject } from './api';
import { RunningPod, Runtime } from './kubelet';
import { KubeletServer } from './kubelet-server';
import { copiedPasswords } from '../kubelet/accounts';
import { line } from '../kubelet/cluster';
import { Image } from '../kubelet/image';
import { pause, Pod } from '../kubelet/pod';
import { GATEWAY, Network } from '../kubelet/sandbox';
import { giveTo } from '../kubelet/volumes';

const NAMESPACE = '/api/v1/namespaces/default';
/** The certificate of the API server has this name. */
const API = { KUBERNETES_SERVICE_HOST: 'kubernetes.default.svc', KUBERNETES_SERVICE_PORT: '443' };
/** Each volume is a file system of this size, so that it can fill up. */
const VOLUME_MEBIBYTES = 600;

const ENDED = 'ended';

type Files = { [name: string]: { readonly [key: string]: string } };

/**
 * Runs the pods of a real control plane with real containers (test/kubelet), in the namespace `default`. They reach the
 * API server as their ServiceAccount, and the name of a Service resolves to the pods in its EndpointSlices.
 */
export class RealPods implements Runtime {
  public static async start(api: Api, imageOf: (name: string) => Image): Promise<RealPods> {
    const network = new Network();
    const runtime = new RealPods(api, imageOf, network, await network.listen(Number(API.KUBERNETES_SERVICE_PORT)));
    await runtime.server.listen();
    return runtime;
  }

  /** The latest pod of each name. */
  public readonly pods = new Map<string, Pod>();
  /** Pods whose node is away. The control plane hears nothing of them. */
  private readonly away = new Set<string>();
  private readonly folder = mkdtempSync('/dev/shm/cluster-');
  private readonly store = { claims: join(this.folder, 'claims'), secrets: {} as Files, configMaps: {} as Files };
  /** By the names of their volumes. */
  private readonly mounted = new Map<string, string>();
  private readonly slices = new Map<string, any>();
  private readonly server = new KubeletServer(this.pods);
  /** The reason why the containers of a pod do not start, by its name. */
  private readonly faults = new Map<string, string>();
  private hosts = '';
  private isEnded = false;

  private constructor(
    private readonly api: Api, private readonly imageOf: (name: string) => Image, private readonly network: Network, private readonly gateway: Server,
  ) {
    gateway.setMaxListeners(0).on('connection', (pod) => {
      const server = connect(api.server.port, '127.0.0.1');
      const close = (): void => { for (const socket of [pod, server]) socket.destroy(); };
      for (const socket of [pod, server]) socket.on('error', close);
      // The kernel never ends the connection of a pod that is gone.
      gateway.once(ENDED, close);
      pod.pipe(server).pipe(pod);
    });
    api.watch(`${NAMESPACE}/configmaps`, ({ type, object }) => {
      const { metadata: { name }, data } = object as ApiObject & { data?: Files[string] };
      if (type !== 'MODIFIED' || data === undefined) return;
      this.store.configMaps[name] = data;
      for (const pod of this.pods.values()) if (!pod.stopping) pod.refresh();
    });
    api.watch('/apis/discovery.k8s.io/v1/namespaces/default/endpointslices', ({ type, object }) => {
      if (type === 'DELETED') this.slices.delete(object.metadata.name); else this.slices.set(object.metadata.name, object);
      this.resolve();
    });
  }

  public get port(): number {
    return this.server.port;
  }

  public run(object: ApiObject): RunningPod {
    const { away, pods } = this;
    const { name } = object.metadata;
    let isDeleted = false;
    let phase: RunningPod['phase'];
    const started = this.start(object, () => isDeleted);
    void started.then((pod) => pod?.ended).then((result) => {
      if (result !== undefined && !isDeleted) phase = result.status === 0 ? 'Succeeded' : 'Failed';
    }).catch((error) => this.faults.set(name, error.message));
    let reported = false;
    return {
      get phase() { return phase; },
      get ready() {
        const pod = pods.get(name);
        if (!away.has(name) && pod?.metadata.uid === object.metadata.uid) reported = pod.ready;
        return reported;
      },
      delete: async (grace) => {
        isDeleted = true;
        await started.catch(() => undefined);
        while (away.has(name) && !this.isEnded) await pause(0.1);
        await pods.get(name)?.delete(grace).catch(() => undefined);
      },
    };
  }

  /** Cuts the power of the nodes of these pods. */
  public async powerOff(...names: readonly string[]): Promise<void> {
    for (const name of names) {
      this.away.add(name);
      // Otherwise the kernel would close the connections of the killed processes.
      this.pod(name).setCutOff(true);
    }
    await Promise.all(names.map((name) => this.pod(name).delete(0)));
  }

  /** Starts the containers of these pods again, as a kubelet does after a reboot. */
  public async powerOn(...names: readonly string[]): Promise<void> {
    for (const name of names) {
      await this.start(await this.api.get(`${NAMESPACE}/pods/${name}`));
      this.away.delete(name);
    }
  }

  /** The node of this pod is back without it, so that its deletion can end. */
  public forget(name: string): void {
    this.away.delete(name);
  }

  public pod(name: string): Pod {
    const pod = this.pods.get(name);
    if (pod === undefined) throw new Error(`there is no pod ${name}`);
    return pod;
  }

  /** The last lines of each container, for the message of a test that fails. */
  public logs(lines = 25): string {
    return [...this.pods.values()].flatMap((pod) => pod.containerNames
      .map((name) => `--- ${pod.name} ${name}\n${pod.log(name).split('\n').slice(-lines).join('\n')}`))
      .concat([...this.faults].map(([name, fault]) => `--- ${name} does not start: ${fault}`)).join('\n');
  }

  public async end(): Promise<void> {
    this.isEnded = true;
    await Promise.all([...this.pods.values()].map((pod) => pod.delete(0).catch(() => undefined)));
    this.server.end();
    this.gateway.close().emit(ENDED);
    this.network.end();
    for (const folder of this.mounted.values()) execFileSync('umount', ['--lazy', folder]);
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Like the kubelet, it waits for the Secrets and ConfigMaps that the pod needs. */
  private async start({ metadata, spec }: ApiObject, isDeleted = (): boolean => false): Promise<Pod | undefined> {
    const { network, store, folder, imageOf } = this;
    const dataOf = async (kind: string, encoding: BufferEncoding): Promise<Files> =>
      Object.fromEntries((await this.api.get(`${NAMESPACE}/${kind}`)).items.map(({ metadata: { name }, data = {} }: any) =>
        [name, Object.fromEntries(Object.entries<string>(data).map(([key, text]) => [key, Buffer.from(text, encoding).toString()]))]));
    for (; ; await pause(1)) {
      if (this.isEnded || isDeleted()) return undefined;
      const [secrets, configMaps] = [await dataOf('secrets', 'base64'), await dataOf('configmaps', 'utf8')];
      Object.assign(store.secrets, secrets);
      Object.assign(store.configMaps, configMaps);
      const missing = missingIn(spec, secrets, configMaps);
      if (missing.length === 0) break;
      this.faults.set(metadata.name, `there is no ${missing.join(', no ')}`);
    }
    this.faults.delete(metadata.name);
    const volumes = await Promise.all((spec.volumes ?? []).map((volume: any) => this.volumeOf(volume, spec)));
    if (this.isEnded) return undefined;
    const withApi = (name: string): Image => ({ ...imageOf(name), environment: { ...imageOf(name).environment, ...API } });
    const pod = new Pod(metadata.name, metadata, { ...spec, volumes }, { network, store, folder, imageOf: withApi });
    this.pods.set(metadata.name, pod);
    this.resolve();
    pod.resolve(this.hosts);
    return pod;
  }

  /** The volume in a form that test/kubelet knows. */
  private async volumeOf(volume: any, { serviceAccountName: account, securityContext }: any): Promise<object> {
    const { name, projected, persistentVolumeClaim } = volume;
    if (projected && !projected.sources.some(({ serviceAccountToken }: any) => serviceAccountToken)) {
      Object.assign(this.store.secrets, copiedPasswords(this.store));
      return volume;
    }
    // The API server adds this volume for the ServiceAccount.
    if (projected) {
      const { status: { token } } = await this.api.create(`${NAMESPACE}/serviceaccounts/${account}/token`, { spec: { expirationSeconds: 86_400 } });
      this.store.secrets[name] = { token, 'namespace': 'default', 'ca.crt': this.api.server.certificate };
      return { name, secret: { secretName: name } };
    }
    if (!persistentVolumeClaim) return volume;
    const { spec: { volumeName } } = await this.api.get(`${NAMESPACE}/persistentvolumeclaims/${persistentVolumeClaim.claimName}`);
    if (!this.mounted.has(volumeName)) {
      const folder = join(this.store.claims, volumeName);
      mkdirSync(folder, { recursive: true });
      execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${VOLUME_MEBIBYTES}m`, 'claim', folder]);
      this.mounted.set(volumeName, folder);
    }
    const { fsGroup, fsGroupChangePolicy = 'Always' } = securityContext ?? {};
    if (fsGroup !== undefined && fsGroupChangePolicy === 'Always') giveTo(this.mounted.get(volumeName)!, fsGroup);
    return { name, persistentVolumeClaim: { claimName: volumeName } };
  }

  /** The API server refuses loopback addresses in EndpointSlices, so these have others, and pods are found by name. */
  private resolve(): void {
    const lines = [...this.slices.values()].flatMap(({ metadata: { labels }, endpoints }) => (endpoints ?? []).flatMap((endpoint: any) => {
      const service = labels['kubernetes.io/service-name'];
      const pod = this.pods.get(endpoint.targetRef?.name);
      if (pod === undefined || pod.metadata.uid !== endpoint.targetRef.uid || !endpoint.conditions.ready) return [];
      return [line(pod.address, service), ...endpoint.hostname ? [line(pod.address, `${endpoint.hostname}.${service}`)] : []];
    }));
    const hosts = [line(GATEWAY, 'kubernetes'), ...lines].join('\n');
    if (hosts === this.hosts) return;
    this.hosts = hosts;
    for (const pod of this.pods.values()) pod.resolve(hosts);
  }
}

/** The Secrets and ConfigMaps that a pod needs and that do not exist. */
function missingIn(spec: any, secrets: Files, configMaps: Files): string[] {
  const containers: any[] = [...spec.initContainers ?? [], ...spec.containers];
  const sources: any[] = [
    ...(spec.volumes ?? []).flatMap((volume: any) => volume.projected?.sources ?? [volume]),
    ...containers.flatMap(({ env = [], envFrom = [] }) => [...envFrom, ...env.map(({ valueFrom = {} }: any) => valueFrom)]),
  ];
  const missing = (kind: string, existing: Files, reference?: any): string[] => {
    const name = reference?.secretName ?? reference?.name;
    return name === undefined || reference.optional || name in existing ? [] : [`${kind} ${name}`];
  };
  return sources.flatMap((source) => [
    ...missing('Secret', secrets, source.secret ?? source.secretRef ?? source.secretKeyRef),
    ...missing('ConfigMap', configMaps, source.configMap ?? source.configMapRef ?? source.configMapKeyRef),
  ]);
}
