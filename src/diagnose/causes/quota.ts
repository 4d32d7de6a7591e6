/** Pods and claims for which a ResourceQuota has no room. */
import { withRetry } from './advice';
import type { Explained, PodContext } from './cause';
import { patched } from '../../advice/kubectl';
import { typed } from '../../manifest/api/typed';
import type { PodSpec } from '../../manifest/api/types';
import type { Quantity } from '../../manifest/quantity';
import { quantityOf, quantityText } from '../../manifest/quantity';
import { claimTemplates, setSpec } from '../../manifest/workloads';
import { hasEnded, NO_TEMPLATE, requestIn } from '../live/pod';

/** quota/v1/resource_access.go and admission/plugin/resourcequota/controller.go:CheckRequest. */
const EXCEEDED = /exceeded quota: ([^\s,]+), requested: (\S+), used: (\S+), limited: ([^\s;\]]+)/;

const amountsIn = (pairs: string): Map<string, Quantity> =>
  new Map(
    pairs
      .replace(/,$/, '')
      .split(',')
      .map((pair) => [pair.split('=')[0], quantityOf(pair.split('=')[1])]),
  );

/** The amount that a pod of this template counts. Undefined for resources that are not in its spec. */
function amountIn(template: PodSpec, resource: string): bigint | undefined {
  if (resource === 'pods' || resource === 'count/pods') return quantityOf(1).nanos;
  const [, field = 'requests', name] = /^(?:(requests|limits)\.)?(cpu|memory|ephemeral-storage)$/.exec(resource) ?? [];
  if (name === undefined) return undefined;
  if (field === 'requests') return requestIn(template, name);
  return template.containers.reduce(
    (sum, container) => sum + quantityOf((container.resources?.limits ?? {})[name] ?? 0).nanos,
    0n,
  );
}

/** The number of pods that the workload still has to create. A Deployment needs one more for an update. */
function absentPods({ workload: { object = {}, pods } }: PodContext): bigint {
  const wanted = setSpec(object).replicas ?? typed(object, 'DaemonSet').status?.desiredNumberScheduled ?? 0;
  return BigInt(Math.max(1, Math.trunc(wanted) - pods.filter((pod) => !hasEnded(pod)).length));
}

export function overQuota(context: PodContext, error: string): Explained | 'gone' | undefined {
  const [, name, ...amounts] = EXCEEDED.exec(error) ?? [];
  if (name === undefined) return undefined;
  const { live } = context;
  const { namespace, template = NO_TEMPLATE, object = {} } = context.workload;
  const [requested, used, limited] = amounts.map(amountsIn);
  const quota = typed(live.find('ResourceQuota', name, namespace), 'ResourceQuota');
  const hard = quota.spec?.hard ?? {};
  const limitOf = (resource: string): Quantity =>
    hard[resource] === undefined ? (limited.get(resource) ?? quantityOf(0)) : quantityOf(hard[resource]);
  const usedOf = (resource: string): bigint =>
    used.get(resource)?.nanos ?? quantityOf((quota.status?.used ?? {})[resource] ?? 0).nanos;
  const count = absentPods(context);
  const lacking = (map: ReadonlyMap<string, bigint>): (readonly [string, bigint])[] =>
    [...map]
      .map(([resource, amount]) => [resource, usedOf(resource) + count * amount] as const)
      .filter(([resource, needed]) => needed > limitOf(resource).nanos);
  const reported = new Map([...requested].map(([resource, { nanos }]) => [resource, nanos]));
  if (lacking(reported).length === 0) return 'gone';
  // The quota's other limits are raised too, or the next refusal is about them.
  const claims = quantityOf(claimTemplates(object).length).nanos;
  const others = Object.keys(hard).map(
    (resource) =>
      [resource, resource === 'persistentvolumeclaims' ? claims : (amountIn(template, resource) ?? 0n)] as const,
  );
  const raised = lacking(new Map([...others, ...reported])).map(([resource, nanos]) => [
    resource,
    quantityText({ nanos, format: limitOf(resource).format }),
  ]);
  const step = {
    commands: [patched({ namespace }, 'resourcequota', name, { spec: { hard: Object.fromEntries(raised) } })],
    cost:
      'raises a limit that the owner of the cluster has set,' +
      ` by what ${count === 1n ? 'one pod needs' : `${count} pods need`}`,
  };
  const { observedTemplate = template } = context.workload;
  return {
    id: 'quota',
    which: `which is not created: the quota ${name} has no room for it`,
    remedy: withRetry(context, { steps: [step], changes: 'cause' }),
    // Webhooks and LimitRanges add to a pod, so only the difference between the templates counts.
    persistsIn: (other) =>
      lacking(
        new Map(
          [...reported].map(([resource, amount]) => [
            resource,
            amount + (amountIn(other, resource) ?? 0n) - (amountIn(observedTemplate, resource) ?? 0n),
          ]),
        ),
      ).length > 0,
  };
}
