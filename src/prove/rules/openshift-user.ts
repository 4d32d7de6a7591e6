import { needsImageUser, writeForAllPods } from './database-advice';
import { foundInPods, placedContainers, podRule } from './pod-rule';
import { field } from './pods';
import { inProse } from '../../base/format';
import { UID_RANGE } from '../../environment';
import { nearby, ofKind } from '../../manifest/nearby';
import type { JsonObject, Manifests, WrittenObject } from '../../manifest/objects';
import { asJson } from '../../manifest/objects';
import { list, object, text, texts } from '../../manifest/values';
import type { Subject } from '../../subject';
import { type PodGroup, isDatabase } from '../../subject/pod-groups';

const id = 'hygiene/openshift-user';

const GROUP_RANGE = 'openshift.io/sa.scc.supplemental-groups';
/** The ranges of namespaces begin here by default. */
const FIRST_ID = 1_000_000_000;

const namespaces = ofKind('v1 Namespace');
const constraints = ofKind('security.openshift.io/v1 SecurityContextConstraints');
const [roles, clusterRoles, roleBindings, clusterRoleBindings] = [
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
].map((kind) => ofKind(`rbac.authorization.k8s.io/v1 ${kind}`));

/**
 * A warning, because an administrator may have granted another SCC outside of the files. An error for a database, whose
 * ids and ServiceAccounts the user has not chosen.
 */
export const openshiftUser = podRule({
  id,
  title: 'on OpenShift, the pods run with ids that their namespace allows',
  aboutStart: true,
  checkPods: (pods, subject, manifests) => {
    if (!subject.cluster.isOpenShift) return [];
    const namespace = namespaces(manifests).find(({ name }) => name === subject.namespace);
    const annotations = object(object(namespace?.raw ?? {}, 'metadata'), 'annotations');
    const pod = { container: pods.spec, path: pods.path };
    const refused = [
      ...[pod, ...placedContainers(pods)].map((each) => ({
        ...each,
        name: 'runAsUser',
        range: text(annotations, UID_RANGE),
      })),
      { ...pod, name: 'fsGroup', range: text(annotations, GROUP_RANGE) || text(annotations, UID_RANGE) },
    ].flatMap(({ container, path, name, range }) => {
      const value = field(asJson(container), 'securityContext', name);
      return typeof value === 'number' && !isInRange(value, range) ? [{ name, value, path }] : [];
    });
    if (refused.length === 0 || hasOtherConstraints(pods, manifests)) return [];
    const distinct = (words: readonly string[]): string => inProse([...new Set(words)]);
    return [
      foundInPods(id, pods, [...refused[0].path, 'securityContext', refused[0].name], {
        severity: isDatabase(subject) ? 'error' : 'warning',
        message: `OpenShift refuses the pods of ${pods.title}: the SCC restricted-v2 allows only ids from the range of the namespace, not ${distinct(refused.map(({ name, value }) => `${name} ${value}`))}`,
        reason:
          'the set is accepted, and only its events say "unable to validate against any security context constraint"',
        advice:
          adviseDatabase(pods, subject) ??
          `leave ${distinct(refused.map(({ name }) => name))} out if the image runs as any user, or let its ServiceAccount use the SCC ${refused.some(({ value }) => value === 0) ? 'anyuid' : 'nonroot-v2'}`,
      }),
    ];
  },
});

/** A migration also has the ids of its application. */
function adviseDatabase({ role, spec }: PodGroup, subject: Subject): string | undefined {
  if (needsImageUser(subject)) {
    const account = text(asJson(spec), 'serviceAccountName') || 'default';
    return `the image needs its user: add a RoleBinding of the ClusterRole system:openshift:scc:nonroot-v2 for the ServiceAccount ${account}`;
  }
  const advice = writeForAllPods(subject, 'securityContext: {}');
  if (role !== 'migration') return advice;
  const migrate = spec.initContainers?.find(({ name }) => name === 'migrate');
  const { runAsUser, fsGroup } = { ...spec.securityContext, ...migrate?.securityContext };
  return runAsUser === undefined && fsGroup === undefined ? advice : `${advice}, and give the application no ids`;
}

/** A range is `first/count` or `first-last`; several are separated by commas. */
function isInRange(value: number, written: string): boolean {
  const ranges = [...written.matchAll(/(\d+)([/-])(\d+)/g)];
  return ranges.length === 0
    ? value >= FIRST_ID
    : ranges.some(
        ([, first, sign, second]) =>
          value >= Number(first) && value <= (sign === '/' ? Number(first) + Number(second) - 1 : Number(second)),
      );
}

/** Whether the files let the ServiceAccount of the pods use an SCC other than the restricted ones. */
function hasOtherConstraints(pods: PodGroup, manifests: Manifests): boolean {
  const { namespace } = pods.written;
  const required = pods.annotations['openshift.io/required-scc'];
  if (required !== undefined) return !required.startsWith('restricted');
  const account = text(asJson(pods.spec), 'serviceAccountName') || 'default';
  const names = [
    `system:serviceaccount:${namespace}:${account}`,
    `system:serviceaccounts:${namespace}`,
    'system:serviceaccounts',
    'system:authenticated',
  ];
  const isOwn = (each: JsonObject): boolean =>
    text(each, 'kind') === 'ServiceAccount'
      ? text(each, 'name') === account && [namespace, ''].includes(text(each, 'namespace'))
      : names.includes(text(each, 'name'));
  const near = nearby(manifests, namespace);
  const grants = (role: string): boolean =>
    /^system:openshift:scc:(?!restricted)/.test(role) ||
    [...roles(near), ...clusterRoles(manifests)].some((each) => each.name === role && usesConstraints(each));
  return (
    constraints(manifests).some(({ raw }) =>
      [...texts(raw, 'users'), ...texts(raw, 'groups')].some((name) => names.includes(name)),
    ) ||
    [...roleBindings(near), ...clusterRoleBindings(manifests)].some(
      ({ raw }) => list(raw, 'subjects').some(isOwn) && grants(text(object(raw, 'roleRef'), 'name')),
    )
  );
}

const usesConstraints = ({ raw }: WrittenObject): boolean =>
  list(raw, 'rules').some((rule) => texts(rule, 'resources').includes('securitycontextconstraints'));
