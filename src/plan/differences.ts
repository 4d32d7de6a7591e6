/** Compares two objects field by field, and describes the differences in words. */
import { START_ANNOTATION } from '../manifest/annotations';
import type { Json } from '../manifest/objects';
import { isObject } from '../manifest/objects';
import { quantityOf, parseQuantity } from '../manifest/quantity';
import { same } from '../manifest/values';

export interface Difference {
  /** Items of lists are identified by their names. */
  readonly path: readonly string[];
  readonly from?: Json;
  readonly to?: Json;
}

/** The fields that differ, as far down as both sides have them. */
export function differencesOf(
  before: Json | undefined,
  after: Json | undefined,
  path: readonly string[] = [],
): Difference[] {
  if (identicalText(before, after)) return [];
  const [left, right] = [fieldsOf(before), fieldsOf(after)];
  if (left === undefined || right === undefined) {
    return [{ path, ...(before === undefined ? {} : { from: before }), ...(after === undefined ? {} : { to: after }) }];
  }
  const names = [...new Set([...left.keys(), ...right.keys()])];
  const found = names.flatMap((name) => differencesOf(left.get(name), right.get(name), [...path, name]));
  // If no item differs, only the order of the list does.
  return found.length > 0 ? found : [{ path, from: before!, to: after! }];
}

const identicalText = (a: Json | undefined, b: Json | undefined): boolean => JSON.stringify(a) === JSON.stringify(b);

/** The fields of an object, or the items of a list whose items all have names of their own. */
function fieldsOf(value: Json | undefined): ReadonlyMap<string, Json> | undefined {
  if (isObject(value)) {
    return new Map(Object.entries(value).flatMap(([name, item]) => (item === undefined ? [] : [[name, item]])));
  }
  if (!Array.isArray(value)) return undefined;
  const named = value.map((item: Json) => [nameOf(item), item] as const);
  const names = new Set(named.map(([name]) => name));
  return names.has(undefined) || names.size < named.length ? undefined : new Map(named as [string, Json][]);
}

function nameOf(item: Json): string | undefined {
  if (!isObject(item)) return undefined;
  const { name, metadata, mountPath } = item;
  if (typeof mountPath === 'string') return mountPath;
  if (isObject(metadata) && typeof metadata.name === 'string') return metadata.name;
  return typeof name === 'string' ? name : undefined;
}

/** Whether the difference has no effect on pods, such as 64Mi and 67108864, or an empty value and a missing one. */
export function isOnlyFormatting({ from, to }: Difference): boolean {
  if (same(from, to)) return true;
  const quantities = [from, to].map((side) => typeof side === 'string' && typeof parseQuantity(side) !== 'string');
  return quantities.every(Boolean) && quantityOf(from).nanos === quantityOf(to).nanos;
}

interface Words {
  /** Matches the path, joined with dots. Its captures are passed to `words`. */
  readonly path: RegExp;
  readonly words: (parts: readonly string[], difference: Difference) => string;
}

const CONTAINER = 'spec\\.template\\.spec\\.(?:c|initC)ontainers\\.([^.]+)';
const CLAIM = 'spec\\.volumeClaimTemplates\\.([^.]+)';

/** The most important first. */
const WORDS: readonly Words[] = [
  { path: /^spec\.replicas$/, words: (_, each) => `replicas ${fromTo(each)}` },
  { path: new RegExp(`^${CONTAINER}\\.image$`), words: (_, each) => `image ${imageFromTo(each)}` },
  { path: new RegExp(`^${CONTAINER}$`), words: ([name], each) => `container ${name} ${addedOrRemoved(each)}` },
  {
    path: new RegExp(`^${CLAIM}\\.spec\\.resources\\.requests\\.storage$`),
    words: ([name], each) => `claim template ${name}: ${fromTo(each)}`,
  },
  { path: new RegExp(`^${CLAIM}$`), words: ([name], each) => `claim template ${name} ${addedOrRemoved(each)}` },
  {
    path: new RegExp(`^${CLAIM}\\.spec\\.storageClassName$`),
    words: ([name], each) => `claim template ${name}: storage class ${fromTo(each)}`,
  },
  {
    path: /^spec\.template\.spec\.volumes\.([^.]+)\.persistentVolumeClaim\.claimName$/,
    words: (_, each) => `claim ${fromTo(each)}`,
  },
  { path: /^spec\.resources\.requests\.storage$/, words: (_, each) => fromTo(each) },
  { path: new RegExp(`^${CLAIM}\\.`), words: ([name]) => `claim template ${name}` },
  { path: /^spec\.volumeClaimTemplates$/, words: () => 'claim templates' },
  {
    path: /^spec\.(serviceName|podManagementPolicy|minReadySeconds)$/,
    words: ([name], each) => `${name} ${fromTo(each)}`,
  },
  {
    path: /^spec\.ordinals/,
    words: (_, each) => `first ordinal ${fromTo({ ...each, from: startIn(each.from), to: startIn(each.to) })}`,
  },
  { path: /^spec\.(schedule|suspend|volumeName)$/, words: ([name], each) => `${name} ${fromTo(each)}` },
  { path: /^spec\.selector/, words: () => 'selector' },
  { path: /^spec\.updateStrategy\.rollingUpdate\.partition$/, words: (_, each) => `partition ${fromTo(each)}` },
  { path: /^spec\.updateStrategy/, words: () => 'update strategy' },
  {
    path: /^spec\.persistentVolumeClaimRetentionPolicy\.(.+)$/,
    words: ([when], each) => `${when} ${fromTo(each)}`,
  },
  { path: new RegExp(`^${CONTAINER}\\.env\\.(.+?)(?:\\.value(?:From\\..*)?)?$`), words: ([, name]) => `env ${name}` },
  { path: new RegExp(`^${CONTAINER}\\.env$`), words: () => 'env' },
  {
    path: new RegExp(`^${CONTAINER}\\.resources\\.(request|limit)s\\.([^.]+)$`),
    words: ([, kind, resource], each) => `${resource} ${kind} ${fromTo(each)}`,
  },
  {
    path: new RegExp(`^${CONTAINER}\\.(?:command|args)`),
    words: ([name], each) => scriptText(name, each) ?? argumentText(each) ?? 'command',
  },
  { path: new RegExp(`^${CONTAINER}\\.([^.]+)`), words: ([, field]) => field },
  { path: /^spec\.template\.metadata\.labels\.(.+)$/, words: ([name], each) => `pod label ${name} ${fromTo(each)}` },
  { path: /^spec\.template\.metadata\.annotations\.(.+)$/, words: ([name]) => `pod annotation ${name}` },
  { path: /^spec\.template\.(?:spec|metadata)\.([^.]+)/, words: ([field]) => field },
  { path: /^metadata\.(labels|annotations)/, words: ([kind]) => `its own ${kind}` },
  { path: /^(?:spec\.)?([^.]+)/, words: ([field]) => field },
];

/** Fields that the API server writes. */
const SERVER_FIELDS = /^(?:status|metadata\.(?:generation|uid|resourceVersion|creationTimestamp))/;

/** Charts write their version into these labels of every object and pod. */
export const isVersionLabel = ({ path }: Difference): boolean =>
  path.at(-2) === 'labels' && ['helm.sh/chart', 'chart', 'app.kubernetes.io/version'].includes(path.at(-1)!);

export const isOfPods = ({ path }: Difference): boolean => path[0] === 'spec' && path[1] === 'template';

/** Version labels are left out, except for one that is the only reason for a rollout. */
function withoutVersionLabels(differences: readonly Difference[]): Difference[] {
  const ofPods = differences.filter(isOfPods);
  const reason = ofPods.every(isVersionLabel) ? ofPods[0] : undefined;
  return differences.filter(
    (each) => each === reason || !isVersionLabel(each) || !(isOfPods(each) || each.path[0] === 'metadata'),
  );
}

/** The changes in words, the most important first, without repetitions. */
export function changesInWords(differences: readonly Difference[]): string[] {
  const found = withoutVersionLabels(differences).flatMap((difference) => {
    const path = difference.path.join('.');
    const place = SERVER_FIELDS.test(path) ? -1 : WORDS.findIndex((each) => each.path.test(path));
    // That annotation only follows the pod template.
    if (place < 0 || difference.path.at(-1) === START_ANNOTATION) return [];
    return [{ place, words: WORDS[place].words(WORDS[place].path.exec(path)!.slice(1), difference) }];
  });
  return [...new Set(found.sort((a, b) => a.place - b.place).map(({ words }) => words))];
}

const startIn = (value: Json | undefined): Json => (isObject(value) ? (value.start ?? 0) : (value ?? 0));

const valueText = (value: Json | undefined): string =>
  typeof value === 'object' ? JSON.stringify(value) : String(value ?? '') || 'none';

const fromTo = ({ from, to }: Difference): string => `${valueText(from)} -> ${valueText(to)}`;

const addedOrRemoved = ({ from }: Difference): string => (from === undefined ? 'added' : 'removed');

/** An argument with several lines, or with several words that are no `NAME=VALUE` or `name: value`. */
const isScript = (item: Json): boolean =>
  typeof item === 'string' && (item.trim().includes('\n') || /^[^\s=:-][^\s=:]*\s+\S/.test(item));

/** Describes a change within a script that is an argument, as after `sh -c`. */
function scriptText(container: string, { path, from, to }: Difference): string | undefined {
  if (!Array.isArray(from) || !Array.isArray(to) || from.length !== to.length) return undefined;
  const changed = to.filter((item: Json, at: number) => item !== from[at]);
  if (changed.length === 0 || !changed.every(isScript)) return undefined;
  return `script of ${path.includes('initContainers') ? 'init container' : 'container'} ${container}`;
}

/** Describes a change of one `NAME=VALUE` argument. Only numbers are shown: other values can be secrets. */
function argumentText({ from, to }: Difference): string | undefined {
  if (!Array.isArray(from) || !Array.isArray(to) || from.length !== to.length) return undefined;
  const changed = from.flatMap((item: Json, at: number) => (item === to[at] ? [] : [[item, to[at]].map(String)]));
  const [[name, before], [newName, after]] = (changed[0] ?? ['', '']).map((item) => item.split(/=(.*)/s));
  if (changed.length !== 1 || before === undefined || name !== newName || /\s/.test(name)) return undefined;
  return [before, after].every((value) => /^\d+\w{0,2}$/.test(value)) ? `${name} ${before} -> ${after}` : name;
}

/** Drops digests if the tags differ, and shortens them to 12 digits otherwise. */
function withoutDigests(images: readonly string[]): readonly string[] {
  const tagged = images.map((image) => image.replace(/@.*/, ''));
  const tags = tagged.map((image) => /:([^/]*)$/.exec(image)?.[1]);
  if (tags.every((tag) => tag !== undefined) && tags[0] !== tags[1]) return tagged;
  return images.map((image) => image.replace(/(@sha256:.{12}).*/, '$1'));
}

/** For two images of one repository, only the tag of the second is shown. */
export function imageFromTo({ from, to }: Difference): string {
  const [before, after] = withoutDigests([valueText(from), valueText(to)]);
  const short = before.slice(before.lastIndexOf('/') + 1);
  const [repository] = before.split(/:(?=[^/]*$)|@/);
  const isSame = after.startsWith(`${repository}:`);
  const other = after.slice(after.lastIndexOf('/') + 1);
  if (short === other) return `${before} -> ${after}`;
  return `${short} -> ${isSame ? after.slice(repository.length + 1) : other}`;
}
