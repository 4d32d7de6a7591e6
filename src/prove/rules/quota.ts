import { writeForAllPods } from './database-advice';
import { foundInPods, placedContainers, podRule } from './pod-rule';
import { field, list, mostReplicas } from './pods';
import type { Placed } from './pods';
import { needsOf, podNeeds } from './quota-needs';
import type { Needs } from './quota-needs';
import type { Diagnostic } from '../../manifest/diagnostic';
import { nearby, ofKind } from '../../manifest/nearby';
import { asJson, isObject } from '../../manifest/objects';
import type { JsonObject, Manifests, WrittenObject } from '../../manifest/objects';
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
  title: 'the quotas of the namespace have room for all pods and claims',
  checkPods: (pods, subject, manifests) =>
    quotasFor(subject, manifests).flatMap((given) => {
      const refusal = withoutAmount(pods, subject, given, manifests);
      if (refusal !== undefined) return refusal;
      if (pods.role !== SERVERS) return noRoomBesideServers(pods, subject, given, manifests) ?? [];
      return tooSmall(subject, given, needsOf(subject), mostReplicas(subject, manifests)) ?? [];
    }),
});

const resourceQuotas = ofKind('v1 ResourceQuota');
const limitRanges = ofKind('v1 LimitRange');

const quotasFor = ({ namespace }: Subject, manifests: Manifests): WrittenObject[] =>
  resourceQuotas(nearby(manifests, namespace)).filter(({ raw }) => !hasScopes(raw));

const hasScopes = (raw: JsonObject): boolean =>
  list(field(raw, 'spec', 'scopes')).length > 0 || isObject(field(raw, 'spec', 'scopeSelector'));

function hardOf({ raw }: WrittenObject): [string, Quantity][] {
  const hard = field(raw, 'spec', 'hard');
  return Object.entries(isObject(hard) ? hard : {}).flatMap(([resource, amount]): [string, Quantity][] => {
    const quantity = typeof amount === 'string' || typeof amount === 'number' ? parseQuantity(String(amount)) : '';
    return typeof quantity === 'string' ? [] : [[resource, quantity]];
  });
}

/**
 * The amount that each container must specify if a quota counts the resource
 * (quota/v1/evaluator/core/pods.go:Constraints), and the possible fields.
 */
const AMOUNT_FIELDS: { readonly [resource: string]: readonly (readonly string[])[] } = {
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
  const sources = kind === 'limits' ? ['default', 'max'] : ['default', 'max', 'defaultRequest', 'min'];
  const items = limitRanges(near).flatMap(({ raw }) => list(field(raw, 'spec', 'limits')));
  return items.some((item) => sources.some((source) => field(item, source, resource) !== undefined));
}

/** The property that gives the servers the limits that a quota counts. None if they have them. */
function limitsProperty({ manifest }: Subject, given: WrittenObject): string[] {
  const { requests = {}, limits = {} } = manifest.object.spec.template.spec.containers[0].resources ?? {};
  const counted = hardOf(given).map(([resource]) => resource);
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
  given: WrittenObject,
  manifests: Manifests,
): Diagnostic | undefined {
  if (isObject(field(asJson(pods.spec), 'resources'))) return undefined;
  for (const [resource] of hardOf(given)) {
    if (!Object.hasOwn(AMOUNT_FIELDS, resource) || hasDefault(resource, nearby(manifests, subject.namespace))) continue;
    const hasAmount = ({ container }: Placed) =>
      AMOUNT_FIELDS[resource].some((path) => field(asJson(container.resources ?? {}), ...path) !== undefined);
    const missing = placedContainers(pods).filter((placed) => !hasAmount(placed));
    if (missing.length === 0) continue;
    const names = missing.map(({ container }) => container.name).join(', ');
    return foundInPods(id, pods, missing[0].path, {
      severity: 'error',
      message: `ResourceQuota ${given.name} refuses every pod of ${pods.title}: it counts ${resource}, and no amount is given for ${names}`,
      reason:
        'where a quota counts cpu or memory, each container must give its amount; the controller tries again for ever, and only events show it',
      advice:
        writeForAllPods(subject, ...limitsProperty(subject, given)) ??
        `write ${AMOUNT_FIELDS[resource][0].join('.')} in each container, init containers too, or add a LimitRange with a default`,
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

function boundsOf(given: WrittenObject, needs: Needs): Bound[] {
  return hardOf(given).flatMap(([resource, hard]) => {
    const need = needs.get(resource) ?? 0n;
    return need > 0n ? [{ resource, hard, need, room: hard.nanos / need }] : [];
  });
}

/** The number of pods of the set that fit into the quotas of its namespace, if there are any. */
export function roomIn(subject: Subject, manifests: Manifests): number | undefined {
  const quotas = quotasFor(subject, manifests);
  if (quotas.length === 0) return undefined;
  const needs = needsOf(subject);
  const rooms = quotas.flatMap((each) => boundsOf(each, needs)).map(({ room }) => Number(room));
  return rooms.length === 0 ? undefined : Math.min(...rooms);
}

function tooSmall(subject: Subject, given: WrittenObject, needs: Needs, most: number): Diagnostic | undefined {
  const [tightest, ...others] = boundsOf(given, needs);
  if (tightest === undefined) return undefined;
  const { resource, hard, need, room } = others.reduce(
    (least, each) => (each.room < least.room ? each : least),
    tightest,
  );
  if (room >= BigInt(most)) return undefined;
  const taken = (nanos: bigint): string => amountText(resource, nanos);
  // stateful_set_control.go:updateStatefulSet returns the error before it reaches the surplus pods.
  const deadlock = subject.parallel
    ? ', and under Parallel a smaller number of replicas may not end it: while one pod is refused, none is deleted (kubernetes#140858)'
    : '';
  return {
    rule: id,
    severity: room < BigInt(subject.replicas) ? 'error' : 'warning',
    message: `ResourceQuota ${given.name} has room for ${room} of ${most} pods of StatefulSet ${subject.name}: ${resource} is ${quantityText(hard)}, and each takes ${taken(need)}`,
    reason: `the API server refuses the others, the controller tries again for ever, and only events show it${deadlock}`,
    advice: `raise ${resource} to ${taken(need * BigInt(most))} and what the rest of the namespace takes, or ask for less`,
    where: given.at('spec', 'hard', resource),
  };
}

const amountText = (resource: string, nanos: bigint): string =>
  quantityText({ nanos, format: /memory|storage/.test(resource) ? 'BinarySI' : 'DecimalSI' });

/** The Deployments run beside the servers all the time. Jobs can take turns. */
function noRoomBesideServers(
  pods: PodGroup,
  subject: Subject,
  given: WrittenObject,
  manifests: Manifests,
): Diagnostic | undefined {
  const helpers = helperPods(subject, manifests);
  const serverNeeds = needsOf(subject);
  for (const [resource, hard] of hardOf(given)) {
    const need = ({ spec, replicas }: PodGroup) => (podNeeds(asJson(spec)).get(resource) ?? 0n) * BigInt(replicas);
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
      message: `ResourceQuota ${given.name} has no room for ${pods.title} beside the other pods of StatefulSet ${subject.name}: ${resource} is ${quantityText(hard)}, and together they take ${amountText(resource, total)}`,
      reason: 'the API server refuses the pods that come last, and only events show it',
      advice: `raise ${resource} to ${amountText(resource, permanent + largestJob)} and what the rest of the namespace takes, or ask for less`,
      where: given.at('spec', 'hard', resource),
    };
  }
  return undefined;
}
