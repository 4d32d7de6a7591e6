import type { Subject } from '../../subject';
import { hasStandbys } from '../question/guarantees/standby';
import type { Statement, Topic } from '../report';

const off = (topic: Topic, guarantee: string, text: string): Statement => ({ topic, status: 'off', guarantee, text });

/**
 * The guarantees that a reader expects of a StatefulSet, and that this manifest does without.
 *
 * @param notPromised the reason for each guarantee that was not explored
 */
export function switchedOff(subject: Subject, notPromised: { readonly [guarantee: string]: string }): Statement[] {
  const { problem, quorum, replicas } = subject;
  const statements: Statement[] = [];
  const add = (topic: Topic, guarantee: string, words: string): void => {
    if (guarantee in notPromised) statements.push(off(topic, guarantee, `${words}: ${notPromised[guarantee]}`));
  };
  if (replicas > 1)
    add('order', 'order/create', problem.orderGuard ? 'starts in any order' : 'starts and scales down in any order');
  add('order', 'order/update', 'updates several pods together');
  add('storage', 'storage/sticky', 'the pods have no PVCs of their own');
  if (problem.claims > 0) add('storage', 'storage/single-writer', 'a volume can have several writers');
  if (problem.whenScaledDelete) {
    statements.push(off('storage', 'storage/kept', 'a scale-down deletes PVCs: whenScaled is Delete'));
  }
  if (problem.whenDeletedDelete) {
    statements.push(off('storage', 'storage/kept', 'the PVCs go with the StatefulSet: whenDeleted is Delete'));
  }
  if (quorum !== undefined) add('rollout', 'availability/quorum', 'no guarantee of a majority');
  if (hasStandbys(subject)) add('rollout', 'availability/standby', 'no guarantee of a standby');
  add('drain', 'availability/drainable', 'no guarantee that a drain finishes');
  return statements;
}
