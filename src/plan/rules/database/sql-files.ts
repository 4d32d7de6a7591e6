/** A database records each file of `addSqlMigration` by its name and checksum, so neither may change after it has run. */
import type { WrittenObject } from '../../../manifest/objects';
import { downMigrations, SQL_INDEX, versionPrefix } from '../../../manifest/sql-files';
import { roleOf } from '../../../subject/database/parts';
import { valuesOf } from '../../../subject/names/configs';
import { latestOf } from '../../apply/applied';
import { resultsOfKinds } from '../../apply/neighbours';
import type { ObjectChange } from '../../changes/object-change';
import type { Consequence } from '../../report';
import { breaks, detail, listed, warning } from '../details';

interface IndexedFile {
  readonly name: string;
  readonly checksum: string;
}

function filesOf(object: WrittenObject | undefined): IndexedFile[] {
  if (object?.kind !== 'ConfigMap' || roleOf(object.raw) !== 'migration') return [];
  const lines = (valuesOf(object).get(SQL_INDEX) ?? '').matchAll(/^(\S+) (\w+)$/gm);
  const files = [...lines].map(([, name, checksum]) => ({ name, checksum }));
  // Releases before 1.7.0 also listed down migrations.
  const downs = downMigrations(namesOf(files));
  return files.filter(({ name }) => !downs.has(name));
}

/** The ConfigMaps of one logical database differ in a checksum. kustomize may have added a suffix after it. */
const databaseKey = ({ name }: WrittenObject): string => name.replace(/^(.*)-[0-9a-f]{8}\b/, '$1');

const UNLESS_FAILED = 'Accept this only if the file has not succeeded in this database';

export function changedSqlFiles({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const own = applied.outcome === 'unchanged' ? [] : filesOf(applied.after);
  if (own.length === 0) return undefined;
  const configMap = latestOf(applied);
  const related = resultsOfKinds(surroundings.results, configMap.namespace, ['ConfigMap']).filter(
    (other) => databaseKey(latestOf(other)) === databaseKey(configMap),
  );
  const old = related.flatMap(({ before }) => filesOf(before));
  const recorded = new Map(old.map(({ name, checksum }) => [name, checksum]));
  const kept = new Set(related.flatMap(({ after }) => namesOf(filesOf(after))));
  const removed = old.filter(({ name }) => !kept.has(name));
  const added = own.filter(({ name }) => !recorded.has(name));

  const edited = own.filter(({ name, checksum }) => (recorded.get(name) ?? checksum) !== checksum);
  const certain = [
    ...edited.map(({ name }) =>
      detail('edited', `${name}: its Job fails, and no new pod that waits for the Job starts`),
    ),
    ...added.flatMap((file) => {
      const former = removed.find((other) => isRenamed(other, file));
      return former ? detail('renamed', `${former.name} to ${file.name}: its statements run a second time`) : [];
    }),
  ];
  const instead = detail('instead', `keep each file as it was, and add a new file. ${UNLESS_FAILED}`);
  if (certain.length > 0) return breaks('migration', [...certain, instead]);
  if (removed.length === 0 || added.length === 0) return undefined;
  const replaced = `${listed(namesOf(removed))} by ${listed(namesOf(added))}: statements that both have run a second time`;
  return warning('migration', [detail('replaced', replaced), instead]);
}

const namesOf = (files: readonly IndexedFile[]): string[] => files.map(({ name }) => name);

const isRenamed = (before: IndexedFile, after: IndexedFile): boolean =>
  before.checksum === after.checksum ||
  (versionPrefix(before.name) !== '' && versionPrefix(before.name) === versionPrefix(after.name));
