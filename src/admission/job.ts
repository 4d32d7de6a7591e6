/**
 * Jobs and CronJobs: batch/validation/validation.go. Not validated are the rules of podFailurePolicy and
 * successPolicy, and whether a time zone exists.
 */
import { scheduleProblem } from './cron-schedule';
import { isEqual, isEqualField } from './equality';
import type { FieldError } from './field';
import { immutableChange, invalid, nonNegative, notSupported, required } from './field';
import { IMMUTABLE, coreMetadataUpdateErrors, finalizersErrors, metadataErrors, selectorErrors } from './meta';
import { dnsLabel, dnsSubdomain } from './names';
import { podTemplateErrors } from './pod';
import { json, selectorPrinted } from './print';
import type { Profile } from './profile';
import { changedSelectorErrors, selectsTemplate, unselectedTemplate } from './selection';
import type { JsonObject } from '../manifest/json';
import type { Fields } from './values';
import { fieldOf, number, numberIf, object, objectIf, text, textIf } from './values';

export function jobErrors(job: JsonObject, profile: Profile): FieldError[] {
  const [metadata, spec] = [object(job, 'metadata'), object(job, 'spec')];
  return [
    ...metadataErrors(metadata, dnsSubdomain, profile),
    ...finalizersErrors(metadata),
    ...specWithSelectorErrors(spec, profile),
    ...hostnameErrors(text(metadata, 'name'), spec),
  ];
}

export const jobUpdateErrors = (job: JsonObject, old: JsonObject, profile: Profile): FieldError[] => [
  ...jobErrors(job, profile),
  ...coreMetadataUpdateErrors(object(job, 'metadata'), object(old, 'metadata'), profile),
  ...specWithSelectorErrors(object(job, 'spec'), profile),
  ...changeErrors(object(job, 'spec'), object(old, 'spec')),
];

/** The pods of an indexed Job have their index in their host names. */
function hostnameErrors(name: string, spec: JsonObject): FieldError[] {
  const completions = number(spec, 'completions');
  if (text(spec, 'completionMode') !== 'Indexed' || completions === 0) return [];
  const last = `${name}-${completions - 1}`;
  return dnsLabel(last).length === 0
    ? []
    : [invalid('metadata.name', name, `will not able to create pod with invalid DNS label: ${last}`)];
}

function specWithSelectorErrors(spec: JsonObject, profile: Profile): FieldError[] {
  const selector = objectIf(spec, 'selector');
  const template = object(spec, 'template');
  return [
    ...specErrors(spec, 'spec', profile),
    ...(selector === undefined ? [required('spec.selector')] : selectorErrors(selector, 'spec.selector', profile)),
    ...(selector !== undefined && !selectsTemplate(selector, template) ? [unselectedTemplate(template)] : []),
  ];
}

const NUMBERS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
];
const MOST_PARALLEL_INDEXES = 100_000;

/** validateJobSpec. */
function specErrors(spec: JsonObject, path: string, profile: Profile): FieldError[] {
  return [
    ...NUMBERS.flatMap((name) => nonNegative(`${path}.${name}`, number(spec, name))),
    ...indexErrors(spec, path),
    ...podTemplateErrors(object(spec, 'template'), `${path}.template`, profile),
    ...restartErrors(spec, `${path}.template.spec.restartPolicy`),
  ];
}

function indexErrors(spec: JsonObject, path: string): FieldError[] {
  // In the template of a CronJob it has no default.
  const mode = textIf(spec, 'completionMode') ?? 'NonIndexed';
  if (!['NonIndexed', 'Indexed'].includes(mode)) {
    return [notSupported(`${path}.completionMode`, mode, ['NonIndexed', 'Indexed'])];
  }
  const parallelism = number(spec, 'parallelism');
  if (mode === 'Indexed') {
    return [
      ...(numberIf(spec, 'completions') === undefined
        ? [required(`${path}.completions`, 'when completion mode is Indexed')]
        : []),
      ...(parallelism > MOST_PARALLEL_INDEXES
        ? [
            invalid(
              `${path}.parallelism`,
              parallelism,
              `must be less than or equal to ${MOST_PARALLEL_INDEXES} when completion mode is Indexed`,
            ),
          ]
        : []),
    ];
  }
  return ['backoffLimitPerIndex', 'maxFailedIndexes'].flatMap((name) => {
    const value = numberIf(spec, name);
    return value === undefined ? [] : [invalid(`${path}.${name}`, value, 'requires indexed completion mode')];
  });
}

function restartErrors(spec: JsonObject, at: string): FieldError[] {
  const policy = text(object(object(spec, 'template'), 'spec'), 'restartPolicy');
  if (policy === 'Always') return [required(at, 'valid values: "OnFailure", "Never"')];
  if (policy !== 'OnFailure' && policy !== 'Never') return [notSupported(at, policy, ['OnFailure', 'Never'])];
  return objectIf(spec, 'podFailurePolicy') !== undefined && policy !== 'Never'
    ? [invalid(at, policy, 'only "Never" is supported when podFailurePolicy is specified')]
    : [];
}

/** ValidateJobSpecUpdate. */
function changeErrors(spec: JsonObject, before: JsonObject): FieldError[] {
  const changed = (name: string): boolean => !isEqualField(spec, before, 'JobSpec', name);
  const immutable = (name: string): FieldError[] =>
    changed(name)
      ? [
          invalid(`spec.${name}`, { json: json(fieldOf(spec, name)), go: json(fieldOf(spec, name)) }, IMMUTABLE, {
            kind: 'immutable',
          }),
        ]
      : [];
  return [
    ...completionsErrors(spec, before),
    ...changedSelectorErrors(spec, before),
    ...templateChangeErrors(spec, before),
    ...['completionMode', 'podFailurePolicy', 'backoffLimitPerIndex', 'managedBy', 'successPolicy'].flatMap(immutable),
  ];
}

function completionsErrors(spec: JsonObject, before: JsonObject): FieldError[] {
  const [completions, old] = [spec, before].map((each) => numberIf(each, 'completions'));
  if (completions === old) return [];
  const printed = completions ?? { json: 'null', go: '"null"' };
  if (text(spec, 'completionMode') !== 'Indexed') {
    return [invalid('spec.completions', printed, IMMUTABLE, { kind: 'immutable' })];
  }
  return completions === undefined || completions === number(spec, 'parallelism')
    ? []
    : [invalid('spec.completions', completions, 'can only be modified in tandem with spec.parallelism')];
}

const SCHEDULING = ['nodeSelector', 'tolerations', 'schedulingGates'] as const;

/** validatePodTemplateUpdate: a Job that has never started may still get other nodes. */
function templateChangeErrors(spec: JsonObject, before: JsonObject): FieldError[] {
  const [template, old] = [object(spec, 'template'), object(before, 'template')];
  const kept = before.suspend === true ? withScheduling(old, template) : old;
  return isEqual(template, kept, 'PodTemplateSpec') ? [] : [immutableChange('spec.template', kept, template)];
}

function withScheduling(old: JsonObject, template: JsonObject): JsonObject {
  const [metadata, written] = [object(template, 'metadata'), object(template, 'spec')];
  const pod: Fields = { ...object(old, 'spec') } as Fields;
  for (const name of SCHEDULING) {
    const value = fieldOf(written, name);
    if (value === undefined) delete pod[name];
    else pod[name] = value;
  }
  const { nodeAffinity: _, ...others } = object(object(old, 'spec'), 'affinity');
  const nodeAffinity = fieldOf(object(written, 'affinity'), 'nodeAffinity');
  const affinity = { ...others, ...(nodeAffinity !== undefined && { nodeAffinity }) };
  const hasAffinity = written.affinity !== undefined || Object.keys(affinity).length > 0;
  return {
    ...old,
    metadata: { ...object(old, 'metadata'), labels: metadata.labels, annotations: metadata.annotations },
    spec: { ...pod, affinity: hasAffinity ? affinity : undefined },
  };
}

/** The controller appends 11 characters to the name of a CronJob, and a Job may have 63. */
const LONGEST_NAME = 52;

export function cronJobErrors(job: JsonObject, profile: Profile): FieldError[] {
  const metadata = object(job, 'metadata');
  const name = text(metadata, 'name');
  return [
    ...metadataErrors(metadata, dnsSubdomain, profile),
    ...finalizersErrors(metadata),
    ...cronSpecErrors(object(job, 'spec'), undefined, profile),
    ...(name.length > LONGEST_NAME
      ? [invalid('metadata.name', name, `must be no more than ${LONGEST_NAME} characters`)]
      : []),
  ];
}

export const cronJobUpdateErrors = (job: JsonObject, old: JsonObject, profile: Profile): FieldError[] => [
  ...coreMetadataUpdateErrors(object(job, 'metadata'), object(old, 'metadata'), profile),
  ...cronSpecErrors(object(job, 'spec'), object(old, 'spec'), profile),
];

const CONCURRENCY = ['Allow', 'Forbid', 'Replace'];

function cronSpecErrors(spec: JsonObject, before: JsonObject | undefined, profile: Profile): FieldError[] {
  const policy = text(spec, 'concurrencyPolicy');
  const template = object(object(spec, 'jobTemplate'), 'spec');
  const selector = objectIf(template, 'selector');
  const at = 'spec.jobTemplate.spec';
  return [
    ...scheduleErrors(spec, before),
    ...nonNegative('spec.startingDeadlineSeconds', number(spec, 'startingDeadlineSeconds')),
    ...timeZoneErrors(textIf(spec, 'timeZone'), before && textIf(before, 'timeZone')),
    ...(CONCURRENCY.includes(policy) ? [] : [notSupported('spec.concurrencyPolicy', policy, CONCURRENCY)]),
    ...specErrors(template, at, profile),
    ...(selector === undefined
      ? []
      : [invalid(`${at}.selector`, selectorPrinted(selector), '`selector` will be auto-generated')]),
    ...(template.manualSelector === true
      ? [{ ...notSupported(`${at}.manualSelector`, '', ['nil', 'false']), value: true }]
      : []),
    ...['successfulJobsHistoryLimit', 'failedJobsHistoryLimit'].flatMap((name) =>
      nonNegative(`spec.${name}`, number(spec, name)),
    ),
  ];
}

function scheduleErrors(spec: JsonObject, before: JsonObject | undefined): FieldError[] {
  const [path, schedule] = ['spec.schedule', text(spec, 'schedule')];
  if (schedule === '') return [required(path)];
  const problem = scheduleProblem(schedule);
  const errors = problem === undefined ? [] : [invalid(path, schedule, problem)];
  if (!schedule.includes('TZ')) return errors;
  if (before === undefined || !text(before, 'schedule').includes('TZ')) {
    return [...errors, invalid(path, schedule, 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead')];
  }
  return textIf(spec, 'timeZone') === undefined
    ? errors
    : [...errors, invalid(path, schedule, 'cannot use both timeZone field and TZ or CRON_TZ in schedule')];
}

function timeZoneErrors(zone: string | undefined, before: string | undefined): FieldError[] {
  const path = 'spec.timeZone';
  if (zone === undefined || zone === before) return [];
  if (zone === '') return [invalid(path, zone, 'timeZone must be nil or non-empty string')];
  const isWritten = zone.split('/').every((part) => /^(?!\.{1,2}$|-)[A-Za-z.\-_0-9+]{1,14}$/.test(part));
  if (zone.toLowerCase() === 'local') {
    return [
      invalid(path, zone, 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones'),
    ];
  }
  return isWritten ? [] : [invalid(path, zone, `unknown time zone ${zone}`)];
}
