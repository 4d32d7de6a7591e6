/**
 * StatefulSets: apps/validation/validation.go:ValidateStatefulSet, ValidateStatefulSetSpec and
 * ValidateStatefulSetUpdate.
 */
import { intOrPercentErrors, overflowErrors } from './budget';
import { claimSpecErrors } from './claim';
import { isEqual, isEqualField } from './equality';
import type { FieldError, Printed } from './field';
import { forbidden, invalid, nameErrors, nonNegative, notSupported, required } from './field';
import {
  IMMUTABLE,
  annotationsErrors,
  coreMetadataUpdateErrors,
  finalizersErrors,
  isSelectorUnusable,
  labelsErrors,
  metadataErrors,
  selectorErrors,
} from './meta';
import { dnsLabel } from './names';
import { podTemplateErrors } from './pod';
import {
  claimTemplatesPrinted,
  intOrPercentPrinted,
  rollingUpdatePrinted,
  selectorPrinted,
  strategyPrinted,
} from './print';
import type { Profile } from './profile';
import { isEmptySelector, restartErrors, selectsTemplate, unselectedTemplate } from './selection';
import type { JsonObject } from '../manifest/json';
import { fieldOf, list, number, object, objectIf, text } from './values';

interface Leniency {
  /** The update strategy Recreate is accepted, because its gate is on or the set already has it. */
  readonly recreates: boolean;
  /** An update, which does not validate immutable fields again. */
  readonly isUpdate: boolean;
  /** Skip the template, because the old one was invalid too. */
  readonly skipsTemplate: boolean;
}

export function statefulSetErrors(set: JsonObject, profile: Profile): FieldError[] {
  const metadata = object(set, 'metadata');
  const errors = [...metadataErrors(metadata, dnsLabel, profile), ...finalizersErrors(metadata)];
  return [
    ...errors,
    ...specErrors(object(set, 'spec'), profile, {
      recreates: profile.recreateStrategy,
      isUpdate: false,
      skipsTemplate: false,
    }),
  ];
}

export function statefulSetUpdateErrors(set: JsonObject, old: JsonObject, profile: Profile): FieldError[] {
  const [spec, before] = [object(set, 'spec'), object(old, 'spec')];
  const recreates = profile.recreateStrategy || text(object(before, 'updateStrategy'), 'type') === 'Recreate';
  const skipsTemplate = specErrors(before, profile, { recreates, isUpdate: true, skipsTemplate: false }).length > 0;
  const errors = [
    ...coreMetadataUpdateErrors(object(set, 'metadata'), object(old, 'metadata'), profile),
    ...specErrors(spec, profile, { recreates, isUpdate: true, skipsTemplate }),
  ];
  return [
    ...errors,
    ...(profile.namesImmutableFields ? immutableErrors(spec, before) : immutableError(spec, before, profile)),
  ];
}

/** The immutable fields, in the order in which they are validated. */
const IMMUTABLE_FIELDS: { readonly [name: string]: (spec: JsonObject) => Printed } = {
  selector: (spec) =>
    objectIf(spec, 'selector') === undefined ? { json: 'null', go: '' } : selectorPrinted(object(spec, 'selector')),
  volumeClaimTemplates: claimTemplatesPrinted,
  serviceName: (spec) => text(spec, 'serviceName'),
  podManagementPolicy: (spec) => text(spec, 'podManagementPolicy'),
};

const immutableErrors = (spec: JsonObject, before: JsonObject): FieldError[] =>
  Object.entries(IMMUTABLE_FIELDS)
    .filter(([name]) => !isEqualField(spec, before, 'StatefulSetSpec', name))
    .map(([name, printed]) => invalid(`spec.${name}`, printed(spec), IMMUTABLE, { kind: 'immutable' }));

function immutableError(spec: JsonObject, before: JsonObject, profile: Profile): FieldError[] {
  const mutable = [
    'replicas',
    'ordinals',
    'template',
    'updateStrategy',
    ...(profile.revisionHistoryLimitMutable ? ['revisionHistoryLimit'] : []),
    'persistentVolumeClaimRetentionPolicy',
    'minReadySeconds',
  ];
  const frozen = (of: JsonObject): JsonObject =>
    Object.fromEntries(Object.entries(of).filter(([name]) => !mutable.includes(name)));
  if (isEqual(frozen(spec), frozen(before), 'StatefulSetSpec')) return [];
  const allButLast = mutable
    .slice(0, -1)
    .map((name) => `'${name}'`)
    .join(', ');
  return [
    forbidden(
      'spec',
      `updates to statefulset spec for fields other than ${allButLast} and '${mutable[mutable.length - 1]}' are forbidden`,
      { kind: 'immutable' },
    ),
  ];
}

function specErrors(spec: JsonObject, profile: Profile, leniency: Leniency): FieldError[] {
  const serviceName = text(spec, 'serviceName');
  const isNameChecked = profile.validatesServiceName && !leniency.isUpdate && serviceName !== '';
  const ordinals = object(spec, 'ordinals');
  return [
    ...policyErrors(spec, leniency),
    ...retentionErrors(objectIf(spec, 'persistentVolumeClaimRetentionPolicy')),
    ...(profile.validatesTemplate && !leniency.isUpdate ? claimTemplatesErrors(spec, profile) : []),
    ...nonNegative('spec.replicas', number(spec, 'replicas')),
    ...nonNegative('spec.minReadySeconds', number(spec, 'minReadySeconds')),
    ...nonNegative('spec.ordinals.start', number(ordinals, 'start')),
    ...(isNameChecked ? nameErrors('spec.serviceName', serviceName, dnsLabel) : []),
    ...selectionErrors(spec, profile, leniency),
    ...restartErrors(object(object(spec, 'template'), 'spec'), 'StatefulSet'),
  ];
}

function policyErrors(spec: JsonObject, { recreates }: Leniency): FieldError[] {
  const [policy, strategy] = [text(spec, 'podManagementPolicy'), object(spec, 'updateStrategy')];
  const [type, block] = [text(strategy, 'type'), objectIf(strategy, 'rollingUpdate')];
  const errors: FieldError[] = [];
  if (policy !== 'OrderedReady' && policy !== 'Parallel') {
    errors.push(
      invalid('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'", {
        kind: 'choice',
        written: policy,
        supported: ['OrderedReady', 'Parallel'],
      }),
    );
  }
  if (type === 'RollingUpdate') return block === undefined ? errors : [...errors, ...rollingUpdateErrors(block)];
  if (type !== 'OnDelete' && !(recreates && type === 'Recreate')) {
    const known = recreates ? "'RollingUpdate', 'OnDelete', or 'Recreate'" : "'RollingUpdate' or 'OnDelete'";
    const supported = ['RollingUpdate', 'OnDelete', ...(recreates ? ['Recreate'] : [])];
    const mistake = { kind: 'choice', written: type, supported } as const;
    return [...errors, invalid('spec.updateStrategy', strategyPrinted(strategy), `must be ${known}`, mistake)];
  }
  if (block === undefined) return errors;
  return [
    ...errors,
    invalid(
      'spec.updateStrategy.rollingUpdate',
      rollingUpdatePrinted(block),
      "only allowed for updateStrategy 'RollingUpdate'",
    ),
  ];
}

function rollingUpdateErrors(block: JsonObject): FieldError[] {
  const path = 'spec.updateStrategy.rollingUpdate';
  const errors = nonNegative(`${path}.partition`, number(block, 'partition'));
  const most = fieldOf(block, 'maxUnavailable');
  if (most === undefined) return errors;
  const at = `${path}.maxUnavailable`;
  const isZero =
    typeof most === 'number' ? most === 0 : Number.parseInt(String(most), 10) === 0 || !/^[0-9]+%$/.test(String(most));
  return [
    ...errors,
    ...intOrPercentErrors(most, at),
    ...(isZero ? [invalid(at, intOrPercentPrinted(most), 'cannot be 0')] : []),
    ...overflowErrors(most, at),
  ];
}

function retentionErrors(policy: JsonObject | undefined): FieldError[] {
  if (policy === undefined) return [];
  return ['whenDeleted', 'whenScaled']
    .filter((when) => !['Retain', 'Delete'].includes(text(policy, when)))
    .map((when) =>
      notSupported(`spec.persistentVolumeClaimRetentionPolicy.${when}`, text(policy, when), ['Retain', 'Delete']),
    );
}

function claimTemplatesErrors(spec: JsonObject, profile: Profile): FieldError[] {
  return list(spec, 'volumeClaimTemplates').flatMap((claim, index) =>
    claimSpecErrors(object(claim, 'spec'), `spec.volumeClaimTemplates[${index}].spec`, profile),
  );
}

function selectionErrors(spec: JsonObject, profile: Profile, leniency: Leniency): FieldError[] {
  const path = 'spec.selector';
  const selector = objectIf(spec, 'selector');
  const errors = selectorErrors(selector, path, profile);
  if (selector === undefined) {
    errors.push(required(path));
  } else if (isEmptySelector(selector)) {
    errors.push(invalid(path, selectorPrinted(selector), 'empty selector is invalid for statefulset'));
  }
  if (selector !== undefined && isSelectorUnusable(selector, profile)) {
    return [...errors, invalid(path, selectorPrinted(selector), '')];
  }
  return [...errors, ...templateErrors(spec, selector, profile, leniency)];
}

function templateErrors(
  spec: JsonObject,
  selector: JsonObject | undefined,
  profile: Profile,
  { skipsTemplate }: Leniency,
): FieldError[] {
  const path = 'spec.template';
  const template = object(spec, 'template');
  const metadata = object(template, 'metadata');
  const isMatch = selector !== undefined && selectsTemplate(selector, template);
  const errors = isMatch ? [] : [unselectedTemplate(template)];
  if (profile.validatesTemplate && !skipsTemplate) {
    errors.push(...podTemplateErrors(withClaimVolumes(spec, template), path, profile));
  }
  errors.push(
    ...labelsErrors(metadata, 'labels', `${path}.labels`, profile),
    ...annotationsErrors(metadata, `${path}.annotations`, profile),
  );
  return errors;
}

/**
 * The template with the fields that the controller sets: claims become volumes, and hostname and subdomain are
 * overwritten, so their values in the manifest are not validated.
 */
function withClaimVolumes(spec: JsonObject, template: JsonObject): JsonObject {
  const claims = new Map(
    list(spec, 'volumeClaimTemplates').map((claim) => {
      const name = text(object(claim, 'metadata'), 'name');
      return [name, { name, persistentVolumeClaim: { claimName: name } }] as const;
    }),
  );
  const pod = object(template, 'spec');
  const others = list(pod, 'volumes').filter((volume) => !claims.has(text(volume, 'name')));
  return { ...template, spec: { ...pod, hostname: '', subdomain: '', volumes: [...claims.values(), ...others] } };
}
