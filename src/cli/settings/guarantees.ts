/** The guarantees that the settings file states for StatefulSets whose manifests a team cannot change. */
import { existsSync } from 'fs';
import { posix } from 'path';
import type { Settings } from '.';
import type { GuaranteesSetting } from './fields';
import { readFile, SETTINGS_FILE } from '../../input/files';
import { realPath } from '../../input/real-path';
import { textOf } from '../../input/units/reader';
import { GUARANTEES_ANNOTATION } from '../../manifest/annotations';
import type { Diagnostic } from '../../manifest/diagnostic';
import { unique } from '../../manifest/grouped';
import { deepMerge } from '../../manifest/json';
import { annotationOf, metadataOf } from '../../manifest/metadata';
import { isNamed } from '../../manifest/named';
import type { WrittenManifests, WrittenObject } from '../../manifest/objects';
import { implies, readStated, type Stated } from '../../manifest/stated';
import { linear } from '../../manifest/linear';

const RULE = 'settings/guarantees';

interface Applied {
  readonly manifests: WrittenManifests;
  /** The namespace that a tool gives to objects without one. */
  readonly namespace?: string;
}

export interface SetName extends Pick<WrittenObject, 'namespace' | 'name'> {
  /** Whether the manifest or its unit names the namespace. */
  readonly hasNamespace: boolean;
}

const appliedName = ({ namespace, name, raw }: WrittenObject, unit: Applied): SetName => ({
  namespace: metadataOf(raw).namespace ? namespace : (unit.namespace ?? namespace),
  name,
  hasNamespace: Boolean(metadataOf(raw).namespace || unit.namespace),
});

/** The StatefulSets of a unit, as the cluster gets them. */
export const setNamesIn = (unit: Applied): SetName[] =>
  unit.manifests.statefulSets.map((set) => appliedName(set, unit));

/** Adds the lines to the annotation of each StatefulSet that they name, so that all checks find them there. */
export function withGuarantees<Unit extends Applied>(
  unit: Unit,
  { guarantees = [] }: Pick<Settings, 'guarantees'> = {},
): Unit {
  if (guarantees.length === 0) return unit;
  const statefulSets = unit.manifests.statefulSets.map((object): WrittenObject => {
    const lines = guarantees.flatMap(({ set, require }) => (isNamed(appliedName(object, unit), set) ? require : []));
    if (lines.length === 0) return object;
    const own = annotationOf(object.raw, GUARANTEES_ANNOTATION)?.trim();
    const annotations = { [GUARANTEES_ANNOTATION]: unique([...(own ? [own] : []), ...lines]).join('\n') };
    return { ...object, raw: deepMerge(object.raw, { metadata: { annotations } }) };
  });
  return { ...unit, manifests: { ...unit.manifests, statefulSets } };
}

/** @param statefulSets all StatefulSets below the settings file */
export const unmatchedGuarantees = ({ guarantees = [] }: Settings, statefulSets: readonly SetName[]): Diagnostic[] =>
  guarantees
    .filter(({ set }) => !statefulSets.some((object) => isNamed(object, set)))
    .map(({ set = '*', where }) => ({
      rule: RULE,
      severity: 'warning',
      message: `no StatefulSet matches ${set}`,
      reason: 'these guarantees are not checked',
      advice: 'write NAME or NAMESPACE/NAME, such as prod-*/*. A manifest without a namespace counts as default',
      where,
    }));

/** In a run of a part of the repository, the Application that gives a StatefulSet its namespace may not be read. */
export const unappliedGuarantees = ({ guarantees = [] }: Settings, statefulSets: readonly SetName[]): Diagnostic[] =>
  guarantees.flatMap(({ set = '*', where }): Diagnostic[] => {
    const mayBeMeant = statefulSets.find(
      (object) => !object.hasNamespace && !isNamed(object, set) && isNamed(object, set.replace(linear(/.*\//), '')),
    );
    if (mayBeMeant === undefined) return [];
    return [
      {
        rule: RULE,
        severity: 'warning',
        message: `StatefulSet ${mayBeMeant.name} has no namespace, so the guarantees for ${set} are not checked`,
        reason: 'Argo CD or Flux may give it a namespace that matches',
        advice: 'run prove on the whole repository, or write the namespace',
        where,
      },
    ];
  });

/** The settings are found from the working directory, and not from the folders that the user names. */
export function unreadGuarantees(settings: Settings | undefined, paths: readonly string[]): Diagnostic[] {
  return paths
    .map((path) => posix.join(path, SETTINGS_FILE))
    .filter((file) => existsSync(file) && (settings === undefined || realPath(file) !== realPath(settings.path)))
    .filter((file) => /^guarantees:/m.test(textOf(readFile(file).bytes)))
    .map((file) => ({
      rule: RULE,
      severity: 'warning',
      message: `${file} states guarantees, and is not read`,
      reason: 'these guarantees are not checked',
      advice: `run the command in ${posix.dirname(file)}`,
    }));
}

/** `plan` reads only the units that a change reaches, and new lines can concern all units. */
export function changedGuarantees(settings: Settings | undefined): Diagnostic[] {
  if (settings?.guarantees === undefined) return [];
  return [
    {
      rule: RULE,
      severity: 'warning',
      message: `${SETTINGS_FILE} has changed, and plan checks its guarantees only in the units that change too`,
      advice: 'run prove on the whole repository',
      where: settings.guarantees[0].where,
    },
  ];
}

/** @param earlier the guarantees in the settings of the old version */
export function removedGuarantees(earlier: readonly GuaranteesSetting[], settings: Settings | undefined): Diagnostic[] {
  const linesFor = (pattern = '*'): Stated[] =>
    (settings?.guarantees ?? [])
      .filter(({ set = '*' }) => set === '*' || set === pattern)
      .flatMap(({ require }) => readStated(require.join('\n')).stated);
  return earlier.flatMap(({ set, require }) =>
    require
      .filter((line) => !readStated(line).stated.every((stated) => implies(linesFor(set), stated)))
      .map((line): Diagnostic => ({
        rule: RULE,
        severity: 'warning',
        message: `${SETTINGS_FILE} no longer states "${line}" for ${set ?? 'all StatefulSets'}`,
        reason: 'no later change is checked against it',
        advice: 'keep the line, unless the team can do without that guarantee',
      })),
  );
}
