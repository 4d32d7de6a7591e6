/** StorageClasses: storage/validation/validation.go. */
import { isEqual } from './equality';
import type { FieldError } from './field';
import { duplicate, forbidden, invalid, invalids, notSupported, required } from './field';
import { IMMUTABLE, coreMetadataUpdateErrors, finalizersErrors, metadataErrors } from './meta';
import { dnsSubdomain, qualifiedName } from './names';
import { labelsPrinted } from './print';
import type { Profile } from './profile';
import type { JsonObject } from '../manifest/json';
import { fieldOf, list, object, text, texts } from './values';

const POLICIES = ['Delete', 'Retain'];
const MODES = ['Immediate', 'WaitForFirstConsumer'];

export function storageClassErrors(storageClass: JsonObject, profile: Profile): FieldError[] {
  const metadata = { ...object(storageClass, 'metadata'), namespace: undefined };
  const [provisioner, policy, mode] = ['provisioner', 'reclaimPolicy', 'volumeBindingMode'].map((name) =>
    text(storageClass, name),
  );
  return [
    ...metadataErrors(metadata, dnsSubdomain, profile),
    ...finalizersErrors(metadata),
    ...(provisioner === ''
      ? [required('provisioner')]
      : invalids('provisioner', provisioner.toLowerCase(), qualifiedName(provisioner.toLowerCase(), profile.minor))),
    ...(policy === '' || POLICIES.includes(policy) ? [] : [notSupported('reclaimPolicy', policy, POLICIES)]),
    ...(MODES.includes(mode) ? [] : [notSupported('volumeBindingMode', mode, MODES)]),
    ...list(storageClass, 'allowedTopologies').flatMap((term, index) =>
      list(term, 'matchLabelExpressions').flatMap((each, at) =>
        topologyErrors(each, `allowedTopologies[${index}].matchLabelExpressions[${at}]`, profile),
      ),
    ),
  ];
}

function topologyErrors(requirement: JsonObject, at: string, { minor }: Profile): FieldError[] {
  const values = texts(requirement, 'values');
  const key = text(requirement, 'key');
  return [
    ...(values.length === 0 ? [required(`${at}.values`)] : []),
    ...values.flatMap((value, index) =>
      values.indexOf(value) < index ? [duplicate(`${at}.values[${index}]`, value)] : [],
    ),
    ...invalids(`${at}.key`, key, qualifiedName(key, minor)),
  ];
}

export function storageClassUpdateErrors(storageClass: JsonObject, old: JsonObject, profile: Profile): FieldError[] {
  const changed = (name: string): boolean =>
    !isEqual(fieldOf(storageClass, name), fieldOf(old, name), name === 'parameters' ? 'map[]string' : 'string');
  return [
    ...coreMetadataUpdateErrors(object(storageClass, 'metadata'), object(old, 'metadata'), profile),
    ...['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode']
      .filter(changed)
      .map((name) => immutableError(storageClass, name, profile)),
  ];
}

/** 1.36 words all fields alike, and from 1.37 their check is generated, and prints no value. */
function immutableError(storageClass: JsonObject, name: string, { minor }: Profile): FieldError {
  const mistake = { kind: 'immutable' } as const;
  if (minor < 36 && name !== 'volumeBindingMode') return forbidden(name, `updates to ${name} are forbidden.`, mistake);
  const value = name === 'parameters' ? labelsPrinted(storageClass, name) : text(storageClass, name);
  return invalid(name, minor >= 37 ? { json: 'null', go: '' } : value, IMMUTABLE, mistake);
}
