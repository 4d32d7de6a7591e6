/** The marks on objects and the settings of tools that the rows of table.ts ask for. */
import type { Applier, Release } from '../../manifest/applier';
import { ARGO_OPTIONS, FLUX_MARKS, HELM_KEEP } from '../../manifest/keep-marks';
import type { Json, JsonObject } from '../../manifest/objects';
import { isObject } from '../../manifest/objects';
import { object, objectIf, text, texts } from '../../manifest/values';

export interface Situation {
  /** The object in the old manifests, which stands for the one in the cluster. */
  readonly live?: JsonObject;
  /** The object in the new manifests. */
  readonly wanted?: JsonObject;
  /** The version whose settings decide. Absent if the tool is not known: then no setting is met. */
  readonly applier?: Applier;
  /** The version before, if the applier changes. */
  readonly former?: Applier;
}

export interface Condition {
  /** In Markdown, for the reference. */
  readonly description: string;
  /** Names what meets the condition, as the manifests spell it. Empty if there is nothing to name. */
  readonly find: (situation: Situation) => string | undefined;
}

type Side = 'live' | 'wanted';

const WHERE: { readonly [sides: string]: string } = {
  'live': '(live)',
  'wanted': '(new)',
  'wanted,live': '(new or live)',
};

const metadataOf = (of: JsonObject | undefined, field: string): JsonObject =>
  object(object(of ?? {}, 'metadata'), field);

const annotation = (of: JsonObject | undefined, name: string): string => text(metadataOf(of, 'annotations'), name);

const valuesIn = (list: string): string[] =>
  list
    .split(',')
    .map((each) => each.trim())
    .filter((each) => each !== '');

const mark = (written: string, sides: readonly Side[], find: (of: JsonObject) => string | undefined): Condition => ({
  description: `${written} ${WHERE[sides.join()]}`,
  find: (situation) => sides.map((side) => find(situation[side] ?? {})).find((found) => found !== undefined),
});

/** Flux reads labels and annotations, and ignores the case of the value (fluxcd/pkg, ssa/utils/meta.go). */
export function fluxMark(name: string, value: string, ...sides: readonly Side[]): Condition {
  const key = `${FLUX_MARKS}/${name}`;
  return mark(
    `\`${key}: ${value}\``,
    sides,
    (of) =>
      ['annotation', 'label']
        .map((field) => ({ field, found: text(metadataOf(of, `${field}s`), key) }))
        .filter(({ found }) => found.toLowerCase() === value.toLowerCase())
        .map(({ field, found }) => `${field} ${name}: ${found}`)[0],
  );
}

export const helmKeep = (where: string): Condition => ({
  description: `\`${HELM_KEEP}: keep\` ${where}`,
  find: ({ live }) => (annotation(live, HELM_KEEP) === 'keep' ? 'annotation resource-policy: keep' : undefined),
});

const optionsOf = (of: JsonObject | undefined): string[] => valuesIn(annotation(of, ARGO_OPTIONS));

/** Argo CD compares its options exactly. */
export const argoMark = (option: string, ...sides: readonly Side[]): Condition =>
  mark(`\`${ARGO_OPTIONS}: ${option}\``, sides, (of) =>
    optionsOf(of).includes(option) ? `annotation sync-options: ${option}` : undefined,
  );

/** The value of a field of the applier, such as `spec.prune`. */
export const settingOf = (applier: Applier | undefined, path: string): Json | undefined =>
  path.split('.').reduce<Json | undefined>((of, name) => (isObject(of) ? of[name] : undefined), applier?.object);

export const syncOptionsOf = (applier: Applier | undefined): readonly string[] =>
  texts(object(object(applier?.object ?? {}, 'spec'), 'syncPolicy'), 'syncOptions');

/** @param overridden the side on which another value of the same option wins */
export function argoOption(option: string, overridden?: Side): Condition {
  const isOther = (each: string): boolean => each !== option && each.split('=')[0] === option.split('=')[0];
  return {
    description: `\`${option}\` in \`syncOptions\``,
    find: (situation) => {
      const isOverridden = optionsOf(overridden && situation[overridden]).some(isOther);
      return syncOptionsOf(situation.applier).includes(option) && !isOverridden ? `syncOptions: ${option}` : undefined;
    },
  };
}

export const setting = (path: string, ...values: readonly (string | boolean)[]): Condition => ({
  description: values.map((value) => `\`${path}: ${value}\``).join(' or '),
  find: ({ applier }) =>
    values
      .filter((value) => settingOf(applier, path) === value)
      .map((value) => `${path.replace(/^spec\./, '')}: ${value}`)[0],
});

/** A condition on the applier that is more than one field. */
export const settings = (description: string, found: string, holds: (applier: Applier) => boolean): Condition => ({
  description,
  find: ({ applier }) => (applier !== undefined && holds(applier) ? found : undefined),
});

export const either = (...all: readonly Condition[]): Condition => ({
  description: all.map(({ description }) => description).join(', or '),
  find: (situation) => all.map(({ find }) => find(situation)).find((found) => found !== undefined),
});

/** @param description words for the opposite of the condition */
export const not = ({ find }: Condition, description: string): Condition => ({
  description,
  find: (situation) => (find(situation) === undefined ? '' : undefined),
});

export const ofKind = (...kinds: readonly string[]): Condition => ({
  description: `a ${kinds.join(' or ')}`,
  find: ({ live = {} }) => kinds.filter((kind) => kind === live.kind).map((kind) => `it is a ${kind}`)[0],
});

export const releaseChange = (field: keyof Release, words: string): Condition => ({
  description: `${words} changes`,
  find: ({ former, applier }) => {
    const [from, to] = [former?.release?.[field], applier?.release?.[field]];
    return !from || !to || from === to ? undefined : `${words} changes from ${from} to ${to}`;
  },
});

/** Undefined if the Application is synced by hand. */
export function automatedSyncOf({ object: application }: Applier): JsonObject | undefined {
  const automated = objectIf(object(object(application, 'spec'), 'syncPolicy'), 'automated');
  return automated?.enabled === false ? undefined : automated;
}

/** @param events a pattern for one of the events. @default - any hook */
export function hook(key: string, side: Side, events = /./, description = `\`${key}\``): Condition {
  return mark(description, [side], (of) => {
    const found = annotation(of, key);
    return valuesIn(found).some((each) => events.test(each)) ? `annotation hook: ${found}` : undefined;
  });
}

/** With another policy than these, the hook of the last run still exists, and is updated. */
const DELETES_HOOK = ['BeforeHookCreation', 'HookSucceeded', 'before-hook-creation', 'hook-succeeded'];

export const deletedBetweenRuns = (...hookKeys: readonly string[]): Condition => ({
  description: 'no `hook-delete-policy` that keeps it',
  find: ({ wanted }) => {
    const policies = hookKeys.flatMap((key) => valuesIn(annotation(wanted, `${key}-delete-policy`)));
    return policies.length === 0 || policies.some((each) => DELETES_HOOK.includes(each)) ? '' : undefined;
  },
});
