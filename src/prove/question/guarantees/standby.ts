import { isTakenDown, lostToUpdate, placeOf, SHARED } from './availability';
import { type Explanation, type Guarantee, POLICY } from './guarantee';
import * as f from '../../../cluster/fields';
import { actorOf, EVICTION, isSync } from '../../../cluster/label';
import { problem } from '../../../cluster/module-state';
import { remembersPeers } from '../../../cluster/problem';
import { get, now } from '../../../cluster/row';
import type { Subject } from '../../../subject';
import type { Traits } from '../../../subject/traits';
import { some } from '../../search/converged';
import { EXERCISED, type Monitor, SILENT, VIOLATED } from '../../search/monitor';

const id = 'availability/standby';

/** A primary and a standby. The model does not know which pod has which role. */
const PAIR = 2;

/** Voluntary disruption leaves two pods ready, unless the user asks for fewer, or there never is a third. */
const standby: Monitor = {
  guarantee: id,
  step(label) {
    if (!isSync(label) && actorOf(label) !== EVICTION) return SILENT;
    if (problem.slots <= PAIR || !some(problem.slots, isTakenDown) || get(f.REPLICAS) < PAIR) return SILENT;
    let left = 0;
    for (let i = 0; i < problem.slots; i++) left += now(f.ready(i));
    return left >= PAIR ? EXERCISED : VIOLATED;
  },
};

/** Members that do not vote, and that wait for whoever wrote last, are a primary and its standbys, as under Patroni. */
export const hasStandbys = ({ readiness, quorum, replicas }: Traits): boolean =>
  remembersPeers(readiness.model) && quorum === undefined && replicas >= PAIR;

function noStandby(set: Traits): string | undefined {
  if (!hasStandbys(set)) return 'it is not known to have a standby that can take over';
  if (set.replicas === PAIR) return 'of 2 servers, each restart leaves the primary alone';
  return set.sharesBudget ? SHARED : undefined;
}

const ALONE = 'a primary without a standby commits alone, or not at all';
const ENDING = 'fewer than two servers are ready';

const lostToDrain = (subject: Subject): Explanation => ({
  severity: 'limit',
  message: `draining nodes can take the last standby of ${subject.name}`,
  reason: `nothing makes a drain wait until two other servers are ready, and ${ALONE}`,
  advice: 'write a PodDisruptionBudget with maxUnavailable: 1',
  path: ['metadata', 'name'],
  ...placeOf(subject),
  ending: ENDING,
});

/** Such members restart only under Parallel, so no working manifest avoids it. */
const lostToController = (subject: Subject): Explanation => ({
  severity: 'limit',
  everySet: true,
  message: `the controller deletes a pod of ${subject.name} while another is not ready, and no standby is left`,
  reason: `no PodDisruptionBudget holds the StatefulSet controller back (kubernetes#123911), and ${ALONE}`,
  advice: 'update and scale down only while all servers are ready',
  runbook: {
    event: 'an update while a standby is down',
    effect: 'the primary can be alone',
    action: 'start updates only when all servers are ready',
  },
  path: POLICY,
  ending: ENDING,
});

export const STANDBY: Guarantee = {
  id,
  title: 'voluntary disruption leaves two pods ready, for a primary and its synchronous standby',
  monitor: standby,
  notPromised: noStandby,
  explain: (subject, scenario) => {
    if (scenario.name === 'drain-each-node') return lostToDrain(subject);
    return lostToUpdate(subject, scenario) ?? lostToController(subject);
  },
};
