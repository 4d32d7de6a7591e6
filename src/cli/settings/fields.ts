/** The fields of the settings file, described in docs/reference/command-line.md. */
import { kubernetesOf } from '../../environment/kubernetes';
import type { Gates } from '../../kubernetes/gates';
import type { AppSetting } from '../../manifest/api/types';
import { readConfiguration } from '../../manifest/configuration';
import { FAIL_ON, type FailOn, type Location, SEVERITIES, type Severity } from '../../manifest/diagnostic';
import {
  type FieldReader,
  type Reading,
  absent,
  flagOf,
  listOf,
  mapOf,
  oneOf,
  optional,
  record,
  required,
  validText,
} from '../../manifest/fields';
import { nearest } from '../../manifest/nearest';
import type { ManifestFile } from '../../manifest/read';
import { MOST_STATED_LINES, readStated, STATED_IDS, STATED_LINES } from '../../manifest/stated';
import { PLAN_RULES } from '../../plan/report';
import { GUARANTEES, MistakesError, RequestError } from '../../prove';

/** The most entries of a list: far more than a repository needs. */
const MOST = 1000;

/** A folder that is one unit, with further values files if it is a chart. Paths start from the settings file. */
export interface UnitSetting {
  readonly path: string;
  readonly values: readonly string[];
}

export interface AcceptanceSetting {
  readonly rule: string;
  readonly set?: string;
  readonly reason: string;
  /** The last day on which it counts, such as `2027-01-31`. */
  readonly until?: string;
}

export interface GuaranteesSetting {
  readonly set?: string;
  /** Each line as the annotation has it. */
  readonly require: readonly string[];
}

/** The content of the file. */
export interface SettingsFile {
  readonly kubernetes?: string;
  readonly featureGates?: Gates;
  readonly cluster?: string;
  readonly failOn?: FailOn;
  readonly units?: readonly UnitSetting[];
  readonly apps?: readonly AppSetting[];
  readonly fetch?: boolean;
  /** Addresses that `plan --fetch` may contact, with all below them. */
  readonly fetchFrom: readonly string[];
  /** Patterns of files and folders that are not read. */
  readonly ignore: readonly string[];
  readonly severities: { readonly [rule: string]: Severity };
  readonly guarantees: readonly GuaranteesSetting[];
  readonly accept: readonly AcceptanceSetting[];
  /** Whether a commit message can accept a consequence of `plan`. */
  readonly acceptInCommits?: boolean;
  /** The location of a field. */
  readonly at: (...path: readonly (string | number)[]) => Location;
}

export const RULES: readonly string[] = [...GUARANTEES.map(({ id }) => id), ...STATED_IDS];
/** The rules that can be accepted. The rules of `plan` are among them; their severity cannot be changed. */
export const ACCEPTABLE: readonly string[] = [...RULES, ...PLAN_RULES.map((rule) => `plan/${rule}`)];

const unknownRule =
  (rules: readonly string[]) =>
  (rule: string): readonly string[] =>
    rules.includes(rule) ? [] : [`there is no such rule; the nearest are ${nearest(rule, rules).join(', ')}`];
const notEmpty = (text: string): readonly string[] => (text.trim() === '' ? ['it is empty'] : []);
/** Refuses the characters that have a meaning in `--unit`. */
const pathOfUnit = (path: string): readonly string[] =>
  /[=,]/.test(path) ? ['a path with = or , cannot be named'] : notEmpty(path);

const address = (text: string): readonly string[] => {
  if (/^(?:https?|oci):\/\/[^\sA-Z/@]+(?:\/\S*)?$/.test(text)) return [];
  return ['it is not a URL such as https://charts.example.com or oci://ghcr.io/org'];
};

const unit: FieldReader<UnitSetting> = record('a unit', {
  path: required(validText('the path of a unit', pathOfUnit)),
  values: optional(listOf('values files', MOST, validText('the path of a values file', pathOfUnit)), []),
});

const pathBelow = (path: string): readonly string[] =>
  /^\/|(?:^|\/)\.\.(?:\/|$)/.test(path) ? ['it is not below the settings file'] : notEmpty(path);

const app: FieldReader<AppSetting> = record('an app', {
  path: required(validText('the path of an app', pathBelow)),
  command: required(validText('the command', notEmpty)),
  output: absent(validText('the output directory', notEmpty)),
});

const day: FieldReader<string> = validText('the day of until', (text) => {
  const time = /^\d{4}-\d\d-\d\d$/.test(text) ? new Date(text) : undefined;
  if (time !== undefined && !isNaN(time.getTime()) && time.toISOString().startsWith(text)) return [];
  return ['it is not a day such as 2027-01-31'];
});

const statefulSet: FieldReader<string> = validText('the StatefulSet', (name) =>
  /^[^/\s]+(\/[^/\s]+)?$/.test(name) ? [] : ['it is not a name such as db or prod/db'],
);

function statedLine(line: string): readonly string[] {
  const { stated, unknown } = readStated(line);
  if (stated.length === 1 && unknown.length === 0) return [];
  return [`it is not one of these: ${Object.values(STATED_LINES).join('; ')}`];
}

const guarantees: FieldReader<GuaranteesSetting> = record('an entry of guarantees', {
  set: absent(statefulSet),
  require: required(listOf('guarantees', MOST_STATED_LINES, validText('the guarantee', statedLine))),
});

const acceptance: FieldReader<AcceptanceSetting> = record('an acceptance', {
  rule: required(validText('the rule', unknownRule(ACCEPTABLE))),
  set: absent(statefulSet),
  reason: required(validText('the reason', notEmpty)),
  until: absent(day),
});

const settings: FieldReader<Omit<SettingsFile, 'at'>> = record('the settings', {
  kubernetes: absent(validText('the version of Kubernetes')),
  featureGates: absent(mapOf('feature gates', () => [], flagOf('a feature gate'))),
  cluster: absent(validText('the path of the cluster profile', notEmpty)),
  failOn: absent(oneOf('failOn', FAIL_ON)),
  units: absent(listOf('units', MOST, unit)),
  apps: absent(listOf('apps', MOST, app)),
  fetch: absent(flagOf('fetch')),
  fetchFrom: optional(listOf('addresses', MOST, validText('an address', address)), []),
  ignore: optional(listOf('ignored paths', MOST, validText('an ignored path', notEmpty)), []),
  severities: optional(mapOf('severities', unknownRule(RULES), oneOf('the severity', SEVERITIES)), {}),
  guarantees: optional(listOf('entries of guarantees', MOST, guarantees), []),
  accept: optional(listOf('acceptances', MOST, acceptance), []),
  acceptInCommits: absent(flagOf('acceptInCommits')),
});

/** Throws a MistakesError with all mistakes and their locations. */
export function settingsIn(file: ManifestFile): SettingsFile {
  const read = readConfiguration(file, {
    name: 'settings file',
    rule: 'settings/file',
    reason: 'nothing is checked with half of the settings',
    read: settings,
    check,
  });
  if ('mistakes' in read) throw new MistakesError(read.mistakes);
  return { ...read.value, at: read.at };
}

function check({ kubernetes, featureGates, accept }: Omit<SettingsFile, 'at'>, reading: Reading): void {
  try {
    kubernetesOf({ kubernetes });
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    reading.mistake(['kubernetes'], error.message, 'write the version of your cluster, such as "1.35"');
    return;
  }
  try {
    kubernetesOf({ kubernetes, featureGates });
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    reading.mistake(['featureGates'], error.message, 'write what the cluster runs');
  }
  const known = new Set<string>();
  accept.forEach(({ rule, set }, index) => {
    const key = JSON.stringify([rule, set]);
    if (known.has(key))
      reading.mistake(['accept', index], `${rule} is accepted twice for the same StatefulSet`, 'keep one of them');
    known.add(key);
  });
}
