/**
 * Takes over running StatefulSets: writes them as constructs, accounts for each of their fields, and finds the steps
 * from the old objects to the new ones, and back.
 */
import { judgeEnd } from './checks/end-state';
import { judge, judgeAlone, type Judgement } from './checks/judgement';
import { CannotAdopt } from './engines/adopter';
import type { Program, Statement } from './program/code';
import { evaluate, type Library } from './program/evaluate';
import { printProgram } from './program/typescript';
import { type Choice, findRelease } from './release/find-release';
import { noteRemainingImages } from './release/images';
import { type Entry, titleOf } from './release/ledger';
import { foreignLeftovers, type Leftover, leftoverOf, reportMissingObjects } from './release/leftovers';
import { divideRelease } from './release/divide';
import { type Owner, ownerTitle } from './release/owner';
import { type Reference, referenceTo } from './release/references';
import type { Release } from './release/release';
import { rollbackObjects, keptObjects, podFiles, newSets, describeTrials, yaml } from './steps/files';
import { planHandover, OWNER_SCRIPT } from './steps/handover';
import { FILES, type Migration, rollbackSteps, migrationSteps } from './steps/migration';
import { ownerScript } from './steps/owner-script';
import { translate, type Translation } from './translate';
import { noteAutoscalers, noteBackupVolumes, noteLostMetadata, noteOtherServices } from './translate/notes';
import { type Step, wordsOf } from '../advice/step';
import { TOOL_VERSION } from '../base/version';
import type { ClusterOptions } from '../environment/options';
import { EXIT, type ReportExitCode } from '../manifest/exit-code';
import type { JsonObject } from '../manifest/json';
import { objectName, withMetadata } from '../manifest/metadata';
import type { WrittenObject } from '../manifest/objects';
import { maskRecord } from '../manifest/secrets/in-records';
import { maskerFor } from '../manifest/secrets/known-secrets';

export { CannotAdopt, type Library };

/** A step in the JSON format. Its commands are joined by `&&`, and are safe to repeat or to interrupt. */
export interface AdoptionStep extends Pick<Step, 'writes'> {
  readonly words: string;
  /** Typed in the folder that `adopt` writes. None for a step that a person has to take. */
  readonly commands: readonly string[];
}

/** The result of `adopt`. Every output is rendered from this record alone. */
export interface Adoption {
  readonly formatVersion: '1.0';
  readonly tool: { readonly name: 'cdk8s-stateful'; readonly version: string };
  /** The first new set. */
  readonly name: string;
  readonly namespace: string;
  readonly construct: 'StatefulDatabase' | 'StatefulWorkload';
  /** The names of the old sets. */
  readonly sets: readonly string[];
  /** The file with the new objects. */
  readonly manifest: string;
  readonly account: readonly Entry[];
  /** Whether the last steps make Helm let go, also under Flux. */
  readonly isOfHelm: boolean;
  /** The tool that the last steps take the objects from. Absent if the input shows none, and if there are no steps. */
  readonly owner?: Owner;
  readonly way: readonly AdoptionStep[];
  readonly back: readonly AdoptionStep[];
  readonly backLoses?: string;
  /** Present if there are no steps, and the new database starts empty: how the engine itself copies data. */
  readonly ownMeans?: string;
  readonly leftovers: readonly Leftover[];
  readonly judgement: Judgement;
  /** The kind of release for which the steps have not been run. */
  readonly notTried?: string;
  readonly exitCode: ReportExitCode;
}

export interface Adopted {
  readonly adoption: Adoption;
  /** By their path within the folder in which the steps are typed. */
  readonly files: { readonly [path: string]: string };
}

export interface AdoptOptions extends Choice, ClusterOptions {
  /** Whether to write only manifests. @default false */
  readonly yaml?: boolean;
}

export const PROGRAM = 'main.ts';
export const KEPT = 'kept.yaml';

/** @throws CannotAdopt */
export function adopt(objects: readonly WrittenObject[], library: Library, options: AdoptOptions = {}): Adopted {
  const mask = maskerFor(objects);
  try {
    const { adoption, files } = adoptRelease(objects, library, options);
    // Commands have no values in them, and have to stay as they are.
    const { way: _way, back: _back, ...words } = adoption;
    return { adoption: { ...adoption, ...maskRecord(words, mask) }, files };
  } catch (error) {
    throw error instanceof CannotAdopt ? new CannotAdopt(mask(error.message)) : error;
  }
}

function adoptRelease(objects: readonly WrittenObject[], library: Library, options: AdoptOptions): Adopted {
  const release = findRelease(objects, options);
  const { namespace } = release;
  const programOf = (statements: readonly Statement[], name = 'chart'): Program => ({ name, namespace, statements });
  const translation = translate(release, (statements) => synthesize(programOf(statements), library), options);
  if ('manualCopyAdvice' in translation) {
    return emptyDatabaseResult(
      release,
      programOf(translation.statements, translation.name),
      translation.manualCopyAdvice,
      library,
      options,
    );
  }
  const [name] = translation.names;
  const program = programOf(translation.statements, name);
  const newObjects = synthesize(program, library);
  const isReplaced = (object: WrittenObject): boolean =>
    newObjects.some((other) => other.kind === object.kind && objectName(other) === object.name);
  // A new object may have the name of an old one that does something else, such as a ConfigMap.
  const old = [
    ...new Set([
      ...release.objects.filter((object) => object.kind !== 'StatefulSet' && isReplaced(object)),
      ...translation.taken,
      ...translation.old,
    ]),
  ];
  const isOld = (object: JsonObject): boolean =>
    old.some((other) => other.kind === object.kind && other.name === objectName(object));
  const sets = newSets(translation, newObjects);
  const divided = divideRelease(release, old, newObjects);
  // A step creates the Secret for the passwords, so the old owner neither has it nor deletes it.
  const isCreated = ({ kind, name: own }: Reference): boolean =>
    kind === 'Secret' && translation.passwords.some(({ secret }) => secret === own);
  const parts = { ...divided, named: divided.named.filter((reference) => !isCreated(reference)) };
  const leftovers = parts.others.map((other) => leftoverOf(other, release, parts, sets));
  const needed = parts.others.filter((_, index) => leftovers[index].isNeeded);
  const kept = keptObjects(needed);
  const manifest = manifestPath(name, options);
  // The set that follows a Deployment has no old namesake, and Argo CD may track it by its labels.
  const replacing = newObjects.filter((object) => isOld(object) || sets.includes(object));
  const references = replacing.map((object) => referenceTo(object, namespace));
  const committed = [manifest, ...(kept.length > 0 ? [KEPT] : [])];
  const handover = planHandover(release, parts, references, translation.unused, committed);
  const migration: Migration = {
    ...translation,
    namespace,
    old: translation.old.map(({ raw }) => raw),
    new: sets,
    manifest,
    added: newObjects.filter((object) => !isOld(object)),
    hasTrial: translation.moved.length > 0,
    tried: describeTrials(translation, newObjects),
    handover,
  };
  // A StatefulWorkload has the ports of the old pods.
  if (translation.construct === 'StatefulDatabase') noteOtherServices(release, parts.others);
  if (release.bitnami) noteBackupVolumes(release, sets);
  noteLostMetadata(release, translation.taken, newObjects);
  noteAutoscalers(release, sets);
  noteRemainingImages(release, parts.rest);
  const back = rollbackObjects(release, old);
  const inNamespace = ({ raw, namespace: own }: WrittenObject): JsonObject => withMetadata(raw, { namespace: own });
  const staying = needed.map(inNamespace);
  const sides = { old: release.bitnami ? old.map(inNamespace) : back, new: newObjects, back, staying };
  const judged = judge(migration, sides, judgeEnd(handover, replacing, options), options);
  const judgement = { ...judged, failures: [...reportMissingObjects(release, migration.added), ...judged.failures] };
  return {
    adoption: {
      ...HEADER,
      name,
      namespace,
      construct: translation.construct,
      sets: release.sets.map((set) => set.name),
      manifest: migration.manifest,
      account: release.ledger.entries(),
      isOfHelm: release.owner?.release !== undefined,
      owner: release.owner,
      way: migrationSteps(migration).map(adoptionStep),
      back: rollbackSteps(migration).map(adoptionStep),
      backLoses: migration.steps.backLoses,
      leftovers: [
        ...leftovers,
        ...foreignLeftovers(release, parts),
        ...translation.unused.map((claim) => ({
          object: titleOf({ kind: 'PersistentVolumeClaim', name: claim }),
          isNeeded: false,
          words: 'the copy of an old replica',
        })),
      ],
      judgement,
      notTried: translation.notTried,
      exitCode: exitCode(judgement, translation),
    },
    files: {
      ...(options.yaml ? {} : { [PROGRAM]: printProgram(program) }),
      [migration.manifest]: yaml(newObjects),
      [FILES.back]: yaml(back),
      ...(kept.length > 0 ? { [KEPT]: yaml(kept) } : {}),
      [OWNER_SCRIPT]: ownerScript(handover),
      ...podFiles(translation, newObjects, back),
      ...migration.steps.files,
    },
  };
}

const HEADER = { formatVersion: '1.0', tool: { name: 'cdk8s-stateful', version: TOOL_VERSION } } as const;

function exitCode({ failures }: Judgement, { notTried }: Translation): ReportExitCode {
  if (failures.length > 0) return EXIT.failed;
  return notTried ? EXIT.inconclusive : EXIT.passed;
}

const adoptionStep = (step: Step): AdoptionStep => ({ ...step, words: wordsOf(step), commands: step.commands ?? [] });

const manifestPath = (name: string, options: AdoptOptions): string => `${options.yaml ? '' : 'dist/'}${name}.k8s.yaml`;

/** The result for an engine without a migration: a database, and no steps. */
function emptyDatabaseResult(
  release: Release,
  program: Program,
  manualCopyAdvice: string,
  library: Library,
  options: AdoptOptions,
): Adopted {
  const newObjects = synthesize(program, library);
  const manifest = manifestPath(program.name, options);
  const { others, rest } = divideRelease(release, [], []);
  const { owner } = release;
  const removal = owner?.tool === 'Helm' ? '`helm uninstall`' : 'The removal of the release';
  const advice =
    rest.length === 0 || owner === undefined
      ? `${removal} deletes these objects, and leaves the PVCs of the StatefulSets' templates`
      : `But ${ownerTitle(owner)} also has ${titleOf(rest[0])}, so do not remove it: switch off only these servers`;
  const words = `the new database does not need it. ${advice}`;
  return {
    adoption: {
      ...HEADER,
      name: program.name,
      namespace: release.namespace,
      construct: 'StatefulDatabase',
      sets: release.sets.map((set) => set.name),
      manifest,
      account: release.ledger.entries(),
      isOfHelm: false,
      way: [],
      back: [],
      ownMeans: manualCopyAdvice,
      leftovers: [...release.sets, ...others].map((each) => ({ object: titleOf(each), isNeeded: false, words })),
      judgement: judgeAlone(newObjects, manifest, options),
      exitCode: EXIT.inconclusive,
    },
    files: { ...(options.yaml ? {} : { [PROGRAM]: printProgram(program) }), [manifest]: yaml(newObjects) },
  };
}

function synthesize(program: Program, library: Library): JsonObject[] {
  try {
    return evaluate(program, library);
  } catch (error) {
    const reason = (error as Error).message
      .replace(/^Validation failed with the following errors:/, '')
      .replace(/\s+/g, ' ')
      .trim();
    throw new CannotAdopt(`the construct refuses this StatefulSet, so correct it first: ${reason}`);
  }
}
