/** Steps that stop all servers of a StatefulSet and delete it, so that the merge starts new pods on its PVCs. */
import { command, until } from './steps';
import { kubectl, patched } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import type { Subject } from '../../subject';
import { listed, podNames } from '../rules/details';

const RETAIN = { spec: { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' } } };

export function stopAndDelete(set: Subject): Step[] {
  const { whenScaledDelete, whenDeletedDelete } = set.problem;
  const retain = patched(set, 'statefulset', set.name, RETAIN);
  const pods = podNames(set);
  const wait = {
    words: `wait until ${listed(pods)} ${pods.length === 1 ? 'is' : 'are'} gone (the database stops until the new pods are ready)`,
    commands: [until(kubectl(set, `wait pod ${pods.join(' ')} --for=delete`))],
  };
  // The controller updates only the PVCs of pods that exist, so those of an earlier scale-down keep their owner.
  const deletion = kubectl(set, `delete statefulset ${set.name}${whenDeletedDelete ? ' --cascade=orphan' : ''}`);
  return [
    ...(whenScaledDelete ? [{ words: `${retain} (or the next step deletes the PVCs)`, commands: [retain] }] : []),
    command(kubectl(set, `scale statefulset ${set.name} --replicas=0`)),
    ...(pods.length > 0 ? [wait] : []),
    { words: `${deletion} (the PVCs stay)`, commands: [deletion] },
  ];
}
