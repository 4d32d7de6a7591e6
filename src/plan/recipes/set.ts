/** Steps for a change of the immutable fields of a StatefulSet: a new set adopts the pods of the old one. */
import { allowsGrowth } from '../apply/bound-claims';
import { stopAndDelete } from './cold-start';
import { stepsToMove, stepsToReplaceVolumes } from './moves';
import { aroundMerge, orphanPods, recipe, recipes, replaceInTurn, restart, stopAll } from './steps';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { classOf } from '../../environment/placement/refused-claim';
import { classNameOf, requestedSize } from '../../manifest/claims';
import { unique } from '../../manifest/grouped';
import { selectorKeys } from '../../manifest/selector';
import { podLabels } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { type KeptTemplate, templateChanges, type TemplateChanges } from '../changes/claim-templates';
import { defaultsChange } from '../changes/earlier-defaults';
import { failoverChange } from '../changes/failover';
import type { Detail } from '../report';
import { claimsStay, detail, listed, podNames } from '../rules/details';
import { hasOrdinal, ordinalsOf } from '../controller/run';
import type { RefusedSet, UpdatedSet } from '../changes/set-change';
import { ownEngineOf } from '../../subject/database';

/** @param later the change after the steps */
export function stepsForSet({ differences }: RefusedSet, later: UpdatedSet): Detail[] {
  const { name, before, after } = later;
  const { appliers } = later.surroundings.sync;
  const changes = templateChanges(before, after);
  if (changes.smaller.length > 0) {
    const { added, removed, larger, other } = changes;
    const hasMore =
      [added, removed, larger, other].some((candidate) => candidate.length > 0) ||
      differences.some(({ path }) => ['selector', 'serviceName', 'podManagementPolicy'].includes(path[1]));
    const sizes = changes.smaller.map((template) => requestedSize(template.before)).join(' and ');
    return [
      detail(
        'instead',
        `write ${sizes} again: a PVC cannot get smaller${hasMore ? '. Then plan the other changes' : ''}`,
      ),
    ];
  }
  const failover = failoverChange(before, after);
  if (failover === 'removed') return [];
  const hasOtherDefaults = defaultsChange(before, after) !== undefined;
  const stops = hasOtherDefaults || failover === 'added';
  const deletion = hasOtherDefaults
    ? stopAndDelete(before)
    : [orphanPods(before), ...(stops ? stopAll(before) : relabel(before, after))];
  const growing = changes.larger.filter((template) => canGrow(later, template));
  const waiting = growing.filter((template) => growsOnlyAfterMerge(later, template));
  const afterMerge = waiting.flatMap((template) => grow(before, template));
  const atOnce = growing
    .filter((template) => !waiting.includes(template))
    .flatMap((template) => grow(before, template));
  const moving = changes.other.filter((template) => classNameOf(template.before) !== classNameOf(template.after));
  const names = moving.map((template) => template.name);
  const canReplace = names.length > 0 && !stops && after.replicas === before.replicas;
  const replacement = canReplace ? stepsToReplaceVolumes(after, names, later.surroundings.after) : undefined;
  const move = names.length > 0 && !replacement ? stepsToMove(before, later.surroundings.before) : undefined;
  const isOnlyGrowth = changes.added.length + changes.removed.length + changes.other.length === 0;
  return [
    ...changes.larger
      .filter((template) => !growing.includes(template))
      .flatMap((template) => keepSize(before, template)),
    ...changes.other.flatMap((template) =>
      replacement && moving.includes(template) ? [] : keepSpec(before, template, move),
    ),
    ...(isOnlyGrowth ? initialStorage(after, growing) : []),
    ...recipes(
      'instead',
      aroundMerge(appliers, {
        namespace: before.namespace,
        resource: `statefulset ${name}`,
        before: atOnce,
        deletion,
        note: appliers.before === undefined && !hasOtherDefaults ? '. Never force the sync: that deletes the pods' : '',
        after: [...afterMerge, ...(stops ? [] : replacePods(later, changes)), ...(replacement ?? [])],
      }),
    ),
    ...(move ? [recipe('to move', move)] : []),
  ];
}

/** A StatefulDatabase can leave the template of its data as it is. */
function initialStorage(wanted: Subject, growing: readonly KeptTemplate[]): Detail[] {
  if (ownEngineOf(wanted) === undefined || growing.length === 0) return [];
  return [
    detail(
      'better',
      `add initialStorage: ${sizeCode(requestedSize(growing[0].before))} to the database,` +
        ' and the PVCs grow with the merge',
    ),
  ];
}

const UNITS: Readonly<Record<string, string>> = { Ki: 'kibi', Mi: 'mebi', Gi: 'gibi', Ti: 'tebi', Pi: 'pebi' };

/** `Size.gibibytes(10)` for `10Gi`. */
const sizeCode = (size: string): string =>
  size.replace(/^([\d.]+)([KMGTP]i)$/, (_, amount: string, unit: string) => `Size.${UNITS[unit]}bytes(${amount})`);

const claimsOf = (set: Subject, { name }: KeptTemplate): string[] =>
  ordinalsOf(set).map((ordinal) => `${name}-${set.name}-${ordinal}`);

/** The class may be described in the profile of the cluster, or be in any unit. An unknown one is taken to allow it. */
const canGrow = ({ before, surroundings }: UpdatedSet, template: KeptTemplate): boolean =>
  classOf(before, template.before)?.expands ?? allowsGrowth(template.before, surroundings.otherUnits.findClass) ?? true;

/** Whether it is this change that sets `allowVolumeExpansion` in the class. */
function growsOnlyAfterMerge({ before, surroundings }: UpdatedSet, template: KeptTemplate): boolean {
  const className = classOf(before, template.before)?.name;
  return surroundings.before.storageClasses.some(
    ({ name, object }) => name === className && !object.allowVolumeExpansion,
  );
}

function grow(set: Subject, template: KeptTemplate): Step[] {
  const claims = claimsOf(set, template);
  const patch = JSON.stringify({ spec: { resources: { requests: { storage: requestedSize(template.after) } } } });
  if (claims.length === 0) return [];
  return [
    {
      words: `grow ${claims.length === 1 ? 'PVC' : 'PVCs'} ${listed(claims)} (kubectl patch pvc)`,
      commands: claims.map((claim) => `${kubectl(set, `patch pvc ${claim}`)} --patch '${patch}'`),
    },
  ];
}

function keepSize(set: Subject, template: KeptTemplate): Detail[] {
  const claims = claimsOf(set, template);
  const className = classOf(set, template.before)?.name ?? classNameOf(template.before);
  const storageClass = className === undefined ? 'the default storage class' : `storage class ${className || '""'}`;
  const why = `${storageClass} lets no PVC grow (allowVolumeExpansion)`;
  return claimsStay(claims, { suffix: ` at ${requestedSize(template.before)}: ${why}` });
}

function keepSpec(set: Subject, template: KeptTemplate, move: readonly Step[] | undefined): Detail[] {
  const claims = claimsOf(set, template);
  const from = classNameOf(template.before);
  const to = classNameOf(template.after);
  const effect =
    from === to
      ? 'unchanged: only later PVCs follow the new template'
      : `in ${from ? `class ${from}` : 'the old class'}:` +
        ` only later PVCs get the new one. To move the data, ${move ? 'give the new class to a database with another name' : 'copy them to new volumes'}`;
  return claimsStay(claims, { suffix: ` ${effect}` });
}

/** The new set adopts only pods that its selector matches. The labels of its own template do. */
function relabel(before: Subject, after: Subject): Step[] {
  const oldLabels = podLabels(before.manifest.raw);
  const newLabels = podLabels(after.manifest.raw);
  const labels = unique(selectorKeys(after.manifest.object.spec.selector))
    .filter((key) => oldLabels[key] !== newLabels[key])
    .map((key) => (newLabels[key] === undefined ? `${key}-` : `${key}=${newLabels[key]}`))
    .join(' ');
  const pods = podNames(before).join(' ');
  if (labels === '' || pods === '') return [];
  const words = `give the pods the labels that the new selector asks for: ${labels} (kubectl label pod)`;
  return [{ words, commands: [`${kubectl(before, `label pod ${pods}`)} ${labels} --overwrite`] }];
}

/** Adopted pods keep their volumes and their host names until they are replaced. */
function replacePods({ before, after, run }: UpdatedSet, { added, removed }: TemplateChanges): Step[] {
  const adopted = ordinalsOf(after).filter((ordinal) => hasOrdinal(before, ordinal));
  if (adopted.length === 0) return [];
  // stateful_set_control.go:processReplica tries to add the volume to the lowest pod that lacks it. The API server
  // refuses that, and the sync ends there: no pod is replaced, and no higher pod is created.
  if (added.length > 0) {
    return [
      replaceInTurn(
        after,
        adopted,
        'the controller cannot add a volume to a running pod: it repeats FailedUpdate, and replaces none',
      ),
    ];
  }
  const changesService = before.manifest.object.spec.serviceName !== after.manifest.object.spec.serviceName;
  const isReplaced = adopted.every((ordinal) => run?.deleted.includes(ordinal));
  return (removed.length > 0 || changesService) && !isReplaced ? restart(after) : [];
}
