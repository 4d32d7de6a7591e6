/** The marks on objects and the settings of tools that the rows of table.ts ask for. */
import { typed } from '../../manifest/api/typed';
import type {
  ApplicationSetSyncPolicy,
  ArgoAutomatedSync,
  FluxKustomizationSpec,
  HelmAction,
  HelmfileRelease,
  HelmRemediation,
} from '../../manifest/api/types';
import type { Applier, Release } from '../../manifest/applier';
import { fieldAt, type JsonObject } from '../../manifest/json';
import { ARGO_OPTIONS, FLUX_MARKS, HELM_KEEP } from '../../manifest/keep-marks';
import { annotationOf, labelOf } from '../../manifest/metadata';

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

const annotation = (object: JsonObject | undefined, key: string): string => annotationOf(object, key) ?? '';

const splitAtCommas = (list: string): string[] =>
  list
    .split(',')
    .map((part) => part.trim())
    .filter((candidate) => candidate !== '');

const mark = (
  spelling: string,
  sides: readonly Side[],
  find: (object: JsonObject) => string | undefined,
): Condition => ({
  description: `${spelling} ${WHERE[sides.join()]}`,
  find: (situation) => sides.map((side) => find(situation[side] ?? {})).find((found) => found !== undefined),
});

/** Flux reads labels and annotations, and ignores the case of the value (fluxcd/pkg, ssa/utils/meta.go). */
export function fluxMark(name: string, value: string, ...sides: readonly Side[]): Condition {
  const key = `${FLUX_MARKS}/${name}`;
  const describe = (field: string, actual: string | undefined) =>
    actual?.toLowerCase() === value.toLowerCase() ? `${field} ${name}: ${actual}` : undefined;
  return mark(
    `\`${key}: ${value}\``,
    sides,
    (object) => describe('annotation', annotationOf(object, key)) ?? describe('label', labelOf(object, key)),
  );
}

export const helmKeep = (where: string): Condition => ({
  description: `\`${HELM_KEEP}: keep\` ${where}`,
  find: ({ live }) => (annotation(live, HELM_KEEP) === 'keep' ? 'annotation resource-policy: keep' : undefined),
});

const optionsOf = (object: JsonObject | undefined): string[] => splitAtCommas(annotation(object, ARGO_OPTIONS));

/** Argo CD compares its options exactly. */
export const argoMark = (option: string, ...sides: readonly Side[]): Condition =>
  mark(`\`${ARGO_OPTIONS}: ${option}\``, sides, (object) =>
    optionsOf(object).includes(option) ? `annotation sync-options: ${option}` : undefined,
  );

type FieldName<T> = keyof T & string;

/** The path of a field of an applier. Rows name it as text, because the reference prints it. */
type SettingPath =
  | FieldName<HelmfileRelease>
  | `spec.${FieldName<FluxKustomizationSpec>}`
  | `spec.syncPolicy.${FieldName<ApplicationSetSyncPolicy>}`
  | `spec.upgrade.${FieldName<HelmAction>}`
  | `spec.upgrade.remediation.${FieldName<HelmRemediation>}`;

export const syncOptionsOf = (applier: Applier | undefined): readonly string[] =>
  typed(applier?.object, 'Application').spec?.syncPolicy?.syncOptions ?? [];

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

export const setting = (path: SettingPath, ...values: readonly (string | boolean)[]): Condition => ({
  description: values.map((value) => `\`${path}: ${value}\``).join(' or '),
  find({ applier }) {
    const actual = fieldAt(applier?.object, path.split('.'));
    return values.some((value) => value === actual) ? `${path.replace(/^spec\./, '')}: ${actual}` : undefined;
  },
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
  find: ({ live = {} }) => (kinds.some((kind) => kind === live.kind) ? `it is a ${live.kind}` : undefined),
});

export const releaseChange = (field: keyof Release, words: string): Condition => ({
  description: `${words} changes`,
  find: ({ former, applier }) => {
    const from = former?.release?.[field];
    const to = applier?.release?.[field];
    return !from || !to || from === to ? undefined : `${words} changes from ${from} to ${to}`;
  },
});

/** Undefined if the Application is synced by hand. */
export function automatedSyncOf({ object: application }: Applier): ArgoAutomatedSync | undefined {
  const automated = typed(application, 'Application').spec?.syncPolicy?.automated;
  return automated?.enabled === false ? undefined : automated;
}

/** @param events a pattern for one of the events. @default - any hook */
export function hook(key: string, side: Side, events = /./, description = `\`${key}\``): Condition {
  return mark(description, [side], (object) => {
    const found = annotation(object, key);
    return splitAtCommas(found).some((candidate) => events.test(candidate)) ? `annotation hook: ${found}` : undefined;
  });
}

/** With another policy than these, the hook of the last run still exists, and is updated. */
const DELETES_HOOK = ['BeforeHookCreation', 'HookSucceeded', 'before-hook-creation', 'hook-succeeded'];

export const deletedBetweenRuns = (...hookKeys: readonly string[]): Condition => ({
  description: 'no `hook-delete-policy` that keeps it',
  find: ({ wanted }) => {
    const policies = hookKeys.flatMap((key) => splitAtCommas(annotation(wanted, `${key}-delete-policy`)));
    return policies.length === 0 || policies.some((policy) => DELETES_HOOK.includes(policy)) ? '' : undefined;
  },
});
