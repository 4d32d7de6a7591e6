/** Chooses the construct for a release, and brings the three kinds of result into one form. */
import { translateDatabase } from './database';
import { emptyDatabase, emptyDatabaseName } from './empty-database';
import { noteEmptyDirs, noteHooks } from './notes';
import { type MovedPassword, movePasswords, noteWrittenPasswords } from './passwords';
import { keptPolicies } from './policies';
import { spellingPatches } from './same-template';
import { type Synthesize, translateWorkloads, type ProgramPart } from './workload';
import { admitted } from '../../admission/admitted';
import { type ClusterOptions, whereOf } from '../../environment/options';
import { same } from '../../manifest/compare';
import type { Path } from '../../manifest/fields';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import { metadataOf, objectName } from '../../manifest/metadata';
import { emptyLists, type WrittenObject } from '../../manifest/objects';
import { claimNames, podSpec, setSpec } from '../../manifest/workloads';
import { CannotAdopt, type EngineSteps, type AsWorkload, type AsDatabase } from '../engines/adopter';
import { call, method, name as named } from '../program/code';
import { POD, type SecretKey, ChartWorkload } from '../release/chart-workload';
import { CONTAINER_LISTS, METADATA_MAPS } from '../release/fields';
import { noteRollbackImages, noteWithdrawnImages, withPullableImages } from '../release/images';
import { bitnamiName } from '../release/labels';
import type { Ledger } from '../release/ledger';
import { itemName } from '../release/ledger';
import { isOwnerKey, OWNER_IS_GONE } from '../release/owner';
import type { Release } from '../release/release';
import { type Storage, findStorage, requireStorage } from '../release/volumes';

export interface Translation extends ProgramPart {
  readonly construct: 'StatefulDatabase' | 'StatefulWorkload';
  /** The old sets, and the names of the new ones, in the order in which they are replaced. */
  readonly old: readonly WrittenObject[];
  readonly names: readonly string[];
  readonly isRolling: boolean;
  readonly steps: EngineSteps;
  /** The sets whose data another image takes over, and their claims. */
  readonly moved: readonly { readonly server: ChartWorkload; readonly storage: Storage }[];
  readonly claims: readonly string[];
  /** The claims that no new pod mounts. */
  readonly unused: readonly string[];
  readonly generated: readonly SecretKey[];
  /** The passwords that the old workloads have in their variables, and the new ones take from a Secret. */
  readonly passwords: readonly MovedPassword[];
  readonly notTried?: string;
}

/** A database that runs beside the release. See AsEmptyDatabase. */
export interface EmptyDatabaseTranslation extends Pick<ProgramPart, 'statements'> {
  readonly name: string;
  readonly manualCopyAdvice: string;
}

/** @throws CannotAdopt */
export function translate(
  release: Release,
  synthesize: Synthesize,
  cluster: ClusterOptions,
): Translation | EmptyDatabaseTranslation {
  const {
    refusals: [refusal],
  } = admitted(
    {
      ...emptyLists(),
      statefulSets: release.sets.filter(({ kind }) => kind === 'StatefulSet'),
    },
    whereOf(cluster).kubernetes,
  );
  if (refusal) {
    throw new CannotAdopt(
      `no cluster runs StatefulSet ${refusal.object.name} as it is written: ` + `${refusal.diagnostics[0].message}`,
    );
  }
  if (release.bitnami === undefined)
    return translateUnchanged(release, synthesize, whereOf(cluster).kubernetes.version);
  const { adopter, servers } = release.bitnami;
  noteHooks(release);
  const result = adopter.takeOver(servers);
  if ('manualCopyAdvice' in result) {
    return {
      name: emptyDatabaseName(result.primary),
      statements: emptyDatabase(release, servers, result),
      manualCopyAdvice: result.manualCopyAdvice,
    };
  }
  const translation =
    'sets' in result
      ? translateRewritten(release, result, synthesize)
      : translateMerged(release, servers, result, synthesize);
  noteRollbackImages(release);
  const policies = keptPolicies(release, 'sets' in result ? undefined : result.primary.name);
  for (const object of policies.taken) markWhole(release.ledger, object);
  const statements = [...translation.statements, ...policies.statements];
  return { ...translation, statements, taken: [...translation.taken, ...policies.taken] };
}

/** The pods keep their template to the byte, so that none restarts, unless a password moves to a Secret. */
function translateUnchanged(release: Release, synthesize: Synthesize, version: string): Translation {
  const { sets, ledger } = release;
  noteWithdrawnImages(release);
  noteEmptyDirs(release);
  // A new pod may lose its data, or may not get its image.
  const mayRestart = ledger.entries().length === 0 && sets.every(({ raw }) => hasClaims(raw));
  const wanted = sets.map((set) =>
    mayRestart ? movePasswords(set.raw, set, release) : { set: set.raw, passwords: [] },
  );
  sets.forEach((set, index) => noteWrittenPasswords(wanted[index].set, set, release));
  const { constants, taken, statements } = translateWorkloads(
    wanted.map(({ set }) => set),
    release,
    [],
    synthesize,
  );
  const synthesized = synthesize(statements);
  const spellings = sets.flatMap((set, index) => {
    if (wanted[index].passwords.length > 0) return [];
    const actual = synthesized.find((object) => object.kind === 'StatefulSet' && objectName(object) === set.name)!;
    const patches = spellingPatches(actual, release.templateOf(set), version);
    if (patches.length === 0) return [];
    return [
      {
        comment: 'These patches only keep the pods from restarting. Delete them with your next change of the pods.',
        code: method(call('ApiObject.of', named(constants[index])), 'addJsonPatch', ...patches),
      },
    ];
  });
  for (const set of sets) {
    for (const field of CONTAINER_LISTS) {
      (podSpec(set.raw)[field] ?? []).forEach((container, index) => {
        if (bitnamiName(container) !== undefined && (container.image ?? '').includes('bitnami')) {
          ledger.mark(
            set,
            [...POD, field, index, 'image'],
            'open',
            'the image of Bitnami stays: there is no migration from it to an official image',
          );
        }
      });
    }
  }
  for (const object of [...sets, ...taken]) markWhole(ledger, object);
  return {
    statements: [...statements, ...spellings],
    taken,
    construct: 'StatefulWorkload',
    old: sets,
    names: sets.map(({ name }) => name),
    isRolling: true,
    steps: { forth: {}, back: {} },
    moved: [],
    claims: [],
    unused: [],
    generated: [],
    passwords: wanted.flatMap(({ passwords }) => passwords),
  };
}

const hasClaims = (set: JsonObject): boolean =>
  (setSpec(set).volumeClaimTemplates ?? []).length + claimNames(podSpec(set)).length > 0;

function markOwner(ledger: Ledger, object: WrittenObject): void {
  for (const field of METADATA_MAPS) {
    for (const key of Object.keys(metadataOf(object.raw)[field] ?? {}).filter(isOwnerKey)) {
      ledger.mark(object, ['metadata', field, key], 'replaced', OWNER_IS_GONE);
    }
  }
}

function markWhole(ledger: Ledger, object: WrittenObject): void {
  markOwner(ledger, object);
  ledger.mark(object, [], 'taken');
}

function translateRewritten(release: Release, asWorkload: AsWorkload, synthesize: Synthesize): Translation {
  const wanted = asWorkload.sets.map(({ server, set }) => movePasswords(withPullableImages(set), server.set, release));
  const sets = wanted.map(({ set }) => set);
  asWorkload.sets.forEach(({ server }, index) => noteWrittenPasswords(sets[index], server.set, release));
  const part = translateWorkloads(sets, release, asWorkload.added ?? [], synthesize);
  for (const { server, set } of asWorkload.sets) {
    markOwner(release.ledger, server.set);
    markEqual(server, server.set.raw, set, []);
  }
  for (const object of part.taken) markWhole(release.ledger, object);
  // A set without a claim, such as the set of an arbiter, has no data.
  const moved = asWorkload.sets.flatMap(({ server }) => {
    const storage = findStorage(server, asWorkload.dataPath);
    return storage ? [{ server, storage }] : [];
  });
  if (moved.length === 0) requireStorage(asWorkload.sets.at(-1)!.server, asWorkload.dataPath);
  return {
    ...part,
    construct: 'StatefulWorkload',
    old: asWorkload.sets.map(({ server }) => server.set),
    names: asWorkload.sets.map(({ server }) => server.name),
    isRolling: asWorkload.isRolling,
    steps: asWorkload.steps,
    moved,
    claims: moved.flatMap(({ storage }) => storage.claims),
    unused: [],
    generated: [],
    passwords: wanted.flatMap(({ passwords }) => passwords),
    notTried: asWorkload.notTried,
  };
}

/** Marks the fields of the old set that the new one has, too. Items of lists are paired by their path or name. */
function markEqual(server: ChartWorkload, before: Json | undefined, after: Json | undefined, path: Path): void {
  if (same(before, after)) {
    server.ledger.mark(server.set, path, 'taken');
  } else if (isObject(before) && isObject(after)) {
    for (const key of Object.keys(before)) markEqual(server, before[key], after[key], [...path, key]);
  } else if (Array.isArray(before) && Array.isArray(after)) {
    for (const [index, item] of before.entries()) {
      const name = itemName(item);
      if (name === undefined) continue;
      const successor = after.find((other) => itemName(other) === name);
      markEqual(server, item, successor, [...path, index]);
    }
  }
}

function translateMerged(
  release: Release,
  servers: readonly ChartWorkload[],
  asDatabase: AsDatabase,
  synthesize: Synthesize,
): Translation {
  const { primary, dataPath, credentials = {} } = asDatabase;
  if (primary.replicas === 0 || primary.spec.ordinals !== undefined) {
    throw new CannotAdopt(
      `StatefulSet ${primary.name} has no pod ${primary.name}-0, and the steps ask that server. ` + 'Start it first',
    );
  }
  const part = translateDatabase(release, servers, asDatabase, synthesize);
  for (const object of part.taken) markWhole(release.ledger, object);
  const storage = requireStorage(primary, dataPath);
  const rest = servers.filter((server) => server !== primary);
  return {
    ...part,
    construct: 'StatefulDatabase',
    old: [primary, ...rest].map(({ set }) => set),
    names: [primary.name],
    isRolling: false,
    steps: asDatabase.steps,
    moved: [{ server: primary, storage }],
    claims: storage.claims,
    unused: rest.flatMap((server) => findStorage(server, dataPath)?.claims ?? []),
    generated: (asDatabase.generated ?? []).map((key) => credentials[key]),
    passwords: [],
    notTried: asDatabase.notTried,
  };
}
