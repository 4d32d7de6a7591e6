import { ApiObject } from 'cdk8s';
import { IConstruct, Node } from 'constructs';
import * as kplus from '../kplus';
import { shortHash } from '../render/names';
import { overrideRendering } from '../render/overrides';
import { editRendered, renderedWithoutEdits } from '../render/phases';
import { mayHavePods, objectsIn, podOf, podSelectorOf, requirePod, workloadObject } from '../render/workloads';
import { refuse } from '../validation/refuse';

/** For pods without labels, which a NetworkPolicy could not select. */
const CLIENT_LABEL = 'cdk8s-stateful/client';

/** Makes a client for `clients` from a construct that is not from cdk8s-plus-28. */
export class Peer {
  /**
   * The pods of any workload: of any release of cdk8s-plus, a `KubeDeployment`, a plain `ApiObject`, or an object of an
   * included file or chart. Also takes `Pods`, `Namespaces` and `NetworkPolicyIpBlock` of any release.
   *
   * @param construct the workload, or the selection of pods
   * @throws if the construct has no workload, or several
   */
  public static of(construct: IConstruct): kplus.INetworkPolicyPeer {
    return 'toNetworkPolicyPeerConfig' in construct
      ? (construct as kplus.INetworkPolicyPeer)
      : new WorkloadPeer(workloadObject(construct));
  }

  /**
   * The pods of all workloads in a construct, such as a `Helm` chart, an `Include` or a `Chart`. That includes workloads
   * which are added later. It is only for `clients` and `metricsClients`.
   *
   * @param scope the construct that has the workloads
   */
  public static allOf(scope: IConstruct): kplus.INetworkPolicyPeer {
    return new ScopePeer(scope);
  }

  private constructor() {}
}

/** A peer of cdk8s-plus has one selector, so only `admit` can take this one. */
class ScopePeer implements kplus.INetworkPolicyPeer {
  public readonly node: Node;

  constructor(private readonly scope: IConstruct) {
    this.node = scope.node;
  }

  /** @throws if there is none */
  public workloads(): ApiObject[] {
    const found = objectsIn(this.scope).filter((object) => mayHavePods(object) && podOf(renderedWithoutEdits(object)));
    if (found.length > 0) return found;
    const instead = 'Pass the construct that has the workloads, or select the pods with Pods.select';
    return refuse(this.scope, 'this construct has no workload', 'Peer.allOf would admit nobody', instead);
  }

  public toNetworkPolicyPeerConfig(): never {
    const why = 'a rule of cdk8s-plus takes one selector';
    return refuse(this.scope, 'Peer.allOf is used outside of clients', why, 'Write Peer.of for each workload');
  }

  public toPodSelector(): never {
    return this.toNetworkPolicyPeerConfig();
  }
}

/** Undefined for a client that selects pods. */
export const addressBlockOf = (client: IConstruct): kplus.NetworkPolicyIpBlock | undefined =>
  client instanceof ScopePeer ? undefined : Peer.of(client).toNetworkPolicyPeerConfig().ipBlock;

/** @param ports of TCP. Default: all */
export function admit(policy: kplus.NetworkPolicy, client: IConstruct, ports: readonly number[] = []): void {
  if (!(client instanceof ScopePeer)) {
    policy.addIngressRule(
      Peer.of(client),
      ports.map((port) => kplus.NetworkPolicyPort.tcp(port)),
    );
    return;
  }
  labelAtSynthesis(policy, () => client.workloads());
  editRendered(ApiObject.of(policy), 'connect', ({ spec }) => {
    spec.ingress.push(...client.workloads().map((object) => ingressRule(object, ports)));
  });
}

/** Gives the pods of a rendered workload a label, if they have none. */
export function labelPods(json: any): void {
  const pod = podOf(json);
  if (!pod || podSelectorOf(json)) return;
  pod.metadata = { ...pod.metadata, labels: { [CLIENT_LABEL]: shortHash([json.kind, json.metadata.name]) } };
}

function makeSelectable(object: ApiObject): void {
  const json = object.toJson();
  if (podOf(json) && !podSelectorOf(json)) editRendered(object, 'connect', labelPods);
}

/** A workload may be rendered before the policy that selects it, so it gets its label in a validation. */
export function labelAtSynthesis(policy: IConstruct, workloads: () => ApiObject[]): void {
  policy.node.addValidation({
    validate: () => {
      workloads().forEach(makeSelectable);
      return [];
    },
  });
}

/** Reads the labels when the peer is used, so the workload has to have them by then. */
class WorkloadPeer implements kplus.INetworkPolicyPeer, kplus.IPodSelector {
  public readonly node: Node;

  constructor(private readonly object: ApiObject) {
    this.node = object.node;
  }

  public toPodSelectorConfig(): kplus.PodSelectorConfig {
    makeSelectable(this.object);
    const { podSelector, namespace } = podsOf(this.object);
    const labelSelector = kplus.LabelSelector.of();
    overrideRendering(labelSelector, () => podSelector);
    return { labelSelector, namespaces: namespace === undefined ? undefined : { names: [namespace] } };
  }

  public toNetworkPolicyPeerConfig(): kplus.NetworkPolicyPeerConfig {
    return { podSelector: this.toPodSelectorConfig() };
  }

  public toPodSelector(): kplus.IPodSelector {
    return this;
  }
}

/** @throws if the pods have no labels */
export function podsOf(object: ApiObject): { podSelector: kplus.k8s.LabelSelector; namespace?: string } {
  const json = object.toJson();
  requirePod(object, json);
  const podSelector =
    podSelectorOf(json) ??
    refuse(
      object,
      `the pods of the ${object.kind} '${object.name}' have no labels`,
      'a NetworkPolicy selects pods by their labels, so it would lock them out',
      "Give them a label, such as { 'app.kubernetes.io/name': 'reports' }",
    );
  return { podSelector, namespace: json.metadata.namespace };
}

/** A rule of a NetworkPolicy that lets the pods of a workload in, in the form that cdk8s-plus writes. */
export function ingressRule(object: ApiObject, ports: readonly number[]): object {
  const { podSelector, namespace } = podsOf(object);
  return podsRule(podSelector, namespace, ports);
}

/** @param namespace undefined for the namespace of the policy */
export function podsRule(
  podSelector: kplus.k8s.LabelSelector,
  namespace: string | undefined,
  ports: readonly number[],
): object {
  const namespaceSelector = { matchLabels: { [kplus.Namespace.NAME_LABEL]: namespace } };
  return {
    from: [{ ...(namespace === undefined ? {} : { namespaceSelector }), podSelector }],
    ports: ports.map((port) => ({ port, protocol: 'TCP' })),
  };
}
