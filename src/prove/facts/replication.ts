/** How the members of a StatefulSet keep writes, and where that is known from. */
import { plural } from '../../base/format';
import { podText } from '../rules/pod-text';
import { type Replicator, REPLICATORS } from '../../images/replication';
import { FAILOVER_ANNOTATION } from '../../manifest/annotations';
import { annotationOf } from '../../manifest/metadata';
import type { Manifests } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import type { Subject } from '../../subject';
import { isOwnConstruct } from '../../subject/construct-words';
import { isDatabase } from '../../subject/database';
import { declaredForm, type Form, formOfOthers, type Gap, readForm } from '../losses/forms';
import { type Server, serversOf } from '../rules/servers';

export interface Replication {
  /**
   * - `library`: the scripts of a `StatefulDatabase`.
   * - `settings`: the settings of a known server.
   * - `annotation`: the word of the author.
   */
  readonly source: 'library' | 'settings' | 'annotation';
  readonly form: Form;
  /** The known server of a StatefulSet of others. */
  readonly server?: Server;
  /** Present for the source `settings`. */
  readonly replicator?: Replicator;
}

export const DECLARATIONS = ['majority', 'any-member'] as const;

export const declarationOf = ({ manifest }: Subject): string | undefined =>
  annotationOf(manifest.raw, FAILOVER_ANNOTATION)?.trim();

/** The one line that decides what the checker cannot read. */
export function declaring(subject: Subject): string {
  const condition = 'if a majority of the members has each write and fails over by itself';
  if (!isOwnConstruct(subject))
    return `${condition}, add the annotation ${FAILOVER_ANNOTATION}: majority, or any-member if each member has each write`;
  const call = `${isDatabase(subject) ? 'workload.' : ''}declareFailover`;
  return `${condition}, call ${call}(Failover.MAJORITY), or Failover.ANY_MEMBER if each member has each write`;
}

/** The count of the pods is a count of votes only if each pod has one vote, and nobody else has any. */
function unevenVotes(
  { voters, unequal, electors }: Replicator,
  { settings }: Server,
  subject: Subject,
  manifests: Manifests,
): Gap | undefined {
  if (unequal?.test(settings.everything) || unequal?.test(podText(subject, manifests).text))
    return { why: 'the settings let some members vote or lead less than others', better: 'give each pod one vote' };
  const list = [...settings.values]
    .flatMap(([name, value = '']) => (voters?.setting.test(name) ? value : []))
    .join(' ');
  const listed = (voters && list.match(voters.entry)?.length) || subject.replicas;
  // Three controllers can serve more brokers, and controllers of another StatefulSet are an assumption.
  const isSound =
    listed === subject.replicas ||
    (electors !== undefined && listed >= 3 && (listed < subject.replicas || subject.quorum === undefined));
  return isSound
    ? undefined
    : {
        why: `the settings list ${plural(listed, 'voter')} for ${subject.replicas} pods`,
        better: 'list each pod as a voter, and no others',
      };
}

function findReplication(subject: Subject, manifests: Manifests): Replication | undefined {
  const own = readForm(subject, manifests);
  if (own !== undefined) return { source: 'library', form: own };
  const servers = serversOf(subject, manifests);
  const server = servers.find(({ engine }) => REPLICATORS.has(engine.name)) ?? servers.at(0);
  const replicator = server && REPLICATORS.get(server.engine.name);
  const isJoined = servers.some(
    ({ settings: { everything } }) =>
      replicator?.joinedBy.test(everything) && (replicator.switchedOnBy?.test(everything) ?? true),
  );
  const declared = DECLARATIONS.find((each) => each === declarationOf(subject));
  // No setting makes the replication of Redis synchronous, so no declaration does either.
  if (server && replicator && (isJoined || replicator.like === 'redis')) {
    const form = formOfOthers(replicator.like, server.container, isJoined, subject, manifests);
    const unread = form.unread ?? unevenVotes(replicator, server, subject, manifests);
    if (unread === undefined || declared === undefined)
      return { source: 'settings', form: { ...form, unread }, server, replicator };
  }
  if (declared === undefined) return undefined;
  const known = server && { engine: replicator?.like ?? server.engine.name, container: server.container };
  return { source: 'annotation', form: declaredForm(declared === 'majority', known, subject, manifests), server };
}

const cached = perObject((subject: Subject) =>
  perObject((manifests: Manifests) => findReplication(subject, manifests)),
);

/** Undefined if nothing shows that the members replicate and fail over. */
export const replicationOf = (subject: Subject, manifests: Manifests): Replication | undefined =>
  cached(subject)(manifests);

/** The number of members of which a majority has to stay. Undefined if they do not vote. */
export const votersOf = (subject: Subject, manifests: Manifests): number | undefined =>
  subject.quorum ?? (replicationOf(subject, manifests)?.form.copies === 'majority' ? subject.replicas : undefined);
