/** Objects that Helm or Argo CD deletes by itself. The model has only the controllers of Kubernetes. */
import { type Condition, DRAIN_SPARES } from './condition';
import { annotationsOf } from '../../../manifest/metadata';
import { nearby } from '../../../manifest/nearby';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { ARGO_HOOK, HELM_HOOK } from '../../../manifest/sync-step';
import { claimNames } from '../../../manifest/workloads';
import { podOf } from '../../rules/pods';

/** Without a policy, both tools delete a hook before they create it again. Only a policy for failures keeps it. */
function whyDeleted(object: WrittenObject): string | undefined {
  const annotations = annotationsOf(object.raw);
  const options = annotations['argocd.argoproj.io/sync-options'] ?? '';
  if (/\bForce=true\b/.test(options) && /\bReplace=true\b/.test(options))
    return `Argo CD does not sync ${kindAndName(object)}, which Force=true and Replace=true delete each time`;
  const key = [ARGO_HOOK, HELM_HOOK].find((each) => annotations[each]);
  if (key === undefined || /^\s*hook-?failed\s*$/i.test(annotations[`${key}-delete-policy`] ?? '')) return undefined;
  return `no tool deletes ${kindAndName(object)}, which is a hook (${key})`;
}

export const deletedSet: Condition = {
  claims: [
    'order/update',
    'update availability/quorum',
    'update availability/standby',
    'update stated/at-least-ready',
    'stated/updates-in-order',
    'stated/updates-at-most',
  ],
  find: ({ manifest }) => whyDeleted(manifest),
};

export const deletedBudget: Condition = {
  claims: [...DRAIN_SPARES, 'drain stated/at-least-ready'],
  find: ({ budgets }) => budgets.map(whyDeleted).find(Boolean),
};

/** A PVC that the pods name can go with a hook, or with its owner. */
export const deletedClaims: Condition = {
  claims: ['stated/keeps-volumes'],
  find(subject, manifests) {
    const names = claimNames(podOf(subject));
    for (const claim of nearby(manifests, subject.namespace).claims.filter(({ name }) => names.includes(name))) {
      const [owner] = claim.object.metadata.ownerReferences ?? [];
      const why = whyDeleted(claim) ?? (owner && `${owner.kind} ${owner.name} stays, which owns the PVC ${claim.name}`);
      if (why) return why;
    }
    return undefined;
  },
};
