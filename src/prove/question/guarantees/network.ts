import { type Explanation, Guarantee } from './guarantee';
import { NAMES_NEVER, READY_NEVER, READY_SELF } from '../../../cluster/problem';
import { NO_OBJECTS } from '../../../manifest/nearby';
import type { Subject } from '../../../subject';
import { isHeadless } from '../../../subject/surroundings';
import { dnsPolicy } from '../../rules/dns-policy';
import { servicesForPods } from '../../rules/governing-service';
import { peerNames } from '../../rules/peer-names';
import { UNRESOLVED } from '../../search/causes';

const ENDING = 'every process runs, and none is ready: their peers have no names';

/** The names that the pods ask for are wrong, even if the Service is correct. */
function wrongNames(subject: Subject): Explanation | undefined {
  const found = [dnsPolicy, peerNames].flatMap(({ check }) => check(subject, NO_OBJECTS));
  const error = found.find(({ severity }) => severity === 'error');
  if (error === undefined) return undefined;
  const { message, reason = '', advice = '', where } = error;
  return {
    severity: 'error',
    message,
    reason,
    advice,
    path: [],
    ...(where === undefined ? {} : { where }),
    ending: ENDING,
  };
}

/** DNS has the addresses of unready pods only if the Service publishes them (kubernetes#66234, #92559). */
export const PEERS: Guarantee = {
  id: 'network/peers',
  title: 'a pod can resolve the names of the peers that it needs to become ready',
  cause: UNRESOLVED,
  shownIn: ['bootstrap', 'restart-all'],
  notPromised: ({ readiness }) =>
    [READY_SELF, READY_NEVER].includes(readiness.model)
      ? 'no pod needs another to become ready'
      : readiness.peersByName
        ? undefined
        : 'its pods find each other by address',
  explain: (subject) => wrongNames(subject) ?? withoutNames(subject),
};

/** A Service that has an address cannot become headless. */
const hasAddress = ({ services, manifest: { object } }: Subject): boolean =>
  services.some((service) => service.name === object.spec.serviceName && !isHeadless(service));

function withoutNames(subject: Subject): Explanation {
  const explanation = unpublished(subject);
  return subject.problem.names === NAMES_NEVER && hasAddress(subject)
    ? { ...explanation, advice: servicesForPods(subject) }
    : explanation;
}

const unpublished = ({ name, problem, manifest: { object } }: Subject): Explanation => ({
  severity: 'error',
  message: `the pods of ${name} wait for each other's names, which do not resolve before they are ready`,
  reason:
    problem.names === NAMES_NEVER
      ? 'serviceName leads to no headless Service that selects these pods, so they have no names of their own'
      : `the Service ${object.spec.serviceName} gives out the addresses of ready pods only,` +
        ' and none can become ready without its peers',
  advice:
    problem.names === NAMES_NEVER
      ? 'write a headless Service (clusterIP: None) of that name,' +
        ' with the selector of the StatefulSet and publishNotReadyAddresses: true'
      : `write publishNotReadyAddresses: true in the Service ${object.spec.serviceName};` +
        ' clients get a second Service that gives out ready pods only',
  path: ['spec', 'serviceName'],
  ending: ENDING,
});
