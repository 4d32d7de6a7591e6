/**
 * Security contexts: core/validation/validation.go:ValidateSecurityContext and validatePodSpecSecurityContext. Only the
 * rules for Linux.
 */
import type { FieldError } from './field';
import { duplicate, invalid, notSupported, required } from './field';
import { matches } from './names';
import { json, pointer } from './print';
import type { Profile } from './profile';
import { descendingErrors } from './volume-files';
import type { JsonObject } from '../manifest/json';
import { fieldOf, flag, list, numberIf, object, objectIf, text, textIf, texts } from './values';

const SECCOMP_TYPES = ['Localhost', 'RuntimeDefault', 'Unconfined'];
const ID = 'must be between 0 and 2147483647, inclusive';
/** The fields of the internal type, which are all pointers, and the Go types that they point to. */
const FIELDS: { readonly [name: string]: string } = {
  capabilities: 'core.Capabilities',
  privileged: 'bool',
  seLinuxOptions: 'core.SELinuxOptions',
  windowsOptions: 'core.WindowsSecurityContextOptions',
  runAsUser: 'int64',
  runAsGroup: 'int64',
  runAsNonRoot: 'bool',
  readOnlyRootFilesystem: 'bool',
  allowPrivilegeEscalation: 'bool',
  procMount: 'core.ProcMountType',
  seccompProfile: 'core.SeccompProfile',
  appArmorProfile: 'core.AppArmorProfile',
  cgroupOptions: 'core.CgroupOptions',
};
/** The inner fields of structs that occur in recorded messages. */
const INNER_FIELDS: { readonly [name: string]: readonly string[] } = {
  capabilities: ['add', 'drop'],
  seccompProfile: ['type', 'localhostProfile', 'oci'],
  appArmorProfile: ['type', 'localhostProfile'],
};

/** The minor versions that added some of these fields. */
const ADDED: { readonly [name: string]: number } = { appArmorProfile: 30, cgroupOptions: 38, oci: 38 };
const knownIn = (minor: number, names: readonly string[]): string[] =>
  names.filter((name) => minor >= (ADDED[name] ?? 0));

function idErrors(of: JsonObject, name: string, path: string): FieldError[] {
  const id = numberIf(of, name);
  return id !== undefined && (id < 0 || id > 2147483647) ? [invalid(`${path}.${name}`, id, ID)] : [];
}

export function containerSecurityErrors(
  context: JsonObject | undefined,
  path: string,
  hostUsers: boolean,
  { minor }: Profile,
): FieldError[] {
  if (context === undefined) return [];
  const errors = [...idErrors(context, 'runAsUser', path), ...idErrors(context, 'runAsGroup', path)];
  const mount = textIf(context, 'procMount');
  if (mount !== undefined && !['Default', 'Unmasked'].includes(mount)) {
    errors.push(notSupported(`${path}.procMount`, mount, ['Default', 'Unmasked']));
  }
  if (mount === 'Unmasked' && hostUsers) {
    errors.push(invalid(`${path}.procMount`, mount, '`hostUsers` must be false to use `Unmasked`'));
  }
  errors.push(...seccompErrors(context, path, minor));
  if (fieldOf(context, 'allowPrivilegeEscalation') === false) {
    const printed = { json: contextJson(context, minor), go: goContext(context, minor) };
    if (flag(context, 'privileged')) {
      errors.push(invalid(path, printed, 'cannot set `allowPrivilegeEscalation` to false and `privileged` to true'));
    }
    if (texts(object(context, 'capabilities'), 'add').includes('CAP_SYS_ADMIN')) {
      errors.push(
        invalid(path, printed, 'cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN'),
      );
    }
  }
  return errors;
}

/** The internal type has no JSON names, so its Go names are printed. */
function contextJson(context: JsonObject, minor: number): string {
  return `{${knownIn(minor, Object.keys(FIELDS))
    .map((name) => `"${goName(name)}":${internalJson(name, context, minor)}`)
    .join(',')}}`;
}

function goContext(context: JsonObject, minor: number): string {
  const fields = knownIn(minor, Object.keys(FIELDS));
  return `core.SecurityContext{${fields.map((name) => `${goName(name)}:${pointer(fieldOf(context, name), FIELDS[name])}`).join(', ')}}`;
}

const GO_NAMES: { readonly [name: string]: string } = { seLinuxOptions: 'SELinuxOptions', oci: 'OCI' };
const goName = (name: string): string => GO_NAMES[name] ?? name.charAt(0).toUpperCase() + name.slice(1);

function internalJson(name: string, context: JsonObject, minor: number): string {
  const value = fieldOf(context, name);
  if (value === undefined || !Object.hasOwn(INNER_FIELDS, name)) return json(value);
  const inner = object(context, name);
  return `{${knownIn(minor, INNER_FIELDS[name])
    .map((each) => `"${goName(each)}":${json(fieldOf(inner, each))}`)
    .join(',')}}`;
}

function seccompErrors(context: JsonObject, path: string, minor: number): FieldError[] {
  const profile = objectIf(context, 'seccompProfile');
  if (profile === undefined) return [];
  const at = `${path}.seccompProfile`;
  const [type, file] = [text(profile, 'type'), textIf(profile, 'localhostProfile')];
  const errors = type === '' ? [required(`${at}.type`, 'type is required when seccompProfile is set')] : [];
  if (type !== '' && !SECCOMP_TYPES.includes(type)) errors.push(notSupported(`${at}.type`, type, SECCOMP_TYPES));
  if (type === 'Localhost') {
    const own = `${at}.localhostProfile`;
    return file === undefined
      ? [required(own, 'must be set when seccomp type is Localhost')]
      : descendingErrors(file, own);
  }
  if (file === undefined) return errors;
  const printed = {
    json: internalJson('seccompProfile', { seccompProfile: { type, localhostProfile: file } }, minor),
    go: `core.SeccompProfile{Type:${json(type)}, LocalhostProfile:${pointer(file, 'string')}}`,
  };
  return [...errors, invalid(`${at}.localhostProfile`, printed, 'can only be set when seccomp type is Localhost')];
}

const SYSCTL = '([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
/** Kernel parameters by the namespace that they belong to (component-helpers, node/util/sysctl/namespace.go). */
const OF_NAMESPACES = [
  ['hostNetwork', /^net\./],
  ['hostIPC', /^(?:kernel\.(?:sem|shmall|shmmax|shmmni|shm_rmid_forced|shm|msgmax|msgmnb|msgmni|msg)$|fs\.mqueue\.)/],
] as const;

/** validateSysctls. */
function sysctlsErrors(spec: JsonObject, at: string, { refusesHostSysctls }: Profile): FieldError[] {
  const seen = new Set<string>();
  return list(object(spec, 'securityContext'), 'sysctls').flatMap((sysctl, index) => {
    const [name, own] = [text(sysctl, 'name'), `${at}[${index}].name`];
    const errors: FieldError[] = [];
    if (name === '') {
      errors.push(required(own));
    } else if (name.length > 253 || !matches(SYSCTL, name)) {
      errors.push(invalid(own, name, `must have at most 253 characters and match regex ^${SYSCTL}$`));
    } else if (seen.has(name)) {
      errors.push(duplicate(own, name));
    }
    seen.add(name);
    const dotted = name.replaceAll('/', '.');
    const shared = refusesHostSysctls && OF_NAMESPACES.find(([host, names]) => flag(spec, host) && names.test(dotted));
    return shared ? [...errors, invalid(own, name, `may not be specified when '${shared[0]}' is true`)] : errors;
  });
}

export function podSecurityErrors(spec: JsonObject, path: string, profile: Profile): FieldError[] {
  const context = object(spec, 'securityContext');
  const at = `${path}.securityContext`;
  const errors = ['fsGroup', 'runAsUser', 'runAsGroup'].flatMap((name) => idErrors(context, name, at));
  const groups = fieldOf(context, 'supplementalGroups');
  if (Array.isArray(groups)) {
    groups.forEach((id, index) => {
      if (typeof id === 'number' && (id < 0 || id > 2147483647)) {
        errors.push(invalid(`${at}.supplementalGroups[${index}]`, id, ID));
      }
    });
  }
  errors.push(...sysctlsErrors(spec, `${at}.sysctls`, profile));
  const isShared = flag(spec, 'shareProcessNamespace');
  if (isShared && flag(spec, 'hostPID')) {
    const where = `${profile.publicPodSpec ? path : at}.shareProcessNamespace`;
    errors.push(invalid(where, true, 'ShareProcessNamespace and HostPID cannot both be enabled'));
  }
  const change = textIf(context, 'fsGroupChangePolicy');
  if (change !== undefined && !['Always', 'OnRootMismatch'].includes(change)) {
    errors.push(notSupported(`${at}.fsGroupChangePolicy`, change, ['Always', 'OnRootMismatch']));
  }
  return [...errors, ...seccompErrors(context, at, profile.minor)];
}
