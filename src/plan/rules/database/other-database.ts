/** An application leaves its database for an empty one, or for one that keeps its data less safely. */
import { describeWorsening } from './losses';
import { encryptionOf } from './protection';
import { admitted } from '../../../admission/admitted';
import { takesNoWrites } from '../../../manifest/follows';
import { NO_OBJECTS } from '../../../manifest/nearby';
import { kindAndName, type WrittenObject, type Manifests } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { implies, statedBy, statedText } from '../../../manifest/stated';
import { podSpec } from '../../../manifest/workloads';
import { findLosses } from '../../../prove/losses';
import { subjectOf, type Subject } from '../../../subject';
import { readDatabase, databaseOf, demandsTls, hasCertificate } from '../../../subject/database';
import { readInitialSource } from '../../../subject/dumps';
import { helperPods, databaseName, readTemplate } from '../../../subject/pod-groups';
import { type Applied, latestOf, identityOf } from '../../apply/applied';
import { findResult } from '../../apply/neighbours';
import type { Surroundings } from '../../changes/surroundings';
import { clusterNetwork, possibleClients } from '../../references/clients';
import { usesOf } from '../../references/databases';
import { readRestore } from '../../../subject/volume-backups';
import { namesSource } from '../../references/sources';
import { findSwitches, type Switch, wordsOf } from '../../references/switches';
import type { Consequence, Detail } from '../../report';
import { claimNamesOf, mountsOf } from '../../storage/mounts';
import { breaks, detail, detailIf, warning } from '../details';
import { isNeeded } from '../lifecycle/disposable';
import { isSucceeded } from '../lifecycle/new-and-removed-sets';
import type { Rule } from '../rule';

type Version = 'before' | 'after';

/** A StatefulDatabase of any unit, with its other pods. */
interface OwnDatabase {
  readonly subject: Subject;
  readonly manifests: Manifests;
}

function ownDatabase(
  set: WrittenObject | undefined,
  version: Version,
  { live, kubernetes, cluster }: Surroundings,
): OwnDatabase | undefined {
  if (set === undefined || readDatabase(set.raw) === undefined) return undefined;
  const others = live[version].mentioning(['ConfigMap', 'CronJob', 'Deployment', 'Job'], set.namespace, set.name);
  const { manifests } = admitted({ ...NO_OBJECTS, statefulSets: [set], others }, kubernetes);
  const [manifest] = manifests.statefulSets;
  return manifest && { subject: subjectOf(manifest, kubernetes, manifests, cluster), manifests };
}

const resultOf = ({ kind, namespace, name }: WrittenObject, { results }: Surroundings): Applied | undefined =>
  findResult(results, kind, namespace, name);

/** Whether the new servers mount the volumes of the old ones, or another row says that they do not. */
function isContinued({ from, to, names }: Switch, surroundings: Surroundings): boolean {
  if (to === undefined || names !== undefined) return false;
  const { storage } = surroundings;
  const old = resultOf(from, surroundings);
  if (old?.outcome === 'left' && isSucceeded(old, surroundings)) return true;
  const claimsOf = (workload: WrittenObject, version: Version): string[] =>
    mountsOf(workload, storage[version]).flatMap((mount) => claimNamesOf(mount, workload));
  return (
    from.namespace === to.namespace && claimsOf(to, 'after').some((name) => claimsOf(from, 'before').includes(name))
  );
}

/** These connect to an empty database too. */
const TOOLS = /exporter|admin|bouncer|proxy|backup/;

export function applicationsOf(database: WrittenObject, version: Version, surroundings: Surroundings): WrittenObject[] {
  const network = clusterNetwork(version, surroundings);
  const isUser = (client: WrittenObject): boolean =>
    ['Deployment', 'StatefulSet', 'DaemonSet'].includes(client.kind) &&
    !podSpec(client.raw).containers.every(({ image = '' }) => TOOLS.test(image)) &&
    databaseName(readTemplate(client)) === '' &&
    usesOf(client, network).some((use) => use.database && identityOf(use.database) === identityOf(database));
  return possibleClients(database, network).filter(isUser);
}

/** `empty` and `filled` follow from the manifests. A team can have copied the data by hand, which is `not known`. */
function contentsOf({ client, from, to, names }: Switch, surroundings: Surroundings): 'empty' | 'filled' | 'not known' {
  if (names !== undefined) return 'empty';
  if (to === undefined) return 'not known';
  const old = surroundings.live.before.find(to.kind, to.namespace, to.name);
  // initialData has no effect on a database that has started without it.
  if (readRestore((old ?? to).raw) !== undefined) return 'filled';
  const own = old === undefined ? ownDatabase(to, 'after', surroundings) : ownDatabase(old, 'before', surroundings);
  const source = own && readInitialSource(helperPods(own.subject, own.manifests));
  if (source ?? (own && databaseOf(own.subject)!.continuousSource)) {
    const [declared, copied] = [to, from].map(({ raw }) => readDatabase(raw)?.databases ?? []);
    const used = declared.filter((name) => wordsOf(client).includes(name));
    // A backup has the databases under their old names, and an import can give them new ones.
    const isOtherName =
      (source?.databases.length ?? 0) === 0 &&
      copied.length > 0 &&
      used.length > 0 &&
      !used.some((name) => copied.includes(name));
    return isOtherName ? 'empty' : 'filled';
  }
  return old === undefined || applicationsOf(old, 'before', surroundings).length === 0 ? 'empty' : 'not known';
}

function compareOwn(old: OwnDatabase, next: OwnDatabase): Detail[] {
  const [before, after] = [old, next].map(({ subject, manifests }) => findLosses(subject, manifests));
  const onlyOld = (has: (database: OwnDatabase) => unknown, what: string): Detail[] =>
    has(old) && !has(next) ? [detail('worse', `only ${old.subject.name} has ${what}`)] : [];
  return [
    ...(before && after ? describeWorsening(before, after) : []),
    ...(hasCertificate(next.subject)
      ? onlyOld(({ subject }) => demandsTls(subject), 'TLS for all clients')
      : onlyOld(({ subject }) => hasCertificate(subject), 'TLS')),
    ...onlyOld(({ subject, manifests }) => encryptionOf(subject, helperPods(subject, manifests)), 'encrypted backups'),
  ];
}

function describeWeaker({ from, to, names }: Switch, surroundings: Surroundings): Detail[] {
  if (names !== undefined) return [];
  const stated = to === undefined ? [] : statedBy(to.raw).stated;
  const lacking = statedBy(from.raw).stated.filter((line) => !implies(stated, line));
  const [old, next] = [ownDatabase(from, 'before', surroundings), ownDatabase(to, 'after', surroundings)];
  return [
    ...lacking.map((line) => detail('stated', `only ${from.name} has the guarantee "${statedText(line)}"`)),
    ...(old && next ? compareOwn(old, next) : []),
  ];
}

function describeData({ client, from, to, names }: Switch, contents: ReturnType<typeof contentsOf>): string {
  const titleOf = ({ name, namespace }: WrittenObject): string =>
    namespace === client.namespace ? name : `${namespace}/${name}`;
  if (names !== undefined)
    return `${kindAndName(client)} leaves its data in the database ${names[0]}, and starts on the empty database ${names[1]}`;
  const leaves = `${kindAndName(client)} leaves ${titleOf(from)} for ${to ? titleOf(to) : 'a server outside of the manifests'}`;
  if (contents === 'empty')
    return `${leaves}, which is empty as far as the manifests show: its data stay in ${titleOf(from)}`;
  if (contents === 'filled') return `${leaves}, which lacks the writes that came after its initialData`;
  return `${leaves}, and no manifest shows that its data are there`;
}

function adviseFilling({ from, to, names }: Switch, surroundings: Surroundings): string {
  const isNew = to !== undefined && surroundings.live.before.find(to.kind, to.namespace, to.name) === undefined;
  if (isNew && names === undefined && readDatabase(to.raw))
    return `fill ${to.name} with initialData in a merge of its own, and move the client when it has the data of ${from.name}`;
  return `${isNew || names ? 'add the new database in a merge of its own. Then stop' : 'stop'} the writes, copy the data, and accept the change`;
}

/** A client moves between a database and its follower. The row of the follower says whether a takeover works. */
function judgeCopy(found: Switch, surroundings: Surroundings): Consequence | undefined {
  const { client, from, to } = found;
  if (takesNoWrites(to!))
    return warning('other-database', [
      detail('data', `${kindAndName(client)} moves to the follower ${to!.name}, which takes no writes, and can lag`),
    ]);
  const weaker = takesNoWrites(from) ? [] : describeWeaker(found, surroundings);
  const internal = { summary: `leaves ${from.name} for a weaker database` };
  const data = detail('data', `${kindAndName(client)} moves to ${to!.name}, which takes over`);
  return weaker.length > 0 ? { ...breaks('other-database', [data, ...weaker]), internal } : undefined;
}

function isCopy({ from, to, names }: Switch, { live }: Surroundings): boolean {
  if (to === undefined || names !== undefined) return false;
  const old = live.before.find(to.kind, to.namespace, to.name);
  return namesSource(old ?? to, from) || (old !== undefined && namesSource(from, old));
}

function judge(found: Switch, surroundings: Surroundings): Consequence | undefined {
  if (!isNeeded(found.from, surroundings) || isContinued(found, surroundings)) return undefined;
  if (isCopy(found, surroundings)) return judgeCopy(found, surroundings);
  const contents = contentsOf(found, surroundings);
  const weaker = describeWeaker(found, surroundings);
  const details = [
    detail('data', describeData(found, contents)),
    ...weaker,
    ...detailIf(contents === 'empty', 'instead', adviseFilling(found, surroundings)),
    ...detailIf(contents === 'filled', 'first', `stop the writes to ${found.from.name} before its data are copied`),
  ];
  if (contents === 'empty' || weaker.length > 0)
    return {
      ...breaks('other-database', details),
      internal: { summary: `leaves ${found.from.name} for ${contents === 'empty' ? 'an empty' : 'a weaker'} database` },
    };
  return contents === 'filled'
    ? { rule: 'other-database', headline: 'CHANGES', fails: false, details }
    : warning('other-database', details);
}

/** The name of this object is a part of the id by which users accept the consequence. */
function reportedOn({ client, from, to }: Switch, surroundings: Surroundings): Applied | undefined {
  const named = [client, to, from].flatMap((object) => (object && resultOf(object, surroundings)) ?? []);
  return (
    named.at(0) ??
    surroundings.results.find((applied) => applied.outcome !== 'unchanged' && latestOf(applied).kind === 'Service') ??
    surroundings.results.find(({ outcome }) => outcome !== 'unchanged')
  );
}

const byObject = perObject((surroundings: Surroundings) =>
  Map.groupBy(findSwitches(surroundings), (found) => reportedOn(found, surroundings)),
);

export const otherDatabase: Rule = ({ applied, surroundings }) =>
  (byObject(surroundings).get(applied) ?? []).flatMap((found) => judge(found, surroundings) ?? []);
