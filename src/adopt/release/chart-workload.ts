/** A StatefulSet of a release with the container of its server. Its methods mark the settings in the ledger. */
import { commandWords, CONTAINER_LISTS } from './fields';
import type { Ledger, Fate } from './ledger';
import { tagOf } from '../../images/reference';
import { typed } from '../../manifest/api/typed';
import type { Container, EnvVar, PodSpec, StatefulSetSpec, Volume, VolumeMount } from '../../manifest/api/types';
import type { Path } from '../../manifest/fields';
import type { WrittenObject } from '../../manifest/objects';
import { podSpec, setSpec } from '../../manifest/workloads';
import { wholly } from '../../base/patterns';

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
  /** Enters one line or setting of the file into the ledger. */
  note(setting: string, fate: Fate, words?: string): void;
}

/** The mount that holds a path of the container. */
interface Mount {
  /** Its index in `volumeMounts`. */
  readonly index: number;
  readonly name: string;
  /** Absent for a claim template. */
  readonly volume?: Volume;
  /** The path within the volume. */
  readonly within: string;
}

export class ChartWorkload {
  public readonly name: string;
  public readonly namespace: string;
  public readonly replicas: number;
  public readonly spec: StatefulSetSpec;
  public readonly pod: PodSpec;
  public readonly container: Container;
  public readonly env: readonly EnvVar[];
  public readonly volumeMounts: readonly VolumeMount[];
  public readonly containerName: string;
  public readonly image: string;
  /** Such as `17.6.0-debian-12-r4`. */
  public readonly tag: string;
  /** The path of the container in the set. */
  public readonly path: Path;

  /** @param objects the objects of the namespace */
  constructor(
    public readonly set: WrittenObject,
    index: number,
    public readonly objects: readonly WrittenObject[],
    public readonly ledger: Ledger,
  ) {
    this.name = set.name;
    this.namespace = set.namespace;
    this.spec = setSpec(set.raw);
    this.replicas = this.spec.replicas ?? 1;
    this.pod = podSpec(set.raw);
    this.container = this.pod.containers[index];
    this.env = this.container.env ?? [];
    this.volumeMounts = this.container.volumeMounts ?? [];
    this.containerName = this.container.name;
    this.image = this.container.image ?? '';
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
    return commandWords(this.container);
  }

  /** Marks a field of the container, such as `['args']`. */
  public mark(path: Path, fate: Fate, words = ''): void {
    this.ledger.mark(this.set, [...this.path, ...path], fate, words);
  }

  /** The literal value of the first of these variables that has one. Marks nothing. */
  public peek(...names: string[]): string | undefined {
    for (const name of names) {
      // The last variable with a name counts.
      const value = this.env.filter((variable) => variable.name === name).at(-1)?.value;
      if (value !== undefined) return value;
    }
    return undefined;
  }

  /** The same, and marks the variables as taken over. */
  public take(...names: string[]): string | undefined {
    this.env.forEach(({ name, valueFrom }, index) => {
      if (names.includes(name) && valueFrom === undefined) this.mark(['env', index], 'taken');
    });
    return this.peek(...names);
  }

  /** Marks the variables whose whole name matches. */
  public markVariables(names: RegExp, fate: Fate, words = ''): void {
    const whole = wholly(names);
    this.env.forEach(({ name }, index) => {
      if (whole.test(name)) this.mark(['env', index], fate, words);
    });
  }

  /** Marks the mounts whose path matches. A volume shares the fate of its mounts. */
  public markMounts(paths: RegExp, fate: Fate, words = ''): void {
    this.volumeMounts.forEach(({ mountPath }, index) => {
      if (paths.test(normalizePath(mountPath))) this.mark(['volumeMounts', index], fate, words);
    });
  }

  /** Marks the init containers and other containers whose name matches, and returns them. */
  public markContainers(names: RegExp, fate: Fate, words = ''): Container[] {
    const marked: Container[] = [];
    for (const field of CONTAINER_LISTS) {
      this.pod[field]?.forEach((container, index) => {
        if (container === this.container || !names.test(container.name)) return;
        this.ledger.mark(this.set, [...POD, field, index], fate, words);
        marked.push(container);
      });
    }
    return marked;
  }

  /** The Secret behind the first of these variables, or behind the file in NAME_FILE. Marks them as taken over. */
  public secret(...names: string[]): SecretKey | undefined {
    for (const name of names) {
      const found = this.secretOfVariable(name);
      if (found === undefined) continue;
      this.markVariables(new RegExp(`${name}(?:_FILE)?`), 'taken');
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
    const name = this.volume(volume)?.configMap?.name;
    return name ? this.fileOf({ name, key }, key) : undefined;
  }

  /** The files of the ConfigMaps that are mounted in this folder. Empty for one that is not in the input. */
  public filesIn(folder: string): MountedFile[] {
    const name = this.mountAt(`${folder}/any`)?.volume?.configMap?.name ?? '';
    const { data = {} } = typed(this.find('ConfigMap', name)?.raw, 'ConfigMap');
    const keys = Object.keys(data).sort();
    return keys.flatMap((key) => this.file(`${folder}/${key}`) ?? []);
  }

  public volume(name: string): Volume | undefined {
    return this.pod.volumes?.find((volume) => volume.name === name);
  }

  public find(kind: string, name: string): WrittenObject | undefined {
    return this.objects.find((object) => object.kind === kind && object.name === name);
  }

  /** The innermost mount that holds a path. */
  public mountAt(path: string): Mount | undefined {
    const wanted = normalizePath(path);
    const [mount] = this.volumeMounts
      .map(({ name, subPath = '', mountPath }, index) => ({ name, subPath, index, folder: normalizePath(mountPath) }))
      .filter(({ folder }) => `${wanted}/`.startsWith(`${folder}/`))
      .sort((a, b) => b.folder.length - a.folder.length);
    if (mount === undefined) return undefined;
    const within = normalizePath(`/${mount.subPath}/${wanted.slice(mount.folder.length)}`).slice(1);
    return { index: mount.index, name: mount.name, volume: this.volume(mount.name), within };
  }

  private secretOfVariable(name: string): SecretKey | undefined {
    const reference = this.env.find((variable) => variable.name === name)?.valueFrom?.secretKeyRef;
    if (reference?.key) return { secret: reference.name ?? '', key: reference.key };
    const file = this.peek(`${name}_FILE`);
    return file === undefined ? undefined : this.secretAt(file);
  }

  private fileOf(found: { readonly name: string; readonly key: string }, path: string): MountedFile | undefined {
    const configMap = this.find('ConfigMap', found.name);
    const content = typed(configMap?.raw, 'ConfigMap').data?.[found.key];
    if (configMap !== undefined && content === undefined) return undefined;
    const note = (setting: string, fate: Fate, words = ''): void =>
      this.ledger.note(configMap ?? this.set, `${found.key}: ${setting}`, fate, words, ['data', found.key]);
    return { path, text: content, note };
  }

  private sourceAt(
    path: string,
    kind: 'secret' | 'configMap',
  ): { name: string; key: string; mount: number } | undefined {
    const mount = this.mountAt(path);
    if (mount?.volume === undefined) return undefined;
    const { secret, configMap, projected } = mount.volume;
    const direct = { configMap, secret: secret && { name: secret.secretName, items: secret.items } };
    for (const source of [direct, ...(projected?.sources ?? [])]) {
      const files = source[kind];
      if (files === undefined) continue;
      const { name = '', items = [] } = files;
      const key = items.length === 0 ? mount.within : items.find((item) => item.path === mount.within)?.key;
      if (key) return { name, key, mount: mount.index };
    }
    return undefined;
  }
}

/** A path without repeated slashes, and without one at its end. */
const normalizePath = (path: string): string => path.replace(/\/+/g, '/').replace(/\/$/, '');
