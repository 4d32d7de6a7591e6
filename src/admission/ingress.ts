/** Ingresses: networking/validation/validation.go. */
import type { FieldError } from './field';
import { invalid, invalids, notSupported, required } from './field';
import {
  dns1035Label,
  dnsLabel,
  dnsSubdomain,
  ipAddress,
  pathSegment,
  portName,
  portNumber,
  wildcardDomain,
} from './names';
import type { Profile } from './profile';
import type { JsonObject } from '../manifest/json';
import { list, number, object, objectIf, text, textIf, texts } from './values';

const CLASS = 'kubernetes.io/ingress.class';

export function ingressErrors(ingress: JsonObject, old: JsonObject | undefined, profile: Profile): FieldError[] {
  const spec = object(ingress, 'spec');
  const [backend, className] = [objectIf(spec, 'defaultBackend'), textIf(spec, 'ingressClassName')];
  const annotated = textIf(object(object(ingress, 'metadata'), 'annotations'), CLASS);
  const noRules = { json: spec.rules === undefined ? 'null' : '[]', go: '[]networking.IngressRule(nil)' };
  return [
    ...(backend === undefined && list(spec, 'rules').length === 0
      ? [invalid('spec', noRules, 'either `defaultBackend` or `rules` must be specified')]
      : []),
    ...(backend === undefined ? [] : backendErrors(backend, 'spec.defaultBackend', profile)),
    ...list(spec, 'rules').flatMap((rule, index) => ruleErrors(rule, `spec.rules[${index}]`, profile)),
    ...list(spec, 'tls').flatMap((tls, index) => tlsErrors(tls, `spec.tls[${index}]`)),
    ...(className === undefined ? [] : invalids('spec.ingressClassName', className, dnsSubdomain(className))),
    // Only ValidateIngressCreate checks this.
    ...(old === undefined && className !== undefined && annotated !== undefined && annotated !== className
      ? [invalid(`annotations.${CLASS}`, annotated, 'must match `ingressClassName` when both are specified')]
      : []),
  ];
}

const hostErrors = (host: string, at: string): FieldError[] =>
  invalids(at, host, (host.includes('*') ? wildcardDomain : dnsSubdomain)(host));

function tlsErrors(tls: JsonObject, at: string): FieldError[] {
  const secret = text(tls, 'secretName');
  return [
    ...texts(tls, 'hosts').flatMap((host, index) => hostErrors(host, `${at}.hosts[${index}]`)),
    ...(secret === '' ? [] : invalids(`${at}.secretName`, secret, dnsSubdomain(secret))),
  ];
}

function ruleErrors(rule: JsonObject, at: string, profile: Profile): FieldError[] {
  const [host, http] = [text(rule, 'host'), objectIf(rule, 'http')];
  const paths = list(http ?? {}, 'paths');
  return [
    ...(ipAddress(host).length === 0 ? [invalid(`${at}.host`, host, 'must be a DNS name, not an IP address')] : []),
    ...(host === '' ? [] : hostErrors(host, `${at}.host`)),
    ...(http !== undefined && paths.length === 0 ? [required(`${at}.http.paths`)] : []),
    ...paths.flatMap((path, index) => pathErrors(path, `${at}.http.paths[${index}]`, profile)),
  ];
}

const PATH_TYPES = ['Exact', 'ImplementationSpecific', 'Prefix'];

function pathErrors(of: JsonObject, at: string, profile: Profile): FieldError[] {
  const [path, type] = [text(of, 'path'), textIf(of, 'pathType')];
  if (type === undefined) return [required(`${at}.pathType`, 'pathType must be specified')];
  const isFree = type === 'ImplementationSpecific';
  const wrong = [
    ...(path.startsWith('/') || (isFree && path === '') ? [] : ['must be an absolute path']),
    ...(isFree ? [] : ['//', '/./', '/../', '%2f', '%2F'])
      .filter((part) => path.includes(part))
      .map((part) => `must not contain '${part}'`),
    ...(isFree ? [] : ['/..', '/.']).filter((end) => path.endsWith(end)).map((end) => `cannot end with '${end}'`),
  ];
  return [
    ...(PATH_TYPES.includes(type)
      ? invalids(`${at}.path`, path, wrong)
      : [notSupported(`${at}.pathType`, type, PATH_TYPES)]),
    ...backendErrors(object(of, 'backend'), `${at}.backend`, profile),
  ];
}

function backendErrors(backend: JsonObject, at: string, profile: Profile): FieldError[] {
  const [service, resource] = [objectIf(backend, 'service'), objectIf(backend, 'resource')];
  if (service !== undefined && resource !== undefined) {
    return [invalid(at, '', 'cannot set both resource and service backends')];
  }
  if (service !== undefined) return serviceErrors(service, at, profile);
  if (resource === undefined) return [invalid(at, '', 'resource or service backend is required')];
  return ['kind', 'name'].flatMap((field) => {
    const [path, value] = [`${at}.resource.${field}`, text(resource, field)];
    return value === '' ? [required(path)] : invalids(path, value, pathSegment(value));
  });
}

function serviceErrors(service: JsonObject, at: string, { relaxedServiceNames }: Profile): FieldError[] {
  const name = text(service, 'name');
  const errors =
    name === ''
      ? [required(`${at}.service.name`)]
      : invalids(`${at}.service.name`, name, (relaxedServiceNames ? dnsLabel : dns1035Label)(name));
  const [named, numbered] = [text(object(service, 'port'), 'name'), number(object(service, 'port'), 'number')];
  if (named !== '' && numbered !== 0) return [...errors, invalid(at, '', 'cannot set both port name & port number')];
  if (named !== '') return [...errors, ...invalids(`${at}.service.port.name`, named, portName(named))];
  if (numbered !== 0) return [...errors, ...invalids(`${at}.service.port.number`, numbered, portNumber(numbered))];
  return [...errors, required(at, 'port name or number is required')];
}
