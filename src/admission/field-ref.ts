/**
 * References from a container to fields of its own pod, in a variable or a file: core/validation/validation.go:
 * validateObjectFieldSelector and validateContainerResourceFieldSelector.
 */
import type { FieldError } from './field';
import { invalid, invalids, notSupported, required } from './field';
import { qualifiedName } from './names';
import type { Profile } from './profile';
import type { JsonObject } from '../manifest/json';
import { quantityOf, quantityText } from '../manifest/quantity';
import { fieldOf, text } from './values';
import { linear } from '../manifest/linear';

export const VARIABLE_FIELDS: readonly string[] = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
export const FILE_FIELDS: readonly string[] = [
  'metadata.annotations',
  'metadata.labels',
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
];
/**
 * All known fields (core/pods/helpers.go:ConvertDownwardAPIFieldLabel). Variables and files accept only some of them.
 */
const FIELDS = new Set([
  ...VARIABLE_FIELDS,
  ...FILE_FIELDS,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
]);
const RESOURCES = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];
const CPU_DIVISORS = ['1m', '1'];
const BYTE_DIVISORS = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];

/** A single label or annotation is written in brackets: `metadata.labels['app']`. */
export function fieldRefErrors(
  of: JsonObject,
  at: string,
  readable: readonly string[],
  { minor }: Profile,
): FieldError[] {
  const path = text(of, 'fieldPath');
  if (path === '') return [required(`${at}.fieldPath`)];
  const inconvertible = (why: string): FieldError[] => [
    invalid(`${at}.fieldPath`, path, `error converting fieldPath: ${why}`),
  ];
  const version = text(of, 'apiVersion');
  if (version !== 'v1') return inconvertible(`unsupported pod version: ${version}`);
  const subscript = linear(/^(.+?)\['(.*)'\]$/s).exec(path);
  if (subscript !== null) {
    const [, base, key] = subscript;
    if (!['metadata.annotations', 'metadata.labels'].includes(base)) {
      return inconvertible(`field label does not support subscript: ${path}`);
    }
    const name = base === 'metadata.annotations' ? key.toLowerCase() : key;
    return invalids(at, name, qualifiedName(name, minor));
  }
  const field = path === 'spec.host' ? 'spec.nodeName' : path;
  if (!FIELDS.has(field)) return inconvertible(`field label not supported: ${path}`);
  return readable.includes(field) ? [] : [notSupported(`${at}.fieldPath`, field, readable)];
}

export function resourceRefErrors(of: JsonObject, at: string, isFile: boolean): FieldError[] {
  const resource = text(of, 'resource');
  const isKnown = RESOURCES.includes(resource) || isHugePages(resource);
  if (isFile && text(of, 'containerName') === '') {
    return [required(`${at}.containerName`), ...(isKnown ? divisorErrors(of, resource, at) : [])];
  }
  if (resource === '') return [required(`${at}.resource`)];
  return isKnown ? divisorErrors(of, resource, at) : [notSupported(`${at}.resource`, resource, RESOURCES)];
}

const isHugePages = (resource: string): boolean => /^(?:requests|limits)\.hugepages-/.test(resource);

/** validateContainerResourceDivisor. */
function divisorErrors(of: JsonObject, resource: string, at: string): FieldError[] {
  const divisor = quantityText(quantityOf(fieldOf(of, 'divisor') ?? 0));
  const isCpu = resource.endsWith('.cpu');
  const divisors = isCpu ? CPU_DIVISORS : BYTE_DIVISORS;
  if (divisor === '0' || divisors.includes(divisor)) return [];
  const known = isCpu ? '1m and 1' : divisors.join(', ');
  const detail = `only divisor's values ${known} are supported with the ${resourceKind(resource)} resource`;
  return [invalid(`${at}.divisor`, resource, detail)];
}

function resourceKind(resource: string): string {
  if (isHugePages(resource)) return 'hugepages';
  if (resource.endsWith('.memory')) return 'memory';
  return resource.endsWith('.cpu') ? 'cpu' : 'local ephemeral storage';
}
