/**
 * Takes over running StatefulSets: writes them as constructs, accounts for each of their fields, and finds the steps
 * from the old objects to the new ones, and back.
 */
import { judgeEnd } from './checks/end-state';
import { judge, judgeAlone, type Judgement } from './checks/judgement';
import { CannotAdopt } from './engines/adopter';
import type { Program, Statement } from './program/code';
import { evaluate, type Library } from './program/evaluate';
import { typescript } from './program/typescript';
import { type Choice, releaseIn } from './release/find-release';
import { type Entry, titleOf } from './release/ledger';
import { foreignLeftovers, type Leftover, leftoverOf, missingIn, partsOf } from './release/leftovers';
import { type Owner, ownerTitle } from './release/owner';
import { referenceTo } from './release/references';
import type { Release } from './release/release';
import { backObjects, keptObjects, podFiles, setsOf, triedBy, yaml } from './steps/files';
import { handoverOf, OWNER_SCRIPT } from './steps/handover';
import { FILES, type Migration, rollbackSteps, migrationSteps } from './steps/migration';
import { ownerScript } from './steps/owner-script';
import { translate } from './translate';
import { noteAutoscalers, noteBackupVolumes, noteLostMetadata, noteOtherServices } from './translate/notes';
import { nameOf } from './translate/workload';
import { type Step, wordsOf } from '../advice/step';
import { TOOL_VERSION } from '../base/version';
import type { ClusterOptions } from '../environment/options';
import { EXIT, type ReportExitCode } from '../manifest/exit-code';
import type { JsonObject, WrittenObject } from '../manifest/objects';
import { object } from '../manifest/values';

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
  const release = releaseIn(objects, options);
  const { namespace } = release;
  const programOf = (statements: readonly Statement[], name = 'chart'): Program => ({ name, namespace, statements });
  const translation = translate(release, (statements) => synthesized(programOf(statements), library), options);
  if ('ownMeans' in translation) {
    return beside(release, programOf(translation.statements, translation.name), translation.ownMeans, library, options);
  }
  const [name] = translation.names;
  const program = programOf(translation.statements, name);
  const written = synthesized(program, library);
  const isWritten = (each: WrittenObject): boolean =>
    written.some((other) => other.kind === each.kind && nameOf(other) === each.name);
  // A new object may have the name of an old one that does something else, such as a ConfigMap.
  const old = [
    ...new Set([
      ...release.objects.filter((each) => each.kind !== 'StatefulSet' && isWritten(each)),
      ...translation.taken,
      ...translation.old,
    ]),
  ];
  const isOld = (each: JsonObject): boolean =>
    old.some((other) => other.kind === each.kind && other.name === nameOf(each));
  const sets = setsOf(translation, written);
  const parts = partsOf(release, old, written);
  const leftovers = parts.others.map((each) => leftoverOf(each, release, parts, sets));
  const needed = parts.others.filter((_, index) => leftovers[index].isNeeded);
  const kept = keptObjects(needed);
  const manifest = manifestOf(name, options);
  // The set that follows a Deployment has no old namesake, and Argo CD may track it by its labels.
  const replacing = written.filter((each) => isOld(each) || sets.includes(each));
  const references = replacing.map((each) => referenceTo(each, namespace));
  const committed = [manifest, ...(kept.length > 0 ? [KEPT] : [])];
  const handover = handoverOf(release, parts, references, translation.unused, committed);
  const migration: Migration = {
    ...translation,
    namespace,
    old: translation.old.map(({ raw }) => raw),
    new: sets,
    manifest,
    added: written.filter((each) => !isOld(each)),
    hasTrial: translation.moved.length > 0,
    tried: triedBy(translation, written),
    handover,
  };
  // A StatefulWorkload has the ports of the old pods.
  if (translation.construct === 'StatefulDatabase') noteOtherServices(release, parts.others);
  if (release.bitnami) noteBackupVolumes(release, sets);
  noteLostMetadata(release, translation.taken, written);
  noteAutoscalers(release, sets);
  const back = backObjects(release, old);
  const inNamespace = ({ raw, namespace: own }: WrittenObject): JsonObject => ({
    ...raw,
    metadata: { ...object(raw, 'metadata'), namespace: own },
  });
  const staying = needed.map(inNamespace);
  const sides = { old: release.bitnami ? old.map(inNamespace) : back, new: written, back, staying };
  const judged = judge(migration, sides, judgeEnd(handover, replacing, options), options);
  const judgement = { ...judged, failures: [...missingIn(release, migration.added), ...judged.failures] };
  return {
    adoption: {
      ...HEADER,
      name,
      namespace,
      construct: translation.construct,
      sets: release.sets.map((each) => each.name),
      manifest: migration.manifest,
      account: release.account.entries(),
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
      exitCode: judgement.failures.length > 0 ? EXIT.failed : translation.notTried ? EXIT.inconclusive : EXIT.passed,
    },
    files: {
      ...(options.yaml ? {} : { [PROGRAM]: typescript(program) }),
      [migration.manifest]: yaml(written),
      [FILES.back]: yaml(back),
      ...(kept.length > 0 ? { [KEPT]: yaml(kept) } : {}),
      [OWNER_SCRIPT]: ownerScript(handover),
      ...podFiles(translation, written, back),
      ...migration.steps.files,
    },
  };
}

const HEADER = { formatVersion: '1.0', tool: { name: 'cdk8s-stateful', version: TOOL_VERSION } } as const;

const adoptionStep = (step: Step): AdoptionStep => ({ ...step, words: wordsOf(step), commands: step.commands ?? [] });

const manifestOf = (name: string, options: AdoptOptions): string => `${options.yaml ? '' : 'dist/'}${name}.k8s.yaml`;

/** The result for an engine without a migration: a database, and no steps. */
function beside(
  release: Release,
  program: Program,
  ownMeans: string,
  library: Library,
  options: AdoptOptions,
): Adopted {
  const written = synthesized(program, library);
  const manifest = manifestOf(program.name, options);
  const { others, rest } = partsOf(release, [], []);
  const { owner } = release;
  const removal = owner?.tool === 'Helm' ? '`helm uninstall`' : 'The removal of the release';
  const advice =
    rest.length === 0 || owner === undefined
      ? `${removal} deletes these objects, and leaves the claims of the sets' templates`
      : `But ${ownerTitle(owner)} also has ${titleOf(rest[0])}, so do not remove it: switch off only these servers`;
  const words = `the new database does not need it. ${advice}`;
  return {
    adoption: {
      ...HEADER,
      name: program.name,
      namespace: release.namespace,
      construct: 'StatefulDatabase',
      sets: release.sets.map((each) => each.name),
      manifest,
      account: release.account.entries(),
      isOfHelm: false,
      way: [],
      back: [],
      ownMeans,
      leftovers: [...release.sets, ...others].map((each) => ({ object: titleOf(each), isNeeded: false, words })),
      judgement: judgeAlone(written, manifest, options),
      exitCode: EXIT.inconclusive,
    },
    files: { ...(options.yaml ? {} : { [PROGRAM]: typescript(program) }), [manifest]: yaml(written) },
  };
}

function synthesized(program: Program, library: Library): JsonObject[] {
  try {
    return evaluate(program, library);
  } catch (error) {
    const reason = (error as Error).message
      .replace(/^Validation failed with the following errors:/, '')
      .replace(/\s+/g, ' ')
      .trim();
    throw new CannotAdopt(`the construct refuses this set, so correct it first: ${reason}`);
  }
}
