/** Changed custom resources and ConfigMaps of operators: the effects that src/operators knows, and the rest. */
import { claimFates, claimsText, type Owned } from './owned';
import { unique } from '../../../manifest/grouped';
import { isObject } from '../../../manifest/json';
import type { WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { claimGroupsOf, resourceOf, settingsOf, withDocument } from '../../../operators';
import { type Changes, changesOf, type Match, sentenceOf } from '../../../operators/changes';
import { valueAt } from '../../../operators/fields';
import { mayEndangerData, mayHoldData } from '../../../operators/guesses';
import type { ClaimGroup, Effect, Rows } from '../../../operators/resource';
import type { Applied } from '../../apply/applied';
import { imageFromTo, withValues } from '../../changes/difference-words';
import { isDescriptive } from '../../changes/descriptive-metadata';
import { type Difference, differencesOf } from '../../changes/differences';
import type { ObjectChange } from '../../changes/object-change';
import type { Consequence, Detail } from '../../report';
import { detail, detailIf, unlessDeleted, warning } from '../details';

interface Update extends Pick<Changes, 'matches'> {
  readonly unknown: readonly Difference[];
  readonly resource: Rows;
  readonly before: WrittenObject;
  readonly after: WrittenObject;
}

const NO_ROWS: Rows = { operator: 'its operator', fields: [] };

const updateOf = perObject(({ before, after, outcome }: Applied): Update | undefined => {
  if (before === undefined || after === undefined || outcome === 'unchanged') return undefined;
  const settings = settingsOf(after);
  const resource = settings ?? resourceOf(after) ?? ([before, after].some(mayHoldData) ? NO_ROWS : undefined);
  if (resource === undefined) return undefined;
  const oldFields = settings === undefined ? before.raw : withDocument(settings, before.raw);
  const newFields = settings === undefined ? after.raw : withDocument(settings, after.raw);
  if (oldFields === undefined || newFields === undefined) return undefined;
  const { matches, unknown } = changesOf(resource, oldFields, newFields);
  return {
    resource,
    before,
    after,
    matches: matches.filter(({ rule }) => rule.effect !== 'none'),
    unknown: unknown
      .filter((path) => !isHeldBack(path, matches))
      .map((path) => ({ path, before: valueAt(oldFields, path), after: valueAt(newFields, path) })),
  };
});

/** The changed fields that no row covers. Undefined unless this updates a known kind, or one that may hold data. */
export function unknownFields({ applied, surroundings: { results } }: ObjectChange): Difference[] | undefined {
  return updateOf(applied)?.unknown.filter(({ path }) => !isDescriptive(path, results));
}

/** The changes in words, the most important first. */
export function fieldsInWords(change: ObjectChange): string[] | undefined {
  const known = updateOf(change.applied)?.matches.flatMap(({ change: { path, from, to } }) => {
    const inner = isObject(from) && isObject(to) ? differencesOf(from, to) : [{ path: [], before: from, after: to }];
    return inner.map((field) => ({ ...field, path: [...path, ...field.path] }));
  });
  return known && unique([...known, ...unknownFields(change)!].map(describeField));
}

export function unknownChanges(change: ObjectChange): Consequence | undefined {
  const unknown = change.applied.outcome === 'configured' ? unknownFields(change) : undefined;
  if (!unknown?.length) return undefined;
  const { resource, before, after } = updateOf(change.applied)!;
  const risky = unknown.filter(({ path }) => mayEndangerData(path, before.raw, after.raw));
  const fields = unique([...risky, ...unknown].map(describeField));
  const details = [detail('not known', `what ${resource.operator} does about ${fields.join(', ')}`)];
  if (risky.length > 0 && [before, after].some(mayHoldData)) return warning('operator', details);
  return { rule: 'operator', headline: 'CHANGES', fails: false, details };
}

const shortened = (path: string): string => path.replace(/^(?:spec|metadata)\./, '');

function describeField(difference: Difference): string {
  const name = shortened(difference.path.join('.'));
  return /(?:^|\.)image(?:Name)?$/.test(name) ? `image ${imageFromTo(difference)}` : withValues(name, difference);
}

type Shown = Pick<Consequence, 'rule' | 'headline' | 'fails'> & { readonly label: string };

const SHOWN: { readonly [effect in Exclude<Effect, 'refused' | 'none'>]: Shown } = {
  blocked: { rule: 'rejected', headline: 'REJECTED', fails: true, label: 'effect' },
  breaks: { rule: 'operator', headline: 'BREAKS', fails: true, label: 'effect' },
  wipes: { rule: 'new-volume', headline: 'BREAKS', fails: true, label: 'effect' },
  detaches: { rule: 'new-volume', headline: 'BREAKS', fails: true, label: 'effect' },
  abandons: { rule: 'new-volume', headline: 'BREAKS', fails: true, label: 'effect' },
  converts: { rule: 'engine-version', headline: 'WARNING', fails: false, label: 'effect' },
  restarts: { rule: 'rollout', headline: 'ROLLS', fails: false, label: 'restarts' },
  scales: { rule: 'scaling', headline: 'SCALES', fails: false, label: 'effect' },
  ignored: { rule: 'waiting', headline: 'WAITS', fails: false, label: 'effect' },
  online: { rule: 'operator', headline: 'CHANGES', fails: false, label: 'effect' },
};

/** One consequence for each effect. The refusal of a webhook is the object's outcome instead (apply/webhooks.ts). */
export function changedResource(change: ObjectChange): Consequence[] {
  const update = change.applied.outcome === 'configured' ? updateOf(change.applied) : undefined;
  if (update === undefined) return [];
  const matches = update.matches.filter(
    (match) => match.rule.effect === 'blocked' || !isHeldBack(match.change.path, update.matches),
  );
  return (Object.keys(SHOWN) as (keyof typeof SHOWN)[]).flatMap((effect): Consequence[] => {
    const own = matches.filter((match) => match.rule.effect === effect && !restartsWithOthers(match, matches));
    if (own.length === 0) return [];
    const { label, ...shown } = SHOWN[effect];
    const fate = claimsAfter(effect, update, change.storage.before.storageClasses);
    const details = [
      ...unique(own.map(sentenceOf)).map((sentence) => detail(label, sentence)),
      ...(fate === undefined ? [] : claimDetails(update.resource, fate, shown.fails)),
      ...unique(own.flatMap(({ rule }) => rule.instead ?? [])).map((sentence) => detail('instead', sentence)),
    ];
    return [{ ...shown, ...(shown.fails && fate?.loss !== undefined && LOSS), details }];
  });
}

const stoppedBy = ({ rule, change }: Match): readonly string[] | undefined => rule.stopsAll?.(change);

const restartsWithOthers = (match: Match, matches: readonly Match[]): boolean =>
  match.rule.effect === 'restarts' &&
  stoppedBy(match) === undefined &&
  matches.some((other) => stoppedBy(other)?.every((key, index) => key === match.change.path[index]));

const LOSS = { rule: 'data-loss', headline: 'DATA LOSS' } as const;

/** A blocked change holds back the others of the same field of the spec, such as all of `storage`. */
const isHeldBack = ([first, second]: readonly string[], matches: readonly Match[]): boolean =>
  matches.some(({ rule, change: { path } }) => rule.effect === 'blocked' && path[0] === first && path[1] === second);

/** Undefined if the effect takes no claim from the pods. */
function claimsAfter(effect: Effect, update: Update, storageClasses: readonly WrittenObject[]): Owned | undefined {
  const { resource } = update;
  const before = claimGroupsOf(resource, update.before.raw);
  const after = claimGroupsOf(resource, update.after.raw);
  const used = new Set(after.flatMap(({ names }) => names));
  const unused = before.map((group): ClaimGroup => ({
    ...group,
    // The operator applies a new policy to the volumes that it still has.
    ...after.find(({ names }) => names[0] === group.names[0]),
    names: group.names.filter((name) => !used.has(name)),
  }));
  if (effect === 'wipes') return claimFates(resource, before, () => true, storageClasses);
  if (effect === 'detaches') return claimFates(resource, unused, () => false, storageClasses);
  if (effect !== 'abandons' && effect !== 'scales') return undefined;
  return claimFates(resource, unused, (group) => group.isDeletedWhenUnused, storageClasses);
}

/** @param isLoss whether no other replica has the data of the claims */
export function claimDetails(resource: Rows, { lost, released, kept, loss }: Owned, isLoss: boolean): Detail[] {
  const deleted = isLoss ? released : [...lost, ...released];
  const said = (names: readonly string[], one: string, several: string): string =>
    `${claimsText(resource, names)} ${names.length > 1 ? several : one}`;
  const staying = detailIf(kept.length > 0, 'claims', said(kept, 'stays', 'stay'));
  return [
    ...(isLoss && loss !== undefined ? [detail('data', loss)] : []),
    ...detailIf(
      deleted.length > 0,
      'claims',
      `${said(deleted, 'goes', 'go')}${isLoss ? '; the storage class retains the volumes' : ''}`,
    ),
    ...staying.map((line) => unlessDeleted(line, said(kept, 'is deleted', 'are deleted'))),
  ];
}
