/** Names and policies that can keep the members from each other, and that no rule decides. */
import { BECOMES_READY, type Condition } from './condition';
import { typed } from '../../../manifest/api/typed';
import type { LabelSelector } from '../../../manifest/api/types';
import { objectOrEmpty } from '../../../manifest/json';
import { nearby } from '../../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { restrictSelector } from '../../../manifest/selector';
import { selectorIndex } from '../../../manifest/selector-index';
import { isPolicyOfPlugin } from '../../../subject/traffic';
import { needsPeers } from '../../rules/network-policy';
import { advertisedPodAddress, storedAddresses } from '../../rules/peer-addresses';
import { podLabels } from '../../rules/pods';

const FOR_ALL_NAMESPACES = /Cluster|Global|Admin/;
/** Cilium adds keys such as `io.kubernetes.pod.namespace`, and allows a source in front of a key, as in `k8s:app`. */
const KEY_OF_CILIUM = /^io\.|:/;

/** Only the selector of Cilium is read. Each other policy may select all pods. */
const selectorOf = ({ raw }: WrittenObject): LabelSelector =>
  restrictSelector(typed(objectOrEmpty(raw.spec).endpointSelector, 'LabelSelector'), (key) => !KEY_OF_CILIUM.test(key));

const policyIndex = (isWanted: (kind: string) => boolean) =>
  perObject(({ others }: Manifests) =>
    selectorIndex(
      others.filter((policy) => isPolicyOfPlugin(policy) && isWanted(policy.kind)),
      selectorOf,
    ),
  );
const ofCluster = policyIndex((kind) => FOR_ALL_NAMESPACES.test(kind));
const ofNamespace = policyIndex((kind) => !FOR_ALL_NAMESPACES.test(kind));

/** hygiene/network-policy reads only the NetworkPolicies of Kubernetes itself. */
export const pluginPolicies: Condition = {
  claims: ['network/peers', ...BECOMES_READY],
  find(subject, manifests) {
    if (!needsPeers(subject)) return undefined;
    const labels = podLabels(subject);
    const near = nearby(manifests, subject.namespace);
    const policy = [...ofNamespace(near)(labels), ...ofCluster(manifests)(labels)].at(0);
    return policy && `${policy.kind} ${policy.name} lets the members reach DNS and each other`;
  },
};

/** The model lets each member look up the pods that the StatefulSet has. */
export const absentPeers: Condition = {
  claims: ['network/peers'],
  find({ names }) {
    const peer = names.unresolved.find(({ why, isPeer }) => why === 'no ordinal' && isPeer);
    return peer && `no member needs ${peer.written}, which is not a pod of the StatefulSet`;
  },
};

/** In the model, a pod that returns is the same member. */
export const advertisedAddresses: Condition = {
  claims: ['boot/restarts', 'rollout/converges', 'rollout/recovers'],
  find(subject, manifests) {
    const advertised = advertisedPodAddress(subject, manifests);
    return advertised && `the members learn the new IP address of a replaced pod, which ${advertised.setting} has`;
  },
};

/** A member that returns alone finds the others, and they learn its address. */
export const oldAddresses: Condition = {
  claims: ['boot/restarts'],
  find(subject, manifests) {
    const stored = storedAddresses(subject, manifests);
    return stored && `somebody then runs ${stored.repair}, because ${stored.file} has the old IP addresses of the pods`;
  },
};
