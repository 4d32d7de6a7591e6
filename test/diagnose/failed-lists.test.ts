/** Goal: an error of kubectl never turns into a fault of the cluster, and the errors of other API groups do not count. */
import { diagnosisOfText, listOf } from './live';
import { promisedObjects, verdictsOf } from './promised';
import { LIVE_KINDS } from '../../src/diagnose/live/kinds';

const forbidden = (resource: string, group: string): string =>
  `Error from server (Forbidden): ${resource}${group && `.${group}`} is forbidden: User "system:serviceaccount:shop:diagnose"` +
  ` cannot list resource "${resource}" in API group "${group}" in the namespace "shop"`;
const UNAVAILABLE = 'the server is currently unable to handle the request';

const after = (errors: readonly string[], objects = promisedObjects('production')) =>
  diagnosisOfText(`${listOf(objects)}\n${errors.join('\n')}\n`);

test('the command names its kinds, because the category `all` also has those of Flux', () => {
  expect(LIVE_KINDS).not.toContain('all');
});

test.each([
  forbidden('kustomizations', 'kustomize.toolkit.fluxcd.io'),
  forbidden('services', 'serving.knative.dev'),
  forbidden('gateways', 'gateway.networking.k8s.io'),
  forbidden('rolebindings', 'rbac.authorization.k8s.io'),
  `Error from server (ServiceUnavailable): ${UNAVAILABLE} (get pods.metrics.k8s.io)`,
  `E0109 01:02:03.456789   12345 memcache.go:287] couldn't get resource list for metrics.k8s.io/v1beta1: ${UNAVAILABLE}`,
  `E0109 01:02:03.456789   12345 memcache.go:287] "Unhandled Error" err="couldn't get resource list for external.metrics.k8s.io/v1beta1: ${UNAVAILABLE}"`,
  `error: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1`,
  'Error from server: conversion webhook for postgresql.cnpg.io/v1, Kind=Cluster failed: Post "https://hook.svc:443/convert": EOF',
])('a healthy cluster passes beside: %s', (error) => {
  expect(after([error])).toMatchObject({ exitCode: 0, unread: [] });
});

const GROUPS: { readonly [kind: string]: string } = {
  StatefulSet: 'apps',
  Deployment: 'apps',
  ReplicaSet: 'apps',
  ControllerRevision: 'apps',
  Job: 'batch',
  CronJob: 'batch',
  PodDisruptionBudget: 'policy',
  StorageClass: 'storage.k8s.io',
  Role: 'rbac.authorization.k8s.io',
  RoleBinding: 'rbac.authorization.k8s.io',
  ValidatingAdmissionPolicy: 'admissionregistration.k8s.io',
  ValidatingAdmissionPolicyBinding: 'admissionregistration.k8s.io',
};

const ERRORS: [string, (resource: string, group: string) => string][] = [
  ['Forbidden', forbidden],
  [
    '429',
    (resource, group) =>
      `Error from server (TooManyRequests): the server has received too many requests and has asked us to try again later (get ${resource}${group && `.${group}`})`,
  ],
  ['429 without a name', () => 'Error from server (TooManyRequests): Too many requests, please try again later.'],
  ['a timeout of etcd', () => 'Error from server: etcdserver: request timed out'],
  [
    'a lost connection',
    (resource, group) =>
      `Get "https://10.0.0.1/${group ? `apis/${group}` : 'api'}/v1/namespaces/shop/${resource}?limit=500": http2: client connection lost`,
  ],
];

describe.each(['production', 'guarded', 'dumps'])('%s', (name) => {
  const objects = promisedObjects(name);
  const before = verdictsOf(after([], objects));
  const kinds = [...new Set<string>(objects.map(({ kind }) => kind))];

  test.each(ERRORS)('no list that fails with %s breaks a promise, or makes a workload stuck', (_, errorOf) => {
    const accusations = kinds.flatMap((kind) => {
      const resource = `${kind.toLowerCase()}s`.replace(/ys$/, 'ies').replace(/sss$/, 'sses');
      const others = objects.filter((each) => each.kind !== kind);
      const { sets, workloads } = after([errorOf(resource, GROUPS[kind] ?? '')], others);
      const promises = sets.flatMap((set) => set.promises ?? []);
      return [
        ...promises.filter(({ promise, verdict }) => verdict === 'broken' && before[promise] !== 'broken'),
        ...[...sets, ...workloads].filter(({ state }) => state === 'STUCK' || state === 'LOSES'),
      ].map((each) => `${kind}: ${'what' in each ? each.what : each.why}`);
    });
    expect(accusations).toEqual([]);
  });
});

test.each(ERRORS)('policies whose list fails with %s give a question mark', (_, errorOf) => {
  const objects = promisedObjects('guarded').filter(({ kind }) => kind !== 'ValidatingAdmissionPolicy');
  const diagnosis = after([errorOf('validatingadmissionpolicies', GROUPS.ValidatingAdmissionPolicy)], objects);
  expect([diagnosis.exitCode, verdictsOf(diagnosis)['the order guard']]).toEqual([3, 'unknown']);
});

test('the error of another command is no failed list', () => {
  const diagnosis = after(['Error from server (NotFound): pods "db-7" not found'], promisedObjects('no-policies'));
  expect(verdictsOf(diagnosis)['the order guard']).toBe('broken');
});
