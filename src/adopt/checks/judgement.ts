/**
 * Asks `plan` and `prove` about the steps. They know objects, pods and claims, and nothing of the files on a volume.
 */
import { inProse, plural } from '../../base/format';
import type { ClusterOptions } from '../../environment/options';
import { typed } from '../../manifest/api/typed';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { readManifests, type ReadResult } from '../../manifest/read';
import { claimNames, podSpec, setSpec } from '../../manifest/workloads';
import { plan, type Plan } from '../../plan';
import { affectedBy, errorText, failsRun } from '../../plan/report';
import { prove } from '../../prove';
import { without } from '../release/plain';
import type { Migration } from '../steps/migration';
import { secretsOf } from '../translate/passwords';

export interface Judgement {
  /** The checks that pass, each in a sentence. */
  readonly holds: readonly string[];
  /** Reasons not to take the steps. */
  readonly failures: readonly string[];
  /** Findings of `prove` about the new objects. They do not concern the steps. */
  readonly findings: readonly string[];
}

export interface Sides {
  /** The objects that are replaced, the objects that replace them, and the objects of the rollback. */
  readonly old: readonly JsonObject[];
  readonly new: readonly JsonObject[];
  readonly back: readonly JsonObject[];
  /** The objects that stay as they are. */
  readonly staying: readonly JsonObject[];
}

const isSet = ({ kind }: JsonObject): boolean => kind === 'StatefulSet';

/** @param end the answer about the time after the last step */
export function judge(migration: Migration, sides: Sides, end: PlanJudgement, cluster: ClusterOptions): Judgement {
  // A step adds these passwords. The value is `random` in base64.
  const staying = sides.staying.map((object) => {
    const keys = migration.generated
      .filter(({ secret }) => object.kind === 'Secret' && secret === objectName(object))
      .map(({ key }) => [key, 'cmFuZG9t']);
    return keys.length === 0
      ? object
      : { ...object, data: { ...typed(object, 'Secret').data, ...Object.fromEntries(keys) } };
  });
  const read = (objects: readonly JsonObject[]): ReadResult =>
    readObjects([...staying, ...secretsOf(migration.passwords, migration.namespace), ...objects], migration.manifest);
  const planChange = (before: readonly JsonObject[], after: readonly JsonObject[]): Plan =>
    plan(read(before), read(after), cluster);
  const { holds, failures } = migration.isRolling
    ? judgeRolling(migration, sides, planChange)
    : judgeReplacing(migration, sides, planChange);
  const proof = judgeProof(read(sides.new), migration.manifest, cluster);
  return { ...proof, holds: [...holds, ...end.holds, ...proof.holds], failures: [...failures, ...end.failures] };
}

/** Judges new objects that replace none. */
export const judgeAlone = (objects: readonly JsonObject[], manifest: string, cluster: ClusterOptions): Judgement =>
  judgeProof(readObjects(objects, manifest), manifest, cluster);

export const readObjects = (objects: readonly JsonObject[], path: string): ReadResult =>
  readManifests([
    { path, bytes: new TextEncoder().encode(objects.map((object) => JSON.stringify(object)).join('\n---\n')) },
  ]);

function judgeProof(read: ReadResult, manifest: string, cluster: ClusterOptions): Judgement {
  const report = prove({ ...read, files: 1 }, cluster);
  const cells = report.sets.flatMap((set) => set.cells);
  if (report.exitCode === 0) {
    const count = cells.filter(({ verdict }) => verdict === 'PROVED').length;
    return { holds: [`prove: the new manifest passes, with ${plural(count, 'proof')}.`], failures: [], findings: [] };
  }
  const diagnostics = [
    ...report.sets.flatMap((set) => set.diagnostics),
    ...cells.flatMap((cell) => cell.diagnostic ?? []),
  ];
  const errors = diagnostics.filter(({ severity }) => severity === 'error');
  const findings = new Set(errors.map(({ rule, message }) => `${rule}: ${message}`));
  return { holds: [], failures: [], findings: [...findings, `For the details: npx cdk8s-stateful prove ${manifest}`] };
}

type PlanChange = (before: readonly JsonObject[], after: readonly JsonObject[]) => Plan;
export type PlanJudgement = Pick<Judgement, 'holds' | 'failures'>;

const refusals = ({ sets, objects }: Plan): string[] =>
  [...sets.map((set) => ({ ...set, kind: 'StatefulSet' })), ...objects].flatMap(({ kind, name, errors }) =>
    errors.map((error) => `The API server rejects ${kind} ${name}: ${errorText(error)}`),
  );

const unsettled = ({ sets }: Plan): string[] =>
  sets
    .filter(({ end }) => end === 'stuck')
    .map(({ name, notReady }) => `StatefulSet ${name} gets stuck: ${inProse(notReady)} would not be ready.`);

/** The consequences that fail a plan, apart from refusals. */
export const failuresOf = (planned: Plan): string[] =>
  affectedBy(planned).flatMap(({ name, consequences }) =>
    consequences
      .filter((consequence) => failsRun(consequence) && consequence.rule !== 'rejected')
      .map(
        ({ headline, details }) => `${headline} ${name}: ${details.map(({ lines }) => lines.join(', ')).join('; ')}`,
      ),
  );

function judgeRolling({ hasTrial, passwords }: Migration, sides: Sides, planChange: PlanChange): PlanJudgement {
  const forth = planChange(sides.old, sides.new);
  const back = planChange(sides.new, sides.back);
  const restarted = forth.sets.flatMap(({ deleted }) => deleted);
  const failures = [...[forth, back].flatMap(refusals), ...failuresOf(forth)];
  if (!hasTrial && passwords.length === 0 && restarted.length > 0) {
    failures.push(`${inProse(restarted)} would restart, although the images stay.`);
  }
  const pods = restarted.length === 0 ? 'no pod restarts' : `${plural(restarted.length, 'pod')} will restart`;
  const holds =
    `plan: Kubernetes ${forth.kubernetes} accepts the change and its reversal, no PVC is deleted, ` + `and ${pods}.`;
  return { holds: failures.length > 0 ? [] : [holds], failures };
}

function judgeReplacing(migration: Migration, sides: Sides, planChange: PlanChange): PlanJudgement {
  const others = (objects: readonly JsonObject[]): JsonObject[] => objects.filter((object) => !isSet(object));
  // A step of the migration removes this policy first.
  const retaining = sides.old.map((object) =>
    isSet(object) ? { ...object, spec: without(setSpec(object), ['persistentVolumeClaimRetentionPolicy']) } : object,
  );
  const stops = [planChange(retaining, others(sides.old)), planChange(sides.new, others(sides.new))];
  const forth = planChange(others(sides.old), sides.new);
  const back = planChange(others(sides.new), sides.back);
  const deleted = stops.flatMap(({ sets }) => sets.flatMap(({ claims }) => claims.deleted));
  const mounted = [
    ...forth.sets.flatMap(({ claims }) => claims.created),
    ...migration.new.flatMap((set) => claimNames(podSpec(set))),
  ];
  const failures = [
    ...[forth, back].flatMap(refusals),
    ...unsettled(forth),
    ...deleted.map((claim) => `The PVC ${claim} would be deleted with its StatefulSet.`),
    ...migration.claims
      .filter((claim) => !mounted.includes(claim))
      .map((claim) => `No new pod would mount the PVC ${claim}.`),
  ];
  const holds =
    `plan: deleting the StatefulSets deletes no PVC, Kubernetes ${forth.kubernetes} accepts the objects of both ` +
    `directions, and the new pods mount ${inProse(migration.claims)}.`;
  return { holds: failures.length > 0 ? [] : [holds], failures };
}
