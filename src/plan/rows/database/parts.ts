/** Gives a `StatefulDatabase` one row: the routine changes of its other objects become lines of its set. */
import { inProse } from '../../../base/format';
import { unique } from '../../../manifest/grouped';
import type { WrittenObject } from '../../../manifest/objects';
import { isWorkload } from '../../../manifest/workloads';
import { isMigration, ownerAmong, roleOf, ROLES } from '../../../subject/database/parts';
import { latestOf } from '../../apply/applied';
import type { ObjectChange } from '../../changes/object-change';
import type { SetChange } from '../../changes/set-change';
import { type Consequence, type Detail, isSerious, type ObjectPlan, type Plan, type SetPlan } from '../../report';
import { detail, detailIf, listed } from '../../rules/details';
import { changedProperties } from '../../changes/changed-properties';

interface Part {
  readonly object: WrittenObject;
  readonly row: ObjectPlan;
}

type Rows = Pick<Plan, 'sets' | 'objects'>;

/** @param rows one for each change, in the same order */
export function withParts(rows: Rows, sets: readonly SetChange[], objects: readonly ObjectChange[]): Rows {
  const ownerOf = ownerAmong(sets.map(({ manifest }) => manifest));
  const parts = objects.map(({ applied }, index) => {
    const object = latestOf(applied);
    return { object, row: rows.objects[index], owner: ownerOf(object) };
  });
  const routine = parts.filter(({ row }) => row.outcome !== 'unchanged' && !row.consequences?.some(isSerious));
  const byOwner = Map.groupBy(routine, ({ owner }) => owner);
  return {
    sets: rows.sets.map((row, index) => withLines(row, sets[index], byOwner.get(sets[index].manifest) ?? [])),
    objects: parts.map(({ object, row, owner }) => (owner === undefined ? row : asPart({ object, row }, owner))),
  };
}

/** A migration runs the user's own program, so only its start stays in doubt. */
function asPart({ object, row }: Part, owner: WrittenObject): ObjectPlan {
  const { unchecked: _unchecked, hasSchema: _hasSchema, ...checked } = row;
  return { ...checked, partOf: owner.name, ...(!isMigration(object) && { internal: { isTested: true } }) };
}

/** Each database has these, and its rights follow its properties. */
function goesWithoutSaying({ object: { kind, raw } }: Part, change: SetChange): boolean {
  if (change.kind === 'removed') return true;
  if (change.kind !== 'created') return kind.endsWith('Role') && changedProperties(change).length > 0;
  return (
    ['PodDisruptionBudget', 'Service'].includes(kind) || ['accounts', 'initialize', 'record'].includes(roleOf(raw))
  );
}

function withLines(set: SetPlan, change: SetChange, parts: readonly Part[]): SetPlan {
  const details = [
    ...describeParts(parts.filter((part) => !goesWithoutSaying(part, change))),
    ...describeNeeds(parts),
    ...ownDetails(parts),
  ];
  if (details.length === 0) return set;
  const lines: Consequence = { rule: 'around', headline: 'CHANGES', fails: false, details };
  const first = set.consequences.findIndex(({ afterSteps }) => afterSteps);
  const at = first < 0 ? set.consequences.length : first;
  const migrates =
    set.outcome !== 'created' && parts.some(({ object, row }) => isMigration(object) && row.outcome === 'created');
  const changes = migrates ? [...set.changes, 'a migration'] : set.changes;
  return { ...set, changes, consequences: [...set.consequences.slice(0, at), lines, ...set.consequences.slice(at)] };
}

/** Objects of the other kinds only serve these and the pods. */
const TITLES: ReadonlyMap<string, string> = new Map([
  ['Certificate', 'its certificate'],
  ['NetworkPolicy', 'its NetworkPolicy'],
  ['PodDisruptionBudget', 'its PodDisruptionBudget'],
  ['PrometheusRule', 'its alerts'],
  ['ServiceMonitor', 'its ServiceMonitor'],
]);

function titleOf({ object, row }: Part): string | undefined {
  const { kind, name, raw } = object;
  // A Job that has left the manifests has run before.
  if (isWorkload(object)) return row.consequences && !isMigration(object) ? ROLES.get(roleOf(raw)) : undefined;
  if (['Service', 'ExternalSecret', 'SealedSecret'].includes(kind)) return `${kind} ${name}`;
  if (kind.endsWith('Role')) return row.outcome === 'configured' ? 'the rights of its pods' : undefined;
  return ROLES.has(roleOf(raw)) && row.outcome !== 'configured' ? undefined : TITLES.get(kind);
}

const VERBS = ['adds', 'removes', 'replaces', 'reruns', 'updates'] as const;

function verbOf({ object, row: { outcome, restarts } }: Part, parts: readonly Part[]): (typeof VERBS)[number] {
  // A Job cannot be updated, so it gets another name when its pod changes.
  const isEarlierJob = (other: Part): boolean =>
    other.object.kind === 'Job' && other.row.outcome === 'left' && roleOf(other.object.raw) === roleOf(object.raw);
  if (outcome === 'created') return object.kind === 'Job' && parts.some(isEarlierJob) ? 'reruns' : 'adds';
  if (outcome === 'left') return 'removes';
  return restarts === undefined ? 'updates' : 'replaces';
}

function describeParts(parts: readonly Part[]): Detail[] {
  const byVerb = Map.groupBy(parts, (part) => verbOf(part, parts));
  return VERBS.flatMap((verb) => {
    const titles = unique((byVerb.get(verb) ?? []).flatMap((part) => titleOf(part) ?? []));
    return detailIf(titles.length > 0, verb, titles.join(', '));
  });
}

const OPERATORS: ReadonlyMap<string, string> = new Map([
  ['Certificate', 'cert-manager'],
  ['ExternalSecret', 'the External Secrets Operator'],
  ['PrometheusRule', 'the Prometheus operator'],
  ['SealedSecret', 'Sealed Secrets'],
  ['ServiceMonitor', 'the Prometheus operator'],
]);

function describeNeeds(parts: readonly Part[]): Detail[] {
  const created = parts.filter(({ row }) => row.outcome === 'created');
  const operators = unique(created.flatMap(({ object }) => OPERATORS.get(object.kind) ?? []));
  return detailIf(operators.length > 0, 'needs', `${inProse(operators)} in the cluster`);
}

/** For a workload, the verb says as much as these rules. */
const SAID_BY_VERB: readonly Consequence['rule'][] = [
  'configuration',
  'created',
  'removed',
  'rollout',
  'scaling',
  'waiting',
];

/** All other lines, after the names of the objects that have them. */
function ownDetails(parts: readonly Part[]): Detail[] {
  const all = parts.flatMap(({ object, row: { consequences = [] } }) => {
    const isSaid = ({ rule, details }: Consequence): boolean =>
      isWorkload(object) &&
      !isMigration(object) &&
      SAID_BY_VERB.includes(rule) &&
      !details.some(({ commands }) => commands);
    return consequences.flatMap((each) => (isSaid(each) ? [] : each.details)).map((line) => ({ object, line }));
  });
  return [...Map.groupBy(all, ({ line }) => JSON.stringify(line)).values()].map((same) => {
    const [{ line }] = same;
    if (line.commands !== undefined || ['before', 'prove'].includes(line.label)) return line;
    return detail(line.label, `${listed(same.map(({ object }) => object.name))}: ${line.lines.join('; ')}`);
  });
}
