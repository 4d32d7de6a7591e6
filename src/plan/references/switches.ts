/** Clients that leave one database for another. */
import { type ClusterNetwork, clusterNetwork, possibleClients } from './clients';
import { type Use, usesOf } from './databases';
import { touchedBy } from './touched';
import { engineOf } from '../../images';
import { lastPartOf } from '../../images/reference';
import { unique } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { allContainers, isWorkload, podSpec } from '../../manifest/workloads';
import { routeOf, serviceAt, serviceSpec } from '../../prove/rules/routes';
import { readDatabase } from '../../subject/database';
import { databaseName, readTemplate } from '../../subject/pod-groups';
import { identityOf } from '../apply/applied';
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

const likenessOf = ({ kind, namespace, raw }: WrittenObject): string =>
  [kind, namespace, ...podSpec(raw).containers.map(({ image = '' }) => lastPartOf(image))].join();

/** CronJobs for different databases often have one image. */
const removedWorkloads = perObject(({ results }: Surroundings) =>
  Map.groupBy(
    results
      .flatMap(({ outcome, before }) => (outcome === 'left' ? before! : []))
      .filter((object) => isWorkload(object) && object.kind !== 'CronJob'),
    likenessOf,
  ),
);

/** The only removed workload with the same programs, which a new one probably replaces under another name. */
function predecessorOf(client: WrittenObject, surroundings: Surroundings): WrittenObject | undefined {
  const alike = removedWorkloads(surroundings).get(likenessOf(client));
  return alike?.length === 1 ? alike[0] : undefined;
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

/** Whether a Service stays, and gets other pods or another `externalName`. */
function leadsElsewhere({ namespace, name }: WrittenObject, before: ClusterNetwork, after: ClusterNetwork): boolean {
  const [from, to] = [before, after].map((network) => {
    const service = network.find('Service', namespace, name);
    const servers = service && routeOf(service, undefined, network).servers;
    return servers && [serviceSpec(service).externalName, ...servers.map(({ title }) => title)].join();
  });
  return from !== undefined && to !== undefined && from !== to;
}

export function findSwitches(surroundings: Surroundings): Switch[] {
  const [before, after] = [clusterNetwork('before', surroundings), clusterNetwork('after', surroundings)];
  const { clients, services } = touchedBy(surroundings);
  // A client that changes itself has its row in its own unit.
  const users = unique(services)
    .filter((service) => leadsElsewhere(service, before, after))
    .flatMap((service) => possibleClients(service, after));
  const all = [
    ...clients,
    ...users.filter((user) => surroundings.live.isInUnit(user) || !surroundings.live.isPlanned(user)),
  ];
  const isApplication = (object: WrittenObject): boolean =>
    isWorkload(object) && object.kind !== 'Job' && databaseName(readTemplate(object)) === '';
  return unique(all.flatMap(({ kind, namespace, name }) => after.find(kind, namespace, name) ?? []))
    .filter(isApplication)
    .flatMap((client) => switchesOf(client, before, after, surroundings));
}
