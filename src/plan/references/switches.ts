/** Clients that leave one database for another. */
import { type ClusterNetwork, clusterNetwork, possibleClients } from './clients';
import { type Use, usesOf } from './databases';
import { touchedBy } from './touched';
import { engineOf } from '../../images';
import { lastPartOf } from '../../images/reference';
import { unique } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { allContainers, isWorkload, podSpec } from '../../manifest/workloads';
import { serviceAt } from '../../prove/rules/routes';
import { readDatabase } from '../../subject/database';
import { databaseName, readTemplate } from '../../subject/pod-groups';
import { identityOf } from '../apply/applied';
import { resultsOfKinds } from '../apply/neighbours';
import type { Surroundings } from '../changes/surroundings';

export interface Switch {
  /** The new version. */
  readonly client: WrittenObject;
  /** The old version of the workload that it leaves. */
  readonly from: WrittenObject;
  /** Absent for a server outside of the manifests. */
  readonly to?: WrittenObject;
  /** Present if it stays with a StatefulDatabase, and leaves one declared database for a new one. */
  readonly names?: readonly [from: string, to: string];
}

const isSame = (a: Use, b: Use): boolean =>
  a.database !== undefined && b.database !== undefined && identityOf(a.database) === identityOf(b.database);

const programOf = ({ raw }: WrittenObject): string | undefined =>
  readDatabase(raw)?.engine ?? podSpec(raw).containers.flatMap((each) => engineOf(each)?.name ?? [])[0];

/** The words in the variables of a workload, among which is the name of its declared database. */
export const wordsOf = ({ raw }: WrittenObject): string[] =>
  allContainers(podSpec(raw)).flatMap(({ env = [] }) => env.flatMap(({ value = '' }) => value.split(/[^\w-]/)));

function otherName(old: WrittenObject, client: WrittenObject, from: WrittenObject, to: WrittenObject): Switch[] {
  const [before, after] = [from, to].map(({ raw }) => readDatabase(raw)?.databases ?? []);
  const [oldWords, words] = [wordsOf(old), wordsOf(client)];
  // The rule `accounts` reports a declared database that gets another name.
  const left = before.find((name) => after.includes(name) && oldWords.includes(name) && !words.includes(name));
  const added = after.find((name) => !before.includes(name) && words.includes(name) && !oldWords.includes(name));
  return left === undefined || added === undefined ? [] : [{ client, from, to, names: [left, added] }];
}

const imagesOf = ({ raw }: WrittenObject): string =>
  podSpec(raw)
    .containers.map(({ image = '' }) => lastPartOf(image))
    .join();

/** The only removed workload with the same programs, which a new one probably replaces under another name. */
function predecessorOf(client: WrittenObject, { results }: Surroundings): WrittenObject | undefined {
  const alike = resultsOfKinds(results, client.namespace, [client.kind]).filter(
    ({ outcome, before }) => outcome === 'left' && imagesOf(before!) === imagesOf(client),
  );
  return alike.length === 1 && client.kind !== 'CronJob' ? alike[0].before : undefined;
}

function switchesOf(
  client: WrittenObject,
  before: ClusterNetwork,
  after: ClusterNetwork,
  surroundings: Surroundings,
): Switch[] {
  const old = before.find(client.kind, client.namespace, client.name) ?? predecessorOf(client, surroundings);
  if (old === undefined) return [];
  const [oldUses, uses] = [usesOf(old, before), usesOf(client, after)];
  const added = uses.filter(
    (use) => !oldUses.some((each) => isSame(each, use) || (!use.database && !each.database && each.host === use.host)),
  );
  const byDatabase = Map.groupBy(
    oldUses.filter(({ database }) => database),
    ({ database }) => identityOf(database!),
  );
  return [...byDatabase.values()].flatMap((all): Switch[] => {
    const from = all[0].database!;
    const takesPlace = (use: Use): boolean =>
      !use.isInFile &&
      all.some(({ key }) => key && key === use.key && !uses.some((each) => each.key === key && isSame(each, all[0])));
    const kept = uses.find((use) => isSame(use, all[0]));
    const next =
      added.find((use) => use.database && takesPlace(use)) ??
      (kept ? undefined : added.find(({ database }) => database && programOf(database) === programOf(from)));
    if (next !== undefined) return [{ client, from, to: next.database }];
    if (kept !== undefined) return otherName(old, client, from, kept.database!);
    // The rule `service` reports a name that leads nowhere.
    const isOutside = ({ host = '' }: Use): boolean =>
      all.some((use) => use.host === host)
        ? serviceAt(host, client.namespace, after) !== undefined
        : host.includes('.') && !host.includes('.svc');
    return added.some((use) => takesPlace(use) && isOutside(use)) ? [{ client, from }] : [];
  });
}

export function findSwitches(surroundings: Surroundings): Switch[] {
  const [before, after] = [clusterNetwork('before', surroundings), clusterNetwork('after', surroundings)];
  const { clients, services } = touchedBy(surroundings, before, after);
  // A client that changes itself has its row in its own unit.
  const users = services.flatMap((service) => possibleClients(service, after));
  const all = [
    ...clients,
    ...users.filter((user) => surroundings.live.isInUnit(user) || !surroundings.live.isPlanned(user)),
  ];
  const isApplication = (object: WrittenObject): boolean =>
    isWorkload(object) ? object.kind !== 'Job' && databaseName(readTemplate(object)) === '' : false;
  return unique(all.flatMap(({ kind, namespace, name }) => after.find(kind, namespace, name) ?? []))
    .filter(isApplication)
    .flatMap((client) => switchesOf(client, before, after, surroundings));
}
