import { needsImageUser, writeForAllPods } from './database-advice';
import { anyPodRule, foundInPods, placedContainers } from './pod-rule';
import type { Path } from './pods';
import { inProse } from '../../base/format';
import { UID_RANGE } from '../../environment';
import { typed } from '../../manifest/api/typed';
import type { StringMap, Subject as BindingSubject } from '../../manifest/api/types';
import { annotationsOf } from '../../manifest/metadata';
import { nearby, ofKind } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { type PodGroup } from '../../subject/pod-groups';
import type { Pods } from '../../subject/pods';
import { isDatabase } from '../../subject/database';
import { linear } from '../../manifest/linear';

const id = 'hygiene/openshift-user';

const GROUP_RANGE = 'openshift.io/sa.scc.supplemental-groups';
/** The ranges of namespaces begin here by default. */
const FIRST_ID = 1_000_000_000;

const namespaces = ofKind('v1 Namespace');
const constraints = ofKind('security.openshift.io/v1 SecurityContextConstraints');
const roles = ofKind('rbac.authorization.k8s.io/v1 Role');
const clusterRoles = ofKind('rbac.authorization.k8s.io/v1 ClusterRole');
const roleBindings = ofKind('rbac.authorization.k8s.io/v1 RoleBinding');
const clusterRoleBindings = ofKind('rbac.authorization.k8s.io/v1 ClusterRoleBinding');

/**
 * A warning, because an administrator may have granted another SCC outside of the files. An error for a database, whose
 * ids and ServiceAccounts the user has not chosen.
 */
export const openshiftUser = anyPodRule({
  id,
  title: 'on OpenShift, the pods run with ids that their namespace allows',
  aboutStart: true,
  checkPods: (pods, subject, manifests) => {
    if (!subject.cluster.isOpenShift) return [];
    const namespace = namespaces(manifests).find(({ name }) => name === subject.namespace);
    const refused = refusedIds(pods, annotationsOf(namespace?.raw));
    if (refused.length === 0 || hasOtherConstraints(pods, manifests)) return [];
    const distinct = (words: readonly string[]): string => inProse([...new Set(words)]);
    return [
      foundInPods(id, pods, [...refused[0].path, 'securityContext', refused[0].name], {
        severity: isDatabase(subject) ? 'error' : 'warning',
        message:
          `OpenShift refuses the pods of ${pods.title}: the SCC restricted-v2 allows only ids from the range of` +
          ` the namespace, not ${distinct(refused.map(({ name, value }) => `${name} ${value}`))}`,
        reason:
          'the StatefulSet is accepted,' +
          ' and only its events say "unable to validate against any security context constraint"',
        advice:
          adviseDatabase(pods, subject) ??
          `leave ${distinct(refused.map(({ name }) => name))} out if the image runs as any user,` +
            ' or let its ServiceAccount use the SCC ' +
            `${refused.some(({ value }) => value === 0) ? 'anyuid' : 'nonroot-v2'}`,
      }),
    ];
  },
});

interface RefusedId {
  readonly name: 'runAsUser' | 'fsGroup';
  readonly value: number;
  /** The path of the pod or container. */
  readonly path: Path;
}

/** @param annotations the annotations of the Namespace, which have its ranges */
function refusedIds(pods: PodGroup, annotations: StringMap): RefusedId[] {
  const users = annotations[UID_RANGE] ?? '';
  const ranges = { runAsUser: users, fsGroup: annotations[GROUP_RANGE] || users };
  const refused: RefusedId[] = [];
  const check = (name: RefusedId['name'], value: number | undefined, path: Path): void => {
    if (value !== undefined && !isInRange(value, ranges[name])) refused.push({ name, value, path });
  };
  check('runAsUser', pods.spec.securityContext?.runAsUser, pods.path);
  for (const { container, path } of placedContainers(pods)) {
    check('runAsUser', container.securityContext?.runAsUser, path);
  }
  check('fsGroup', pods.spec.securityContext?.fsGroup, pods.path);
  return refused;
}

/** A migration also has the ids of its application. */
function adviseDatabase({ role, spec }: PodGroup, subject: Pods): string | undefined {
  if (needsImageUser(subject)) {
    const account = spec.serviceAccountName || 'default';
    return (
      'the image needs its user:' +
      ` add a RoleBinding of the ClusterRole system:openshift:scc:nonroot-v2 for the ServiceAccount ${account}`
    );
  }
  const advice = writeForAllPods(subject, 'securityContext: {}');
  if (role !== 'migration') return advice;
  const migrate = spec.initContainers?.find(({ name }) => name === 'migrate');
  const { runAsUser, fsGroup } = { ...spec.securityContext, ...migrate?.securityContext };
  return runAsUser === undefined && fsGroup === undefined ? advice : `${advice}, and give the application no ids`;
}

/** A range is `first/count` or `first-last`; several are separated by commas. */
function isInRange(value: number, annotation: string): boolean {
  const ranges = [...annotation.matchAll(linear(/(\d+)([/-])(\d+)/g))];
  if (ranges.length === 0) return value >= FIRST_ID;
  return ranges.some(
    ([, first, sign, second]) =>
      value >= Number(first) && value <= (sign === '/' ? Number(first) + Number(second) - 1 : Number(second)),
  );
}

/** Whether the files let the ServiceAccount of the pods use an SCC other than the restricted ones. */
function hasOtherConstraints(pods: PodGroup, manifests: Manifests): boolean {
  const { namespace } = pods.written;
  const required = pods.annotations['openshift.io/required-scc'];
  if (required !== undefined) return !required.startsWith('restricted');
  const account = pods.spec.serviceAccountName || 'default';
  const names = [
    `system:serviceaccount:${namespace}:${account}`,
    `system:serviceaccounts:${namespace}`,
    'system:serviceaccounts',
    'system:authenticated',
  ];
  const isOwn = (subject: BindingSubject): boolean =>
    subject.kind === 'ServiceAccount'
      ? subject.name === account && [namespace, ''].includes(subject.namespace ?? '')
      : names.includes(subject.name);
  const near = nearby(manifests, namespace);
  const grants = (role: string): boolean =>
    /^system:openshift:scc:(?!restricted)/.test(role) ||
    [...roles(near), ...clusterRoles(manifests)].some((object) => object.name === role && usesConstraints(object));
  for (const { raw } of constraints(manifests)) {
    const { users = [], groups = [] } = typed(raw, 'SecurityContextConstraints');
    if ([...users, ...groups].some((name) => names.includes(name))) return true;
  }
  const bindings = [...roleBindings(near), ...clusterRoleBindings(manifests)].map(({ raw }) =>
    typed(raw, 'RoleBinding'),
  );
  return bindings.some(({ subjects = [], roleRef }) => subjects.some(isOwn) && grants(roleRef.name));
}

const usesConstraints = ({ raw }: WrittenObject): boolean =>
  (typed(raw, 'Role').rules ?? []).some((rule) => (rule.resources ?? []).includes('securitycontextconstraints'));
