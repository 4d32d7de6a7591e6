/** The objects of one case. Each case has its own namespace, nodes and StorageClass, so many share a control plane. */

export const ZONE = 'topology.kubernetes.io/zone';
export const HOST = 'kubernetes.io/hostname';
export const SELECTOR = { matchLabels: { app: 'db', role: 'server' } };
/** It selects clients too. */
export const OF_APP = { matchLabels: { app: 'db' } };
export const PROVISIONER = 'ebs.csi.aws.com';
export const READINESS = 'cdk8s-stateful/readiness';
export const GUARANTEES = 'cdk8s-stateful/guarantees';
export const ORDER_GUARD = 'cdk8s-stateful/order-guard';

export const imageOf = (tag: string): string => `example.com/store:${tag}`;

export class Draft {
  public readonly container: any = {
    name: 'db',
    image: imageOf('1'),
    readinessProbe: { tcpSocket: { port: 7000 } },
    resources: { requests: { cpu: '100m' } },
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  };
  public readonly nodes: any[] = [];
  /** All objects but the Nodes, the StorageClass and the StatefulSet. */
  public readonly others: any[] = [];
  public readonly pod: any;
  public readonly claim: any;
  public readonly storageClass: any;
  public readonly set: any;

  constructor(public readonly name: string) {
    this.pod = { nodeSelector: { pool: name }, containers: [this.container] };
    this.claim = {
      storageClassName: name,
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    };
    this.storageClass = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name },
      provisioner: PROVISIONER,
      volumeBindingMode: 'WaitForFirstConsumer',
    };
    this.set = {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db', namespace: name, labels: {}, annotations: { [READINESS]: 'self' } },
      spec: {
        serviceName: 'db',
        replicas: 3,
        selector: SELECTOR,
        template: { metadata: { labels: SELECTOR.matchLabels }, spec: this.pod },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: this.claim }],
      },
    };
    const service = { clusterIP: 'None', selector: SELECTOR.matchLabels, ports: [{ port: 7000 }] };
    this.add('v1', 'Service', 'db', { ...service, publishNotReadyAddresses: true });
    this.setNodes(3, 3);
  }

  public get replicas(): number {
    return this.set.spec.replicas;
  }

  public get majority(): number {
    return Math.floor(this.replicas / 2) + 1;
  }

  /** Whether a pod is ready only with a majority of the pods. */
  public get votes(): boolean {
    return this.set.metadata.annotations[READINESS] === 'majority';
  }

  public get isGuarded(): boolean {
    return ORDER_GUARD in this.set.metadata.labels;
  }

  /** Whether it states guarantees about operations. */
  public get states(): boolean {
    return this.lines.includes('starts in order');
  }

  public get statesOutages(): boolean {
    return this.lines.includes('node upgrades finish');
  }

  public get lines(): string[] {
    return this.set.metadata.annotations[GUARANTEES]?.split('\n') ?? [];
  }

  public get autoscales(): boolean {
    return this.others.some(({ kind }) => kind === 'HorizontalPodAutoscaler');
  }

  public zoneOf(node?: string): string | undefined {
    return this.nodes.find(({ metadata }) => metadata.name === node)?.metadata.labels[ZONE];
  }

  public get objects(): any[] {
    return [...this.nodes, this.storageClass, ...this.others, this.set];
  }

  public add(apiVersion: string, kind: string, name: string, spec: object, labels: object = {}): void {
    this.others.push({ apiVersion, kind, metadata: { name, namespace: this.name, labels }, spec });
  }

  public setNodes(count: number, zones: number): void {
    this.nodes.length = 0;
    for (let index = 0; index < count; index++) {
      const name = `${this.name}-node-${index}`;
      const labels = {
        'pool': this.name,
        [HOST]: name,
        [ZONE]: `zone-${index % zones}`,
        'kubernetes.io/arch': 'amd64',
      };
      const status = { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } };
      this.nodes.push({ apiVersion: 'v1', kind: 'Node', metadata: { name, labels }, spec: {}, status });
    }
  }
}
