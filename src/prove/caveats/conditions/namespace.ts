/** Quotas, LimitRanges and Services of the namespace, as far as no rule decides them. */
import { BECOMES_READY, type Condition, FITS } from './condition';
import { lastingWorkloads } from './nodes';
import { READY_MAJORITY } from '../../../cluster/problem';
import { typed } from '../../../manifest/api/typed';
import type { PodSpec, ResourceList } from '../../../manifest/api/types';
import { type Json, type JsonObject, objectOrEmpty } from '../../../manifest/json';
import { nearby } from '../../../manifest/nearby';
import type { Manifests } from '../../../manifest/objects';
import { type Quantity, quantityOf } from '../../../manifest/quantity';
import { templateOfClaim } from '../../../manifest/template-claims';
import { allContainers, claimTemplates } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { limitItems, withLimitDefaults } from '../../rules/limit-defaults';
import { podOf } from '../../rules/pods';
import { hardLimits, resourceQuotas } from '../../rules/quota';
import { claimNeeds, type Needs, needsOf, podNeeds } from '../../rules/quota-needs';

const arrayOrEmpty = (value: Json | undefined): Json[] => (Array.isArray(value) ? value : []);

/** quota/v1/evaluator/core/pods.go:podMatchesScopeFunc. A scope that is not known here may apply. */
function mayCount(quota: JsonObject, pod: PodSpec): boolean {
  const { scopes = [], scopeSelector } = typed(quota, 'ResourceQuota').spec ?? {};
  const needs = podNeeds(pod);
  const isBestEffort = !needs.has('cpu') && !needs.has('memory');
  const named: JsonObject[] = scopes.map((scopeName) => ({ scopeName, operator: 'Exists' }));
  return [...named, ...arrayOrEmpty(objectOrEmpty(scopeSelector).matchExpressions).map(objectOrEmpty)].every(
    ({ scopeName, operator, values }) => {
      if (scopeName === 'Terminating' || scopeName === (isBestEffort ? 'NotBestEffort' : 'BestEffort')) return false;
      if (scopeName !== 'PriorityClass') return true;
      const isListed =
        values === undefined
          ? Boolean(pod.priorityClassName)
          : arrayOrEmpty(values).includes(pod.priorityClassName ?? '');
      return isListed === (operator === 'In' || operator === 'Exists');
    },
  );
}

/** hygiene/quota counts one StatefulSet alone, and leaves out quotas with scopes. */
export const sharedQuota: Condition = {
  claims: FITS,
  find(subject, manifests) {
    const near = nearby(manifests, subject.namespace);
    for (const quota of resourceQuotas(near)) {
      const counted = lastingWorkloads(near).filter(({ pod }) => mayCount(quota.raw, pod));
      if (!counted.some(({ written }) => written === subject.manifest)) continue;
      const uses: (readonly [Needs, number])[] = [
        [
          claimNeeds(
            near.claims.filter((claim) => !templateOfClaim(claim, near.statefulSets)).map(({ raw }) => raw),
            subject.cluster,
          ),
          1,
        ],
        ...counted.map(
          ({ pod, written, replicas = 1 }) =>
            [
              new Map([...podNeeds(pod), ...claimNeeds(claimTemplates(written.raw), subject.cluster)]),
              written === subject.manifest ? subject.replicas : replicas,
            ] as const,
        ),
      ];
      const own = needsOf(subject, manifests);
      const full = hardLimits(quota).find(
        ([resource, { nanos }]) =>
          own.get(resource) &&
          uses.reduce((sum, [needs, count]) => sum + Number(needs.get(resource) ?? 0) * count, 0) > Number(nanos),
      );
      if (full !== undefined)
        return `ResourceQuota ${quota.name} gets more ${full[0]}: the workloads of the files that it counts need more than it allows`;
    }
    return undefined;
  },
};

const REVISIONS = 'count/controllerrevisions.apps';

/** The controller stores a revision before it creates a pod of that revision (stateful_set_control.go:getStatefulSetRevisions). */
function quotaBelow(revisions: number, { namespace }: Subject, manifests: Manifests): string | undefined {
  const isTooSmall = ([resource, { nanos }]: [string, Quantity]): boolean =>
    resource === REVISIONS && Number(nanos) / 1e9 < revisions;
  return resourceQuotas(nearby(manifests, namespace)).find((quota) => hardLimits(quota).some(isTooSmall))?.name;
}

export const firstRevision: Condition = {
  claims: ['stated/starts-from-nothing', 'boot/completes', 'boot/restarts'],
  find(subject, manifests) {
    const quota = quotaBelow(1, subject, manifests);
    return quota && `ResourceQuota ${quota} allows a ControllerRevision`;
  },
};

/** An update needs room for the history, the current revision and the new revision. */
export const nextRevision: Condition = {
  claims: ['rollout/converges', 'rollout/recovers'],
  find(subject, manifests) {
    const revisions = subject.manifest.object.spec.revisionHistoryLimit + 2;
    const quota = quotaBelow(revisions, subject, manifests);
    return (
      quota && `ResourceQuota ${quota} allows ${revisions} ControllerRevisions, which is revisionHistoryLimit plus two`
    );
  },
};

/** hygiene/limit-range checks the least and the most of single containers and PVCs. */
export const otherLimits: Condition = {
  claims: FITS,
  find(subject, manifests) {
    const items = limitItems(manifests, subject.namespace);
    if (items.length === 0) return undefined;
    const pod = withLimitDefaults(podOf(subject), items);
    for (const { type, min, max, maxLimitRequestRatio } of items.filter(
      (item) => item.type !== 'PersistentVolumeClaim',
    )) {
      const parts =
        type === 'Pod' ? [pod] : allContainers(pod).map((container): PodSpec => ({ containers: [container] }));
      for (const needs of parts.map(podNeeds)) {
        const amount = (kind: string, resource: string): number => Number(needs.get(`${kind}.${resource}`)) / 1e9;
        // A missing amount is NaN, and fails each comparison, as it fails admission.
        const holds = (bounds: ResourceList = {}, isWithin: (resource: string, bound: number) => boolean): boolean =>
          Object.entries(bounds).every(([resource, bound]) =>
            isWithin(resource, Number(quantityOf(bound).nanos) / 1e9),
          );
        if (
          !holds(
            maxLimitRequestRatio,
            (resource, most) => amount('limits', resource) / amount('requests', resource) <= most + 1e-9,
          )
        )
          return 'the maxLimitRequestRatio of the LimitRange is raised, which refuses these pods';
        const isWithin =
          holds(min, (resource, least) => amount('requests', resource) >= least) &&
          holds(max, (resource, most) => amount('limits', resource) <= most);
        if (type === 'Pod' && !isWithin) return 'the LimitRange of type Pod is widened, which refuses these pods';
      }
    }
    return undefined;
  },
};

/** The model resolves the names of the governing Service. */
export function serviceOfReadyPeers({ names, services, readiness, manifest }: Subject): string | undefined {
  if (readiness.model !== READY_MAJORITY || names.ownService === manifest.object.spec.serviceName) return undefined;
  return services.find(({ name, object: { spec } }) => name === names.ownService && !spec.publishNotReadyAddresses)
    ?.name;
}

export const readyPeers: Condition = {
  claims: BECOMES_READY,
  find(subject) {
    const service = serviceOfReadyPeers(subject);
    return service && `the members find each other without Service ${service}, which leads only to ready pods`;
  },
};
