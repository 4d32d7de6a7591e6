/** `survives the loss of a node` or `of a zone`: enough pods stay, and a StatefulDatabase takes writes and loses none. */
import { breaks, type DirectAnswer } from './answer';
import { groundOfHelper } from '../../subject/grounds';
import { afterLoss, type Need } from './ready-after-loss';
import { afterLossNow } from './running';
import { plural } from '../../base/format';
import { READY_ORDINAL_0, READY_PREDECESSOR } from '../../cluster/problem';
import type { Place } from '../../environment/outages/ground';
import { limitOf } from '../../environment/outages/limit';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { helperPods } from '../../subject/pod-groups';
import { findLosses } from '../losses';
import { readForm } from '../losses/forms';

export const survivalNeed = ({ quorum }: Subject): Need => ({ pods: 1, voters: quorum });

/** A pod of the pooler has to stay too: Kubernetes replaces the pods of a lost node only after five minutes. */
function lostPooler(place: Place, subject: Subject, manifests: Manifests): DirectAnswer | undefined {
  const pooler = helperPods(subject, manifests).find(({ role }) => role === 'pooler');
  if (pooler === undefined) return undefined;
  if (subject.running) {
    const now = afterLossNow({ pods: 1 }, place, subject.running.pooler, { ...subject, replicas: pooler.replicas });
    return now.verdict === 'holds'
      ? undefined
      : { ...now, why: `the application connects through ${pooler.title}: ${now.why}` };
  }
  if (limitOf(groundOfHelper(pooler, subject, manifests), place, true).most < pooler.replicas) return undefined;
  return breaks(
    `one ${place} can have all pods of ${pooler.title}, through which the application connects`,
    'give the pooler at least 2 replicas, and no more than the servers. It then follows their required rules',
  );
}

export function survives(place: Place, subject: Subject, manifests: Manifests): DirectAnswer {
  const counted = afterLoss(survivalNeed(subject), place, subject, manifests);
  if (counted.verdict !== 'holds') return counted;
  const row = findLosses(subject, manifests)?.[place];
  if (row === undefined) {
    const { readiness, quorum, name, start } = subject;
    if (readiness.model === READY_ORDINAL_0 || readiness.model === READY_PREDECESSOR)
      return breaks(
        `the other pods depend on ${name}-${start}, whose ${place} can be lost`,
        `if another pod takes its role, state "at least N ready after the loss of a ${place}"`,
      );
    const enough = quorum === undefined ? 'one ready pod' : `a majority of ${plural(quorum, 'member')}`;
    return { ...counted, assumes: [...counted.assumes!, `${enough} is enough`] };
  }
  if (row.writes !== 'kept') return breaks(`acknowledged writes can be lost, because ${row.why}`, row.better);
  const { needsAll } = readForm(subject, manifests)!;
  if (needsAll) return breaks(`writes are refused while a server is down, because ${needsAll.why}`, needsAll.better);
  if (row.acts === 'you') return breaks(`the database is not whole until you ${row.recovery}`, row.better);
  const ofClients = row.why === undefined ? [] : [`clients write ${row.why}`];
  return lostPooler(place, subject, manifests) ?? { ...counted, assumes: [...counted.assumes!, ...ofClients] };
}
