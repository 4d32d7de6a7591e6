/** Pods of a database that cannot work after the change. */
import { afterPruning } from '../../changes/pod-change';
import { ruleFor } from '../rule';
import type { Diagnostic } from '../../../manifest/diagnostic';
import type { Manifests } from '../../../manifest/objects';
import { checkOwnTraffic } from '../../../prove/rules/database-traffic';
import { helperNodes } from '../../../prove/rules/helper-nodes';
import { imageMirror } from '../../../prove/rules/image-mirror';
import { imageUser } from '../../../prove/rules/image-user';
import { limitRange } from '../../../prove/rules/limit-range';
import { meshInit } from '../../../prove/rules/mesh-init';
import { networkPolicy } from '../../../prove/rules/network-policy';
import { openshiftUser } from '../../../prove/rules/openshift-user';
import { quota } from '../../../prove/rules/quota';
import { scriptVariables } from '../../../prove/rules/script-variables';
import { substitution } from '../../../prove/rules/substitution';
import type { Subject } from '../../../subject';
import { SERVERS, podGroups } from '../../../subject/pod-groups';
import { canBlockTraffic } from '../../../subject/traffic';
import type { Consequence, Detail } from '../../report';
import { breaks, detail, warning } from '../details';
import { isDatabase } from '../../../subject/database';

/** Pod Security is judged with each workload (needs.ts). */
const POD_RULES = [quota, limitRange, openshiftUser, imageUser, helperNodes, imageMirror, meshInit, scriptVariables];

export const isAboutPlatform = ({ rule }: Diagnostic): boolean =>
  [...POD_RULES, networkPolicy].some(({ id }) => id === rule);

/** By role and rule, because the name of a Job changes with its pod. */
function podFindings(set: Subject, manifests: Manifests): Map<string, readonly Diagnostic[]> {
  const byKey = new Map<string, readonly Diagnostic[]>();
  for (const pods of podGroups(set, manifests)) {
    const findings = POD_RULES.flatMap(({ checkPods }) => checkPods(pods, set, manifests));
    if (canBlockTraffic(manifests)) {
      findings.push(...checkOwnTraffic(pods, set, manifests));
      if (pods.role === SERVERS) findings.push(...networkPolicy.check(set, manifests));
    }
    for (const [key, alike] of Map.groupBy(findings, ({ rule }) => `${pods.role} ${rule}`)) byKey.set(key, alike);
  }
  return byKey;
}

function describe(label: string, findings: readonly Pick<Diagnostic, 'message' | 'advice'>[]): Detail[] {
  const remedies = new Set(findings.flatMap(({ advice }) => advice ?? []));
  return [
    ...findings.map(({ message }) => detail(label, message)),
    ...[...remedies].map((advice) => detail('instead', advice)),
  ];
}

/** Sets of releases before 1.2.0 do not say that they are databases. */
function asDatabase(before: Subject, after: Subject): Subject {
  if (isDatabase(before)) return before;
  const object = { ...before.manifest.object, metadata: after.manifest.object.metadata };
  return { ...before, manifest: { ...before.manifest, object } };
}

/** If the old pods had the same finding, something outside of the files lets them work. */
export const databasePods = ruleFor(['created', 'updated', 'unchanged'], (change): Consequence | undefined => {
  if (!isDatabase(change.after)) return undefined;
  const findings = podFindings(change.after, afterPruning(change.surroundings));
  if (findings.size > 0 && change.kind !== 'created') {
    const before = podFindings(asDatabase(change.before, change.after), change.surroundings.before);
    for (const key of before.keys()) findings.delete(key);
  }
  if (findings.size === 0) return undefined;
  const added = [...findings.values()].flat();
  const errors = added.filter(({ severity }) => severity === 'error');
  if (errors.length > 0)
    return { rule: 'platform', headline: 'STUCK', fails: true, details: describe('stuck', errors) };
  return warning('platform', describe('may fail', added));
});

export const damagedScripts = ruleFor(['created', 'updated', 'unchanged'], (change): Consequence | undefined => {
  const findings = substitution.check(change.after, afterPruning(change.surroundings));
  if (findings.length === 0) return undefined;
  if (change.kind !== 'created' && substitution.check(change.before, change.surroundings.before).length > 0) {
    return change.kind === 'unchanged' ? undefined : warning('substitution', describe('script', findings));
  }
  return breaks('substitution', describe('script', findings));
});
