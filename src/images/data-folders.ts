/** The data folders of a container, from the facts about its image and from its settings. */
import { startOf } from './container';
import { holds } from './fact';
import type { DataFolder, ImageFacts } from './image';
import { engineOf } from './index';
import { releaseOf, repositoryOf } from './reference';
import { type Settings, settingOf } from './settings';
import { valuesSince } from './versions';
import type { Container } from '../manifest/api/types';
import { perObject } from '../manifest/per-object';

/** Without empty parts and dots. `/var/run` is a link to `/run` in all usual images. */
const normalized = (path: string): string =>
  `/${path
    .split('/')
    .filter((part) => part !== '' && part !== '.')
    .join('/')}`;
const comparable = (path: string): string => `${normalized(path)}/`.replace(/^\/var(?=\/run\/)|^\/(?=\/)/, '');

/** Whether a path is a folder or below it. */
export const isIn = (path: string, folder: string): boolean => comparable(path).startsWith(comparable(folder));

export const isSamePath = (a: string, b: string): boolean => comparable(a) === comparable(b);

const resolved = (path: string, workingDir: string | undefined): string => {
  if (path.startsWith('/')) return path;
  return path === '' || workingDir === undefined ? '' : normalized(`${workingDir}/${path}`);
};

/** The facts about a container's image in its version. Undefined for a digest alone, which can be any version. */
export const imageFactsOf = perObject((container: Container): ImageFacts | undefined => {
  const { image = '' } = container;
  const release = releaseOf(image);
  const facts = engineOf(container)?.images?.find(({ repository }) => repository.test(repositoryOf(image)));
  if (release === undefined || facts === undefined) return undefined;
  const changes = valuesSince(facts.since ?? {}, release);
  const merged: ImageFacts = Object.assign({}, facts, ...changes.map(({ value }) => value));
  // `latest` names no version: take the newest one that the table knows.
  const [major] = release[0] === Infinity ? (changes.at(-1)?.release ?? []) : release;
  const workingDir = container.workingDir ?? merged.workingDir;
  const pathOf = ({ path }: DataFolder): string => resolved(path.replace('{major}', String(major)), workingDir);
  return { ...merged, workingDir, folders: merged.folders.map((folder) => ({ ...folder, path: pathOf(folder) })) };
});

/** The user of the server in a container's image. */
export function userOf(container: Container): number | undefined {
  const { user, alpineUser = user } = imageFactsOf(container) ?? {};
  return container.image?.includes('alpine') ? alpineUser : user;
}

export interface FoundFolder extends DataFolder {
  /** A script or a configuration file that is not understood may choose another folder. */
  readonly isAssumed: boolean;
}

/** The folders in which a container keeps its data. Empty if the manifests do not show where they are. */
export function dataFoldersOf(container: Container, settings: Settings): FoundFolder[] {
  const facts = imageFactsOf(container);
  if (facts === undefined) return [];
  const start = startOf(container, engineOf(container));
  const isScripted = start === 'script' || (start === 'server' && facts.entryPointDecides === true);
  const configuration = configurationOf(container, facts, settings);
  return facts.folders
    .flatMap((folder): FoundFolder[] => {
      const argument = folder.argument?.exec(settings.command)?.[1];
      const setting = settingOf(settings, folder.movedBy);
      if (setting === undefined && argument === undefined) {
        const mayBeMoved = !settings.hasAllConfigMaps && (folder.movedBy ?? []).some(isVariable);
        if (folder.path === '' || mayBeMoved || configuration === 'unread') return [];
        return [{ ...defaultOf(folder, settings), isAssumed: isScripted || configuration === 'read' }];
      }
      const path = pathIn(setting === undefined ? argument : setting.value, facts.workingDir);
      // In a script, an option of one letter may belong to any command.
      const isOption = (setting?.in ?? 'options') === 'options' && !(start === 'script' && setting?.name.length === 2);
      const isAssumed = !isOption && (isScripted || (setting?.in === 'variables' && configuration !== 'none'));
      return path === undefined ? [] : [{ ...folder, path, toMove: undefined, isAssumed }];
    })
    .filter((folder) => !folder.isAssumed || !pointsElsewhere(container, settings, folder));
}

const isVariable = (name: string): boolean => /^[A-Z]|^path\./.test(name);

function defaultOf(folder: DataFolder, { everything }: Settings): DataFolder {
  const { otherwise } = folder;
  return otherwise !== undefined && holds(otherwise, everything)
    ? { ...folder, path: otherwise.path, volume: otherwise.volume, toMove: undefined }
    : folder;
}

/** Undefined for placeholders, lists and switches. CockroachDB writes `path=/data,size=10GB`. */
function pathIn(value: string | undefined, workingDir: string | undefined): string | undefined {
  const path = /^path=([^,]*)/.exec(value ?? '')?.[1] ?? value ?? '';
  return /^[^\s$,{}=;"'`]+$/.test(path) && path !== 'true' ? resolved(path, workingDir) || undefined : undefined;
}

/** Whether the server gets a configuration file from the manifests, and whether they contain its text. */
function configurationOf(
  { volumeMounts = [] }: Container,
  { configuration, configuredBy }: ImageFacts,
  { command, files }: Settings,
): 'none' | 'read' | 'unread' {
  const isThere = (path: string): boolean =>
    configuration !== undefined && (isIn(path, configuration) || isIn(configuration, path));
  if (!volumeMounts.some(({ mountPath }) => isThere(mountPath)) && !configuredBy?.test(command)) return 'none';
  return [...files.keys()].some((path) => isThere(path) || command.includes(path)) ? 'read' : 'unread';
}

/** Whether the folder is in no volume, and a setting or a script names a volume that could be meant instead. */
function pointsElsewhere({ volumeMounts = [] }: Container, { everything, files }: Settings, folder: DataFolder) {
  const paths = volumeMounts.map(({ mountPath }) => mountPath);
  if (paths.some((path) => isIn(folder.path, path))) return false;
  const named = everything.match(/(?<![\w./-])\/[\w./-]+/g) ?? [];
  return paths
    .filter((path) => ![...files.keys()].some((file) => isIn(file, path)))
    .some((path) => named.some((each) => isIn(each, path)));
}
