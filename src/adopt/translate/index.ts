/** Chooses the construct for a release, and brings the three kinds of result into one form. */
import { database } from './database';
import { emptyDatabase, emptyDatabaseName } from './empty-database';
import { noteEmptyDirs, noteHooks } from './notes';
import { keptPolicies, memberPolicy } from './policies';
import { spellingPatches } from './same-template';
import { nameOf, type Synthesize, workloads, type Written } from './workload';
import { admitted } from '../../admission/admitted';
import { type ClusterOptions, whereOf } from '../../environment/options';
import type { Path } from '../../manifest/fields';
import { emptyLists, isObject, type Json, type WrittenObject } from '../../manifest/objects';
import { list, object, podOf, same, text } from '../../manifest/values';
import { isLiteralSecret } from '../../prove/rules/literal-secret';
import { CannotAdopt, type EngineSteps, type AsWorkload, type AsDatabase } from '../engines/adopter';
import { call, method, name as named } from '../program/code';
import { POD, type SecretKey, type ChartWorkload } from '../release/chart-workload';
import { noteImagesOfWayBack, noteWithdrawnImages, withPullableImages } from '../release/images';
import { bitnamiName } from '../release/labels';
import type { Account } from '../release/ledger';
import { isOfOwner, OWNER_IS_GONE } from '../release/owner';
import type { Release } from '../release/release';
import { type Storage, storageIf, storageOf } from '../release/volumes';

export interface Translation extends Written {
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
  readonly notTried?: string;
}

/** A database that runs beside the release. See AsEmptyDatabase. */
export interface Beside extends Pick<Written, 'statements'> {
  readonly name: string;
  readonly ownMeans: string;
}

/** @throws CannotAdopt */
export function translate(release: Release, synthesize: Synthesize, where: ClusterOptions): Translation | Beside {
  const {
    refusals: [refusal],
  } = admitted(
    {
      ...emptyLists(),
      statefulSets: release.sets.filter(({ kind }) => kind === 'StatefulSet'),
    },
    whereOf(where).kubernetes,
  );
  if (refusal) {
    throw new CannotAdopt(
      `no cluster runs StatefulSet ${refusal.object.name} as it is written: ` + `${refusal.diagnostics[0].message}`,
    );
  }
  if (release.bitnami === undefined) return unchanged(release, synthesize, whereOf(where).kubernetes.version);
  const { adopter, servers } = release.bitnami;
  noteHooks(release);
  const result = adopter.takeOver(servers);
  if ('ownMeans' in result) {
    return {
      name: emptyDatabaseName(result.primary),
      statements: emptyDatabase(release, servers, result),
      ownMeans: result.ownMeans,
    };
  }
  const translation =
    'sets' in result ? rewritten(release, result, synthesize) : merged(release, servers, result, synthesize);
  noteImagesOfWayBack(release);
  const policies = keptPolicies(release);
  for (const each of policies.taken) markWhole(release.account, each);
  const statements = [...translation.statements, ...policies.statements];
  const taken = [...translation.taken, ...policies.taken];
  // A StatefulWorkload has the labels and ports of the old pods.
  if ('sets' in result) return { ...translation, statements, taken };
  const staying = release.objects.filter((each) => !taken.includes(each)).map(({ raw }) => raw);
  const objects = [...synthesize(statements), ...staying];
  const [[set], all] = ['StatefulSet', 'NetworkPolicy'].map((wanted) => objects.filter(({ kind }) => kind === wanted));
  const opening = memberPolicy(set, all, release.namespace, result.memberPorts);
  return { ...translation, statements: [...statements, ...opening], taken };
}

/** The pods keep their template to the byte, so that none restarts. */
function unchanged(release: Release, synthesize: Synthesize, version: string): Translation {
  const { sets, account } = release;
  const { constants, taken, statements } = workloads(
    sets.map(({ raw }) => raw),
    release,
    [],
    synthesize,
  );
  const synthesized = synthesize(statements);
  const spellings = sets.flatMap((set, index) => {
    const got = synthesized.find((each) => each.kind === 'StatefulSet' && nameOf(each) === set.name)!;
    const patches = spellingPatches(got, release.templateOf(set), version);
    return patches.length === 0
      ? []
      : [
          {
            comment: 'These patches only keep the pods from restarting. Delete them with your next change of the pods.',
            code: method(call('ApiObject.of', named(constants[index])), 'addJsonPatch', ...patches),
          },
        ];
  });
  noteWithdrawnImages(release);
  noteEmptyDirs(release);
  for (const set of sets) {
    for (const field of ['initContainers', 'containers']) {
      list(podOf(set.raw), field).forEach((container, index) => {
        if (bitnamiName(container) !== undefined && text(container, 'image').includes('bitnami')) {
          account.mark(
            set,
            [...POD, field, index, 'image'],
            'open',
            'the image of Bitnami stays: there is no migration from it to an official image',
          );
        }
        list(container, 'env').forEach((each, at) => {
          if (!isLiteralSecret(text(each, 'name'), text(each, 'value'))) return;
          account.mark(
            set,
            [...POD, field, index, 'env', at],
            'open',
            'its value is written in the program and its manifests: after the steps, and before you commit them, ' +
              'move it to a Secret',
          );
        });
      });
    }
  }
  for (const each of [...sets, ...taken]) markWhole(account, each);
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
  };
}

function markOwner(account: Account, each: WrittenObject): void {
  for (const field of ['labels', 'annotations']) {
    for (const key of Object.keys(object(object(each.raw, 'metadata'), field)).filter(isOfOwner)) {
      account.mark(each, ['metadata', field, key], 'replaced', OWNER_IS_GONE);
    }
  }
}

function markWhole(account: Account, each: WrittenObject): void {
  markOwner(account, each);
  account.mark(each, [], 'taken');
}

function rewritten(release: Release, asWorkload: AsWorkload, synthesize: Synthesize): Translation {
  const sets = asWorkload.sets.map(({ set }) => withPullableImages(set));
  const written = workloads(sets, release, asWorkload.added ?? [], synthesize);
  for (const { server, set } of asWorkload.sets) {
    markOwner(release.account, server.set);
    markEqual(server, server.set.raw, set, []);
  }
  for (const each of written.taken) markWhole(release.account, each);
  // A set without a claim, such as that of an arbiter, has no data.
  const moved = asWorkload.sets.flatMap(({ server }, index) => {
    const storage =
      index === asWorkload.sets.length - 1 &&
      !asWorkload.sets.some((each) => storageIf(each.server, asWorkload.dataPath))
        ? storageOf(server, asWorkload.dataPath)
        : storageIf(server, asWorkload.dataPath);
    return storage ? [{ server, storage }] : [];
  });
  return {
    ...written,
    construct: 'StatefulWorkload',
    old: asWorkload.sets.map(({ server }) => server.set),
    names: asWorkload.sets.map(({ server }) => server.name),
    isRolling: asWorkload.isRolling,
    steps: asWorkload.steps,
    moved,
    claims: moved.flatMap(({ storage }) => storage.claims),
    unused: [],
    generated: [],
    notTried: asWorkload.notTried,
  };
}

/** Marks the fields of the old set that the new one has, too. Items of lists are paired by their path or name. */
function markEqual(server: ChartWorkload, old: Json | undefined, written: Json | undefined, path: Path): void {
  const keyOf = (item: Json): Json | undefined => (isObject(item) ? (item.mountPath ?? item.name) : undefined);
  if (same(old, written)) {
    server.account.mark(server.set, path, 'taken');
  } else if (isObject(old) && isObject(written)) {
    for (const key of Object.keys(old)) markEqual(server, old[key], written[key], [...path, key]);
  } else if (Array.isArray(old) && Array.isArray(written)) {
    old.forEach((item, index) => {
      if (keyOf(item) !== undefined) {
        markEqual(
          server,
          item,
          written.find((each) => keyOf(each) === keyOf(item)),
          [...path, index],
        );
      }
    });
  }
}

function merged(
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
  const written = database(release, servers, asDatabase, synthesize);
  for (const each of written.taken) markWhole(release.account, each);
  const storage = storageOf(primary, dataPath);
  const rest = servers.filter((each) => each !== primary);
  return {
    ...written,
    construct: 'StatefulDatabase',
    old: [primary, ...rest].map(({ set }) => set),
    names: [primary.name],
    isRolling: false,
    steps: asDatabase.steps,
    moved: [{ server: primary, storage }],
    claims: storage.claims,
    unused: rest.flatMap((each) => storageIf(each, dataPath)?.claims ?? []),
    generated: (asDatabase.generated ?? []).map((key) => credentials[key]),
    notTried: asDatabase.notTried,
  };
}
