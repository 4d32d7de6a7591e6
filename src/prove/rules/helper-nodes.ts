import { taintedNode } from './database-advice';
import { foundInPods, podRule } from './pod-rule';
import type { ClusterNode } from '../../environment';
import { isSelected, mayRunOn } from '../../environment/placement/node-selection';
import { untolerated } from '../../environment/placement/tolerations';
import type { Taint } from '../../environment/profile';
import type { Sentence } from '../../manifest/diagnostic';
import { type PodGroup, serverPods, SERVERS } from '../../subject/pod-groups';

const id = 'hygiene/helper-nodes';

const canRunOn = ({ spec }: PodGroup, node: ClusterNode): boolean => mayRunOn(spec, node);

/** The servers, and the case that they find no node either, are the subject of placement/schedulable. */
export const helperNodes = podRule({
  id,
  title: 'the other pods of a StatefulDatabase find a node',
  checkPods: (pods, subject) => {
    const { nodes = [] } = subject.cluster;
    if (pods.role === SERVERS || nodes.some((node) => canRunOn(pods, node))) return [];
    if (!nodes.some((node) => canRunOn(serverPods(subject), node))) return [];
    const selected = nodes.find((node) => isSelected(pods.spec, node));
    const taint = selected && untolerated(pods.spec, selected.taints);
    const why = taint ? `it does not tolerate the taint ${taint.key}` : 'none has the labels that it selects';
    return [
      foundInPods(id, pods, pods.path, {
        severity: 'error',
        message: `${pods.title} finds no node: ${why}`,
        reason: 'its pods stay Pending, although the servers find nodes',
        advice: `${advise(pods, taint)}; if the cluster has other nodes, describe them too`,
      }),
    ];
  },
});

function advise({ role }: PodGroup, taint: Taint | undefined): Sentence {
  if (taint === undefined) return `select other nodes for the ${role === 'migration' ? 'application' : role}`;
  const node = taintedNode(taint);
  if (role === 'migration') return `call scheduling.tolerate(${node}) of the application, whose nodes it has`;
  return `write scheduling: { tolerate: ${node} } in the options of the ${role}`;
}
