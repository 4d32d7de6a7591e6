/** A `StatefulDatabase` loses its backups, TLS, failover, a server or its alerts. */
import { writtenHelpers } from './dumps';
import { inProse, plural } from '../../../base/format';
import { FOUNDED_VARIABLE } from '../../../manifest/annotations';
import { takesNoWrites } from '../../../manifest/follows';
import { allContainers } from '../../../manifest/workloads';
import { replicationOf } from '../../../prove/facts/replication';
import { hasAutomaticFailover } from '../../../prove/losses';
import { type Backups, readBackups } from '../../../prove/losses/backups';
import { readForm } from '../../../prove/losses/forms';
import { podText } from '../../../prove/rules/pod-text';
import type { Subject } from '../../../subject';
import { databaseOf, demandsTls, hasCertificate, isDatabase } from '../../../subject/database';
import { isPartOf } from '../../../subject/database/parts';
import { readBucketDumps } from '../../../subject/dumps';
import { helperPods, serverPods, type PodGroup } from '../../../subject/pod-groups';
import { latestOf } from '../../apply/applied';
import { CUSTOM, resultsOfKinds } from '../../apply/neighbours';
import type { Edit } from '../../changes/own-database';
import type { Consequence } from '../../report';
import { detail, warning } from '../details';
import { unlessDisposable } from '../lifecycle/disposable';
import { ruleFor } from '../rule';

/** A protection, such as `TLS`, and the state without it. */
type Lost = readonly [name: string, effect: string];

const describe = (lost: readonly Lost[]): Pick<Consequence, 'details' | 'internal'> => ({
  details: lost.map(([name, effect]) => detail('loses', `${name}: ${effect}`)),
  internal: { summary: `loses ${inProse(lost.map(([name]) => name))}` },
});

const findLost = (change: Edit, finders: readonly ((change: Edit) => Lost | undefined)[]): Lost[] =>
  finders.map((find) => find(change)).filter((each) => each !== undefined);

export const lostProtection = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const { before, after } = change;
  if (before.replicas === 0) return undefined;
  if (!isDatabase(before) || !isDatabase(after)) return lostCopies(change);
  if (after.replicas === 0) {
    const details = [detail('loses', 'all servers: clients get no answer, and backups pause')];
    return { ...unlessDisposable('protection', details, change), internal: { summary: 'stops' } };
  }
  // The backups of a follower's data are the job of its source.
  const ofBackups = takesNoWrites(after.manifest) ? [] : [lostBackups, lostEncryption];
  const lost = findLost(change, [...ofBackups, lostTls, lostFailover, lostServers, lostMarker]);
  return lost.length === 0 ? undefined : { ...unlessDisposable('protection', [], change), ...describe(lost) };
});

/** The data stay as safe, but nobody learns when they no longer are. */
export const lostWatch = ruleFor(['updated', 'unchanged'], (change) => {
  const lost =
    isDatabase(change.before) && change.after.replicas > 0 ? findLost(change, [lostVerification, lostAlerts]) : [];
  return lost.length === 0 ? undefined : { ...warning('protection', []), ...describe(lost) };
});

/** The servers of others count as copies only if their settings or their author say that they replicate. */
function lostCopies(change: Edit): Consequence | undefined {
  const { before, after, surroundings } = change;
  if (before.replicas === 1 || after.replicas !== 1) return undefined;
  const { form, server } = replicationOf(before, surroundings.before) ?? {};
  const hasReplicas = server?.engine.replicates?.test(podText(before, surroundings.before).text);
  if (form?.failsOverFrom === undefined && !hasReplicas) return undefined;
  return { ...unlessDisposable('protection', [], change), ...describe([lostServers(change)!]) };
}

const backupsOf = (change: Edit): readonly [before?: Backups, after?: Backups] => [
  readBackups(serverPods(change.before), helperPods(change.before, change.surroundings.before)),
  readBackups(serverPods(change.after), writtenHelpers(change)),
];

function lostBackups(change: Edit): Lost | undefined {
  const [before, after] = backupsOf(change);
  if (before === undefined) return undefined;
  if (after === undefined)
    return ['its backups', 'no later write can be restored. Earlier backups stay, and no longer expire'];
  if (before.isUploaded && !after.isUploaded) return ['its backups in a bucket', 'new ones are lost with the cluster'];
  return before.archive && !after.archive ? ['its WAL archive', 'a restore ends at the last dump'] : undefined;
}

/** The Secret with the passphrase of the backups. */
export const encryptionOf = (set: Subject, helpers: readonly PodGroup[]): string | undefined =>
  (databaseOf(set)?.continuousBackups ?? readBucketDumps(helpers))?.encryption;

function lostEncryption(change: Edit): Lost | undefined {
  const before = encryptionOf(change.before, helperPods(change.before, change.surroundings.before));
  const isUploaded = backupsOf(change)[1]?.isUploaded;
  return before !== undefined && isUploaded && encryptionOf(change.after, writtenHelpers(change)) === undefined
    ? ['the encryption of its backups', 'whoever can read the bucket can read the new ones']
    : undefined;
}

function lostVerification(change: Edit): Lost | undefined {
  const [before, after] = backupsOf(change);
  return before?.isVerified && after?.isVerified === false
    ? ['the test of its backups', 'a backup that cannot be restored goes unnoticed']
    : undefined;
}

function lostAlerts({ before, namespace, surroundings: { results } }: Edit): Lost | undefined {
  const parts = resultsOfKinds(results, namespace, [CUSTOM]).filter((each) =>
    isPartOf(before.manifest, latestOf(each)),
  );
  const isLost = (kind: string): boolean => {
    const all = parts.filter((each) => latestOf(each).kind === kind);
    return all.length > 0 && all.every(({ outcome }) => outcome === 'left');
  };
  return ['PrometheusRule', 'ServiceMonitor'].some(isLost)
    ? ['its alerts', 'nobody is told of a full volume, a lost server or a failed backup']
    : undefined;
}

const hasMarker = (set: Subject): boolean =>
  allContainers(serverPods(set).spec).some(({ env = [] }) => env.some(({ name }) => name === FOUNDED_VARIABLE));

const lostMarker = ({ before, after }: Edit): Lost | undefined =>
  hasMarker(before) && !hasMarker(after)
    ? ['its bootstrap marker', 'after the loss of all volumes, the servers start empty, and take writes']
    : undefined;

function lostTls({ before, after }: Edit): Lost | undefined {
  if (hasCertificate(before) && !hasCertificate(after))
    return ['TLS', 'data cross the network unencrypted, and clients that demand TLS cannot connect'];
  return demandsTls(before) && !demandsTls(after)
    ? ['its demand for TLS', 'clients can log in unencrypted']
    : undefined;
}

const lostFailover = ({ before, after, surroundings }: Edit): Lost | undefined =>
  hasAutomaticFailover(before, surroundings.before) && !hasAutomaticFailover(after, surroundings.after)
    ? ['failover', 'when a server or its node fails, writes can stop until it is back']
    : undefined;

function lostServers({ before, after, surroundings }: Edit): Lost | undefined {
  if (after.replicas >= before.replicas) return undefined;
  const name = plural(before.replicas - after.replicas, before.quorum === undefined ? 'standby' : 'member');
  if (after.replicas === 1) return [name, 'one server remains, so each restart is an outage'];
  const isAlone = readForm(before, surroundings.before)?.needsStandby && after.replicas === 2;
  return [
    name,
    `${after.replicas} servers remain${isAlone ? ', and the primary commits alone while its standby is down' : ''}`,
  ];
}

export const withoutBackups = ruleFor(['created'], (change): Consequence | undefined => {
  const { after, surroundings } = change;
  if (databaseOf(after)?.properties === undefined || after.replicas === 0 || takesNoWrites(after.manifest))
    return undefined;
  const form = readForm(after, surroundings.after);
  if (form === undefined || form.isCache || form.withoutBackup) return undefined;
  if (readBackups(serverPods(after), writtenHelpers(change)) !== undefined) return undefined;
  const details = [
    detail('backups', 'none: for data that must outlive their volumes, add backups: Backups.toBucket(...)'),
  ];
  return { rule: 'protection', headline: 'CHANGES', fails: false, details };
});
