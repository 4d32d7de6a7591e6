import { type Difference, differencesOf, isInPodTemplate, isVersionLabel } from './differences';
import { MIGRATED_VARIABLE, PROPERTIES_ANNOTATION, START_ANNOTATION } from '../../manifest/annotations';
import { fieldAt, isObject, type Json, objectOrEmpty } from '../../manifest/json';
import { isPublicArgument, isPublicValue } from '../../manifest/secrets/public-values';
import { linear } from '../../manifest/linear';

/** Describes the differences of two objects in words, such as `replicas 3 -> 5`. */

interface Words {
  /** Matches the path, joined with dots. Its captures are passed to `words`. */
  readonly path: RegExp;
  readonly words: (parts: readonly string[], difference: Difference) => string;
}

const CONTAINER = 'spec\\.template\\.spec\\.(?:c|initC)ontainers\\.([^.]+)';

const CLAIM = 'spec\\.volumeClaimTemplates\\.([^.]+)';

const WITH_VALUES = 'accessModes|storageClassName|volumeMode|strategy|type|clusterIP|capacity|nfs|hostPath|local|csi';

/** The most important first. */
const WORDS: readonly Words[] = [
  { path: /^spec\.replicas$/, words: (_, difference) => `replicas ${fromTo(difference)}` },
  { path: new RegExp(`^${CONTAINER}\\.image$`), words: (_, difference) => `image ${imageFromTo(difference)}` },
  {
    path: new RegExp(`^${CONTAINER}$`),
    words: ([name], difference) => `container ${name} ${addedOrRemoved(difference)}`,
  },
  {
    path: new RegExp(`^${CLAIM}\\.spec\\.resources\\.requests\\.storage$`),
    words: ([name], difference) => `volumeClaimTemplate ${name}: ${fromTo(difference)}`,
  },
  {
    path: new RegExp(`^${CLAIM}$`),
    words: ([name], difference) => `volumeClaimTemplate ${name} ${addedOrRemoved(difference)}`,
  },
  {
    path: new RegExp(`^${CLAIM}\\.spec\\.storageClassName$`),
    words: ([name], difference) => `volumeClaimTemplate ${name}: storage class ${fromTo(difference)}`,
  },
  {
    path: /^spec\.template\.spec\.volumes\.([^.]+)\.persistentVolumeClaim\.claimName$/,
    words: (_, difference) => `PVC ${fromTo(difference)}`,
  },
  { path: /^spec\.resources\.requests\.storage$/, words: (_, difference) => fromTo(difference) },
  {
    path: new RegExp(`^${CLAIM}\\.(?:metadata|spec)\\.(\\w+)`),
    words: ([name, field]) => `volumeClaimTemplate ${name}: ${field}`,
  },
  { path: new RegExp(`^${CLAIM}\\.`), words: ([name]) => `volumeClaimTemplate ${name}` },
  { path: /^spec\.volumeClaimTemplates$/, words: () => 'volumeClaimTemplates' },
  {
    path: /^spec\.(serviceName|podManagementPolicy|minReadySeconds)$/,
    words: ([name], difference) => `${name} ${fromTo(difference)}`,
  },
  {
    path: /^spec\.ordinals/,
    words: (_, difference) =>
      'first ordinal' +
      ` ${fromTo({ ...difference, before: startIn(difference.before), after: startIn(difference.after) })}`,
  },
  { path: /^spec\.(schedule|suspend|volumeName)$/, words: ([name], difference) => `${name} ${fromTo(difference)}` },
  { path: /^spec\.selector/, words: () => 'selector' },
  {
    path: /^spec\.updateStrategy\.rollingUpdate\.partition$/,
    words: (_, difference) => `partition ${fromTo(difference)}`,
  },
  { path: /^spec\.updateStrategy/, words: () => 'update strategy' },
  {
    path: /^spec\.persistentVolumeClaimRetentionPolicy\.(.+)$/,
    words: ([when], difference) => `${when} ${fromTo(difference)}`,
  },
  {
    path: new RegExp(`^${CONTAINER}\\.env\\.${MIGRATED_VARIABLE}\\d+(?:\\.valueFrom\\..*)?$`),
    words: () => 'the migration that it waits for',
  },
  {
    path: linear(new RegExp(`^${CONTAINER}\\.env\\.(.+?)(?:\\.value(?:From\\..*)?)?$`)),
    words: ([, name], difference) => withValues(`env ${name}`, ofVariable(difference)),
  },
  { path: /\.securityContext(?:\.|$)/, words: (_, difference) => fieldsWithValues(difference) },
  { path: new RegExp(`^${CONTAINER}\\.env$`), words: (_, difference) => withValues('env', difference) },
  {
    path: /\.volumeMounts\./,
    words: (_, difference) => withValues(['mount', ...difference.path.slice(6)].join(' '), difference),
  },
  {
    path: new RegExp(`^${CONTAINER}\\.resources\\.(request|limit)s\\.([^.]+)$`),
    words: ([, kind, resource], difference) => `${resource} ${kind} ${fromTo(difference)}`,
  },
  {
    path: new RegExp(`^${CONTAINER}\\.(?:command|args)`),
    words: ([name], difference) => scriptText(name, difference) ?? argumentText(difference) ?? 'command',
  },
  {
    path: new RegExp(`^${CONTAINER}\\.([^.]+)`),
    words: (_, difference) => withValues(difference.path.slice(5).join('.'), difference),
  },
  {
    path: /^spec\.template\.metadata\.labels\.(.+)$/,
    words: ([name], difference) => `pod label ${name} ${fromTo(difference)}`,
  },
  { path: /^spec\.template\.metadata\.annotations\.(.+)$/, words: ([name]) => `pod annotation ${name}` },
  { path: /^spec\.template\.(?:spec|metadata)\.(.+)/, words: ([field], difference) => withValues(field, difference) },
  {
    path: new RegExp(`^spec\\.(?:${WITH_VALUES})\\b`),
    words: (_, difference) => fieldsWithValues(difference),
  },
  { path: /^metadata\.(labels|annotations)/, words: ([kind]) => `its own ${kind}` },
  { path: /^(?:spec\.)?([^.]+)/, words: ([field]) => field },
];

/** Fields that the API server writes. */
const SERVER_FIELDS = /^(?:status|metadata\.(?:generation|uid|resourceVersion|creationTimestamp))/;

/** Version labels are left out, except for one that is the only reason for a rollout. */
function withoutVersionLabels(differences: readonly Difference[]): Difference[] {
  const ofPods = differences.filter(isInPodTemplate);
  const reason = ofPods.every(isVersionLabel) ? ofPods[0] : undefined;
  return differences.filter(
    (difference) =>
      difference === reason ||
      !isVersionLabel(difference) ||
      !(isInPodTemplate(difference) || difference.path[0] === 'metadata'),
  );
}

/** The changes in words, the most important first, without repetitions. */
export function changesInWords(differences: readonly Difference[]): string[] {
  const found = withoutVersionLabels(differences).flatMap((difference) => {
    const path = difference.path.join('.');
    const rank = SERVER_FIELDS.test(path) ? -1 : WORDS.findIndex((row) => row.path.test(path));
    // These annotations only follow other fields.
    if (rank < 0 || [START_ANNOTATION, PROPERTIES_ANNOTATION].includes(difference.path.at(-1)!)) return [];
    return [{ place: rank, words: WORDS[rank].words(WORDS[rank].path.exec(path)!.slice(1), difference) }];
  });
  return [...new Set(found.sort((a, b) => a.place - b.place).map(({ words }) => words))];
}

const startIn = (value: Json | undefined): Json => (isObject(value) ? (value.start ?? 0) : (value ?? 0));

const valueText = (value: Json | undefined): string =>
  typeof value === 'object' ? JSON.stringify(value) : String(value ?? '') || 'none';

const fromTo = ({ before, after }: Difference): string => `${valueText(before)} -> ${valueText(after)}`;

/** Such as `runAsUser 0 -> 1000`, for each field in a difference. */
function fieldsWithValues(difference: Difference): string {
  const { path, before, after } = difference;
  if (!isObject(before) && !isObject(after)) {
    const name = path.at(-1) === 'type' && path.length > 2 ? path.at(-2) : path.at(-1);
    if (![before, after].every((value) => isPublicValue(path, value))) return name!;
    const plain = (value: Json | undefined) => (Array.isArray(value) ? value.map(valueText).join('+') : value);
    return `${name} ${fromTo({ path, before: plain(before), after: plain(after) })}`;
  }
  const inner = differencesOf(objectOrEmpty(before), objectOrEmpty(after)).filter((field) => field.path.length > 0);
  const fields = inner.map((field) => fieldsWithValues({ ...field, path: [...path, ...field.path] }));
  return fields.join(', ') || path.at(-1)!;
}

const isShown = (path: readonly string[], value: Json | undefined): boolean =>
  (Array.isArray(value) ? value.length <= 4 : valueText(value).length <= 60) && isPublicValue(path, value);

/** A changed field with both values, if they are short and known to be harmless. */
export function withValues(name: string, difference: Difference): string {
  const { path, before, after } = difference;
  if (isShown(path, before) && isShown(path, after)) return `${name} ${fromTo(difference)}`;
  return before === undefined || after === undefined ? `${name} ${addedOrRemoved(difference)}` : name;
}

/** For a variable that is added or removed, its value stands for it. */
function ofVariable({ path, before, after }: Difference): Difference {
  if (path.includes('valueFrom')) return { path, before: {}, after: {} };
  return { path, before: fieldAt(before, ['value']) ?? before, after: fieldAt(after, ['value']) ?? after };
}

const addedOrRemoved = ({ before }: Difference): string => (before === undefined ? 'added' : 'removed');

/** An argument with several lines, or with several words that are no `NAME=VALUE` or `name: value`. */
const isScript = (item: Json): boolean =>
  typeof item === 'string' && (item.trim().includes('\n') || /^[^\s=:-][^\s=:]*\s+\S/.test(item));

/** Describes a change within a script that is an argument, as after `sh -c`. */
function scriptText(container: string, { path, before, after }: Difference): string | undefined {
  if (!Array.isArray(before) || !Array.isArray(after) || before.length !== after.length) return undefined;
  const changed = after.filter((item, index) => item !== before[index]);
  if (changed.length === 0 || !changed.every(isScript)) return undefined;
  return `script of ${path.includes('initContainers') ? 'init container' : 'container'} ${container}`;
}

/** Describes a change of one `NAME=VALUE` argument. Other arguments can be secrets as a whole. */
function argumentText({ before, after }: Difference): string | undefined {
  if (!Array.isArray(before) || !Array.isArray(after) || before.length !== after.length) return undefined;
  const [changed, ...others] = [...before.keys()].filter((index) => before[index] !== after[index]);
  if (changed === undefined || others.length > 0) return undefined;
  const [name, oldValue] = String(before[changed]).split(/=(.*)/s);
  const [newName, newValue] = String(after[changed]).split(/=(.*)/s);
  if (oldValue === undefined || name !== newName || !/^[\w.-]+$/.test(name)) return undefined;
  const arePublic = [before, after].every((list) =>
    isPublicArgument(String(list[changed - 1] ?? ''), String(list[changed])),
  );
  return arePublic ? `${name} ${oldValue} -> ${newValue}` : name;
}

/** Drops digests if the tags differ, and shortens them to 12 digits otherwise. */
function withoutDigests(images: readonly string[]): readonly string[] {
  const tagged = images.map((image) => image.replace(/@.*/, ''));
  const tags = tagged.map((image) => linear(/:([^/]*)$/).exec(image)?.[1]);
  if (tags.every((tag) => tag !== undefined) && tags[0] !== tags[1]) return tagged;
  return images.map((image) => image.replace(/(@sha256:.{12}).*/, '$1'));
}

/** For two images of one repository, only the tag of the second is shown. */
export function imageFromTo(images: Difference): string {
  const [before, after] = withoutDigests([valueText(images.before), valueText(images.after)]);
  const short = before.slice(before.lastIndexOf('/') + 1);
  const repository = before.replace(linear(/:[^/]*$|@.*/s), '');
  const isSame = after.startsWith(`${repository}:`);
  const other = after.slice(after.lastIndexOf('/') + 1);
  if (short === other) return `${before} -> ${after}`;
  return `${short} -> ${isSame ? after.slice(repository.length + 1) : other}`;
}
