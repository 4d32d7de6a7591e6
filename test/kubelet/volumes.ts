import { chmodSync, chownSync, cpSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Claims, Secrets and ConfigMaps of the cluster. */
export interface Store {
  /** Folder with one subfolder for each claim. */
  readonly claims: string;
  readonly secrets: { readonly [name: string]: { readonly [key: string]: string } };
  readonly configMaps: { readonly [name: string]: { readonly [key: string]: string } };
}

/** Creates a volume of a pod if necessary, and returns its folder. */
export function folderOf(volume: any, pod: { readonly folder: string; readonly memory: string; readonly fsGroup?: number }, store: Store): string {
  if (volume.persistentVolumeClaim) return claim(store, volume.persistentVolumeClaim.claimName, pod.fsGroup);
  if (volume.emptyDir) return owned(join(volume.emptyDir.medium === 'Memory' ? pod.memory : pod.folder, `volume-${volume.name}`), pod.fsGroup, 0o777);
  const folder = join(pod.folder, `volume-${volume.name}`);
  const mode = (volume.secret ?? volume.configMap ?? volume.projected)?.defaultMode ?? 0o644;
  const sources: any[] = volume.projected?.sources ?? [volume];
  writeFiles(folder, Object.assign({}, ...sources.map(source => filesOf(source, store))), mode, pod.fsGroup);
  return folder;
}

/** The files of a Secret or ConfigMap, as a volume or as a source of a projected one. */
function filesOf(volume: any, store: Store): Store['secrets'][string] {
  const source = volume.secret ?? volume.configMap;
  if (!source) throw new Error(`the harness does not know the volume ${JSON.stringify(volume)}`);
  const [objects, name] = volume.secret ? [store.secrets, source.secretName ?? source.name] : [store.configMaps, source.name];
  if (!(name in objects) && !source.optional) throw new Error(`there is no ${volume.secret ? 'Secret' : 'ConfigMap'} '${name}'`);
  return selected(objects[name] ?? {}, source.items);
}

/** With `items`, a volume has only these keys, under other names. */
function selected(data: Store['secrets'][string], items?: readonly { key: string; path: string }[]): Store['secrets'][string] {
  if (items === undefined) return data;
  const missing = items.find(({ key }) => !(key in data));
  if (missing) throw new Error(`a volume refers to the key '${missing.key}', which does not exist`);
  return Object.fromEntries(items.map(({ key, path }) => [path, data[key]]));
}

/** A file or folder in a volume. The kubelet creates a missing one as a folder, with the mode of the volume. */
export function subPathOf(volume: string, subPath: string): string {
  const path = join(volume, subPath);
  if (!existsSync(path)) {
    mkdirSync(path, { recursive: true });
    chmodSync(path, statSync(volume).mode);
  }
  return path;
}

/** The folder of a claim. It is created when the first pod uses the claim. */
export function claim(store: Store, name: string, fsGroup?: number): string {
  const folder = join(store.claims, name);
  if (!existsSync(folder)) mkdirSync(join(folder, 'lost+found'), { recursive: true });
  return owned(folder, fsGroup, 0o755);
}

export function loseClaim(store: Store, name: string): void {
  rmSync(join(store.claims, name), { recursive: true, force: true });
}

export function copyClaim(store: Store, from: string, to: string): void {
  cpSync(join(store.claims, from), join(store.claims, to), { recursive: true });
}

/** Creates the folder of a volume. With fsGroup, the group may write and owns new files, as the kubelet does it. */
function owned(folder: string, fsGroup: number | undefined, mode: number): string {
  mkdirSync(folder, { recursive: true });
  if (fsGroup === undefined) {
    chmodSync(folder, mode);
  } else if (statSync(folder).gid !== fsGroup) {
    // fsGroupChangePolicy OnRootMismatch: change the files only if the group of the top folder differs.
    giveTo(folder, fsGroup);
  }
  return folder;
}

/** Lets a group read and write all files below a path, as the kubelet does for fsGroup. */
export function giveTo(path: string, group: number): void {
  if (lstatSync(path).isSymbolicLink()) return;
  const { uid, mode } = statSync(path);
  chownSync(path, uid, group);
  const isFolder = statSync(path).isDirectory();
  chmodSync(path, mode | (isFolder ? 0o2770 : 0o660));
  if (isFolder) for (const name of readdirSync(path)) giveTo(join(path, name), group);
}

function writeFiles(folder: string, contents: { readonly [name: string]: string }, mode: number, group = 0): void {
  mkdirSync(folder, { recursive: true });
  // Containers have the folder mounted, so replace its files and keep the folder. As with the kubelet, a changed file is
  // a new one, and a mount with a subPath keeps the old.
  const kept = Object.keys(contents).map(path => path.split('/')[0]);
  for (const name of readdirSync(folder)) if (!kept.includes(name)) rmSync(join(folder, name), { recursive: true });
  for (const [name, text] of Object.entries(contents)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    if (!existsSync(path) || readFileSync(path, 'utf8') !== text) {
      writeFileSync(`${folder}.new`, text);
      renameSync(`${folder}.new`, path);
    }
    chownSync(path, 0, group);
    chmodSync(path, group === 0 ? mode : mode | 0o040);
  }
}
