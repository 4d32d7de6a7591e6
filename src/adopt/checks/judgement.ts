/**
 * Asks `plan` and `prove` about the steps. They know objects, pods and claims, and nothing of the files on a volume.
 */
import { inProse, plural } from '../../base/format';
import type { ClusterOptions } from '../../environment/options';
import type { JsonObject } from '../../manifest/objects';
import { readManifests, type ReadResult } from '../../manifest/read';
import { object } from '../../manifest/values';
import { plan, type Plan } from '../../plan';
import { affectedBy, errorText, failsRun } from '../../plan/report';
import { prove } from '../../prove';
import { without } from '../release/plain';
import type { Migration } from '../steps/migration';
import { nameOf } from '../translate/workload';

export interface Judgement {
  /** What was looked at and holds, each in a sentence. */
  readonly holds: readonly string[];
  /** Reasons not to take the steps. */
  readonly failures: readonly string[];
  /** Findings of `prove` about the new objects. They do not concern the steps. */
  readonly findings: readonly string[];
}

export interface Sides {
  /** The objects that are replaced, those that replace them, and those of the rollback. */
  readonly old: readonly JsonObject[];
  readonly new: readonly JsonObject[];
  readonly back: readonly JsonObject[];
  /** The objects that stay as they are. */
  readonly staying: readonly JsonObject[];
}

const isSet = ({ kind }: JsonObject): boolean => kind === 'StatefulSet';

/** @param end the answer about the time after the last step */
export function judge(migration: Migration, sides: Sides, end: Answer, where: ClusterOptions): Judgement {
  // A step adds these passwords. The value is `random` in base64.
  const staying = sides.staying.map((each) => {
    const keys = migration.generated
      .filter(({ secret }) => each.kind === 'Secret' && secret === nameOf(each))
      .map(({ key }) => [key, 'cmFuZG9t']);
    return keys.length === 0 ? each : { ...each, data: { ...object(each, 'data'), ...Object.fromEntries(keys) } };
  });
  const read = (objects: readonly JsonObject[]): ReadResult =>
    readObjects([...staying, ...objects], migration.manifest);
  const between = (old: readonly JsonObject[], written: readonly JsonObject[]): Plan =>
    plan(read(old), read(written), where);
  const { holds, failures } = migration.isRolling
    ? rolling(migration, sides, between)
    : replacing(migration, sides, between);
  const proof = proved(read(sides.new), migration.manifest, where);
  return { ...proof, holds: [...holds, ...end.holds, ...proof.holds], failures: [...failures, ...end.failures] };
}

/** Judges new objects that replace none. */
export const judgeAlone = (objects: readonly JsonObject[], manifest: string, where: ClusterOptions): Judgement =>
  proved(readObjects(objects, manifest), manifest, where);

export const readObjects = (objects: readonly JsonObject[], path: string): ReadResult =>
  readManifests([
    { path, bytes: new TextEncoder().encode(objects.map((each) => JSON.stringify(each)).join('\n---\n')) },
  ]);

function proved(read: ReadResult, manifest: string, where: ClusterOptions): Judgement {
  const report = prove({ ...read, files: 1 }, where);
  const cells = report.sets.flatMap((set) => set.cells);
  const count = cells.filter(({ verdict }) => verdict === 'PROVED').length;
  const errors = [
    ...report.sets.flatMap((set) => set.diagnostics),
    ...cells.flatMap((cell) => cell.diagnostic ?? []),
  ].filter(({ severity }) => severity === 'error');
  return {
    holds: report.exitCode === 0 ? [`prove: the new manifest passes, with ${plural(count, 'proof')}.`] : [],
    failures: [],
    findings:
      report.exitCode === 0
        ? []
        : [
            ...new Set(errors.map(({ rule, message }) => `${rule}: ${message}`)),
            `For the details: npx cdk8s-stateful prove ${manifest}`,
          ],
  };
}

type Between = (old: readonly JsonObject[], written: readonly JsonObject[]) => Plan;
export type Answer = Pick<Judgement, 'holds' | 'failures'>;

const refusals = ({ sets, objects }: Plan): string[] =>
  [...sets.map((set) => ({ ...set, kind: 'StatefulSet' })), ...objects].flatMap(({ kind, name, errors }) =>
    errors.map((error) => `The API server refuses ${kind} ${name}: ${errorText(error)}`),
  );

const unsettled = ({ sets }: Plan): string[] =>
  sets
    .filter(({ end }) => end === 'stuck')
    .map(({ name, notReady }) => `StatefulSet ${name} gets stuck: ${inProse(notReady)} would not be ready.`);

/** The consequences that fail a plan, apart from refusals. */
export const failuresOf = (planned: Plan): string[] =>
  affectedBy(planned).flatMap(({ name, consequences }) =>
    consequences
      .filter((each) => failsRun(each) && each.rule !== 'rejected')
      .map(
        ({ headline, details }) => `${headline} ${name}: ${details.map(({ lines }) => lines.join(', ')).join('; ')}`,
      ),
  );

function rolling({ hasTrial }: Migration, sides: Sides, between: Between): Answer {
  const [forth, back] = [between(sides.old, sides.new), between(sides.new, sides.back)];
  const restarted = forth.sets.flatMap(({ deleted }) => deleted);
  const failures = [
    ...[forth, back].flatMap(refusals),
    ...failuresOf(forth),
    ...(hasTrial || restarted.length === 0 ? [] : [`${inProse(restarted)} would restart, although the images stay.`]),
  ];
  const pods = restarted.length === 0 ? 'no pod restarts' : `${plural(restarted.length, 'pod')} will restart`;
  const holds =
    `plan: Kubernetes ${forth.kubernetes} accepts the change and its reversal, no claim is deleted, ` + `and ${pods}.`;
  return { holds: failures.length > 0 ? [] : [holds], failures };
}

function replacing(migration: Migration, sides: Sides, between: Between): Answer {
  const others = (objects: readonly JsonObject[]): JsonObject[] => objects.filter((each) => !isSet(each));
  // A step of the migration removes this policy first.
  const retaining = sides.old.map((each) =>
    isSet(each) ? { ...each, spec: without(object(each, 'spec'), ['persistentVolumeClaimRetentionPolicy']) } : each,
  );
  const stops = [between(retaining, others(sides.old)), between(sides.new, others(sides.new))];
  const [forth, back] = [between(others(sides.old), sides.new), between(others(sides.new), sides.back)];
  const deleted = stops.flatMap(({ sets }) => sets.flatMap(({ claims }) => claims.deleted));
  const mounted = [
    ...forth.sets.flatMap(({ claims }) => claims.created),
    ...(JSON.stringify(migration.new).match(/(?<="claimName":")[^"]+/g) ?? []),
  ];
  const failures = [
    ...[forth, back].flatMap(refusals),
    ...unsettled(forth),
    ...deleted.map((claim) => `The claim ${claim} would be deleted with its set.`),
    ...migration.claims
      .filter((claim) => !mounted.includes(claim))
      .map((claim) => `No new pod would mount the claim ${claim}.`),
  ];
  const holds =
    `plan: deleting the sets deletes no claim, Kubernetes ${forth.kubernetes} accepts the objects of both ` +
    `directions, and the new pods mount ${inProse(migration.claims)}.`;
  return { holds: failures.length > 0 ? [] : [holds], failures };
}
