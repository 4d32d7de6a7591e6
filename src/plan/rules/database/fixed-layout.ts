/** Edits of a StatefulDatabase that its start scripts refuse or ignore, because a cluster keeps its first layout. */
import { podOf } from '../../../prove/rules/pods';
import type { Subject } from '../../../subject';
import { type Edit } from '../../changes/own-database';
import type { Consequence } from '../../report';
import { detail } from '../details';
import { ruleFor } from '../rule';
import { ownEngineOf } from '../../../subject/database';

export const fixedLayout = ruleFor(['updated'], (change): Consequence | undefined => {
  // The layout of a stopped database is only on its volumes.
  if (change.before.replicas === 0 || change.after.replicas === 0) return undefined;
  const obstacle = findObstacle(change);
  if (obstacle === undefined) return undefined;
  const instead = detail('instead', 'leave it as it was, or move the data to a new database');
  return { rule: 'engine-setting', headline: 'BREAKS', fails: true, details: [detail('members', obstacle), instead] };
});

function findObstacle({ before, after }: Edit): string | undefined {
  const engine = ownEngineOf(after);
  if (engine === 'zookeeper' && after.replicas > before.replicas) {
    return 'replicas: an ensemble does not grow, so the first server that restarts refuses to start';
  }
  if (engine === 'kafka' && hasThreeControllers(before) !== hasThreeControllers(after)) {
    return 'replicas: a cluster keeps its one or three controllers, so the first server that restarts refuses to start';
  }
  if (engine !== 'cassandra' || knowsZones(before) === knowsZones(after)) return undefined;
  if (knowsZones(after)) return 'zones: a server keeps its rack, so all restart, and no copy moves to another zone';
  return 'zones: the servers keep their racks, so one that is new or has lost its volume refuses to start';
}

const hasThreeControllers = ({ replicas }: Subject): boolean => replicas >= 3;

/** The two forms of constructs/toolkit/server/zone.ts. */
function knowsZones(set: Subject): boolean {
  const { initContainers = [], containers } = podOf(set);
  const variables = containers.flatMap(({ env = [] }) => env);
  return initContainers.some(({ name }) => name === 'zone') || variables.some(({ name }) => name === 'ZONE');
}
