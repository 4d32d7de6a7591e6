import { ApiObject } from 'cdk8s';
import { IConstruct, Node } from 'constructs';
import * as kplus from '../kplus';
import { overrideRendering } from '../render/overrides';
import { podSelectorOf, requirePod, workloadObject } from '../render/workloads';
import { refuse } from '../validation/refuse';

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

  private constructor() {}
}

/** Reads the labels when the peer is used, so the workload has to have them by then. */
class WorkloadPeer implements kplus.INetworkPolicyPeer, kplus.IPodSelector {
  public readonly node: Node;

  constructor(private readonly object: ApiObject) {
    this.node = object.node;
  }

  public toPodSelectorConfig(): kplus.PodSelectorConfig {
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

/** @param namespace undefined for that of the policy */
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
