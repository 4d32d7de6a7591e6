/** Steps for a change of the immutable fields of a StatefulSet: a new set adopts the pods of the old one. */
import { aroundMerge, orphanPods, recipes, replaceInTurn, restart, stopAll } from './steps';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { classOf } from '../../environment/placement/refused-claim';
import { classNameOf } from '../../manifest/claim-class';
import { list, object, text } from '../../manifest/values';
import type { Subject } from '../../subject';
import { type KeptTemplate, type TemplateChanges, sizeOf, templateChanges } from '../claim-templates';
import { detail, detailIf, listed, stay } from '../consequences/rule';
import { failoverChange } from '../failover';
import { ownEngineOf } from '../own-database';
import type { Detail } from '../report';
import { hasOrdinal, ordinalsOf } from '../run';
import type { RefusedSet, UpdatedSet } from '../set-change';

/** @param later the change after the steps */
export function stepsForSet({ differences }: RefusedSet, later: UpdatedSet): Detail[] {
  const {
    name,
    old,
    new: wanted,
    surroundings: {
      sync: { appliers },
    },
  } = later;
  const changes = templateChanges(old, wanted);
  if (changes.smaller.length > 0) {
    const { added, removed, larger, other } = changes;
    const hasMore =
      [added, removed, larger, other].some((each) => each.length > 0) ||
      differences.some(({ path }) => ['selector', 'serviceName', 'podManagementPolicy'].includes(path[1]));
    const sizes = changes.smaller.map((each) => sizeOf(each.old)).join(' and ');
    return [
      detail(
        'instead',
        `write ${sizes} again: a claim cannot get smaller${hasMore ? '. Then plan the other changes' : ''}`,
      ),
    ];
  }
  const failover = failoverChange(old, wanted);
  if (failover === 'removed') return [];
  const stops = failover === 'added';
  const growing = changes.larger.filter((each) => classOf(old, each.old)?.expands !== false);
  const [afterMerge, atOnce] = [true, false].map((waits) =>
    growing.filter((each) => growsOnlyAfterMerge(later, each) === waits).flatMap((each) => grow(old, each)),
  );
  const isOnlyGrowth = changes.added.length + changes.removed.length + changes.other.length === 0;
  return [
    ...changes.larger.filter((each) => !growing.includes(each)).flatMap((each) => keepSize(old, each)),
    ...changes.other.flatMap((each) => keepSpec(old, each)),
    ...(isOnlyGrowth ? initialStorage(wanted, growing) : []),
    ...recipes(
      'instead',
      aroundMerge(appliers, {
        namespace: old.namespace,
        resource: `statefulset ${name}`,
        before: atOnce,
        deletion: [orphanPods(old), ...(stops ? stopAll(old) : relabel(old, wanted))],
        note: appliers.old === undefined ? '. Never force the sync: that deletes the pods' : '',
        after: [...afterMerge, ...(stops ? [] : replacePods(later, changes))],
      }),
    ),
  ];
}

/** A StatefulDatabase can leave the template of its data as it is. */
const initialStorage = (wanted: Subject, growing: readonly KeptTemplate[]): Detail[] =>
  ownEngineOf(wanted) === undefined || growing.length === 0
    ? []
    : [
        detail(
          'better',
          `add initialStorage: ${sizeCode(sizeOf(growing[0].old))} to the database, and the claims grow with the merge`,
        ),
      ];

const UNITS: Readonly<Record<string, string>> = { Ki: 'kibi', Mi: 'mebi', Gi: 'gibi', Ti: 'tebi', Pi: 'pebi' };

/** `Size.gibibytes(10)` for `10Gi`. */
const sizeCode = (size: string): string =>
  size.replace(/^([\d.]+)([KMGTP]i)$/, (_, amount: string, unit: string) => `Size.${UNITS[unit]}bytes(${amount})`);

const claimsOf = (set: Subject, { name }: KeptTemplate): string[] =>
  ordinalsOf(set).map((ordinal) => `${name}-${set.name}-${ordinal}`);

/** Whether it is this change that sets `allowVolumeExpansion` in the class. */
const growsOnlyAfterMerge = ({ old, surroundings: { before } }: UpdatedSet, template: KeptTemplate): boolean =>
  before.storageClasses.some(
    ({ name, raw }) => name === classOf(old, template.old)?.name && raw.allowVolumeExpansion !== true,
  );

function grow(set: Subject, template: KeptTemplate): Step[] {
  const claims = claimsOf(set, template);
  const patch = JSON.stringify({ spec: { resources: { requests: { storage: sizeOf(template.new) } } } });
  return claims.length === 0
    ? []
    : [
        {
          words: `grow ${claims.length === 1 ? 'claim' : 'claims'} ${listed(claims)} (kubectl patch pvc)`,
          commands: claims.map((claim) => `${kubectl(set, `patch pvc ${claim}`)} --patch '${patch}'`),
        },
      ];
}

function keepSize(set: Subject, template: KeptTemplate): Detail[] {
  const claims = claimsOf(set, template);
  const why = `storage class ${classOf(set, template.old)!.name} lets no claim grow (allowVolumeExpansion)`;
  return detailIf(claims.length > 0, 'claims', `${stay(claims)} at ${sizeOf(template.old)}: ${why}`);
}

function keepSpec(set: Subject, template: KeptTemplate): Detail[] {
  const claims = claimsOf(set, template);
  const [from, to] = [template.old, template.new].map(classNameOf);
  const effect =
    from === to
      ? 'unchanged: only later claims follow the new template'
      : `in ${from ? `class ${from}` : 'the old class'}: only later claims get the new one. To move the data, copy them to new volumes`;
  return detailIf(claims.length > 0, 'claims', `${stay(claims)} ${effect}`);
}

/** The new set adopts only pods that its selector matches. The labels of its own template do. */
function relabel(old: Subject, wanted: Subject): Step[] {
  const [before, after] = [old, wanted].map(({ manifest }) => manifest.object.spec.template.metadata?.labels ?? {});
  const selector = object(object(wanted.manifest.raw, 'spec'), 'selector');
  const keys = [
    ...Object.keys(object(selector, 'matchLabels')),
    ...list(selector, 'matchExpressions').map((each) => text(each, 'key')),
  ];
  const labels = [...new Set(keys)]
    .filter((key) => before[key] !== after[key])
    .map((key) => (after[key] === undefined ? `${key}-` : `${key}=${after[key]}`))
    .join(' ');
  const pods = ordinalsOf(old)
    .map((ordinal) => `${old.name}-${ordinal}`)
    .join(' ');
  return labels === '' || pods === ''
    ? []
    : [
        {
          words: `give the pods the labels that the new selector asks for: ${labels} (kubectl label pod)`,
          commands: [`${kubectl(old, `label pod ${pods}`)} ${labels} --overwrite`],
        },
      ];
}

/** Adopted pods keep their volumes and their host names until they are replaced. */
function replacePods({ old, new: wanted, run }: UpdatedSet, { added, removed }: TemplateChanges): Step[] {
  const adopted = ordinalsOf(wanted).filter((ordinal) => hasOrdinal(old, ordinal));
  if (adopted.length === 0) return [];
  // stateful_set_control.go:processReplica tries to add the volume to the lowest pod that lacks it. The API server
  // refuses that, and the sync ends there: no pod is replaced, and no higher pod is created.
  if (added.length > 0) {
    return [
      replaceInTurn(
        wanted,
        adopted,
        'the controller cannot add a volume to a running pod: it repeats FailedUpdate, and replaces none',
      ),
    ];
  }
  const [from, to] = [old, wanted].map(({ manifest }) => manifest.object.spec.serviceName);
  const isReplaced = adopted.every((ordinal) => run?.deleted.includes(ordinal));
  return (removed.length > 0 || from !== to) && !isReplaced ? restart(wanted) : [];
}
