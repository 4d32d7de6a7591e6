import { writeForAllPods } from './database-advice';
import { foundInPods, placedContainers, podRule } from './pod-rule';
import { maxReplicas } from './pods';
import type { LocatedContainer } from './pods';
import { needsOf, podNeeds } from './quota-needs';
import type { Needs } from './quota-needs';
import { typed } from '../../manifest/api/typed';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { JsonObject } from '../../manifest/json';
import { nearby, ofKind } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import type { Quantity } from '../../manifest/quantity';
import { parseQuantity, quantityOf, quantityText } from '../../manifest/quantity';
import type { Subject } from '../../subject';
import { type PodGroup, SERVERS, helperPods, isJob } from '../../subject/pod-groups';

const id = 'hygiene/quota';

/**
 * Considers the set and the other pods of its database: other uses of the namespace are not among the files. Quotas
 * with scopes are ignored, as they may not apply to these pods.
 */
export const quota = podRule({
  id,
  title: 'the quotas of the namespace have room for all pods and PVCs',
  checkPods: (pods, subject, manifests) =>
    quotasFor(subject, manifests).flatMap((resourceQuota) => {
      const refusal = withoutAmount(pods, subject, resourceQuota, manifests);
      if (refusal !== undefined) return refusal;
      if (pods.role !== SERVERS) return noRoomBesideServers(pods, subject, resourceQuota, manifests) ?? [];
      return tooSmall(subject, resourceQuota, needsOf(subject, manifests), maxReplicas(subject, manifests)) ?? [];
    }),
});

export const resourceQuotas = ofKind('v1 ResourceQuota');
const limitRanges = ofKind('v1 LimitRange');

export const quotasFor = ({ namespace }: Subject, manifests: Manifests): WrittenObject[] =>
  resourceQuotas(nearby(manifests, namespace)).filter(({ raw }) => !hasScopes(raw));

function hasScopes(raw: JsonObject): boolean {
  const { scopes = [], scopeSelector } = typed(raw, 'ResourceQuota').spec ?? {};
  return scopes.length > 0 || scopeSelector !== undefined;
}

export function hardLimits({ raw }: WrittenObject): [string, Quantity][] {
  const hard = typed(raw, 'ResourceQuota').spec?.hard ?? {};
  return Object.entries(hard).flatMap(([resource, amount]): [string, Quantity][] => {
    const quantity = parseQuantity(String(amount));
    return typeof quantity === 'string' ? [] : [[resource, quantity]];
  });
}

/**
 * The amount that each container must specify if a quota counts the resource
 * (quota/v1/evaluator/core/pods.go:Constraints), and the possible fields.
 */
const AMOUNT_FIELDS: { readonly [resource: string]: readonly (readonly ['requests' | 'limits', string])[] } = {
  'cpu': [
    ['requests', 'cpu'],
    ['limits', 'cpu'],
  ],
  'memory': [
    ['requests', 'memory'],
    ['limits', 'memory'],
  ],
  'requests.cpu': [
    ['requests', 'cpu'],
    ['limits', 'cpu'],
  ],
  'requests.memory': [
    ['requests', 'memory'],
    ['limits', 'memory'],
  ],
  'limits.cpu': [['limits', 'cpu']],
  'limits.memory': [['limits', 'memory']],
};

/** Whether a LimitRange gives containers this amount (core/v1/defaults.go:SetDefaults_LimitRangeItem). */
function hasDefault(counted: string, near: Manifests): boolean {
  const [kind, resource] = AMOUNT_FIELDS[counted][0];
  const items = limitRanges(near).flatMap(({ raw }) => typed(raw, 'LimitRange').spec?.limits ?? []);
  const defaults = items.flatMap((item) => [item.default, item.max]);
  if (kind === 'requests') defaults.push(...items.flatMap((item) => [item.defaultRequest, item.min]));
  return defaults.some((amounts) => amounts?.[resource] !== undefined);
}

/** The property that gives the servers the limits that a quota counts. None if they have them. */
function limitsProperty({ manifest }: Subject, resourceQuota: WrittenObject): string[] {
  const { requests = {}, limits = {} } = manifest.object.spec.template.spec.containers.at(0)?.resources ?? {};
  const counted = hardLimits(resourceQuota).map(([resource]) => resource);
  const lacksLimit = (resource: string) => counted.includes(`limits.${resource}`) && limits[resource] === undefined;
  if (!lacksLimit('cpu') && !lacksLimit('memory')) return [];
  const amounts = Object.entries(CONSTRUCT_AMOUNTS).map(([resource, { method, unit, example }]) => {
    const count = (amount: string | number): number => Number(quantityOf(amount).nanos / quantityOf(unit).nanos);
    const request = count(requests[resource] ?? limits[resource] ?? example);
    const limit = Math.max(request, count(limits[resource] ?? example));
    return `${resource}: { request: ${method}(${request}), limit: ${method}(${limit}) }`;
  });
  return [`resources: { ${amounts.join(', ')} }`];
}

const CONSTRUCT_AMOUNTS = {
  cpu: { method: 'Cpu.millis', unit: '1m', example: '1' },
  memory: { method: 'Size.mebibytes', unit: '1Mi', example: '2Gi' },
};

function withoutAmount(
  pods: PodGroup,
  subject: Subject,
  resourceQuota: WrittenObject,
  manifests: Manifests,
): Diagnostic | undefined {
  if (pods.spec.resources !== undefined) return undefined;
  for (const [resource] of hardLimits(resourceQuota)) {
    if (!Object.hasOwn(AMOUNT_FIELDS, resource) || hasDefault(resource, nearby(manifests, subject.namespace))) continue;
    const hasAmount = ({ container }: LocatedContainer) =>
      AMOUNT_FIELDS[resource].some(([kind, name]) => container.resources?.[kind]?.[name] !== undefined);
    const missing = placedContainers(pods).filter((placed) => !hasAmount(placed));
    if (missing.length === 0) continue;
    const names = missing.map(({ container }) => container.name).join(', ');
    return foundInPods(id, pods, missing[0].path, {
      severity: 'error',
      message:
        `ResourceQuota ${resourceQuota.name} refuses every pod of ${pods.title}: it counts ${resource},` +
        ` and no amount is given for ${names}`,
      reason:
        'where a quota counts cpu or memory, each container must give its amount;' +
        ' the controller tries again for ever, and only events show it',
      advice:
        writeForAllPods(subject, ...limitsProperty(subject, resourceQuota)) ??
        `write ${AMOUNT_FIELDS[resource][0].join('.')} in each container, init containers too,` +
          ' or add a LimitRange with a default',
    });
  }
  return undefined;
}

interface Bound {
  readonly resource: string;
  readonly hard: Quantity;
  /** The amount for one pod. */
  readonly need: bigint;
  /** The number of pods that fit. */
  readonly room: bigint;
}

function boundsOf(resourceQuota: WrittenObject, needs: Needs): Bound[] {
  return hardLimits(resourceQuota).flatMap(([resource, hard]) => {
    const need = needs.get(resource) ?? 0n;
    return need > 0n ? [{ resource, hard, need, room: hard.nanos / need }] : [];
  });
}

/** The number of pods of the set that fit into the quotas of its namespace, if there are any. */
export function roomIn(subject: Subject, manifests: Manifests): number | undefined {
  const quotas = quotasFor(subject, manifests);
  if (quotas.length === 0) return undefined;
  const needs = needsOf(subject, manifests);
  const rooms = quotas.flatMap((object) => boundsOf(object, needs)).map(({ room }) => Number(room));
  return rooms.length === 0 ? undefined : Math.min(...rooms);
}

function tooSmall(subject: Subject, resourceQuota: WrittenObject, needs: Needs, most: number): Diagnostic | undefined {
  const [tightest, ...others] = boundsOf(resourceQuota, needs);
  if (tightest === undefined) return undefined;
  const { resource, hard, need, room } = others.reduce(
    (least, other) => (other.room < least.room ? other : least),
    tightest,
  );
  if (room >= BigInt(most)) return undefined;
  const taken = (nanos: bigint): string => amountText(resource, nanos);
  // stateful_set_control.go:updateStatefulSet returns the error before it reaches the surplus pods.
  const deadlock = subject.parallel
    ? ', and under Parallel a smaller number of replicas may not end it: while one pod is refused,' +
      ' none is deleted (kubernetes#140858)'
    : '';
  return {
    rule: id,
    severity: room < BigInt(subject.replicas) ? 'error' : 'warning',
    message:
      `ResourceQuota ${resourceQuota.name} has room for ${room} of ${most} pods of StatefulSet ${subject.name}:` +
      ` ${resource} is ${quantityText(hard)}, and each takes ${taken(need)}`,
    reason:
      'the API server rejects the others, the controller tries again for ever,' + ` and only events show it${deadlock}`,
    advice:
      `raise ${resource} to ${taken(need * BigInt(most))} and what the rest of the namespace takes,` +
      ' or ask for less',
    where: resourceQuota.at('spec', 'hard', resource),
  };
}

const amountText = (resource: string, nanos: bigint): string =>
  quantityText({ nanos, format: /memory|storage/.test(resource) ? 'BinarySI' : 'DecimalSI' });

/** The Deployments run beside the servers all the time. Jobs can take turns. */
function noRoomBesideServers(
  pods: PodGroup,
  subject: Subject,
  resourceQuota: WrittenObject,
  manifests: Manifests,
): Diagnostic | undefined {
  const helpers = helperPods(subject, manifests);
  const serverNeeds = needsOf(subject, manifests);
  for (const [resource, hard] of hardLimits(resourceQuota)) {
    const need = ({ spec, replicas }: PodGroup) => (podNeeds(spec).get(resource) ?? 0n) * BigInt(replicas);
    const ofServers = (serverNeeds.get(resource) ?? 0n) * BigInt(subject.replicas);
    if (need(pods) === 0n || ofServers > hard.nanos) continue;
    let permanent = ofServers;
    let largestJob = 0n;
    for (const helper of helpers) {
      if (!isJob(helper)) permanent += need(helper);
      else if (need(helper) > largestJob) largestJob = need(helper);
    }
    const total = isJob(pods) ? permanent + need(pods) : permanent;
    if (total <= hard.nanos) continue;
    return {
      rule: id,
      severity: 'error',
      message:
        `ResourceQuota ${resourceQuota.name} has no room for ${pods.title} beside the other pods of StatefulSet` +
        ` ${subject.name}: ${resource} is ${quantityText(hard)},` +
        ` and together they take ${amountText(resource, total)}`,
      reason: 'the API server rejects the pods that come last, and only events show it',
      advice:
        `raise ${resource} to ${amountText(resource, permanent + largestJob)} and what the rest of the namespace` +
        ' takes, or ask for less',
      where: resourceQuota.at('spec', 'hard', resource),
    };
  }
  return undefined;
}
