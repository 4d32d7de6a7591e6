/** Adds the settings file to the options of a command. An option that the user typed wins. */
import { existsSync, statSync } from 'fs';
import { posix, relative, resolve } from 'path';
import {
  type AcceptanceSetting,
  type GuaranteesSetting,
  settingsIn,
  type SettingsFile,
  type UnitSetting,
} from './fields';
import { CHART_FILE } from '../../input/charts/files';
import type { Disk } from '../../input/disk';
import { type InputFile, readFile, SETTINGS_FILE } from '../../input/files';
import { isInside, realPath } from '../../input/real-path';
import { foldersUpFrom } from '../../input/repository';
import { glob } from '../../input/units/glob';
import { joined, withSlashes } from '../../input/units/paths';
import { UsageError } from '../../input/usage-error';
import type { Diagnostic, Location, Severity } from '../../manifest/diagnostic';
import { MistakesError } from '../../prove';
import type { Acceptance } from '../../prove/verdict/accept';
import type { ClusterFlags } from '../flags/cluster';
import type { Terminal } from '../output/terminal';

/**
 * The settings that have no option. They are part of the key of a cached run, so add nothing that cannot change its
 * output.
 */
export interface Settings {
  readonly path: string;
  readonly ignore: readonly string[];
  /** Whether the file asks for `--fetch`. */
  readonly fetch?: boolean;
  /** Absent if the file states none. */
  readonly guarantees?: readonly (GuaranteesSetting & { readonly where: Location })[];
  readonly accept: readonly Acceptance[];
  /** Acceptances whose last day is over. */
  readonly expired: readonly (Acceptance & { readonly until: string })[];
  readonly severities: { readonly [rule: string]: Severity };
}

/** The flags of a command that reads the settings file. */
export interface SettingsFlags extends ClusterFlags {
  readonly failOn?: string;
  /** Absent where there is no file. */
  readonly settings?: Settings;
}

/**
 * Adds the settings that were not typed as flags.
 *
 * @param paths the files and folders that the user named: units outside of them are left out
 */
export function withSettings<F extends SettingsFlags>(flags: F, paths: readonly string[], { today }: Terminal): F {
  const file = findSettings();
  if (file === undefined) return flags;
  const read = settingsIn(file);
  const beside = (path: string): string => (posix.isAbsolute(path) ? path : posix.join(posix.dirname(file.path), path));
  const { kubernetes, featureGates, cluster, failOn, units } = read;
  refuseMissing(read, beside);
  const unit = units
    ?.filter(({ path }) => paths.some((named) => isInside(realPath(named), realPath(beside(path)))))
    .map(({ path, values }) => [beside(path), values.map(beside).join(',')].filter((part) => part !== '').join('='));
  const accept = read.accept.map((setting, index) => ({ ...setting, where: read.at('accept', index) }));
  const guarantees = read.guarantees.map((setting, index) => ({ ...setting, where: read.at('guarantees', index) }));
  const isOver = <A extends AcceptanceSetting>(each: A): each is A & { readonly until: string } =>
    each.until !== undefined && each.until < today();
  return {
    ...(kubernetes === undefined ? {} : { kubernetes }),
    ...(featureGates === undefined
      ? {}
      : { featureGates: Object.entries(featureGates).map(([gate, value]) => `${gate}=${value}`) }),
    ...(cluster === undefined ? {} : { cluster: beside(cluster) }),
    ...(failOn === undefined ? {} : { failOn }),
    ...(unit === undefined || unit.length === 0 ? {} : { unit }),
    ...flags,
    settings: {
      path: file.path,
      ignore: read.ignore,
      ...(read.fetch && { fetch: true }),
      ...(guarantees.length > 0 && { guarantees }),
      accept: accept.filter((each) => !isOver(each)),
      expired: accept.filter(isOver),
      severities: read.severities,
    },
  };
}

/** The nearest settings file, from the working directory up to the root of the repository. */
function findSettings(): InputFile | undefined {
  for (const folder of foldersUpFrom('.')) {
    const path = posix.join(folder, SETTINGS_FILE);
    if (existsSync(path)) return readFile(path);
    const other = path.replace(/yaml$/, 'yml');
    if (existsSync(other)) throw new UsageError(`${other} is not read under this name: rename it to ${SETTINGS_FILE}`);
  }
  return undefined;
}

export type EarlierSettings = Pick<SettingsFile, 'fetch' | 'fetchFrom' | 'acceptInCommits' | 'guarantees' | 'ignore'>;

const NO_SETTINGS: EarlierSettings = { fetchFrom: [], guarantees: [], ignore: [] };

/** The settings of the old version. Its permissions count, because a change must not allow itself anything. */
export function earlierSettingsIn({ bytesAt, kindAt }: Disk, from: string): EarlierSettings {
  const path = [...foldersUpFrom(from)]
    .map((folder) => posix.join(folder, SETTINGS_FILE))
    .find((each) => kindAt(each) === 'file');
  const bytes = path === undefined ? undefined : bytesAt(path);
  try {
    return bytes === undefined ? NO_SETTINGS : settingsIn({ path: path!, bytes });
  } catch (error) {
    // The change may be the one that corrects the file.
    if (error instanceof MistakesError) return NO_SETTINGS;
    throw error;
  }
}

/** Checks the paths here: later errors would name options, such as --cluster, which the user did not type. */
function refuseMissing({ cluster, units = [], apps = [], at }: SettingsFile, beside: (path: string) => string): void {
  const mistake = (message: string, advice: string, field: readonly (string | number)[]): Diagnostic => ({
    rule: 'settings/file',
    severity: 'error',
    message,
    advice,
    where: at(...field),
  });
  const missing = (what: 'file' | 'directory', path: string, ...field: readonly (string | number)[]): Diagnostic[] => {
    const exists = existsSync(beside(path)) && statSync(beside(path)).isDirectory() === (what === 'directory');
    const advice = 'write its path as seen from the settings file';
    return exists ? [] : [mistake(`there is no ${what} ${beside(path)}`, advice, field)];
  };
  const noChart = ({ path, values }: UnitSetting, index: number): Diagnostic[] => {
    const isFine = values.length === 0 || existsSync(posix.join(beside(path), CHART_FILE));
    const message = `only a chart takes values, and ${beside(path)} has no ${CHART_FILE}`;
    return isFine ? [] : [mistake(message, 'leave them out, or name the chart', ['units', index, 'values', 0])];
  };
  const mistakes = [
    ...(cluster === undefined ? [] : missing('file', cluster, 'cluster')),
    ...apps.flatMap(({ path }, index) => missing('directory', path, 'apps', index, 'path')),
    ...units.flatMap(({ path, values }, index) => [
      ...missing('directory', path, 'units', index, 'path'),
      ...values.flatMap((file, item) => missing('file', file, 'units', index, 'values', item)),
    ]),
  ];
  const all = mistakes.length > 0 ? mistakes : units.flatMap(noChart);
  if (all.length > 0) throw new MistakesError(all);
}

/** Whether a run reads the whole folder of the settings file. */
export const coversAll = ({ path }: Settings, paths: readonly string[]): boolean =>
  paths.some((named) => isInside(realPath(named), resolve(posix.dirname(path))));

/** Tests whether the settings leave out a file or folder. */
export function ignoredBy(settings: Settings | undefined): (path: string) => boolean {
  if (settings === undefined || settings.ignore.length === 0) return () => false;
  const patterns = settings.ignore.map((pattern) => glob(joined('.', pattern.replace(/^\/+/, ''))));
  return (path) => {
    const fromSettings = withSlashes(relative(posix.dirname(settings.path), path));
    return patterns.some((matches) => matches(fromSettings));
  };
}
