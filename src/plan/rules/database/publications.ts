/** An existing database gets its first publication, which demands a replica identity of each table. */
import { unique } from '../../../manifest/grouped';
import { readRows } from '../../../subject/database/accounts';
import type { Consequence } from '../../report';
import { detail, listed, warning } from '../details';
import { ruleFor } from '../rule';

const databasesWith = (kind: string, rows: readonly string[][]): string[] =>
  unique(rows.filter((row) => row[0] === kind).map(([, database]) => database));

export const newPublications = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const before = readRows(change.before, change.surroundings.before, 'declared');
  const after = readRows(change.after, change.surroundings.after, 'declared');
  const [existing, published] = [databasesWith('database', before), databasesWith('publication', before)];
  const added = databasesWith('publication', after).filter(
    (name) => existing.includes(name) && !published.includes(name),
  );
  if (added.length === 0) return undefined;
  return warning('accounts', [
    detail('tables', `with a publication, tables of ${listed(added)} without a primary key refuse UPDATE and DELETE`),
    detail('first', 'give each such table a primary key, or REPLICA IDENTITY FULL'),
  ]);
});
