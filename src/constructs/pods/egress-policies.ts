import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import * as kplus from '../kplus';
import { DatabaseRequest } from '../model/contract/request-and-tasks';
import { taskLabels } from '../model/names';
import { portOf } from '../bucket/bucket';
import { Destination, Outside } from '../model/pods';
import { shortHash } from '../render/names';
import { metadataFor, plainObject } from '../render/plain-object';
import { differ, Pod, requirePod } from '../render/workloads';
import { podsOf, podsRule } from '../pod-parts/peer';
import { cronJobLabels } from '../volume-backup/cron-job';
import { StatefulWorkload } from '../workload/stateful-workload';
import { growthOf } from '../workload/volume-growth';

type Labels = { [key: string]: string };

/**
 * A policy sees the port behind the Service `kubernetes`: 443 in managed clusters, 6443 with kubeadm, k3s and
 * OpenShift, 8443 with minikube.
 */
const API_SERVER: Outside = { ports: [443, 6443, 8443] };

/**
 * The agents on a node that give a pod the cloud identity of its ServiceAccount: EKS Pod Identity, and the metadata
 * server of GKE without Dataplane V2. Not 169.254.169.254, where other clouds serve the identity of the node.
 */
const IDENTITY_AGENTS = [
  { cidrs: ['169.254.170.23/32', 'fd00:ec2::23/128'], port: 80 },
  { cidrs: ['169.254.169.252/32'], port: 988 },
].map(({ cidrs, port }) => ({ to: cidrs.map((cidr) => ({ ipBlock: { cidr } })), ports: [{ port, protocol: 'TCP' }] }));

/** The DNS pods of OpenShift listen on 5353. A cache on the node is no pod that a rule could select. */
const DNS = {
  ports: [53, 5353].flatMap((port) => [
    { port, protocol: 'UDP' },
    { port, protocol: 'TCP' },
  ]),
};

/** The NetworkPolicies that let the pods of a database and its clients out, in a namespace that denies egress. */
export class EgressPolicies extends Construct {
  constructor(
    scope: Construct,
    private readonly workload: StatefulWorkload,
    private readonly labels: Labels = {},
  ) {
    super(scope, 'Egress');
    this.add('servers', () => {
      const destination = growthOf(workload) || hasToken(requirePod(ApiObject.of(workload))) ? 'api-server' : undefined;
      return this.specOfOwnPods(workload.matchLabels, destination);
    });
  }

  /** For servers with continuous backups. Their policy for the API server has the port 443. */
  public allowBuckets(
    { backups, follows, initialData }: DatabaseRequest,
    id = 'bucket',
    pods = this.workload.matchLabels,
  ): void {
    const source = initialData?._spec.source === 'backups' ? initialData._spec.bucket : follows?._backups?.bucket;
    const specs = [backups?._bucket, source].flatMap((bucket) => bucket?._spec ?? []);
    if (specs.length === 0) return;
    const ports = [...new Set(specs.map((spec) => portOf(spec) ?? 443))];
    const hasIdentity = specs.some(({ secretName }) => secretName === undefined);
    this.add(id, () => this.specOfOwnPods(pods, { ports, hasIdentity }));
  }

  /** Both the servers and the CronJobs run restic. */
  public allowVolumeBackups(request: DatabaseRequest): void {
    this.allowBuckets(request);
    if (request.backups) this.allowBuckets(request, 'backup', cronJobLabels(ApiObject.of(this.workload)));
  }

  /** For the servers of a follower and of its source. */
  public allowServers({ matchLabels, metadata, name }: StatefulWorkload): void {
    const { from: to } = podsRule({ matchLabels }, metadata.namespace, []) as { from: object[] };
    this.add(`servers-${shortHash([metadata.namespace ?? '', name])}`, () => ({
      podSelector: { matchLabels: this.workload.matchLabels },
      egress: [{ to }],
    }));
  }

  public allowOwnPods(role: string, destination: Destination | undefined): void {
    this.add(role, () => this.specOfOwnPods(taskLabels(this.workload, role), destination));
  }

  /**
   * Does nothing for a client in another namespace. If that namespace allows egress, a policy would cut the client off
   * from everything else.
   *
   * @param targets the labels of the servers and of their pooler. It is called at synthesis
   */
  public allowClient(client: ApiObject, targets: () => Labels[]): void {
    if (differ(this.workload.metadata.namespace, client.metadata.namespace)) return;
    this.add(`client-${shortHash([client.kind, client.name])}`, () => ({
      podSelector: podsOf(client).podSelector,
      egress: [toPods(targets()), DNS],
    }));
  }

  private specOfOwnPods(matchLabels: Labels, destination: Destination | undefined): object {
    const egress = [toPods([this.workload.matchLabels]), DNS];
    const outside = destination === 'api-server' ? API_SERVER : destination;
    if (outside) egress.push({ ports: outside.ports.map((port) => ({ port, protocol: 'TCP' })) });
    if (outside?.hasIdentity) egress.push(...IDENTITY_AGENTS);
    return { podSelector: { matchLabels }, egress };
  }

  private add(id: string, rules: () => object): void {
    if (this.node.tryFindChild(id)) return;
    const metadata = metadataFor(this.workload, `${this.workload.name}-egress-${id}`, this.labels);
    const spec = (): object => ({ ...rules(), policyTypes: ['Egress'] });
    plainObject(this, id, 'networking.k8s.io/v1', 'NetworkPolicy', metadata, spec);
  }
}

/** The ingress rules of these pods decide the ports. */
function toPods(targets: readonly Labels[]): object {
  return { to: targets.map((matchLabels) => ({ podSelector: { matchLabels } })) };
}

function hasToken({ spec }: Pod): boolean {
  const volumes: kplus.k8s.Volume[] = spec.volumes ?? [];
  const sources = volumes.flatMap(({ projected }) => projected?.sources ?? []);
  return spec.automountServiceAccountToken === true || sources.some(({ serviceAccountToken }) => serviceAccountToken);
}
