/** A parameter begins to harm failover, backups or durability: it is new, or the database has got what it harms. */
import { assignmentsOf, ownSetup } from '../../../prove/rules/assignments';
import { findHazards, findOpenValues, type HarmfulParameter } from '../../../images/hazards';
import type { Risk } from '../../../images/hazards/hazard';
import type { Container } from '../../../manifest/api/types';
import type { Manifests } from '../../../manifest/objects';
import { givenParameters } from '../../../prove/rules/given-parameters';
import { podOf } from '../../../prove/rules/pods';
import { ownEngineOf } from '../../../subject/database';
import type { Pods } from '../../../subject/pods';
import { PERSISTENCE, persistenceOf } from '../../changes/persistence';
import type { Consequence } from '../../report';
import { detail, warning, breaks } from '../details';
import { unlessDisposable, isNeeded } from '../lifecycle/disposable';
import { type Rule, ruleFor, serverRule } from '../rule';

/** With these, an acknowledged write or a backup is less safe than it was. */
const LOSES_DATA: readonly Risk[] = ['corrupts', 'unwritten', 'unsynced', 'unreplicated', 'noFailover', 'noBackups'];

export const harmfulParameters: Rule = (change) =>
  serverRule(['updated', 'unchanged'], ({ before, after, surroundings }) => {
    const earlier = withDurability(before, surroundings.before);
    const isNew = ({ text, harm }: HarmfulParameter) => !earlier.some((old) => old.text === text && old.harm === harm);
    const wasOpen = openValuesOf(before, surroundings.before).map(({ name }) => name);
    const added = [
      ...withDurability(after, surroundings.after).filter(isNew),
      ...openValuesOf(after, surroundings.after).filter(({ name }) => !wasOpen.includes(name)),
    ];
    const found = warnOf(added);
    const losesData = added.some(({ risks }) => risks.some((risk) => LOSES_DATA.includes(risk)));
    return losesData ? unlessDisposable('parameters', found!.details, change) : found;
  })(change);

export const weakerPersistence: Rule = (change) =>
  serverRule(['updated', 'unchanged'], ({ before, after, surroundings }) => {
    const [from, to] = [persistenceOf(before, surroundings.before), persistenceOf(after, surroundings.after)];
    if (from === undefined || to === undefined || PERSISTENCE.indexOf(to) >= PERSISTENCE.indexOf(from))
      return undefined;
    if (!isNeeded(change.applied.before!, surroundings)) return undefined;
    return breaks('parameters', [detail('loses', `durability: so far the server ${from}, and afterwards it ${to}`)]);
  })(change);

export const harmfulFirstParameters = ruleFor(['created'], ({ after, surroundings }) =>
  warnOf(hazardsOf(after, surroundings.after)),
);

function warnOf(hazards: readonly HarmfulParameter[]): Consequence | undefined {
  const details = hazards.flatMap(({ text, harm, advice }) => [
    detail('caution', `${text}: ${harm}`),
    detail('instead', advice),
  ]);
  return details.length === 0 ? undefined : warning('parameters', details);
}

const ownServerOf = (workload: Pods): Container | undefined =>
  podOf(workload).containers.find(({ name }) => name === ownEngineOf(workload));

function hazardsOf(workload: Pods, manifests: Manifests): HarmfulParameter[] {
  const server = ownServerOf(workload);
  if (server !== undefined) {
    return findHazards(server.name, assignmentsOf(workload, manifests, server), ownSetup(workload, server));
  }
  return givenParameters(workload, manifests).flatMap(({ product, values }) =>
    findHazards(product, values, { isOwn: false }),
  );
}

/** The values of a `StatefulDatabase` that are filled in later, and may then lose data. */
function openValuesOf(workload: Pods, manifests: Manifests): HarmfulParameter[] {
  const server = ownServerOf(workload);
  if (server === undefined) return [];
  return findOpenValues(server.name, assignmentsOf(workload, manifests, server), ownSetup(workload, server))
    .filter(({ risks }) => risks.some((risk) => LOSES_DATA.includes(risk)))
    .map(({ name, risks }) => ({
      name,
      risks,
      text: `${name} is set`,
      harm: 'its value is filled in later, and some values make the data less safe',
      advice: 'write the value itself',
    }));
}

const OF_DURABILITY: readonly Risk[] = ['corrupts', 'unwritten', 'unsynced'];

/** Others may choose such values for a new server without a word. For data that exist, the change is a loss. */
function withDurability(workload: Pods, manifests: Manifests): HarmfulParameter[] {
  const found = hazardsOf(workload, manifests);
  if (ownEngineOf(workload) !== undefined) return found;
  const further = givenParameters(workload, manifests).flatMap(({ product, values }) =>
    findHazards(product, values, { isOwn: true }),
  );
  const isNew = ({ name, risks }: HarmfulParameter): boolean =>
    risks.some((risk) => OF_DURABILITY.includes(risk)) && !found.some((each) => each.name === name);
  return [...found, ...further.filter(isNew)];
}
