/** Says what a `StatefulDatabase` loses with a pod, a node, a volume, a zone or the cluster. */
import { afterTotalLoss, type Backups, readBackups, type TotalLoss } from './backups';
import { findBasis, REASONED } from './evidence';
import { type Form, type Gap, inWorstCase, readForm } from './forms';
import { type LastCopy, lastCopyOf } from './last-copy';
import type { Kept, Loss, LossRow, LossTable, Outcome } from '../loss-table';
import { isSince, versionIn } from '../../kubernetes/version';
import { takesNoWrites } from '../../manifest/follows';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { placeOfData } from '../../subject/data-volumes';
import { fewestPods, fullestOf } from '../../subject/fullest';
import { helperPods, type PodGroup, serverPods } from '../../subject/pod-groups';

interface Database {
  readonly subject: Subject;
  readonly manifests: Manifests;
  readonly form: Form;
  readonly backups?: Backups;
}

/** The servers of the search and of the record. */
const TESTED_REPLICAS = 3;

const SPREAD = 'spread over zones with topologySpreadConstraints';
const BY_ZONE = 'write zones: Zones.fromNode(), so that the synchronous standby is in another zone';
const ONE_EACH = 'give each server a zone of its own';

function databaseIn(subject: Subject, manifests: Manifests, helpers: readonly PodGroup[]): Database | undefined {
  const form = readForm(subject, manifests);
  if (form === undefined || subject.replicas === 0 || takesNoWrites(subject.manifest)) return undefined;
  return { subject, manifests, form, backups: readBackups(serverPods(subject), helpers) };
}

const restored = ({ form, backups }: Database, loss: TotalLoss): Kept => ({
  ...afterTotalLoss(form, backups, loss),
  keptBy: 'backups',
});

const OUTCOMES: { readonly [loss in Loss]: (database: Database) => Kept } = {
  pod: losePod,
  node: loseNode,
  volume: loseVolume,
  zone: loseZone,
  cluster: (database) => restored(database, { takesClaims: true }),
};

/** Undefined for the sets of others, for a follower, and without servers. */
export function outcomeAfter(loss: Loss, subject: Subject, manifests: Manifests): Kept | undefined {
  const database = databaseIn(subject, manifests, helperPods(subject, manifests));
  return database && OUTCOMES[loss](database);
}

/**
 * Undefined for the sets of others, for a follower, and without servers.
 *
 * @param helpers the other pods of the database
 */
export function findLosses(
  subject: Subject,
  manifests: Manifests,
  helpers: readonly PodGroup[] = helperPods(subject, manifests),
): LossTable | undefined {
  const written = databaseIn(subject, manifests, helpers);
  if (written === undefined) return undefined;
  const database = { ...written, form: inWorstCase(written.form) };
  const isAsTested = subject.replicas === TESTED_REPLICAS && hasLastingVolume(database);
  const row = (loss: Loss, isTested = isAsTested): LossRow => {
    const { keptBy: _, ...outcome } = OUTCOMES[loss](database);
    return { ...outcome, basis: isTested ? findBasis(database.form, loss, outcome, database.backups) : REASONED };
  };
  return {
    pod: row('pod'),
    node: row('node', isAsTested && hasOwnNodes(database) && !hasLocalVolumes(database)),
    volume: row('volume'),
    zone: row('zone'),
    cluster: row('cluster'),
  };
}

/** The newest backup after a loss, and whether the recovery needs it. The database must have a table of losses. */
export function lastCopyAfter(
  loss: Loss,
  subject: Subject,
  manifests: Manifests,
): { readonly copy?: LastCopy; readonly isNeeded: boolean } {
  const helpers = helperPods(subject, manifests);
  const database = databaseIn(subject, manifests, helpers)!;
  const takesClaims = loss === 'zone' || loss === 'cluster' || (loss === 'node' && hasLocalVolumes(database));
  const isLeft = restored(database, { takesClaims }).writes !== 'all lost';
  const copy = isLeft ? lastCopyOf(database.form, database.backups!, helpers, takesClaims) : undefined;
  return { copy, isNeeded: OUTCOMES[loss](database).keptBy === 'backups' };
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

/** An autoscaler can leave only its minimum. */
const serversOf = (subject: Subject): number => (subject.running ? subject.replicas : fewestPods(subject));

const failsOver = ({ subject, form }: Pick<Database, 'subject' | 'form'>): boolean =>
  serversOf(subject) >= (form.failsOverFrom ?? Infinity);

const isRedundant = ({ subject, form }: Database): boolean => serversOf(subject) >= (form.redundantFrom ?? 2);

const hasLastingVolume = ({ subject, manifests, form }: Database): boolean =>
  !form.savesNothing && placeOfData(subject, manifests) !== 'pod';

const hasOwnNodes = ({ subject, manifests }: Database): boolean => fullestOf('node', subject, manifests).most <= 1;

const hasLocalVolumes = ({ subject, manifests }: Database): boolean => placeOfData(subject, manifests) === 'node';

function fate(gap: Gap | undefined, condition?: string): Pick<Outcome, 'writes' | 'why' | 'better'> {
  return gap === undefined ? { writes: 'kept', why: condition } : { writes: 'latest lost', ...gap };
}

type Recovery = Pick<Outcome, 'acts' | 'recovery'>;

const REPLACE_SERVER: Recovery = { acts: 'you', recovery: 'bring the server back or replace it' };

/** @param untilBack how the lost server returns, if writes need all servers */
function afterFailover(form: Form, untilBack = REPLACE_SERVER): Kept {
  const { unreplicated, condition, noFailover, needsAll } = form;
  const kept = { ...fate(unreplicated, condition), keptBy: 'copies' } as const;
  if (noFailover) return { ...kept, acts: 'you', recovery: 'promote another server' };
  if (!needsAll) return { ...kept, acts: 'nobody', recovery: 'the others go on' };
  const recovery = `${untilBack.recovery}. Until then, some writes are refused`;
  return { better: needsAll.better, ...kept, acts: untilBack.acts, recovery };
}

function losePod(database: Database): Kept {
  const { form } = database;
  if (!hasLastingVolume(database)) return loseVolume(database);
  if (failsOver(database)) return afterFailover(form, { acts: 'nobody', recovery: 'a new pod starts' });
  return { ...fate(form.unwritten), keptBy: 'volume', acts: 'nobody', recovery: 'writes wait for the new pod' };
}

/** The servers of a place stop at once, and their volumes are left. */
function afterPowerCut(database: Database): Kept {
  const { form } = database;
  if (form.corrupts && !(isRedundant(database) && hasOwnNodes(database))) {
    const { why, better } = form.corrupts;
    return restored(database, { why: `${why}, so a power cut can damage all data`, better, takesClaims: false });
  }
  const gap = form.unwritten ?? form.unsynced ?? (failsOver(database) ? form.unreplicated : undefined);
  const recovery = 'taint the node as out of service, so that its volumes move';
  return { ...fate(gap), keptBy: 'volume', acts: 'you', recovery };
}

function loseNode(database: Database): Kept {
  const { subject, form } = database;
  const isShared = subject.replicas > 1 && !hasOwnNodes(database);
  const better = 'write antiAffinity: AntiAffinity.REQUIRED';
  const isLocal = hasLocalVolumes(database);
  if (isLocal || !hasLastingVolume(database)) {
    if (!isShared) return losePlace(database, isLocal);
    return restored(database, { why: 'one node may have all data', better, takesClaims: isLocal });
  }
  return failsOver(database) && !isShared ? afterFailover(form) : afterPowerCut(database);
}

/** @param takesClaims whether the claim with the backups may be in the same place */
function loseVolume(database: Database, takesClaims = false): Kept {
  const { subject, form } = database;
  if (!isRedundant(database)) {
    const better = serversOf(subject) < 3 ? 'run 3 replicas' : undefined;
    return restored(database, { why: 'no other server has all data', better, takesClaims });
  }
  const copying: Recovery = { acts: 'nobody', recovery: 'the server copies the others' };
  const outcome = afterFailover(form, copying);
  if (form.volumeStep !== undefined) return { ...outcome, acts: 'you', recovery: form.volumeStep };
  return form.noFailover || form.needsAll ? outcome : { ...outcome, ...copying };
}

/** The loss of a node or a zone with one server and its volume. */
function losePlace(database: Database, takesClaims: boolean): Kept {
  const outcome = loseVolume(database, takesClaims);
  if (!isRedundant(database)) return outcome;
  if (failsOver(database)) return afterFailover(database.form);
  return { ...outcome, recovery: `delete its PVC and its pod, then ${outcome.recovery}` };
}

function placesCopiesByZone(subject: Subject): boolean {
  const { containers, initContainers = [] } = serverPods(subject).spec;
  const variables = containers.flatMap(({ env = [] }) => env);
  return variables.some(({ name }) => name === 'ZONE') || initContainers.some(({ name }) => name === 'zone');
}

/** Patroni's standbys in other zones come first for the synchronous one. From 1.35 on, each pod has the label of its zone. */
const hasStandbyElsewhere = ({ subject, form }: Database): boolean =>
  form.needsStandby === true && (placesCopiesByZone(subject) || isSince(versionIn(subject.kubernetes.version)!, 35));

function loseZone(database: Database): Kept {
  const { subject, manifests, form } = database;
  const [{ most }, servers] = [fullestOf('zone', subject, manifests), serversOf(subject)];
  const isMinority = 2 * most < servers;
  if (failsOver(database) && (most === 1 || (isMinority && form.copies === 'majority')) && isRedundant(database))
    return afterFailover(form);
  // The next primary needs a standby of its own.
  const leavesTwo = form.needsStandby === true && failsOver(database) && servers - most >= 2;
  if (leavesTwo && hasStandbyElsewhere(database)) return afterFailover(form);
  if (hasLastingVolume(database) && placeOfData(subject, manifests) === 'region') return afterPowerCut(database);
  if (most === 1 || !isRedundant(database)) return losePlace(database, true);
  const mayHaveShard = form.copies === 'shard' && !placesCopiesByZone(subject);
  if (most >= servers || mayHaveShard) {
    const better = most >= servers ? SPREAD : ONE_EACH;
    return restored(database, { why: 'one zone may have all copies', better, takesClaims: true });
  }
  const recovery =
    form.needsStandby && servers - most < 2
      ? 'make the last server the primary, and give it a standby or let it commit alone'
      : 'follow the logs of the other servers, if they stop';
  if (isMinority && form.copies === 'shard') return { ...afterFailover(form), acts: 'you', recovery };
  const gap = form.unreplicated ?? { why: `one zone may have ${most} servers`, better: leavesTwo ? BY_ZONE : ONE_EACH };
  return { ...fate(gap), keptBy: 'copies', acts: 'you', recovery };
}
