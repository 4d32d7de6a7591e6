import { flow } from './flow';
import { POD, found, maxReplicas, podLabels, podOf, staysOnOneNode } from './pods';
import type { StaticRule } from './rule';
import { mostPodsApart } from '../../environment/placement/nodes-apart';
import type { PodAffinityTerm, TopologySpreadConstraint } from '../../manifest/api/types';
import { selects } from '../../manifest/selector';
import { type Subject, subjectWith } from '../../subject';

const id = 'hygiene/anti-affinity';

export const antiAffinity: StaticRule = {
  id,
  title: 'the replicas are spread over nodes',
  aboutService: true,
  check: (subject, manifests) => {
    const terms = termsOf(subject);
    const spreads = podOf(subject).topologySpreadConstraints ?? [];
    const keepsApart =
      terms.some((term) => selectsOwn(subject, term)) || spreads.some((spread) => spreadsOwn(subject, spread));
    if (keepsApart || maxReplicas(subject, manifests) < 2 || hasHostPorts(subject)) return [];
    const advice = adviceFor(subject, maxReplicas(subject, manifests));
    // scheduler, plugins/podtopologyspread/plugin.go:systemDefaultConstraints.
    const reason =
      'the scheduler then only prefers other nodes, so one node that fails may take several members at once';
    if (terms.length + spreads.length > 0) {
      const [what, path] =
        terms.length > 0
          ? ['pod anti-affinity', ['affinity', 'podAntiAffinity']]
          : ['topology spread', ['topologySpreadConstraints']];
      const message = `the ${what} of StatefulSet ${subject.name} selects none of its own pods`;
      return [found(id, subject, [...POD, ...path], { severity: 'warning', message, reason, advice })];
    }
    const message = `StatefulSet ${subject.name} has neither pod anti-affinity nor topology spread`;
    return [found(id, subject, POD, { severity: 'warning', message, reason, advice })];
  },
};

/** More members than this rarely have a node each. */
const NODE_EACH = 5;

/** The strictest rule with which every pod still finds a node. */
function adviceFor(subject: Subject, replicas: number): string {
  const where = `topologyKey: kubernetes.io/hostname, labelSelector: ${flow(subject.manifest.object.spec.selector)}`;
  const { placement } = replicas === subject.replicas ? subject : subjectWith(subject, Math.min(replicas, NODE_EACH));
  const nodes = staysOnOneNode(subject) ? 1 : mostPodsApart(placement);
  if (nodes === 1) {
    return (
      'let the pods use more nodes first: they may use only one,' + ' and anti-affinity would leave the others Pending'
    );
  }
  if (nodes < Math.min(replicas, NODE_EACH)) {
    return (
      'write affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100,' +
      ` podAffinityTerm: {${where}}}]}}`
    );
  }
  // Nodes with a taint, such as the nodes of the control plane, would count as empty nodes, and stop the other nodes at
  // one pod.
  if (replicas > NODE_EACH) {
    return (
      'write topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy:' +
      ` Honor, ${where}}]`
    );
  }
  return `write affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{${where}}]}}`;
}

/** Required and preferred terms. */
function termsOf(subject: Subject): PodAffinityTerm[] {
  const terms = podOf(subject).affinity?.podAntiAffinity;
  const required = terms?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const preferred = terms?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return [...required, ...preferred.map(({ podAffinityTerm }) => podAffinityTerm)];
}

/**
 * A term applies to the pod's own namespace, unless it names or selects namespaces (core/v1 PodAffinityTerm). The files
 * do not show which ones a selector matches, so the pod's own counts as selected.
 */
function selectsOwn(subject: Subject, term: PodAffinityTerm): boolean {
  const namespaces = term.namespaces ?? [];
  const isNear =
    namespaces.length === 0 || namespaces.includes(subject.namespace) || term.namespaceSelector !== undefined;
  return isNear && selects(term.labelSelector, podLabels(subject));
}

const spreadsOwn = (subject: Subject, spread: TopologySpreadConstraint): boolean =>
  selects(spread.labelSelector, podLabels(subject));

/**
 * A host port is available once per node (scheduler, plugins/nodeports); with hostNetwork, every port is a host port
 * (core/v1/defaults.go:SetDefaults_PodSpec).
 */
function hasHostPorts(subject: Subject): boolean {
  const { containers, hostNetwork } = podOf(subject);
  const ports = containers.flatMap((container) => container.ports ?? []);
  return ports.some(({ hostPort }) => hostPort !== undefined || hostNetwork);
}
