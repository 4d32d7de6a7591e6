/** A `StatefulDatabase` loses its backups, TLS, failover or a standby, or is removed. That may be meant, so it warns. */
import { writtenHelpers } from './dumps';
import { inProse, plural } from '../../../base/format';
import { hasAutomaticFailover } from '../../../prove/losses';
import { readBackups } from '../../../prove/losses/backups';
import { readForm } from '../../../prove/losses/forms';
import { databaseOf, hasCertificate, isDatabase } from '../../../subject/database';
import { helperPods, serverPods } from '../../../subject/pod-groups';
import type { Edit } from '../../changes/own-database';
import type { Consequence, Detail } from '../../report';
import { detail, unlessDeleted, warning } from '../details';
import { ruleFor } from '../rule';

/** A protection, such as `TLS`, and the state without it. */
type Lost = readonly [name: string, effect: string];

const warn = (summary: string, details: readonly Detail[]): Consequence => ({
  ...warning('protection', details),
  internal: { summary },
});

export const lostProtection = ruleFor(['updated', 'unchanged'], (change) => {
  const { before, after } = change;
  if (!isDatabase(before) || !isDatabase(after) || before.replicas === 0) return undefined;
  if (after.replicas === 0)
    return warn('stops', [detail('loses', 'all servers: clients get no answer, and backups pause')]);
  const lost = [lostBackups, lostTls, lostFailover, lostServers]
    .map((find) => find(change))
    .filter((each) => each !== undefined);
  if (lost.length === 0) return undefined;
  const details = lost.map(([name, effect]) => detail('loses', `${name}: ${effect}`));
  return warn(`loses ${inProse(lost.map(([name]) => name))}`, details);
});

function lostBackups(change: Edit): Lost | undefined {
  const before = readBackups(serverPods(change.before), helperPods(change.before, change.surroundings.before));
  const after = readBackups(serverPods(change.after), writtenHelpers(change));
  if (before === undefined) return undefined;
  if (after === undefined)
    return ['its backups', 'no later write can be restored. Earlier backups stay, and no longer expire'];
  if (before.isUploaded && !after.isUploaded) return ['its backups in a bucket', 'new ones are lost with the cluster'];
  return before.archive && !after.archive ? ['its WAL archive', 'a restore ends at the last dump'] : undefined;
}

const lostTls = ({ before, after }: Edit): Lost | undefined =>
  hasCertificate(before) && !hasCertificate(after)
    ? ['TLS', 'data cross the network unencrypted, and clients that demand TLS cannot connect']
    : undefined;

const lostFailover = ({ before, after, surroundings }: Edit): Lost | undefined =>
  hasAutomaticFailover(before, surroundings.before) && !hasAutomaticFailover(after, surroundings.after)
    ? ['failover', 'when a server or its node fails, writes can stop until it is back']
    : undefined;

function lostServers({ before, after }: Edit): Lost | undefined {
  if (after.replicas >= before.replicas) return undefined;
  const name = plural(before.replicas - after.replicas, before.quorum === undefined ? 'standby' : 'member');
  return [
    name,
    after.replicas === 1 ? 'one server remains, so each restart is an outage' : `${after.replicas} servers remain`,
  ];
}

export const removedDatabase = ruleFor(['removed'], ({ before, applied, surroundings }) => {
  const fate = surroundings.pruned.deletionOf(applied) ?? surroundings.sync.fateOf(applied)!;
  if (!isDatabase(before) || !fate.isDeleted) return undefined;
  return warn('is removed', [
    detail('loses', 'the whole database: once its objects are deleted, clients get no answer, and backups end'),
    unlessDeleted(
      detail('stays', 'earlier backups, and the Secrets and ConfigMaps that its pods wrote'),
      'earlier backups outside of the Namespace',
    ),
  ]);
});

export const withoutBackups = ruleFor(['created'], (change): Consequence | undefined => {
  const { after, surroundings } = change;
  if (databaseOf(after)?.properties === undefined || after.replicas === 0) return undefined;
  const form = readForm(after, surroundings.after);
  if (form === undefined || form.isCache || form.withoutBackup) return undefined;
  if (readBackups(serverPods(after), writtenHelpers(change)) !== undefined) return undefined;
  const details = [
    detail('backups', 'none: for data that must outlive their volumes, add backups: Backups.toBucket(...)'),
  ];
  return { rule: 'protection', headline: 'CHANGES', fails: false, details };
});
