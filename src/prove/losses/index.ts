/** Says what a `StatefulDatabase` loses with a pod, a node, a volume, a zone or the cluster. */
import { afterTotalLoss, type Backups, readBackups } from './backups';
import { findBasis, REASONED } from './evidence';
import { type Form, type Gap, readForm } from './forms';
import { type LastCopy, lastCopyOf } from './last-copy';
import type { Loss, LossRow, LossTable, Outcome } from './table';
import { limitOf } from '../../environment/outages/limit';
import { HOSTNAME } from '../../environment/profile';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { helperPods, type PodGroup, serverPods } from '../../subject/pod-groups';
import { groundOfServers } from '../../subject/grounds';
import { mostInOnePlace } from '../../subject/running';

interface Database {
  readonly subject: Subject;
  readonly manifests: Manifests;
  readonly form: Form;
  readonly backups?: Backups;
}

/** The servers of the search and of the record. */
const TESTED_REPLICAS = 3;

const SPREAD = 'spread over zones with topologySpreadConstraints';
const ONE_EACH = 'give each server a zone of its own';

/**
 * Undefined for the sets of others, and without servers.
 *
 * @param helpers the other pods of the database
 */
export function findLosses(
  subject: Subject,
  manifests: Manifests,
  helpers: readonly PodGroup[] = helperPods(subject, manifests),
): LossTable | undefined {
  const form = readForm(subject, manifests);
  if (form === undefined || subject.replicas === 0) return undefined;
  const database = { subject, manifests, form, backups: readBackups(serverPods(subject), helpers) };
  const isAsTested = subject.replicas === TESTED_REPLICAS && hasLastingVolume(database);
  const row = (loss: Loss, outcome: Outcome, isTested = isAsTested): LossRow => ({
    ...outcome,
    basis: isTested ? findBasis(form, loss, outcome, database.backups) : REASONED,
  });
  return {
    pod: row('pod', losePod(database)),
    node: row('node', loseNode(database), isAsTested && hasOwnNodes(subject) && !hasLocalVolumes(subject)),
    volume: row('volume', loseVolume(database)),
    zone: row('zone', loseZone(database)),
    cluster: row('cluster', afterTotalLoss(form, database.backups, { takesClaims: true })),
  };
}

/** The newest backup after a loss, and whether the recovery needs it. The database must have a table of losses. */
export function lastCopyAfter(
  loss: Loss,
  subject: Subject,
  manifests: Manifests,
): { readonly corrupts?: Gap; readonly copy?: LastCopy; readonly isNeeded: boolean } {
  const form = readForm(subject, manifests)!;
  const helpers = helperPods(subject, manifests);
  const backups = readBackups(serverPods(subject), helpers);
  const takesClaims = loss === 'zone' || loss === 'cluster' || (loss === 'node' && hasLocalVolumes(subject));
  const restored = afterTotalLoss(form, backups, { takesClaims });
  const copy = restored.writes === 'all lost' ? undefined : lastCopyOf(form, backups!, helpers, takesClaims);
  const isNeeded = findLosses(subject, manifests)![loss].recovery === restored.recovery;
  return { corrupts: form.corrupts, copy, isNeeded };
}

/** Whether one of our databases takes no writes without its ordinal 0. */
export function needsFirstServer(subject: Subject, manifests: Manifests): boolean {
  const form = readForm(subject, manifests);
  return form !== undefined && subject.replicas > 0 && !failsOver({ subject, form });
}

export function hasAutomaticFailover(subject: Subject, manifests: Manifests): boolean {
  const form = readForm(subject, manifests);
  return form !== undefined && failsOver({ subject, form });
}

const failsOver = ({ subject, form }: Pick<Database, 'subject' | 'form'>): boolean =>
  subject.replicas >= (form.failsOverFrom ?? Infinity);

const isRedundant = ({ subject, form }: Database): boolean => subject.replicas >= (form.redundantFrom ?? 2);

function hasLastingVolume({ subject, form }: Database): boolean {
  const { volumes = [] } = serverPods(subject).spec;
  const hasExistingClaim = volumes.some(
    ({ name, persistentVolumeClaim }) => persistentVolumeClaim && !OTHER_CLAIMS.test(name),
  );
  return !form.savesNothing && (subject.claims.length > 0 || hasExistingClaim);
}

/** Claims of a server that do not hold its data. */
const OTHER_CLAIMS = /^(?:archive|backups)/;

const hasOwnNodes = ({ placement, running }: Subject): boolean =>
  running ? mostInOnePlace(running.servers, 'node') <= 1 : placement.apart !== 0;

function hasLocalVolumes({ claims, cluster }: Subject): boolean {
  const local = cluster.storageClasses.filter(({ topologyKeys }) => topologyKeys.includes(HOSTNAME));
  return claims.some(({ storageClass }) =>
    local.some((each) => (storageClass === '' ? each.default : each.name === storageClass)),
  );
}

function fate(gap: Gap | undefined, condition?: string): Pick<Outcome, 'writes' | 'why' | 'better'> {
  return gap === undefined ? { writes: 'kept', why: condition } : { writes: 'latest lost', ...gap };
}

const afterFailover = ({ unreplicated, condition }: Form): Outcome => ({
  ...fate(unreplicated, condition),
  acts: 'nobody',
  recovery: 'the others go on',
});

function losePod(database: Database): Outcome {
  const { form } = database;
  if (!hasLastingVolume(database)) return loseVolume(database);
  if (failsOver(database)) return afterFailover(form);
  return { ...fate(form.unwritten), acts: 'nobody', recovery: 'writes wait for the new pod' };
}

function loseNode(database: Database): Outcome {
  const { subject, form, backups } = database;
  const isShared = subject.replicas > 1 && !hasOwnNodes(subject);
  const better = 'write antiAffinity: AntiAffinity.REQUIRED';
  const isLocal = hasLocalVolumes(subject);
  if (isLocal || !hasLastingVolume(database)) {
    if (!isShared) return losePlace(database, isLocal);
    return afterTotalLoss(form, backups, { why: 'one node may have all data', better, takesClaims: isLocal });
  }
  if (failsOver(database) && !isShared) return afterFailover(form);
  const gap = form.unwritten ?? form.unsynced ?? (failsOver(database) ? form.unreplicated : undefined);
  return { ...fate(gap), acts: 'you', recovery: 'taint the node as out of service, so that its volumes move' };
}

/** @param takesClaims whether the claim with the backups may be in the same place */
function loseVolume(database: Database, takesClaims = false): Outcome {
  const { subject, form, backups } = database;
  if (!isRedundant(database)) {
    const better = subject.replicas < 3 ? 'run 3 replicas' : undefined;
    return afterTotalLoss(form, backups, { why: 'no other server has all data', better, takesClaims });
  }
  const outcome = afterFailover(form);
  if (form.volumeStep !== undefined) return { ...outcome, acts: 'you', recovery: form.volumeStep };
  return { ...outcome, recovery: 'the server copies the others' };
}

/** The loss of a node or a zone with one server and its volume. */
function losePlace(database: Database, takesClaims: boolean): Outcome {
  const outcome = loseVolume(database, takesClaims);
  if (!isRedundant(database)) return outcome;
  if (failsOver(database)) return afterFailover(database.form);
  return { ...outcome, recovery: `delete its PVC and its pod, then ${outcome.recovery}` };
}

function mostServersInZone({ subject, manifests }: Database): number {
  if (subject.running) return Math.max(1, mostInOnePlace(subject.running.servers, 'zone'));
  return limitOf(groundOfServers(subject, manifests, subject.replicas), 'zone', true).most;
}

function placesCopiesByZone(subject: Subject): boolean {
  const { containers, initContainers = [] } = serverPods(subject).spec;
  const variables = containers.flatMap(({ env = [] }) => env);
  return variables.some(({ name }) => name === 'ZONE') || initContainers.some(({ name }) => name === 'zone');
}

function loseZone(database: Database): Outcome {
  const { subject, form, backups } = database;
  const most = mostServersInZone(database);
  if (most === 1 || !isRedundant(database)) return losePlace(database, true);
  const mayHaveShard = form.copies === 'shard' && !placesCopiesByZone(subject);
  if (most >= subject.replicas || mayHaveShard) {
    const why = 'one zone may have all copies';
    const better = most >= subject.replicas ? SPREAD : ONE_EACH;
    return afterTotalLoss(form, backups, { why, better, takesClaims: true });
  }
  const isMinority = 2 * most < subject.replicas;
  if (isMinority && form.copies === 'majority') return afterFailover(form);
  const recovery = 'follow the logs of the other servers, if they stop';
  if (isMinority && form.copies === 'shard') return { ...afterFailover(form), acts: 'you', recovery };
  const gap = form.unreplicated ?? { why: `one zone may have ${most} servers`, better: ONE_EACH };
  return { ...fate(gap), acts: 'you', recovery };
}
