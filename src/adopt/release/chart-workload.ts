/** A StatefulSet of a release with the container of its server. Reading a setting through it enters the account. */
import type { Account, Fate } from './ledger';
import { tagOf } from '../../images/reference';
import type { Path } from '../../manifest/fields';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { list, numberIf, object, text, textIf, texts } from '../../manifest/values';

export const POD: Path = ['spec', 'template', 'spec'];

/** A key of a Secret. The value is never read. */
export interface SecretKey {
  readonly secret: string;
  readonly key: string;
}

/** A file that a ConfigMap gives to a container. */
export interface MountedFile {
  readonly path: string;
  /** Undefined if the ConfigMap is not in the input. */
  readonly text: string | undefined;
  /** Enters one line or setting of the file into the account. */
  note(setting: string, fate: Fate, words?: string): void;
}

export class ChartWorkload {
  public readonly name: string;
  public readonly namespace: string;
  public readonly replicas: number;
  public readonly spec: JsonObject;
  public readonly pod: JsonObject;
  public readonly container: JsonObject;
  public readonly containerName: string;
  public readonly image: string;
  /** Such as `17.6.0-debian-12-r4`. */
  public readonly tag: string;
  /** The path of the container in the set. */
  public readonly path: Path;

  /** @param objects those of the namespace */
  constructor(
    public readonly set: WrittenObject,
    index: number,
    public readonly objects: readonly WrittenObject[],
    public readonly account: Account,
  ) {
    this.name = set.name;
    this.namespace = set.namespace;
    this.spec = object(set.raw, 'spec');
    this.replicas = numberIf(this.spec, 'replicas') ?? 1;
    this.pod = object(object(this.spec, 'template'), 'spec');
    this.container = list(this.pod, 'containers')[index];
    this.containerName = text(this.container, 'name');
    this.image = text(this.container, 'image');
    this.tag = tagOf(this.image);
    this.path = [...POD, 'containers', index];
  }

  public get pods(): string[] {
    return Array.from({ length: this.replicas }, (_, ordinal) => `${this.name}-${ordinal}`);
  }

  /** The first pod, for `kubectl exec`. */
  public get target(): string {
    return this.set.kind === 'Deployment' ? `deployment/${this.name}` : `${this.name}-0`;
  }

  /** The command and the arguments of the server. */
  public get commandLine(): string[] {
    return [...texts(this.container, 'command'), ...texts(this.container, 'args')];
  }

  /** Marks a field of the container, such as `['args']`. */
  public mark(path: Path, fate: Fate, words = ''): void {
    this.account.mark(this.set, [...this.path, ...path], fate, words);
  }

  /** The literal value of the first of these variables that has one. Marks nothing. */
  public peek(...names: string[]): string | undefined {
    const variables = [...list(this.container, 'env')].reverse();
    return names
      .map((name) => textIf(variables.find((each) => each.name === name) ?? {}, 'value'))
      .find((value) => value !== undefined);
  }

  /** The same, and marks the variables as taken over. */
  public take(...names: string[]): string | undefined {
    this.each('env', (each) => names.includes(text(each, 'name')) && each.valueFrom === undefined, 'taken', '');
    return this.peek(...names);
  }

  /** Marks the variables whose whole name matches. */
  public variables(names: RegExp, fate: Fate, words = ''): void {
    const whole = new RegExp(`^(?:${names.source})$`);
    this.each('env', (each) => whole.test(text(each, 'name')), fate, words);
  }

  /** Marks the mounts whose path matches. A volume shares the fate of its mounts. */
  public mounts(paths: RegExp, fate: Fate, words = ''): void {
    this.each('volumeMounts', (each) => paths.test(posix(text(each, 'mountPath'))), fate, words);
  }

  /** Marks the init containers and other containers whose name matches, and returns them. */
  public containers(names: RegExp, fate: Fate, words = ''): JsonObject[] {
    return ['initContainers', 'containers'].flatMap((field) =>
      list(this.pod, field).filter((each, index) => {
        const matches = each !== this.container && names.test(text(each, 'name'));
        if (matches) this.account.mark(this.set, [...POD, field, index], fate, words);
        return matches;
      }),
    );
  }

  /** The Secret behind the first of these variables, or behind the file in NAME_FILE. Marks them as taken over. */
  public secret(...names: string[]): SecretKey | undefined {
    for (const name of names) {
      const variable = list(this.container, 'env').find((each) => each.name === name) ?? {};
      const reference = object(object(variable, 'valueFrom'), 'secretKeyRef');
      const file = this.peek(`${name}_FILE`);
      const found =
        reference.key === undefined
          ? file === undefined
            ? undefined
            : this.secretAt(file)
          : { secret: text(reference, 'name'), key: text(reference, 'key') };
      if (found === undefined) continue;
      this.variables(new RegExp(`${name}(?:_FILE)?`), 'taken');
      return found;
    }
    return undefined;
  }

  /** The Secret that is mounted as this file. Marks the mount as taken over. */
  public secretAt(path: string): SecretKey | undefined {
    const found = this.sourceAt(path, 'secret');
    if (found !== undefined) this.mark(['volumeMounts', found.mount], 'taken');
    return found && { secret: found.name, key: found.key };
  }

  /** The file at this path, if a ConfigMap is mounted there and may have it. The caller accounts for its lines. */
  public file(path: string): MountedFile | undefined {
    const found = this.sourceAt(path, 'configMap');
    return found && this.fileOf(found, path);
  }

  /** The same for a volume that only another container of the pod mounts. */
  public fileOfVolume(volume: string, key: string): MountedFile | undefined {
    const name = text(
      object(list(this.pod, 'volumes').find((each) => each.name === volume) ?? {}, 'configMap'),
      'name',
    );
    return name === '' ? undefined : this.fileOf({ name, key }, key);
  }

  /** The files of the ConfigMaps that are mounted in this folder. Empty for one that is not in the input. */
  public filesIn(folder: string): MountedFile[] {
    const { volume } = this.mountAt(`${folder}/any`) ?? { volume: {} };
    const keys = Object.keys(
      object(this.find('ConfigMap', text(object(volume, 'configMap'), 'name'))?.raw ?? {}, 'data'),
    );
    return keys.sort().flatMap((key) => this.file(`${folder}/${key}`) ?? []);
  }

  public find(kind: string, name: string): WrittenObject | undefined {
    return this.objects.find((each) => each.kind === kind && each.name === name);
  }

  /** The innermost mount that holds a path, and the path within its volume. `volume` is empty for a claim template. */
  public mountAt(path: string): { index: number; name: string; volume: JsonObject; within: string } | undefined {
    const wanted = posix(path);
    const [mount] = list(this.container, 'volumeMounts')
      .map((each, index) => ({ each, index, at: posix(text(each, 'mountPath')) }))
      .filter(({ at }) => `${wanted}/`.startsWith(`${at}/`))
      .sort((a, b) => b.at.length - a.at.length);
    if (mount === undefined) return undefined;
    const name = text(mount.each, 'name');
    const volume = list(this.pod, 'volumes').find((each) => each.name === name) ?? {};
    const within = posix(`/${text(mount.each, 'subPath')}/${wanted.slice(mount.at.length)}`).slice(1);
    return { index: mount.index, name, volume, within };
  }

  private fileOf(found: { readonly name: string; readonly key: string }, path: string): MountedFile | undefined {
    const configMap = this.find('ConfigMap', found.name);
    const content = configMap && textIf(object(configMap.raw, 'data'), found.key);
    if (configMap !== undefined && content === undefined) return undefined;
    const note = (setting: string, fate: Fate, words = ''): void =>
      this.account.note(configMap ?? this.set, `${found.key}: ${setting}`, fate, words, ['data', found.key]);
    return { path, text: content, note };
  }

  private sourceAt(
    path: string,
    kind: 'secret' | 'configMap',
  ): { name: string; key: string; mount: number } | undefined {
    const mount = this.mountAt(path);
    if (mount === undefined) return undefined;
    const sources = [mount.volume, ...list(object(mount.volume, 'projected'), 'sources')]
      .filter((each) => each[kind] !== undefined)
      .map((each) => object(each, kind));
    for (const source of sources) {
      const items = list(source, 'items');
      const key =
        items.length === 0 ? mount.within : text(items.find((each) => each.path === mount.within) ?? {}, 'key');
      if (key !== '') return { name: text(source, 'secretName') || text(source, 'name'), key, mount: mount.index };
    }
    return undefined;
  }

  private each(field: string, matches: (item: JsonObject) => boolean, fate: Fate, words: string): void {
    list(this.container, field).forEach((item, index) => {
      if (matches(item)) this.mark([field, index], fate, words);
    });
  }
}

/** A path without repeated slashes, and without one at its end. */
const posix = (path: string): string => path.replace(/\/+/g, '/').replace(/\/$/, '');
