import { type Explanation, type Guarantee, POLICY } from './guarantee';
import { kubectl } from '../../../advice/kubectl';
import { NAMES_PUBLISHED, READY_MAJORITY, READY_PEERS, READY_PRIMARY } from '../../../cluster/problem';
import { type Subject, podName } from '../../../subject';
import type { Endless, Wait } from '../../../subject/readiness/waits';
import type { Scenario } from '../scenarios';

export const BOOTS: Guarantee = {
  id: 'boot/completes',
  title: 'all replicas of a new StatefulSet become ready',
  everyReplicaCount: 'boot',
  explain: bootDeadlock,
};

export const RESTARTS: Guarantee = {
  id: 'boot/restarts',
  title: 'all replicas become ready again after all pods are lost at once',
  everyReplicaCount: 'boot',
  explain: bootDeadlock,
};

/** The set never becomes ready because its pods wait for each other. */
export function bootDeadlock(subject: Subject, scenario: Scenario): Explanation {
  if (subject.readiness.wait !== undefined) return endlessWait(subject, subject.readiness.wait);
  if (subject.readiness.model === READY_PEERS) return waitsForPeers(subject, scenario);
  if (subject.readiness.model === READY_PRIMARY) return waitsForPrimary(subject, scenario);
  const first = podName(subject, 0);
  const second = podName(subject, 1);
  if (subject.readiness.model === READY_MAJORITY && !subject.parallel) {
    return {
      severity: 'error',
      message:
        `${subject.name} never becomes ready ${whenScenario(scenario)}: ${first} waits for a majority,` +
        ` and ${second} is not created before ${first} is ready`,
      reason:
        'under OrderedReady the controller creates a pod only when all before it are ready,' +
        ' and this engine is ready only when a majority of its pods run',
      advice: writeParallel(subject),
      path: POLICY,
      ending: `${first} waits for a majority, and the controller waits for ${first}`,
      remedy: applyParallel(subject),
    };
  }
  return {
    severity: 'error',
    message: `${subject.name} does not become ready when ${scenario.title}`,
    reason: 'every fair run must end with all replicas ready',
    advice: 'look at the last state of the counterexample: what each pod waits for there',
    path: POLICY,
    ending: 'nothing more happens, and not all replicas are ready',
  };
}

/** Pods that wait for each other do so in nearly every scenario, so only the scenarios of boot/* are named. */
const whenScenario = ({ name, title }: Scenario): string =>
  ['bootstrap', 'restart-all'].includes(name) ? `when ${title}` : 'again';

/** Members that start together must find each other before they are ready. */
const andFound = ({ problem: { names } }: Subject): string =>
  names === NAMES_PUBLISHED ? '' : ', and publishNotReadyAddresses: true in its Service';

export const ON_LIVE_SET =
  '(the field cannot be changed on a live StatefulSet: kubectl delete statefulset --cascade=orphan, then apply)';

/** The advice for pods that wait for others which OrderedReady holds back, and the command for a live set. */
const writeParallel = (subject: Subject): string =>
  `write podManagementPolicy: Parallel${andFound(subject)} ${ON_LIVE_SET}`;

const applyParallel = (subject: Subject): string =>
  `${kubectl(subject, `delete statefulset ${subject.name} --cascade=orphan`)},` +
  ` then apply it with podManagementPolicy: Parallel${andFound(subject)}`;

/** A member waits for its peers of the last run, which are not created before it is ready. */
function waitsForPeers(subject: Subject, scenario: Scenario): Explanation {
  if (subject.parallel) return mayWaitForPeers(subject, scenario);
  const first = podName(subject, 0);
  return {
    severity: 'error',
    message:
      `${subject.name} never becomes ready ${whenScenario(scenario)}:` +
      ` ${first} waits for the peers of its last run, and none is created before ${first} is ready`,
    reason:
      'a member that was not the last to stop waits for those that ran when it did,' +
      ' and under OrderedReady the controller creates them only after it',
    advice: writeParallel(subject),
    path: POLICY,
    ending: `${first} waits for its peers of the last run, and the controller waits for ${first}`,
    remedy: applyParallel(subject),
  };
}

const DELETE_BROKEN = 'if the fix stalls, delete the pods with the broken image';
const SCALE_BACK = 'scale down only while all pods are ready, and scale back if one then stays unready';

/** The model has no roles, so the ending names the condition under which the run is a run of real servers. */
function waitsForPrimary({ name }: Subject, { converges }: Scenario): Explanation {
  const isBroken = converges === 'rollout/recovers';
  const lost = isBroken ? 'still has the broken image' : 'was removed';
  return {
    severity: 'limit',
    message: `${name} has no primary if the last one ${lost}, and took writes while the other servers were down`,
    reason: 'a standby that may lack acknowledged writes is not promoted',
    advice: isBroken ? DELETE_BROKEN : SCALE_BACK,
    path: POLICY,
    ending: `if a pod that ${lost} took writes meanwhile, the restarted pod lacks them, and waits for a primary`,
  };
}

/** The model does not know which peer has the latest writes, so it waits for all. A real server may need fewer. */
function mayWaitForPeers({ name }: Subject, { converges }: Scenario): Explanation {
  const isBroken = converges === 'rollout/recovers';
  const peer = isBroken ? 'a peer that still has the broken image' : 'a peer that was removed';
  return {
    severity: 'limit',
    message: `a restarted pod of ${name} may wait for ${peer}`,
    reason:
      'in the model, a member waits for all peers that ran when it stopped;' +
      ' real servers may recover if another one can lead',
    advice: isBroken ? DELETE_BROKEN : SCALE_BACK,
    path: POLICY,
    ending: `a pod that restarts meanwhile may wait for ${peer}`,
  };
}

/** Why a wait in a script never ends, and the advice. */
const ENDLESS: {
  readonly [why in Endless]: (subject: Subject, wait: Wait) => Pick<Explanation, 'reason' | 'advice'>;
} = {
  'no such pod': ({ replicas }, { name }) => ({
    reason: `there is no pod of this name while replicas is ${replicas}`,
    advice: `wait for an existing pod, or write enough replicas for ${name}`,
  }),
  'no answer': (_, { container }) => ({
    reason: 'every pod waits there before its server runs, so nothing ever answers',
    advice: `do not wait in ${container}: the server itself has to try again until it finds the others`,
  }),
  'no name': ({
    manifest: {
      object: { spec },
    },
  }) => ({
    reason: 'DNS resolves the name of a pod only once the pod is ready, and it is ready only after the wait',
    advice: `write publishNotReadyAddresses: true in the Service ${spec.serviceName}, or do not wait`,
  }),
  'later pod': () => ({
    reason: 'under OrderedReady the controller creates a pod only when all before it are ready',
    advice: `write podManagementPolicy: Parallel ${ON_LIVE_SET}, or do not wait`,
  }),
};

/** A script in the pods waits for something that needs these pods to be ready first. */
function endlessWait(subject: Subject, wait: Wait): Explanation {
  const all = wait.why.map((why) => ENDLESS[why](subject, wait));
  return {
    severity: 'error',
    message: `${subject.name} never becomes ready: ${wait.container} waits for ${wait.name}, which comes only after it`,
    reason: all.map(({ reason }) => reason).join('; '),
    advice: all.map(({ advice }) => advice).join('; and '),
    path: wait.path,
    ending: `${wait.container} waits for ${wait.name}, for ever`,
  };
}
