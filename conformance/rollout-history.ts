/** The history of one set: all changes of the objects that its controller reads, in order, with the controller's own writes. */
import { writeOf } from './rollout-authors';
import { Incarnations, changeOf } from './rollout-objects';
import type { Row, Story } from './rollout-recording';
import type { SetSpec, Change, SetObject, Write } from './trace-format';
import { ClusterState, Origins } from './trace-state';
import { Templates } from './trace-templates';
import { Uids } from './trace-uids';
import { json } from '../src/admission/print';
import type { Profile } from '../src/cluster/profile';
import { profileOf } from '../src/cluster/profile';
import { REVISION_LABEL, createdAt } from '../src/diagnose/live/metadata';
import { podStatus } from '../src/diagnose/live/status';
import { secondsIn } from '../src/diagnose/live/time';
import type { JsonObject } from '../src/manifest/json';
import { labelsOf, metadataOf, objectName } from '../src/manifest/metadata';
import { list, object } from '../src/admission/values';

export interface Moment {
  readonly row: Row;
  /** Undefined if the row is about an object that the set's controller does not read. */
  readonly change?: Change;
  /** The write of the controller, if it made the change. */
  readonly write?: Write;
}

export interface History {
  readonly story: Story;
  readonly set: string;
  readonly moments: readonly Moment[];
  readonly templates: RolloutTemplates;
  /** The start of the recording, in seconds since 1970. */
  readonly began: number;
  readonly profile: Profile;
  readonly origins: Origins;
  readonly uids: Uids;
  /** Cache of `stateAt`. */
  readonly states: Map<string, ClusterState>;
}

export function setNames({ rows }: Story): string[] {
  return [...new Set(rows.filter(({ kind }) => kind === 'StatefulSet').map(({ name }) => name))];
}

export function historyOf(story: Story, set: string): History {
  const { rows } = story;
  const incarnations = new Incarnations();
  const concerned = rows.map((row) =>
    row.obj !== undefined && concerns(set, row, rows) ? changeOf(row.obj, story.version, incarnations) : undefined,
  );
  const before = new Map<string, Change>();
  let lastSet: SetObject | undefined;
  const moments = rows.map((row, index): Moment => {
    const change = concerned[index];
    if (change === undefined) return { row };
    const key = `${change.k} ${change.n}`;
    const was = before.get(key);
    const is = row.type === 'DELETED' ? { ...change, gone: true } : change;
    const write = writeOf(was, is, { story, row, set: before.get(`set ${set}`) as SetObject | undefined, lastSet });
    if (change.k === 'set') lastSet = change;
    if (row.type === 'DELETED') before.delete(key);
    else before.set(key, change);
    return { row, change: is, ...(write === undefined ? {} : { write }) };
  });
  const began = beginning(rows);
  const origins = new Origins();
  for (const { row, change, write } of moments) {
    if (change !== undefined)
      origins.note({ a: '', d: [change], ...(write === undefined ? {} : { w: [write] }) }, began + row.t);
  }
  const templates = new RolloutTemplates(story.version, revisionsIn(rows));
  return {
    story,
    set,
    moments,
    templates,
    began,
    profile: profileIn(story, moments),
    origins,
    uids: new Uids(),
    states: new Map(),
  };
}

/** The sets show whether the gate was on: the API server fills in maxUnavailable if it was, and drops the field if not. */
function profileIn({ version }: Story, moments: readonly Moment[]): Profile {
  const used = moments.some(({ change }) => change?.k === 'set' && change.spec.maxUnavailable !== undefined);
  return profileOf(version, { MaxUnavailableStatefulSet: used });
}

/** The recorded revisions with their data, and those that only a pod's label names. */
function revisionsIn(rows: readonly Row[]): Map<string, string | undefined> {
  const revisions = new Map<string, string | undefined>();
  for (const { kind, obj } of rows) {
    if (kind === 'ControllerRevision') revisions.set(objectName(obj!), json(obj!.data as JsonObject));
    const labelled = kind === 'Pod' ? labelsOf(obj!)[REVISION_LABEL] : undefined;
    if (labelled !== undefined && !revisions.has(labelled)) revisions.set(labelled, undefined);
  }
  return revisions;
}

/**
 * Estimates the start of the recording in the cluster's time. A row cannot be older than the times in its object, which are
 * whole seconds, so each row gives a lower bound, and the highest of many is close to the start.
 */
function beginning(rows: readonly Row[]): number {
  const bounds = rows.flatMap(({ t, type, obj }) => {
    const times = [...(type === 'ADDED' ? [createdAt(obj!)] : []), ...(obj?.kind === 'Pod' ? transitions(obj) : [])];
    return times.filter(Number.isFinite).map((time) => time - t);
  });
  return Math.max(0, ...bounds);
}

const transitions = (pod: JsonObject): number[] =>
  (podStatus(pod).conditions ?? []).map((condition) => secondsIn(condition.lastTransitionTime));

/** Whether the controller of this set may read or write an object, judged by name, owner and labels. */
function concerns(set: string, { kind, name, obj }: Row, rows: readonly Row[]): boolean {
  const whole = obj!;
  const owned = list(metadataOf(whole), 'ownerReferences').some(
    (owner) => owner.kind === 'StatefulSet' && owner.name === set,
  );
  switch (kind) {
    case 'StatefulSet':
      return name === set;
    case 'Pod':
      return owned || isMember(name, set) || selected(set, labelsOf(whole), rows);
    case 'PersistentVolumeClaim':
      return owned || claimTemplates(set, rows).some((template) => isClaimOf(name, template, set));
    case 'ControllerRevision':
      return owned || name.slice(0, name.lastIndexOf('-')) === set;
    default:
      return false;
  }
}

const isClaimOf = (claim: string, template: string, set: string) =>
  claim.startsWith(`${template}-`) && isMember(claim.slice(template.length + 1), set);
const isMember = (pod: string, set: string) => pod.startsWith(`${set}-`) && /^[0-9]+$/.test(pod.slice(set.length + 1));
const setsIn = (set: string, rows: readonly Row[]): JsonObject[] =>
  rows.filter(({ kind, name }) => kind === 'StatefulSet' && name === set).map(({ obj }) => obj!);

function selected(set: string, labels: Readonly<Record<string, string>>, rows: readonly Row[]): boolean {
  return setsIn(set, rows).some(({ spec }) => {
    const wanted = Object.entries(object(object(spec as JsonObject, 'selector'), 'matchLabels'));
    return wanted.length > 0 && wanted.every(([key, value]) => labels[key] === value);
  });
}

function claimTemplates(set: string, rows: readonly Row[]): string[] {
  return [
    ...new Set(
      setsIn(set, rows).flatMap(({ spec }) => list(spec as JsonObject, 'volumeClaimTemplates').map(objectName)),
    ),
  ];
}

/** For each kind of object, the controller's cache shows the changes among this many first moments. */
export type Cuts = Readonly<Record<Change['k'], number>>;

export const cutAt = (moment: number): Cuts => ({ set: moment, pod: moment, pvc: moment, cr: moment });

/** The cluster as the API server or the caches show it after these cuts. */
export function stateAt({ moments, began, origins, states }: History, cuts: Cuts): ClusterState {
  const key = `${cuts.set} ${cuts.pod} ${cuts.pvc} ${cuts.cr}`;
  const known = states.get(key);
  if (known !== undefined) return known;
  const state = new ClusterState(origins);
  const last = Math.max(cuts.set, cuts.pod, cuts.pvc, cuts.cr);
  for (const [index, { row, change }] of moments.slice(0, last).entries()) {
    state.now = began + row.t;
    if (change !== undefined && index < cuts[change.k]) state.keep(change);
  }
  states.set(key, state);
  return state;
}

/** The revisions of a story, by their names and data. */
export class RolloutTemplates extends Templates {
  /** @param revisions the names of all revisions in the order of their first occurrence, with their data if it is known */
  public constructor(version: string, revisions: ReadonlyMap<string, string | undefined>) {
    const revs = [...revisions].map(([name, data]) => ({ a: name, name, ...(data === undefined ? {} : { data }) }));
    super({ ver: `v${version}`, name: '', steps: [], revs });
  }

  /** For sets of a story, `img` holds the data of the whole template and not an image (rollout-objects.ts). */
  protected bytesFor({ img }: SetSpec): string {
    return img;
  }
}
