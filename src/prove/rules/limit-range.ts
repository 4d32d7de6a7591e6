import { anyPodRule, foundInPods, placedContainers } from './pod-rule';
import type { Path } from './pods';
import { typed } from '../../manifest/api/typed';
import type { LimitRangeItem, ResourceList, ResourceRequirements } from '../../manifest/api/types';
import type { Diagnostic, Sentence } from '../../manifest/diagnostic';
import { nearby, ofKind } from '../../manifest/nearby';
import type { WrittenObject } from '../../manifest/objects';
import { quantityOf, quantityText } from '../../manifest/quantity';
import { claimTemplates } from '../../manifest/workloads';
import { type PodGroup, SERVERS } from '../../subject/pod-groups';
import type { Pods } from '../../subject/pods';
import { isDatabase } from '../../subject/database';

const id = 'hygiene/limit-range';

/** Something with requests and limits: a container, or a claim. */
interface Sized {
  readonly type: 'Container' | 'PersistentVolumeClaim';
  readonly name: string;
  readonly requests: ResourceList;
  readonly limits: ResourceList;
  readonly path: Path;
}

function sizedIn(pods: PodGroup, subject: Pods): Sized[] {
  const claims = pods.role === SERVERS ? claimTemplates(subject.manifest.raw) : [];
  const sized = (type: Sized['type'], name: string, resources: ResourceRequirements, path: Path): Sized => ({
    type,
    name,
    requests: resources.requests ?? {},
    limits: resources.limits ?? {},
    path,
  });
  return [
    ...placedContainers(pods).map(({ container: { name, resources = {} }, path }) =>
      sized('Container', name, resources, path),
    ),
    ...claims.map(({ metadata, spec }, index) =>
      sized('PersistentVolumeClaim', metadata?.name ?? '', spec?.resources ?? {}, [
        'spec',
        'volumeClaimTemplates',
        index,
        'spec',
      ]),
    ),
  ];
}

/** The written amounts, or the defaults of the LimitRange (core/v1/defaults.go:SetDefaults_LimitRangeItem). */
function amountsOf(
  { requests, limits }: Sized,
  item: LimitRangeItem,
  resource: string,
): readonly (readonly [string, unknown])[] {
  const defaultLimit = item.default?.[resource] ?? item.max?.[resource];
  const defaultRequest = item.defaultRequest?.[resource] ?? defaultLimit ?? item.min?.[resource];
  return [
    ['requests', requests[resource] ?? limits[resource] ?? defaultRequest],
    ['limits', limits[resource] ?? defaultLimit],
  ];
}

/**
 * The first amount outside the bounds (plugin/pkg/admission/limitranger). Limits on the sum of a pod are not checked.
 */
function outOfBounds(
  pods: PodGroup,
  subject: Pods,
  range: WrittenObject,
  item: LimitRangeItem,
  sized: Sized,
): Diagnostic | undefined {
  for (const [field, word, sign] of [
    ['min', 'minimum', -1n],
    ['max', 'maximum', 1n],
  ] as const) {
    for (const [resource, bound] of Object.entries(item[field] ?? {})) {
      const wrong = amountsOf(sized, item, resource).find(
        ([, amount]) => amount !== undefined && (quantityOf(amount).nanos - quantityOf(bound).nanos) * sign > 0n,
      );
      if (wrong === undefined) continue;
      const [which, amount] = wrong;
      const path = `resources.${which}.${resource}`;
      return foundInPods(id, pods, [...sized.path, 'resources', which, resource], {
        severity: 'error',
        message:
          `LimitRange ${range.name} refuses every ${sized.type === 'Container' ? 'pod' : 'PVC'} of` +
          ` ${pods.title}: ${path} of ${sized.name} is ${quantityText(quantityOf(amount))},` +
          ` and the ${word} is ${quantityText(quantityOf(bound))}`,
        reason:
          'the API server takes the StatefulSet and refuses what it makes; the controller tries again for ever,' +
          ' and only events show it',
        advice: isDatabase(subject)
          ? adviseDatabase(pods, sized, `${field}.${resource}: ${quantityText(quantityOf(amount))}`)
          : `write ${path}: ${quantityText(quantityOf(bound))}, or another ${word} in the LimitRange`,
      });
    }
  }
  return undefined;
}

/** The options that size the main container of each role. The other containers have fixed amounts. */
const RESOURCE_OPTIONS = new Map([
  ['migrate', 'resources of addMigration'],
  ['pgbouncer', 'resources of addPooler'],
  ['backup', 'resources of backups'],
  ['verify', 'resources of verify'],
  ['restore', 'resources of initialData'],
]);

function adviseDatabase({ role, spec }: PodGroup, { type, name }: Sized, bound: string): Sentence {
  const widen = `write ${bound} in the LimitRange`;
  if (type === 'PersistentVolumeClaim') return `change storage of the StatefulDatabase, or ${widen}`;
  const isServer = role === SERVERS && spec.containers[0].name === name;
  const option = isServer ? 'resources of the StatefulDatabase' : RESOURCE_OPTIONS.get(name);
  return option === undefined ? widen : `change ${option}, or ${widen}`;
}

/** The default limit is also given to a container that requests more, which makes its pod invalid. */
function aboveDefault(
  pods: PodGroup,
  range: WrittenObject,
  item: LimitRangeItem,
  sized: Sized,
): Diagnostic | undefined {
  if (sized.type !== 'Container') return undefined;
  for (const [resource, limit] of Object.entries(item.default ?? {})) {
    const request = quantityOf(sized.requests[resource] ?? 0);
    if (sized.limits[resource] !== undefined || request.nanos <= quantityOf(limit).nanos) continue;
    return foundInPods(id, pods, [...sized.path, 'resources', 'requests', resource], {
      severity: 'error',
      message:
        `LimitRange ${range.name} makes every pod of ${pods.title} invalid:` +
        ` ${sized.name} requests ${quantityText(request)} of ${resource},` +
        ` and gets the default limit ${quantityText(quantityOf(limit))}`,
      reason: 'a request must not exceed its limit; the controller tries again for ever, and only events show it',
      advice:
        `write a limit for ${resource} in resources, or default.${resource}:` +
        ` ${quantityText(request)} in the LimitRange`,
    });
  }
  return undefined;
}

const limitRanges = ofKind('v1 LimitRange');

export const limitRange = anyPodRule({
  id,
  title: 'containers and PVCs stay within the LimitRanges of their namespace',
  checkPods: (pods, subject, manifests) => {
    const findings: Diagnostic[] = [];
    for (const range of limitRanges(nearby(manifests, subject.namespace))) {
      for (const item of typed(range.raw, 'LimitRange').spec?.limits ?? []) {
        for (const sized of sizedIn(pods, subject).filter(({ type }) => type === item.type)) {
          const finding = outOfBounds(pods, subject, range, item, sized) ?? aboveDefault(pods, range, item, sized);
          if (finding !== undefined) findings.push(finding);
        }
      }
    }
    return findings;
  },
});
