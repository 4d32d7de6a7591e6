/** Finds the sets to adopt among the objects of the input, and the objects that belong to them. */
import { ChartWorkload } from './chart-workload';
import { bitnamiName, instanceOf, labelsOf, nameLabelOf } from './labels';
import { Account } from './ledger';
import { isOfOwner, type Owner, ownerOf } from './owner';
import { plain } from './plain';
import type { Release } from './release';
import { inProse } from '../../base/format';
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { list, object, podOf, text } from '../../manifest/values';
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
const isDerived = (each: WrittenObject): boolean =>
  DERIVED.includes(each.kind) ||
  labelsOf(each).owner === 'helm' ||
  (each.kind === 'Job' && list(object(each.raw, 'metadata'), 'ownerReferences').length > 0);

/** @throws CannotAdopt unless the choice leads to one release */
export function releaseIn(input: readonly WrittenObject[], choice: Choice): Release {
  const written = new Map(
    input.filter((each) => !isDerived(each)).map((each) => [cleaned(each, choice.namespace), each]),
  );
  const all = [...written.keys()];
  // Only a live object has a uid.
  const ownerOfSet = (set: WrittenObject): Owner | undefined =>
    ownerOf(set, object(written.get(set)!.raw, 'metadata').uid !== undefined);
  const groups = new Map(
    all
      .filter(isSet)
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map((set) => [set, groupOf(set, ownerOfSet(set))]),
  );
  const chosen = chosenOf(groups, choice.set, all);
  const [first] = chosen;
  for (const set of chosen) requireNoOwner(written.get(set)!);
  const objects = all.filter((each) => each.namespace === first.namespace);
  const account = new Account();
  const templateOf = (set: WrittenObject): JsonObject => object(object(written.get(set)!.raw, 'spec'), 'template');
  const release = { namespace: first.namespace, all, objects, templateOf, owner: ownerOfSet(first), account };
  const adopter = serverIn(first)?.adopter;
  if (adopter === undefined) return { ...release, sets: chosen };
  const sets = [...groups.keys()].filter((each) => groups.get(each) === groups.get(first));
  const servers = sets.map((set) => new ChartWorkload(set, serverIn(set)!.index, objects, account));
  return { ...release, sets, bitnami: { adopter, servers } };
}

/** @throws CannotAdopt unless the sets with this name, or all sets, are of one group */
function chosenOf(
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
    const server = all.find((each) => each.kind === 'Deployment' && isWanted(each) && serverIn(each) !== undefined);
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
  const firsts = [...groupedBy(chosen, (set) => groups.get(set)!).values()].map(([set]) => set);
  if (firsts.length === 1) return chosen;
  const isOne = firsts.every((each) => instanceOf(each) !== undefined && instanceOf(each) === instanceOf(firsts[0]));
  const count = isOne
    ? `the release ${instanceOf(firsts[0])} has ${firsts.length} groups of servers`
    : `the input has ${firsts.length} releases`;
  throw new CannotAdopt(`${count}, and each needs its own steps. Choose one with --set: ${names(firsts)}`);
}

function requireNoOwner({ raw, name }: WrittenObject): void {
  const [owner] = list(object(raw, 'metadata'), 'ownerReferences');
  if (owner === undefined) return;
  throw new CannotAdopt(
    `StatefulSet ${name} belongs to ${text(owner, 'kind')} ${text(owner, 'name')}, whose operator ` +
      'would undo each change. Remove that object first, as its operator describes, or choose another set with --set',
  );
}

function cleaned(each: WrittenObject, otherwise = each.namespace): WrittenObject {
  const { apiVersion, kind, name } = each;
  const namespace = text(object(each.raw, 'metadata'), 'namespace') || otherwise;
  const raw = plain(each.raw);
  // Only the keys of a Secret get beyond this point.
  const keys = (field: string): JsonObject =>
    Object.fromEntries(Object.keys(object(raw, field)).map((key) => [key, PLACEHOLDER]));
  const metadata = { ...object(raw, 'metadata'), annotations: ownerMarks(raw) };
  const kept =
    kind === 'Secret' ? { apiVersion, kind, metadata, data: { ...keys('data'), ...keys('stringData') } } : raw;
  return { apiVersion, kind, name, namespace, raw: kept, at: (...path) => each.at(...path) };
}

/** Other annotations of a Secret may have its values. */
const ownerMarks = (raw: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(object(object(raw, 'metadata'), 'annotations')).filter(([key]) => isOfOwner(key)));

const isSet = (each: WrittenObject): boolean =>
  each.apiVersion === 'apps/v1' &&
  (each.kind === 'StatefulSet' || (each.kind === 'Deployment' && serverIn(each)?.adopter.hasDeployments === true));

function serverIn(set: WrittenObject): { adopter: Adopter; index: number } | undefined {
  return list(podOf(set.raw), 'containers').flatMap((container, index) =>
    ADOPTERS.filter(({ images }) => images.includes(bitnamiName(container) ?? '')).map((adopter) => ({
      adopter,
      index,
    })),
  )[0];
}

/** The sets of one chart of Bitnami are adopted together, and so are the other sets of one owner in a namespace. */
function groupOf(set: WrittenObject, owner: Owner | undefined): string {
  const adopter = serverIn(set)?.adopter;
  const chart = adopter && [adopter.images, instanceOf(set) ?? set.name, nameLabelOf(set)];
  return JSON.stringify([set.namespace, owner, chart]);
}
