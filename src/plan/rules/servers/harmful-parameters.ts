/** A parameter begins to harm failover, backups or durability: it is new, or the database has got what it harms. */
import { assignmentsOf, ownSetup } from '../../../prove/rules/assignments';
import { findHazards, type HarmfulParameter } from '../../../images/hazards';
import type { Manifests } from '../../../manifest/objects';
import { givenParameters } from '../../../prove/rules/given-parameters';
import { podOf } from '../../../prove/rules/pods';
import { ownEngineOf } from '../../../subject/database';
import type { Pods } from '../../../subject/pods';
import type { Consequence } from '../../report';
import { detail, warning } from '../details';
import { ruleFor, serverRule } from '../rule';

export const harmfulParameters = serverRule(['updated', 'unchanged'], ({ before, after, surroundings }) => {
  const earlier = hazardsOf(before, surroundings.before);
  const isNew = ({ text, harm }: HarmfulParameter) => !earlier.some((old) => old.text === text && old.harm === harm);
  return warnOf(hazardsOf(after, surroundings.after).filter(isNew));
});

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

function hazardsOf(workload: Pods, manifests: Manifests): HarmfulParameter[] {
  const server = podOf(workload).containers.find(({ name }) => name === ownEngineOf(workload));
  if (server !== undefined) {
    return findHazards(server.name, assignmentsOf(workload, manifests, server), ownSetup(workload, server));
  }
  return givenParameters(workload, manifests).flatMap(({ product, values }) =>
    findHazards(product, values, { isOwn: false }),
  );
}
