/** Finds the sets to adopt among the objects of the input, and the objects that belong to them. */
import { ChartWorkload } from './chart-workload';
import { bitnamiName, instanceOf, nameLabelOf } from './labels';
import { Ledger } from './ledger';
import { isOwnerKey, type Owner, ownerOf } from './owner';
import { withoutDefaults } from './plain';
import type { Release } from './release';
import { inProse, thousands } from '../../base/format';
import { typed } from '../../manifest/api/typed';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, labelsOf, metadataOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { podSpec, rawPodTemplate, setSpec } from '../../manifest/workloads';
import { ADOPTERS } from '../engines';
import { type Adopter, CannotAdopt } from '../engines/adopter';

export interface Choice {
  /** A StatefulSet, as name or namespace/name. @default - the only release */
  readonly set?: string;
  /** The namespace of objects that name none. @default 'default' */
  readonly namespace?: string;
}

/** Stands for the value of each key of a Secret: `unread` in base64. */
const PLACEHOLDER = 'dW5yZWFk';

/** Objects that controllers make. */
const DERIVED = ['Pod', 'ControllerRevision', 'Endpoints', 'EndpointSlice', 'Event', 'ReplicaSet'];

/** Also the Jobs of a CronJob, and the records of Helm. */
const isDerived = (object: WrittenObject): boolean =>
  DERIVED.includes(object.kind) ||
  labelsOf(object.raw).owner === 'helm' ||
  (object.kind === 'Job' && (metadataOf(object.raw).ownerReferences ?? []).length > 0);

/** @throws CannotAdopt unless the choice leads to one release */
export function findRelease(input: readonly WrittenObject[], choice: Choice): Release {
  const originals = new Map(
    input.filter((object) => !isDerived(object)).map((object) => [cleanObject(object, choice.namespace), object]),
  );
  const all = [...originals.keys()];
  // Only a live object has a uid.
  const ownerOfSet = (set: WrittenObject): Owner | undefined =>
    ownerOf(set, metadataOf(originals.get(set)!.raw).uid !== undefined);
  const groups = new Map(
    all
      .filter(isSet)
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map((set) => [set, groupKey(set, ownerOfSet(set))]),
  );
  const chosen = chooseSets(groups, choice.set, all);
  const [first] = chosen;
  for (const set of chosen) requireNoOwner(originals.get(set)!);
  for (const set of groups.keys()) if (groups.get(set) === groups.get(first)) requireFewReplicas(set);
  const objects = all.filter((object) => object.namespace === first.namespace);
  const ledger = new Ledger();
  const templateOf = (set: WrittenObject): JsonObject => rawPodTemplate(originals.get(set)!.raw) ?? {};
  const release = { namespace: first.namespace, all, objects, templateOf, owner: ownerOfSet(first), ledger };
  const adopter = findServer(first)?.adopter;
  if (adopter === undefined) return { ...release, sets: chosen };
  const sets = [...groups.keys()].filter((object) => groups.get(object) === groups.get(first));
  const servers = sets.map((set) => new ChartWorkload(set, findServer(set)!.index, objects, ledger));
  return { ...release, sets, bitnami: { adopter, servers } };
}

/** @throws CannotAdopt unless the sets with this name, or all sets, are of one group */
function chooseSets(
  groups: ReadonlyMap<WrittenObject, string>,
  wanted: string | undefined,
  all: readonly WrittenObject[],
): WrittenObject[] {
  const sets = [...groups.keys()];
  const isWanted = ({ name, namespace }: WrittenObject): boolean =>
    wanted === undefined || wanted === name || wanted === `${namespace}/${name}`;
  const chosen = sets.filter(isWanted);
  const names = (some: readonly WrittenObject[]): string =>
    inProse(some.slice(0, 10).map(({ namespace, name }) => `${namespace}/${name}`));
  if (chosen.length === 0) {
    const server = all.find(
      (object) => object.kind === 'Deployment' && isWanted(object) && findServer(object) !== undefined,
    );
    if (server !== undefined) {
      throw new CannotAdopt(
        `the input has no StatefulSet for the server of Deployment ${server.name}, and this ` +
          'engine has no migration from a Deployment. Deploy a StatefulDatabase under another name, and copy the data',
      );
    }
    throw new CannotAdopt(
      sets.length === 0
        ? 'the input has no StatefulSet'
        : `the input has no StatefulSet ${wanted}. It has ${names(sets)}`,
    );
  }
  const firsts = [...Map.groupBy(chosen, (set) => groups.get(set)!).values()].map(([set]) => set);
  if (firsts.length === 1) return chosen;
  const isOne = firsts.every((first) => instanceOf(first) !== undefined && instanceOf(first) === instanceOf(firsts[0]));
  const count = isOne
    ? `the release ${instanceOf(firsts[0])} has ${firsts.length} groups of servers`
    : `the input has ${firsts.length} releases`;
  throw new CannotAdopt(`${count}, and each needs its own steps. Choose one with --set: ${names(firsts)}`);
}

/** The steps name each pod, in one command line. */
export const MAX_ADOPTED_REPLICAS = 1000;

function requireFewReplicas({ raw, kind, name }: WrittenObject): void {
  const { replicas = 1 } = setSpec(raw);
  if (replicas <= MAX_ADOPTED_REPLICAS) return;
  throw new CannotAdopt(
    `${kind} ${name} has ${thousands(replicas)} replicas, and adopt takes at most ${thousands(MAX_ADOPTED_REPLICAS)}. ` +
      'Write it as a StatefulWorkload yourself, and compare both versions with plan',
  );
}

function requireNoOwner({ raw, name }: WrittenObject): void {
  const [owner] = metadataOf(raw).ownerReferences ?? [];
  if (owner === undefined) return;
  throw new CannotAdopt(
    `StatefulSet ${name} belongs to ${owner?.kind ?? ''} ${owner?.name ?? ''}, whose operator ` +
      'would undo each change. Remove that object first, as its operator describes,' +
      ' or choose another StatefulSet with --set',
  );
}

function cleanObject(object: WrittenObject, otherwise = object.namespace): WrittenObject {
  const { apiVersion, kind, name } = object;
  const namespace = metadataOf(object.raw).namespace || otherwise;
  const raw = withoutDefaults(object.raw);
  const kept = kind === 'Secret' ? { apiVersion, kind, ...redactSecret(raw) } : raw;
  return { apiVersion, kind, name, namespace, raw: kept, at: (...path) => object.at(...path) };
}

/** Keeps only the keys of a Secret, and the annotations of its owner. Other annotations may have its values. */
function redactSecret(raw: JsonObject): JsonObject {
  const { metadata, data, stringData } = typed(raw, 'Secret');
  const marks = Object.entries(annotationsOf(raw)).filter(([key]) => isOwnerKey(key));
  const keys = Object.keys({ ...data, ...stringData });
  return {
    metadata: { ...metadata, annotations: Object.fromEntries(marks) },
    data: Object.fromEntries(keys.map((key) => [key, PLACEHOLDER])),
  };
}

const isSet = (object: WrittenObject): boolean =>
  object.apiVersion === 'apps/v1' &&
  (object.kind === 'StatefulSet' ||
    (object.kind === 'Deployment' && findServer(object)?.adopter.hasDeployments === true));

/** The index of the first container that runs a known image of Bitnami. */
function findServer(set: WrittenObject): { adopter: Adopter; index: number } | undefined {
  for (const [index, container] of podSpec(set.raw).containers.entries()) {
    const image = bitnamiName(container) ?? '';
    const adopter = ADOPTERS.find(({ images }) => images.includes(image));
    if (adopter) return { adopter, index };
  }
  return undefined;
}

/** The sets of one chart of Bitnami are adopted together, and so are the other sets of one owner in a namespace. */
function groupKey(set: WrittenObject, owner: Owner | undefined): string {
  const adopter = findServer(set)?.adopter;
  const chart = adopter && [adopter.images, instanceOf(set) ?? set.name, nameLabelOf(set)];
  return JSON.stringify([set.namespace, owner, chart]);
}
