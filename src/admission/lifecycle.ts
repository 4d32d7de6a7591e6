/** Probes and hooks of a container: core/validation/validation.go:validateLifecycle, validateProbe, validateHandler. */
import type { FieldError } from './field';
import { forbidden, invalid, invalids, nonNegative, notSupported, required } from './field';
import { headerName, portName, portNumber } from './names';
import type { JsonObject } from '../manifest/json';
import { fieldOf, list, number, numberIf, object, objectIf, text, texts } from './values';

export function lifecycleErrors(container: JsonObject, at: string, gracePeriod: number): FieldError[] {
  const lifecycle = object(container, 'lifecycle');
  return [
    ...['postStart', 'preStop'].flatMap((name) =>
      handlerErrors(objectIf(lifecycle, name), `${at}.lifecycle.${name}`, gracePeriod),
    ),
    ...probeErrors(objectIf(container, 'livenessProbe'), `${at}.livenessProbe`, 'liveness', gracePeriod),
    ...probeErrors(objectIf(container, 'readinessProbe'), `${at}.readinessProbe`, 'readiness', gracePeriod),
    ...probeErrors(objectIf(container, 'startupProbe'), `${at}.startupProbe`, 'startup', gracePeriod),
  ];
}

function probeErrors(
  probe: JsonObject | undefined,
  at: string,
  kind: 'liveness' | 'readiness' | 'startup',
  gracePeriod: number,
): FieldError[] {
  if (probe === undefined) return [];
  const errors = handlerErrors(probe, at, gracePeriod);
  for (const name of [
    'initialDelaySeconds',
    'timeoutSeconds',
    'periodSeconds',
    'successThreshold',
    'failureThreshold',
  ]) {
    errors.push(...nonNegative(`${at}.${name}`, number(probe, name)));
  }
  const grace = numberIf(probe, 'terminationGracePeriodSeconds');
  if (grace !== undefined && grace <= 0) {
    errors.push(invalid(`${at}.terminationGracePeriodSeconds`, grace, 'must be greater than 0'));
  }
  if (kind === 'readiness') {
    return grace === undefined
      ? errors
      : [...errors, invalid(`${at}.terminationGracePeriodSeconds`, grace, 'must not be set for readinessProbes')];
  }
  const successes = number(probe, 'successThreshold');
  return successes === 1 ? errors : [...errors, invalid(`${at}.successThreshold`, successes, 'must be 1')];
}

const HANDLERS = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'];

function handlerErrors(handler: JsonObject | undefined, at: string, gracePeriod: number): FieldError[] {
  if (handler === undefined) return [];
  const given = HANDLERS.filter((name) => objectIf(handler, name) !== undefined);
  if (given.length === 0) return [required(at, 'must specify a handler type')];
  const [first, ...others] = given;
  return [
    ...actionErrors(first, object(handler, first), `${at}.${first}`, gracePeriod),
    ...others.map((name) => forbidden(`${at}.${name}`, 'may not specify more than 1 handler type')),
  ];
}

function actionErrors(name: string, action: JsonObject, at: string, gracePeriod: number): FieldError[] {
  switch (name) {
    case 'exec':
      return texts(action, 'command').length === 0 ? [required(`${at}.command`)] : [];
    case 'httpGet': {
      const [path, scheme] = [text(action, 'path'), text(action, 'scheme')];
      const errors = path === '' ? [required(`${at}.path`)] : [];
      errors.push(...portOrNameErrors(fieldOf(action, 'port'), `${at}.port`));
      if (!['HTTP', 'HTTPS'].includes(scheme)) errors.push(notSupported(`${at}.scheme`, scheme, ['HTTP', 'HTTPS']));
      return [
        ...errors,
        ...list(action, 'httpHeaders').flatMap((header) =>
          invalids(`${at}.httpHeaders`, text(header, 'name'), headerName(text(header, 'name'))),
        ),
      ];
    }
    case 'tcpSocket':
      return portOrNameErrors(fieldOf(action, 'port'), `${at}.port`);
    case 'grpc':
      return portOrNameErrors(number(action, 'port'), `${at}.port`);
    default: {
      const seconds = number(action, 'seconds');
      const isFine = seconds >= 0 && seconds <= gracePeriod;
      return isFine
        ? []
        : [invalid(at, seconds, `must be non-negative and less than terminationGracePeriodSeconds (${gracePeriod})`)];
    }
  }
}

export function portOrNameErrors(port: unknown, at: string): FieldError[] {
  if (typeof port === 'string') return invalids(at, port, portName(port));
  const value = typeof port === 'number' ? port : 0;
  return invalids(at, value, portNumber(value));
}
