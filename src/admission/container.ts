/** Containers: core/validation/validation.go:validateContainers, validateInitContainers and the functions they call. */
import type { FieldError } from './field';
import { duplicate, forbidden, invalid, invalids, nameErrors, notSupported, required, volumeNotFound } from './field';
import { VARIABLE_FIELDS, fieldRefErrors, resourceRefErrors } from './field-ref';
import { lifecycleErrors } from './lifecycle';
import { configKey, dnsLabel, dnsSubdomain, environmentName, namePrefix, portName, portNumber } from './names';
import type { Profile } from './profile';
import { resourceErrors } from './resources';
import { containerSecurityErrors } from './security';
import { descendingErrors } from './volume-files';
import type { JsonObject } from '../manifest/json';
import { flag, list, number, object, objectIf, text, textIf } from './values';

export interface PodContext {
  readonly profile: Profile;
  /** The volumes without errors, by name. Only they can be mounted. */
  readonly volumes: ReadonlyMap<string, JsonObject>;
  readonly gracePeriod: number;
  readonly hostUsers: boolean;
}

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];
const RESIZES = ['NotRequired', 'RestartContainer'];

export function containersErrors(containers: readonly JsonObject[], path: string, context: PodContext): FieldError[] {
  if (containers.length === 0) return [required(path)];
  const names = new Set<string>();
  const errors = containers.flatMap((container, index) => {
    const at = `${path}[${index}]`;
    const name = text(container, 'name');
    const isTaken = names.has(name);
    names.add(name);
    return [
      ...commonErrors(container, at, context),
      ...(isTaken ? [duplicate(`${at}.name`, name)] : []),
      ...lifecycleErrors(container, at, context.gracePeriod),
      ...restartPolicyErrors(container, at, context),
    ];
  });
  return [...errors, ...hostPortErrors(containers, path)];
}

export function initContainersErrors(
  containers: readonly JsonObject[],
  ordinary: readonly JsonObject[],
  path: string,
  context: PodContext,
): FieldError[] {
  const names = new Set(ordinary.map((container) => text(container, 'name')));
  return containers.flatMap((container, index) => {
    const at = `${path}[${index}]`;
    const name = text(container, 'name');
    const errors = [...commonErrors(container, at, context), ...initRestartPolicyErrors(container, at, context)];
    if (names.has(name)) errors.push(duplicate(`${at}.name`, name));
    else if (name !== '') names.add(name);
    errors.push(...hostPortErrors([container], path));
    if (text(container, 'restartPolicy') === 'Always')
      return [...errors, ...lifecycleErrors(container, at, context.gracePeriod)];
    for (const field of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe']) {
      if (objectIf(container, field) !== undefined) {
        errors.push(forbidden(`${at}.${field}`, 'may not be set for init containers without restartPolicy=Always'));
      }
    }
    return errors;
  });
}

function commonErrors(container: JsonObject, at: string, context: PodContext): FieldError[] {
  const { profile } = context;
  const [name, policy, pull] = [
    text(container, 'name'),
    text(container, 'terminationMessagePolicy'),
    text(container, 'imagePullPolicy'),
  ];
  const errors = name === '' ? [required(`${at}.name`)] : nameErrors(`${at}.name`, name, dnsLabel);
  if (text(container, 'image') === '') errors.push(required(`${at}.image`));
  if (!['File', 'FallbackToLogsOnError'].includes(policy)) {
    errors.push(notSupported(`${at}.terminationMessagePolicy`, policy, ['File', 'FallbackToLogsOnError']));
  }
  errors.push(...portsErrors(list(container, 'ports'), `${at}.ports`));
  errors.push(
    ...environmentErrors(list(container, 'env'), `${at}.env`, profile),
    ...environmentFromErrors(list(container, 'envFrom'), `${at}.envFrom`, profile),
  );
  errors.push(
    ...mountsErrors(container, `${at}.volumeMounts`, context),
    ...devicesErrors(container, `${at}.volumeDevices`, context),
  );
  if (!['Always', 'IfNotPresent', 'Never'].includes(pull)) {
    errors.push(notSupported(`${at}.imagePullPolicy`, pull, ['Always', 'IfNotPresent', 'Never']));
  }
  errors.push(...resourceErrors(object(container, 'resources'), `${at}.resources`, profile));
  errors.push(...resizeErrors(list(container, 'resizePolicy'), `${at}.resizePolicy`));
  return [
    ...errors,
    ...containerSecurityErrors(
      objectIf(container, 'securityContext'),
      `${at}.securityContext`,
      context.hostUsers,
      profile,
    ),
  ];
}

/** validateResizePolicy. */
function resizeErrors(policies: readonly JsonObject[], at: string): FieldError[] {
  const seen = new Set<string>();
  return policies.flatMap((policy, index) => {
    const [resource, restart] = [text(policy, 'resourceName'), text(policy, 'restartPolicy')];
    const errors = seen.has(resource) ? [duplicate(`${at}[${index}]`, resource)] : [];
    seen.add(resource);
    if (resource === '') errors.push(required(at));
    else if (!['cpu', 'memory'].includes(resource)) errors.push(notSupported(at, resource, ['cpu', 'memory']));
    if (restart === '') errors.push(required(at));
    else if (!RESIZES.includes(restart)) errors.push(notSupported(at, restart, RESIZES));
    return errors;
  });
}

function portsErrors(ports: readonly JsonObject[], path: string): FieldError[] {
  const names = new Set<string>();
  return ports.flatMap((port, index) => {
    const at = `${path}[${index}]`;
    const [name, containerPort, hostPort, protocol] = [
      text(port, 'name'),
      number(port, 'containerPort'),
      number(port, 'hostPort'),
      text(port, 'protocol'),
    ];
    const errors: FieldError[] = [];
    const wrong = name === '' ? [] : portName(name);
    errors.push(...invalids(`${at}.name`, name, wrong));
    if (name !== '' && wrong.length === 0 && names.has(name)) errors.push(duplicate(`${at}.name`, name));
    if (wrong.length === 0 && name !== '') names.add(name);
    errors.push(
      ...(containerPort === 0
        ? [required(`${at}.containerPort`)]
        : invalids(`${at}.containerPort`, containerPort, portNumber(containerPort))),
    );
    if (hostPort !== 0) errors.push(...invalids(`${at}.hostPort`, hostPort, portNumber(hostPort)));
    if (!PROTOCOLS.includes(protocol)) errors.push(notSupported(`${at}.protocol`, protocol, PROTOCOLS));
    return errors;
  });
}

/** checkHostPortConflicts. */
function hostPortErrors(containers: readonly JsonObject[], path: string): FieldError[] {
  const taken = new Set<string>();
  return containers.flatMap((container, index) =>
    list(container, 'ports').flatMap((port, at) => {
      if (number(port, 'hostPort') === 0) return [];
      const key = `${text(port, 'protocol')}/${text(port, 'hostIP')}/${number(port, 'hostPort')}`;
      if (taken.has(key)) return [duplicate(`${path}[${index}].ports[${at}].hostPort`, key)];
      taken.add(key);
      return [];
    }),
  );
}

function environmentErrors(variables: readonly JsonObject[], path: string, profile: Profile): FieldError[] {
  return variables.flatMap((variable, index) => {
    const at = `${path}[${index}]`;
    const name = text(variable, 'name');
    const errors =
      name === ''
        ? [required(`${at}.name`)]
        : invalids(`${at}.name`, name, environmentName(name, profile.relaxedEnvironmentNames));
    const source = objectIf(variable, 'valueFrom');
    return source === undefined ? errors : [...errors, ...sourceErrors(variable, source, `${at}.valueFrom`, profile)];
  });
}

function sourceErrors(variable: JsonObject, source: JsonObject, path: string, profile: Profile): FieldError[] {
  const errors: FieldError[] = [];
  let sources = 0;
  const each = (name: string, check: (of: JsonObject, at: string) => FieldError[]): void => {
    const of = objectIf(source, name);
    if (of === undefined) return;
    sources += 1;
    errors.push(...check(of, `${path}.${name}`));
  };
  each('fieldRef', (of, at) => fieldRefErrors(of, at, VARIABLE_FIELDS, profile));
  each('resourceFieldRef', (of, at) => resourceRefErrors(of, at, false));
  each('configMapKeyRef', keyErrors);
  each('secretKeyRef', keyErrors);
  each('fileKeyRef', () => []);
  const withFiles = profile.minor >= 35;
  const known = `\`fieldRef\`, \`resourceFieldRef\`, \`configMapKeyRef\`${withFiles ? ', `secretKeyRef` or `fileKeyRef`' : ' or `secretKeyRef`'}`;
  if (sources === 0) return [...errors, invalid(path, '', `must specify one of: ${known}`)];
  if (text(variable, 'value') !== '') {
    return [...errors, invalid(path, '', 'may not be specified when `value` is not empty')];
  }
  return sources > 1 ? [...errors, invalid(path, '', 'may not have more than one field specified at a time')] : errors;
}

function keyErrors(of: JsonObject, at: string): FieldError[] {
  const [name, key] = [text(of, 'name'), text(of, 'key')];
  const errors = nameErrors(`${at}.name`, name, dnsSubdomain);
  return [...errors, ...(key === '' ? [required(`${at}.key`)] : invalids(`${at}.key`, key, configKey(key)))];
}

function environmentFromErrors(sources: readonly JsonObject[], path: string, profile: Profile): FieldError[] {
  return sources.flatMap((source, index) => {
    const at = `${path}[${index}]`;
    const prefix = text(source, 'prefix');
    const errors =
      prefix === '' ? [] : invalids(`${at}.prefix`, prefix, environmentName(prefix, profile.relaxedEnvironmentNames));
    let count = 0;
    for (const name of ['configMapRef', 'secretRef']) {
      const reference = objectIf(source, name);
      if (reference === undefined) continue;
      count += 1;
      const of = text(reference, 'name');
      errors.push(...(of === '' ? [required(`${at}.${name}.name`)] : nameErrors(`${at}.${name}.name`, of, namePrefix)));
    }
    if (count === 0) errors.push(invalid(path, '', 'must specify one of: `configMapRef` or `secretRef`'));
    if (count > 1) errors.push(invalid(path, '', 'may not have more than one field specified at a time'));
    return errors;
  });
}

/** Some paths lack the index of the mount, exactly as upstream: errors must name the same fields as the server. */
function mountsErrors(container: JsonObject, path: string, { volumes }: PodContext): FieldError[] {
  const devices = list(container, 'volumeDevices');
  const paths = new Set<string>();
  return list(container, 'volumeMounts').flatMap((mount, index) => {
    const at = `${path}[${index}]`;
    const [name, mountPath, subPath, subPathExpr] = ['name', 'mountPath', 'subPath', 'subPathExpr'].map((field) =>
      text(mount, field),
    );
    const errors: FieldError[] = [];
    if (name === '') errors.push(required(`${at}.name`));
    if (!volumes.has(name)) errors.push(volumeNotFound(`${at}.name`, name));
    if (mountPath === '') errors.push(required(`${at}.mountPath`));
    if (paths.has(mountPath)) errors.push(invalid(`${at}.mountPath`, mountPath, 'must be unique'));
    paths.add(mountPath);
    if (devices.some((device) => text(device, 'name') === name)) {
      errors.push(invalid(`${at}.name`, name, 'must not already exist in volumeDevices'));
    }
    if (devices.some((device) => text(device, 'devicePath') === mountPath)) {
      errors.push(invalid(`${at}.mountPath`, mountPath, 'must not already exist as a path in volumeDevices'));
    }
    if (subPath !== '') errors.push(...descendingErrors(subPath, `${path}.subPath`));
    if (subPathExpr !== '') {
      if (subPath !== '') {
        errors.push(invalid(`${at}.subPathExpr`, subPathExpr, 'subPathExpr and subPath are mutually exclusive'));
      }
      errors.push(...descendingErrors(subPathExpr, `${path}.subPathExpr`));
    }
    return [...errors, ...propagationErrors(mount, container, path)];
  });
}

const PROPAGATIONS = ['Bidirectional', 'HostToContainer', 'None'];
const RECURSIONS = ['Disabled', 'Enabled', 'IfPossible'];

function propagationErrors(mount: JsonObject, container: JsonObject, path: string): FieldError[] {
  const errors: FieldError[] = [];
  const [propagation, recursion] = [textIf(mount, 'mountPropagation'), textIf(mount, 'recursiveReadOnly')];
  const isPrivileged = flag(object(container, 'securityContext'), 'privileged');
  if (propagation !== undefined && !PROPAGATIONS.includes(propagation)) {
    errors.push(notSupported(`${path}.mountPropagation`, propagation, PROPAGATIONS));
  }
  if (propagation === 'Bidirectional' && !isPrivileged) {
    errors.push(
      forbidden(
        `${path}.mountPropagation`,
        'Bidirectional mount propagation is available only to privileged containers',
      ),
    );
  }
  if (recursion === undefined || recursion === 'Disabled') return errors;
  const at = `${path}.recursiveReadOnly`;
  if (!RECURSIONS.includes(recursion)) return [...errors, notSupported(at, recursion, RECURSIONS)];
  if (!flag(mount, 'readOnly')) errors.push(forbidden(at, 'may only be specified when readOnly is true'));
  if (propagation !== undefined && propagation !== 'None') {
    errors.push(forbidden(at, 'may only be specified when mountPropagation is None or not specified'));
  }
  return errors;
}

function devicesErrors(container: JsonObject, path: string, { volumes }: PodContext): FieldError[] {
  const mounts = list(container, 'volumeMounts');
  const [paths, names] = [new Set<string>(), new Set<string>()];
  return list(container, 'volumeDevices').flatMap((device, index) => {
    const at = `${path}[${index}]`;
    const [name, devicePath] = [text(device, 'name'), text(device, 'devicePath')];
    const volume = volumes.get(name);
    const errors: FieldError[] = [];
    if (name === '') errors.push(required(`${at}.name`));
    if (names.has(name)) errors.push(invalid(`${at}.name`, name, 'must be unique'));
    if (volume === undefined) {
      errors.push(volumeNotFound(`${at}.name`, name));
    } else if (objectIf(volume, 'persistentVolumeClaim') === undefined && objectIf(volume, 'ephemeral') === undefined) {
      errors.push(
        invalid(
          `${at}.name`,
          name,
          'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
        ),
      );
    }
    if (devicePath === '') errors.push(required(`${at}.devicePath`));
    if (paths.has(devicePath)) errors.push(invalid(`${at}.devicePath`, devicePath, 'must be unique'));
    if (devicePath.split('/').includes('..')) {
      errors.push(invalid(`${at}.devicePath`, devicePath, "can not contain backsteps ('..')"));
    } else {
      paths.add(devicePath);
    }
    if (mounts.some((mount) => text(mount, 'name') === name)) {
      errors.push(invalid(`${at}.name`, name, 'must not already exist in volumeMounts'));
    }
    if (mounts.some((mount) => text(mount, 'mountPath') === devicePath)) {
      errors.push(invalid(`${at}.devicePath`, devicePath, 'must not already exist as a path in volumeMounts'));
    }
    if (name !== '') names.add(name);
    return errors;
  });
}

function restartPolicyErrors(container: JsonObject, at: string, { profile }: PodContext): FieldError[] {
  const policy = textIf(container, 'restartPolicy');
  if (!profile.containerRestartRules) {
    return policy === undefined ? [] : [forbidden(`${at}.restartPolicy`, 'may not be set for non-init containers')];
  }
  if (policy === undefined || ['Always', 'Never', 'OnFailure'].includes(policy)) return [];
  return [notSupported(`${at}.restartPolicy`, policy, ['Always', 'Never', 'OnFailure'])];
}

function initRestartPolicyErrors(container: JsonObject, at: string, context: PodContext): FieldError[] {
  const policy = textIf(container, 'restartPolicy');
  if (policy === undefined || policy === 'Always') return [];
  return context.profile.containerRestartRules
    ? restartPolicyErrors(container, at, context)
    : [notSupported(`${at}.restartPolicy`, policy, ['Always'])];
}
