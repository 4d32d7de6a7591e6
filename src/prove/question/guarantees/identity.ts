import { type Explanation, type Guarantee, NODE_GIVEN_UP } from './guarantee';
import * as f from '../../../cluster/fields';
import { KUBELET_START, actorOf, objectOf } from '../../../cluster/label';
import { now } from '../../../cluster/row';
import { type Subject, podName } from '../../../subject';
import { WITHOUT_GRACE } from '../../rules/grace-period';
import { EXERCISED, type Monitor, SILENT, VIOLATED } from '../../search/monitor';
import type { Scenario } from '../scenarios';

/**
 * No two running processes ever share an ordinal. The names of pods ensure it, except for a process that outlives its
 * pod object.
 */
const atMostOne: Monitor = {
  guarantee: 'identity/at-most-one',
  starts: true,
  step(label) {
    if (actorOf(label) !== KUBELET_START) return SILENT;
    return now(f.leftover(objectOf(label))) !== 0 ? VIOLATED : EXERCISED;
  },
};

export const AT_MOST_ONE: Guarantee = {
  id: 'identity/at-most-one',
  title: 'no two running processes ever share an ordinal',
  everyReplicaCount: 'one ordinal',
  monitor: atMostOne,
  explain: (subject, scenario) =>
    processLeft(subject, scenario) ?? {
      severity: 'error',
      message: `two processes of ${podName(subject, 0)} can run at once`,
      ...WITHOUT_GRACE,
      path: ['spec', 'template', 'spec', 'terminationGracePeriodSeconds'],
      ending: 'the new process starts while the old one still runs',
    },
};

/** Two processes of one ordinal, after a user declared the first one dead. */
function processLeft(subject: Subject, scenario: Scenario): Explanation | undefined {
  if (!NODE_GIVEN_UP.includes(scenario.name)) return undefined;
  return {
    severity: 'limit',
    everySet: true,
    message: `force after the loss of a node can leave two processes of ${podName(subject, 0)} running`,
    reason:
      'a node that does not answer may still run its containers; deleting its pods by force,' +
      ' deleting the node or tainting it out-of-service declares that it does not,' +
      ' and Kubernetes relies on that',
    advice: 'switch the machine off before any of these steps',
    path: ['spec', 'template', 'spec'],
    ending: 'the new process starts while the old one may still run on the lost node',
  };
}
