/** A program is told to keep its data in another way or place, or gets its volume at another path. */
import { anyOf } from '../../../base/patterns';
import { unique } from '../../../manifest/grouped';
import { foldersOf } from '../../../prove/rules/data-mounts';
import { settingWithValues } from '../../changes/containers';
import { type Writer, writersOf } from '../../changes/writers';
import type { Consequence } from '../../report';
import { mountsOf } from '../../storage/mounts';
import { detail, warning } from '../details';
import type { Change } from '../rule';

/** Ends of names such as `DB_TYPE`, `storage.backend` and `--data-dir`, in lower case and without separators. */
const STORAGE_SETTING = anyOf(
  /(?:storage|store|database|db|persistence)(?:type|backend|engine|driver|path|dir|file)$/,
  /data(?:dir|directory|path|folder)$/,
  /^storage$/,
);

const isStorageSetting = (name: string): boolean =>
  STORAGE_SETTING.test(name.toLowerCase().replace(/[^a-z]/g, '')) && !/(?:key|trust).?store|cache/i.test(name);

export function storageSettings(change: Change, others: readonly Consequence[]): Consequence[] {
  if (others.some(({ rule }) => rule === 'engine-setting' || rule === 'new-volume')) return [];
  const causes = writersOf(change)
    // `dataPlace` follows the folders of known images.
    .filter(({ pods, after }) => foldersOf(pods.after, pods.surroundings.after, after).length === 0)
    .flatMap(describeChange);
  if (causes.length === 0) return [];
  const details = unique(causes).map((cause) => detail('data', `${cause}: the program may start without its data`));
  return [
    warning('engine-setting', [
      ...details,
      detail('first', 'take a backup, and move the data if it does not do so itself'),
    ]),
  ];
}

function describeChange(writer: Writer): string[] {
  const moves = movedMounts(writer);
  const before = writer.settingsBefore();
  const after = writer.settingsAfter();
  const causes = moves
    .filter(({ to }) => !after.everything.includes(to))
    .map(({ from, to }) => `its volume moves from ${from} to ${to}, which no setting names`);
  for (const name of unique([...before.values.keys(), ...after.values.keys()]).filter(isStorageSetting)) {
    const oldValue = before.values.has(name) ? before.values.get(name) : 'none';
    const newValue = after.values.has(name) ? after.values.get(name) : 'none';
    if (oldValue === undefined || newValue === undefined || oldValue === newValue) continue;
    const followsMount = moves.some(({ from, to }) => oldValue.replace(from, to) === newValue);
    if (!followsMount) causes.push(settingWithValues(writer.pods, writer, name, [oldValue, newValue]));
  }
  return causes;
}

function movedMounts({ pods, before, mounts }: Writer): { readonly from: string; readonly to: string }[] {
  const oldMounts = mountsOf(pods.before.manifest, pods.surroundings.storage.before);
  return oldMounts
    .filter(({ container, path }) => container === before.name && !mounts.some((mount) => mount.path === path))
    .flatMap(({ path, data, folder }) => {
      const moved = mounts.find((mount) => mount.data === data && mount.folder === folder);
      return moved === undefined ? [] : { from: path, to: moved.path };
    });
}
