import { one, other, saidBy } from './server';

const said = saidBy('hygiene/openshift-user');
const NAMESPACE = other('Namespace', 'default', '', 'annotations: {openshift.io/sa.scc.uid-range: 1000680000/10000}');
const ROUTE = other('route.openshift.io/v1 Route', 'web');
const RBAC = 'rbac.authorization.k8s.io/v1';
const having = (context: string, ...objects: string[]) =>
  said('a:1', { pod: `serviceAccountName: db, securityContext: {${context}}`, objects });
const binding = (role: string, subject = 'kind: ServiceAccount, name: db', kind = 'RoleBinding') =>
  other(`${RBAC} ${kind}`, 'scc', `roleRef: {name: "${role}"}, subjects: [{${subject}}]`);

it('reports ids outside of the range of the namespace, or of any usual range', () => {
  expect(having('runAsUser: 999, fsGroup: 999', NAMESPACE)).toEqual(
    one('warning', 'not runAsUser 999 and fsGroup 999'),
  );
  expect(having('runAsUser: 1000690000', NAMESPACE)).toHaveLength(1);
  expect(having('fsGroup: 1001', ROUTE)).toHaveLength(1);
  expect(said('a:1', { container: 'securityContext: {runAsUser: 0}', objects: [ROUTE] })).toHaveLength(1);
});

it('accepts ids in the range, no ids, and other clusters', () => {
  expect(having('runAsUser: 1000689999, fsGroup: 1000680000', NAMESPACE)).toEqual([]);
  expect(having('runAsNonRoot: true', NAMESPACE)).toEqual([]);
  expect(having('runAsUser: 999')).toEqual([]);
});

it.each([
  [[binding('system:openshift:scc:anyuid')], 0],
  [
    [
      binding(
        'system:openshift:scc:nonroot-v2',
        'kind: Group, name: "system:serviceaccounts:default"',
        'ClusterRoleBinding',
      ),
    ],
    0,
  ],
  [
    [binding('own'), other(`${RBAC} Role`, 'own', 'rules: [{resources: [securitycontextconstraints], verbs: [use]}]')],
    0,
  ],
  [
    [
      other(
        'security.openshift.io/v1 SecurityContextConstraints',
        'own',
        'users: ["system:serviceaccount:default:db"]',
      ),
    ],
    0,
  ],
  [[binding('system:openshift:scc:anyuid', 'kind: ServiceAccount, name: web')], 1],
  [[binding('system:openshift:scc:restricted-v2')], 1],
])('with %j finds %d', (objects, count) => expect(having('runAsUser: 999', NAMESPACE, ...objects)).toHaveLength(count));
