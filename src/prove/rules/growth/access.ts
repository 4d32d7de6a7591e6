/** What the sidecar needs to change a PVC: a way to the API server, and rights there. */
import { claimsOf, FILLS, id, SIDECAR } from './shared';
import { typed } from '../../../manifest/api/typed';
import type { PolicyRule } from '../../../manifest/api/types';
import type { Diagnostic, Sentence } from '../../../manifest/diagnostic';
import { ofKind } from '../../../manifest/nearby';
import type { Manifests } from '../../../manifest/objects';
import type { Subject } from '../../../subject';
import { isDatabase } from '../../../subject/database';
import type { GrowthLimits } from '../../../subject/growth';
import { serverPods } from '../../../subject/pod-groups';
import { blockToApiServer, canBlockTraffic } from '../../../subject/traffic';
import { found, podOf } from '../pods';

/** hygiene/database-traffic says this about the servers of a StatefulDatabase, because the sidecar has a token. */
export function withoutWay(subject: Subject, manifests: Manifests): Diagnostic[] {
  if (isDatabase(subject) || !canBlockTraffic(manifests)) return [];
  const [policy] = blockToApiServer(serverPods(subject), manifests)?.policies ?? [];
  if (policy === undefined) return [];
  return [
    {
      rule: id,
      severity: 'error',
      message:
        `the sidecar of maxStorage in StatefulSet ${subject.name} cannot reach the API server:` +
        ` the NetworkPolicy ${policy.name} restricts egress, and no policy allows it`,
      reason: FILLS,
      advice:
        'add a NetworkPolicy for these pods with {egress: [{ports: [{port: 443}, {port: 6443}, {port: 8443}]}]},' +
        ' which has the usual ports of an API server. Or leave maxStorage out',
      where: policy.at('spec'),
    },
  ];
}

const roles = ofKind('rbac.authorization.k8s.io/v1 Role');
const roleBindings = ofKind('rbac.authorization.k8s.io/v1 RoleBinding');

const has = (list: readonly string[] | undefined, wanted: string): boolean =>
  list?.some((each) => each === wanted || each === '*') === true;

function rulesForClaims(account: string, near: Manifests): PolicyRule[] {
  const bound = roleBindings(near)
    .map(({ raw }) => typed(raw, 'RoleBinding'))
    .filter(({ subjects = [] }) => subjects.some(({ kind, name }) => kind === 'ServiceAccount' && name === account))
    .map(({ roleRef }) => roleRef?.name);
  return roles(near)
    .filter(({ name }) => bound.includes(name))
    .flatMap(({ raw }) => typed(raw, 'Role').rules ?? [])
    .filter(({ apiGroups, resources }) => has(apiGroups, '') && has(resources, 'persistentvolumeclaims'));
}

export function withoutRights(volumes: readonly GrowthLimits[], subject: Subject, near: Manifests): Diagnostic[] {
  const account = podOf(subject).serviceAccountName || 'default';
  const rules = rulesForClaims(account, near);
  const allows = (verb: string, claim?: string): boolean =>
    rules.some(
      ({ verbs, resourceNames = [] }) =>
        has(verbs, verb) && (resourceNames.length === 0 || resourceNames.some((name) => name === claim)),
    );
  const error = (action: string, advice: Sentence, reason = FILLS): Diagnostic[] => [
    found(id, subject, SIDECAR, {
      severity: 'error',
      message: `no Role among the files lets the ServiceAccount ${account} ${action}`,
      reason,
      advice,
    }),
  ];
  const claims = claimsOf(volumes, subject);
  for (const claim of claims) {
    const [verb, ...others] = ['get', 'patch'].filter((each) => !allows(each, claim));
    // Kustomize renames a StatefulSet, and with it its PVCs, but not the names in a Role.
    if (others.length > 0)
      return error(
        `grow the PVC ${claim}`,
        'write the name, the replicas and the ServiceAccount in the program, and not in a patch,' +
          ' so that the Role follows them',
      );
    if (verb !== undefined) return error(`${verb} the PVC ${claim}`, 'write verbs: [get, patch] for it in the Role');
  }
  const hasPeers = claims.length > 0 && volumes.some(({ existingClaim }) => existingClaim === undefined);
  if (!hasPeers || allows('list')) return [];
  return error(
    'list the PVCs',
    "add {apiGroups: [''], resources: [persistentvolumeclaims], verbs: [list]} to the rules of the Role",
    'no PVC then follows its peers, and a replaced or added PVC can be too small for a copy of the data',
  );
}
