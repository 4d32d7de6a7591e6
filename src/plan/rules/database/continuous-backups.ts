/** A change of PostgreSQL's continuous backups, or of the backups from which it starts. */
import type { Consequence, Detail } from '../../report';
import { detail, notNeededFor, warning } from '../details';
import { ruleFor } from '../rule';
import { type ContinuousBackups, type Database, databaseOf } from '../../../subject/database';

const RULE = 'continuous-backups';

export const continuousBackups = ruleFor(['updated'], (change): Consequence | undefined => {
  const [before, after] = [change.before, change.after].map((set) => databaseOf(set) ?? {});
  const accidents = [...lowerRetention(before, after), ...unusedSource(before, after)];
  const details = [...accidents, ...newHistory(before, after)];
  if (accidents.length > 0) return warning(RULE, details);
  return details.length > 0 ? { rule: RULE, headline: 'CHANGES', fails: false, details } : undefined;
});

function lowerRetention(old: Partial<Database>, next: Partial<Database>): Detail[] {
  const [before, after] = [old.continuousBackups, next.continuousBackups];
  if (before === undefined || before.place !== after?.place) return [];
  if (!(Number(after?.retention) < Number(before.retention ?? Infinity))) return [];
  return [detail('expires', `the next backup deletes the backups that ${notNeededFor(Number(after?.retention))}`)];
}

/** Users may expect a time to rewind the running database. */
function unusedSource(old: Partial<Database>, next: Partial<Database>): Detail[] {
  const [before, after] = [old.continuousSource, next.continuousSource];
  if (after === undefined || JSON.stringify(before) === JSON.stringify(after)) return [];
  return [
    detail('restore', 'initialData fills the database only if all of its volumes are empty'),
    detail('instead', 'to go back in time, add a second database with this initialData and the name of this one'),
  ];
}

function newHistory(old: Partial<Database>, next: Partial<Database>): Detail[] {
  const [before, after] = [old.continuousBackups, next.continuousBackups];
  if (after === undefined) return [];
  if (before === undefined) return [detail('backups', `after the rollout, a full backup goes to ${after.place}`)];
  const upgrades = next.upgradesFrom !== undefined && next.upgradesFrom !== old.upgradesFrom;
  const cause = upgrades ? 'the upgrade' : changedOption(before, after);
  if (cause === undefined) return [];
  return [
    detail('backups', `${cause} begins a new history: later writes can be restored once its full backup has ended`),
    detail('stays', `the present history in ${before.place} no longer expires`),
  ];
}

function changedOption(before: ContinuousBackups, after: ContinuousBackups): string | undefined {
  if (before.place !== after.place) return `the move to ${after.place}`;
  return before.encryption === after.encryption ? undefined : 'another passphrase';
}
