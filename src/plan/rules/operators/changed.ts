/** Changed custom resources and ConfigMaps whose operator is known (src/operators). */
import { claimFates, claimsText, type Owned } from './owned';
import { unique } from '../../../manifest/grouped';
import type { Json } from '../../../manifest/json';
import type { WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { claimGroupsOf, resourceOf, settingsOf, withDocument } from '../../../operators';
import { type Changes, changesOf, type Match, sentenceOf } from '../../../operators/changes';
import type { ClaimGroup, Effect, Rows } from '../../../operators/resource';
import type { Applied } from '../../apply/applied';
import { imageFromTo } from '../../changes/difference-words';
import { isDescriptive } from '../../changes/descriptive-metadata';
import type { ObjectChange } from '../../changes/object-change';
import type { Consequence, Detail } from '../../report';
import { detail, detailIf, unlessDeleted } from '../details';

interface Update extends Changes {
  readonly resource: Rows;
  readonly before: WrittenObject;
  readonly after: WrittenObject;
}

const updateOf = perObject(({ before, after, outcome }: Applied): Update | undefined => {
  if (before === undefined || after === undefined || outcome === 'unchanged') return undefined;
  const settings = settingsOf(after);
  const resource = settings ?? resourceOf(after);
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
    unknown: unknown.filter((path) => !isHeldBack(path, matches)),
  };
});

/** The changed fields that no row covers, shortened to three levels. Undefined if this is no update of a known kind. */
export function unknownFields({ applied, surroundings: { results } }: ObjectChange): string[] | undefined {
  const paths = updateOf(applied)?.unknown.filter((path) => !isDescriptive(path, results));
  return paths && [...new Set(paths.map((path) => path.slice(0, 3).join('.')))];
}

/** The changes in words, the most important first. Undefined if this is no update of a known kind. */
export function fieldsInWords(change: ObjectChange): string[] | undefined {
  const matches = updateOf(change.applied)?.matches;
  return matches && [...new Set([...matches.map(describeField), ...unknownFields(change)!.map(shortened)])];
}

const shortened = (path: string): string => path.replace(/^(?:spec|metadata)\./, '');

const isShown = (value: Json | undefined): boolean => typeof value !== 'object' && !/[\n=]/.test(String(value));

/** Values of options are not shown if they can be secrets. */
const SECRET = /password|secret|token|jaas|conninfo/i;

function describeField({ change: { path, from, to } }: Match): string {
  const name = shortened(path.join('.'));
  if (/(?:^|\.)image(?:Name)?$/.test(name)) return `image ${imageFromTo({ path, before: from, after: to })}`;
  if (isShown(from) && isShown(to) && !SECRET.test(name)) return `${name} ${from ?? 'none'} -> ${to ?? 'none'}`;
  if (from === undefined) return `${name} added`;
  if (to === undefined) return `${name} removed`;
  return name;
}

type Shown = Pick<Consequence, 'rule' | 'headline' | 'fails'> & { readonly label: string };

const SHOWN: { readonly [effect in Exclude<Effect, 'refused' | 'none'>]: Shown } = {
  blocked: { rule: 'rejected', headline: 'REJECTED', fails: true, label: 'effect' },
  breaks: { rule: 'operator', headline: 'BREAKS', fails: true, label: 'effect' },
  wipes: { rule: 'new-volume', headline: 'BREAKS', fails: true, label: 'effect' },
  detaches: { rule: 'new-volume', headline: 'BREAKS', fails: true, label: 'effect' },
  abandons: { rule: 'new-volume', headline: 'BREAKS', fails: true, label: 'effect' },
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
  const known = (Object.keys(SHOWN) as (keyof typeof SHOWN)[]).flatMap((effect): Consequence[] => {
    const own = matches.filter(({ rule }) => rule.effect === effect);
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
  const unknown = unknownFields(change)!;
  const details = [detail('not known', `what ${update.resource.operator} does about ${unknown.join(', ')}`)];
  return unknown.length === 0 ? known : [...known, { rule: 'operator', headline: 'CHANGES', fails: false, details }];
}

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
