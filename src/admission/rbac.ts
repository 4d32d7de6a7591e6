/** Roles and their bindings: rbac/validation/validation.go, with the defaults of rbac/v1/defaults.go. */
import type { FieldError } from './field';
import { invalid, invalids, notSupported, required } from './field';
import { selectorErrors } from './meta';
import { dnsSubdomain, pathSegment } from './names';
import type { Profile } from './profile';
import { same } from '../manifest/compare';
import type { JsonObject } from '../manifest/json';
import { list, object, objectIf, text, texts } from './values';

const GROUP = 'rbac.authorization.k8s.io';

export function roleErrors(role: JsonObject, _old: JsonObject | undefined, profile: Profile): FieldError[] {
  const aggregation = objectIf(role, 'aggregationRule');
  const [selectors, at] = [list(aggregation ?? {}, 'clusterRoleSelectors'), 'aggregationRule.clusterRoleSelectors'];
  return [
    ...list(role, 'rules').flatMap((rule, index) => ruleErrors(rule, `rules[${index}]`, role.kind === 'Role')),
    ...(aggregation !== undefined && selectors.length === 0
      ? [required(at, 'at least one clusterRoleSelector required if aggregationRule is non-nil')]
      : []),
    ...selectors.flatMap((selector, index) => selectorErrors(selector, `${at}[${index}]`, profile)),
  ];
}

function ruleErrors(rule: JsonObject, at: string, isNamespaced: boolean): FieldError[] {
  const lacks = (field: string): boolean => texts(rule, field).length === 0;
  const errors = lacks('verbs') ? [required(`${at}.verbs`, 'verbs must contain at least one value')] : [];
  const urls = texts(rule, 'nonResourceURLs');
  if (urls.length === 0) {
    return [
      ...errors,
      ...(lacks('apiGroups') ? [required(`${at}.apiGroups`, 'resource rules must supply at least one api group')] : []),
      ...(lacks('resources') ? [required(`${at}.resources`, 'resource rules must supply at least one resource')] : []),
    ];
  }
  const printed = { json: JSON.stringify(urls), go: `[]string{${urls.map((url) => JSON.stringify(url)).join(', ')}}` };
  return [
    ...errors,
    ...invalids(`${at}.nonResourceURLs`, printed, [
      ...(isNamespaced ? ['namespaced rules cannot apply to non-resource URLs'] : []),
      ...(['apiGroups', 'resources', 'resourceNames'].every(lacks)
        ? []
        : ['rules cannot apply to both regular resources and non-resource URLs']),
    ]),
  ];
}

function roleOf(binding: JsonObject): { readonly APIGroup: string; readonly Kind: string; readonly Name: string } {
  const role = object(binding, 'roleRef');
  return { APIGroup: text(role, 'apiGroup') || GROUP, Kind: text(role, 'kind'), Name: text(role, 'name') };
}

export function bindingErrors(binding: JsonObject, old: JsonObject | undefined): FieldError[] {
  const isNamespaced = binding.kind === 'RoleBinding';
  const role = roleOf(binding);
  const kinds = isNamespaced ? ['Role', 'ClusterRole'] : ['ClusterRole'];
  const printed = {
    json: JSON.stringify(role),
    go: `rbac.RoleRef{${Object.entries(role)
      .map(([name, value]) => `${name}:${JSON.stringify(value)}`)
      .join(', ')}}`,
  };
  return [
    ...(role.APIGroup === GROUP ? [] : [notSupported('roleRef.apiGroup', role.APIGroup, [GROUP])]),
    ...(kinds.includes(role.Kind) ? [] : [notSupported('roleRef.kind', role.Kind, kinds)]),
    ...(role.Name === '' ? [required('roleRef.name')] : invalids('roleRef.name', role.Name, pathSegment(role.Name))),
    ...list(binding, 'subjects').flatMap((subject, index) =>
      subjectErrors(subject, `subjects[${index}]`, isNamespaced),
    ),
    ...(old === undefined || same(roleOf(old), role)
      ? []
      : [invalid('roleRef', printed, 'cannot change roleRef', { kind: 'immutable' })]),
  ];
}

const SUBJECTS = ['ServiceAccount', 'User', 'Group'];

function subjectErrors(subject: JsonObject, at: string, isNamespaced: boolean): FieldError[] {
  const [kind, name, group] = ['kind', 'name', 'apiGroup'].map((field) => text(subject, field));
  const errors = name === '' ? [required(`${at}.name`)] : [];
  if (!SUBJECTS.includes(kind)) return [...errors, notSupported(`${at}.kind`, kind, SUBJECTS)];
  if (kind !== 'ServiceAccount') {
    return [...errors, ...(['', GROUP].includes(group) ? [] : [notSupported(`${at}.apiGroup`, group, [GROUP])])];
  }
  return [
    ...(name === '' ? errors : invalids(`${at}.name`, name, dnsSubdomain(name))),
    ...(group === '' ? [] : [notSupported(`${at}.apiGroup`, group, [''])]),
    ...(isNamespaced || text(subject, 'namespace') !== '' ? [] : [required(`${at}.namespace`)]),
  ];
}
