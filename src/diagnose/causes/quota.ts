/** Pods and claims for which a ResourceQuota has no room. */
import { withRetry } from './advice';
import type { Explained, PodContext } from './cause';
import { patched } from '../../advice/kubectl';
import type { JsonObject } from '../../manifest/objects';
import type { Quantity } from '../../manifest/quantity';
import { quantityOf, quantityText } from '../../manifest/quantity';
import { list, number, numberIf, object } from '../../manifest/values';
import { specOf, statusOf } from '../live/metadata';
import { hasEnded, requestIn } from '../live/pod';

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
function amountIn(template: JsonObject, resource: string): bigint | undefined {
  if (resource === 'pods' || resource === 'count/pods') return quantityOf(1).nanos;
  const [, field = 'requests', name] = /^(?:(requests|limits)\.)?(cpu|memory|ephemeral-storage)$/.exec(resource) ?? [];
  if (name === undefined) return undefined;
  return field === 'requests'
    ? requestIn(template, name)
    : list(template, 'containers').reduce(
        (sum, each) => sum + quantityOf(object(object(each, 'resources'), 'limits')[name] ?? 0).nanos,
        0n,
      );
}

/** The number of pods that the workload still has to create. A Deployment needs one more for an update. */
function absentPods({ workload: { object: whole = {}, pods } }: PodContext): bigint {
  const wanted = numberIf(specOf(whole), 'replicas') ?? number(statusOf(whole), 'desiredNumberScheduled');
  return BigInt(Math.max(1, Math.trunc(wanted) - pods.filter((pod) => !hasEnded(pod)).length));
}

export function overQuota(context: PodContext, error: string): Explained | 'gone' | undefined {
  const [, name, ...amounts] = EXCEEDED.exec(error) ?? [];
  if (name === undefined) return undefined;
  const {
    live,
    workload: { namespace, template = {}, object: whole = {} },
  } = context;
  const [requested, used, limited] = amounts.map(amountsIn);
  const quota = live.find('ResourceQuota', name, namespace) ?? {};
  const hard = object(specOf(quota), 'hard');
  const limitOf = (resource: string): Quantity =>
    hard[resource] === undefined ? (limited.get(resource) ?? quantityOf(0)) : quantityOf(hard[resource]);
  const usedOf = (resource: string): bigint =>
    used.get(resource)?.nanos ?? quantityOf(object(statusOf(quota), 'used')[resource] ?? 0).nanos;
  const count = absentPods(context);
  const lacking = (each: ReadonlyMap<string, bigint>): (readonly [string, bigint])[] =>
    [...each]
      .map(([resource, amount]) => [resource, usedOf(resource) + count * amount] as const)
      .filter(([resource, needed]) => needed > limitOf(resource).nanos);
  const reported = new Map([...requested].map(([resource, { nanos }]) => [resource, nanos]));
  if (lacking(reported).length === 0) return 'gone';
  // The quota's other limits are raised too, or the next refusal is about them.
  const claims = quantityOf(list(specOf(whole), 'volumeClaimTemplates').length).nanos;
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
    cost: `raises a limit that the owner of the cluster has set, by what ${count === 1n ? 'one pod needs' : `${count} pods need`}`,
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
