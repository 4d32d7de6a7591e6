/**
 * Volumes with files from other objects: core/validation/validation.go:validateKeyToPath, validateDownwardAPIVolumeFile
 * and validateProjectionSources, without the checks of certificate sources.
 */
import type { FieldError } from './field';
import { forbidden, invalid, required } from './field';
import { FILE_FIELDS, fieldRefErrors, resourceRefErrors } from './field-ref';
import type { Profile } from './profile';
import type { JsonObject } from '../manifest/json';
import { list, number, numberIf, object, objectIf, text } from './values';

const MODE_ADVICE = 'must be a number between 0 and 0777 (octal), both inclusive';
const TEN_MINUTES = 600;
const SOURCES = ['secret', 'configMap', 'downwardAPI', 'serviceAccountToken', 'clusterTrustBundle', 'podCertificate'];

export const missing = (source: JsonObject, names: readonly string[], at: string): FieldError[] =>
  names.filter((name) => text(source, name) === '').map((name) => required(`${at}.${name}`));

export function descendingErrors(path: string, at: string): FieldError[] {
  const errors = path.startsWith('/') ? [invalid(at, path, 'must be a relative path')] : [];
  return path.split('/').includes('..') ? [...errors, invalid(at, path, "must not contain '..'")] : errors;
}

/** For ConfigMaps and Secrets. */
export function keysErrors(source: JsonObject, at: string): FieldError[] {
  return [...modeErrors(source, 'defaultMode', at), ...itemsErrors(source, at)];
}

const itemsErrors = (source: JsonObject, at: string): FieldError[] =>
  list(source, 'items').flatMap((item, index) => itemErrors(item, `${at}.items[${index}]`));

function modeErrors(of: JsonObject, name: string, at: string): FieldError[] {
  const mode = numberIf(of, name);
  return mode !== undefined && (mode < 0 || mode > 0o777) ? [invalid(`${at}.${name}`, mode, MODE_ADVICE)] : [];
}

function itemErrors(item: JsonObject, at: string): FieldError[] {
  return [
    ...missing(item, ['key', 'path'], at),
    ...fileErrors(text(item, 'path'), `${at}.path`),
    ...modeErrors(item, 'mode', at),
  ];
}

/** ValidateLocalNonReservedPath: the kubelet uses names that start with two dots. */
function fileErrors(path: string, at: string): FieldError[] {
  const isReserved = path.startsWith('..') && !path.startsWith('../');
  return [...descendingErrors(path, at), ...(isReserved ? [invalid(at, path, "must not start with '..'")] : [])];
}

export function downwardErrors(source: JsonObject, at: string, profile: Profile): FieldError[] {
  return [
    ...modeErrors(source, 'defaultMode', at),
    ...list(source, 'items').flatMap((file) => downwardFileErrors(file, at, profile)),
  ];
}

/** The path has no index of the file, as upstream. */
function downwardFileErrors(file: JsonObject, at: string, profile: Profile): FieldError[] {
  const [field, resource] = [objectIf(file, 'fieldRef'), objectIf(file, 'resourceFieldRef')];
  const errors = [...missing(file, ['path'], at), ...fileErrors(text(file, 'path'), `${at}.path`)];
  if (field !== undefined) {
    errors.push(...fieldRefErrors(field, `${at}.fieldRef`, FILE_FIELDS, profile));
    if (resource !== undefined) {
      errors.push(invalid(at, 'resource', 'fieldRef and resourceFieldRef can not be specified simultaneously'));
    }
  } else if (resource !== undefined) {
    errors.push(...resourceRefErrors(resource, `${at}.resourceFieldRef`, true));
  } else {
    errors.push(required(at, 'one of fieldRef and resourceFieldRef is required'));
  }
  return [...errors, ...modeErrors(file, 'mode', at)];
}

/** Records a path, and returns an error with this name if another file has the path. */
type RecordPath = (path: string, name: string) => FieldError[];

export function projectedErrors(volume: JsonObject, at: string, profile: Profile): FieldError[] {
  const paths = new Set<string>();
  const recordPath: RecordPath = (path, name) => {
    if (path === '') return [];
    if (paths.has(path)) return [invalid(at, name, 'conflicting duplicate paths')];
    paths.add(path);
    return [];
  };
  return [
    ...modeErrors(volume, 'defaultMode', at),
    ...list(volume, 'sources').flatMap((source, index) => sourceErrors(source, at, index, recordPath, profile)),
  ];
}

function sourceErrors(
  source: JsonObject,
  volume: string,
  index: number,
  recordPath: RecordPath,
  profile: Profile,
): FieldError[] {
  const at = `${volume}.sources[${index}]`;
  const errors = ['secret', 'configMap'].flatMap((kind) => {
    const keys = objectIf(source, kind);
    return keys === undefined
      ? []
      : [
          ...missing(keys, ['name'], `${at}.${kind}`),
          ...list(keys, 'items').flatMap((item, place) => [
            ...itemErrors(item, `${at}.${kind}.items[${place}]`),
            ...recordPath(text(item, 'path'), text(keys, 'name')),
          ]),
        ];
  });
  errors.push(
    ...list(object(source, 'downwardAPI'), 'items').flatMap((file) => [
      ...downwardFileErrors(file, `${at}.downwardAPI`, profile),
      ...recordPath(text(file, 'path'), text(file, 'path')),
    ]),
  );
  const token = objectIf(source, 'serviceAccountToken');
  if (token !== undefined) errors.push(...tokenErrors(token, `${at}.serviceAccountToken`, volume, profile));
  if (SOURCES.filter((kind) => objectIf(source, kind) !== undefined).length > 1) {
    errors.push(forbidden(at, `may not specify more than 1 volume type${profile.minor >= 31 ? ' per source' : ''}`));
  }
  return errors;
}

/** Errors about the path name the volume, not the token, as upstream. */
function tokenErrors(token: JsonObject, at: string, volume: string, { validatesTokenPaths }: Profile): FieldError[] {
  const [seconds, path] = [number(token, 'expirationSeconds'), text(token, 'path')];
  return [
    ...(seconds < TEN_MINUTES
      ? [invalid(`${at}.expirationSeconds`, seconds, 'may not specify a duration less than 10 minutes')]
      : []),
    ...(seconds > 2 ** 32
      ? [invalid(`${at}.expirationSeconds`, seconds, 'may not specify a duration larger than 2^32 seconds')]
      : []),
    ...(path === '' ? [required(`${volume}.path`)] : []),
    ...(path !== '' && validatesTokenPaths ? fileErrors(path, `${volume}.path`) : []),
  ];
}
