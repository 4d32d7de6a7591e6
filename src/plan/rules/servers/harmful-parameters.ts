/** A parameter begins to harm failover, backups or durability: it is new, or the database has got what it harms. */
import { findHazards, type HarmfulParameter } from '../../../images/hazards';
import type { Setup } from '../../../images/hazards/hazard';
import { DIALECTS } from '../../../images/parameters';
import type { Assignment } from '../../../images/parameters/dialect';
import { QUORUM_ANNOTATION } from '../../../manifest/annotations';
import type { Container } from '../../../manifest/api/types';
import { annotationOf } from '../../../manifest/metadata';
import type { Manifests } from '../../../manifest/objects';
import { settingsIn } from '../../../prove/rules/data-mounts';
import { givenParameters, patroniSettings } from '../../../prove/rules/given-parameters';
import { podOf } from '../../../prove/rules/pods';
import { databaseOf, ownEngineOf } from '../../../subject/database';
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
    return findHazards(server.name, ownAssignments(workload, manifests, server), ownSetup(workload, server));
  }
  return givenParameters(workload, manifests).flatMap(({ product, values }) =>
    findHazards(product, values, { isOwn: false }),
  );
}

/** `givenParameters` lacks MongoDB and Redis, and has only the last of Valkey's lines with one name. */
function ownAssignments(workload: Pods, manifests: Manifests, server: Container): Iterable<Assignment> {
  const { files } = settingsIn(workload, manifests, server);
  if (server.name === 'mongodb') return [['', files.get('/etc/mongod-settings/mongod.conf') ?? '']];
  if (['redis', 'valkey'].includes(server.name)) return DIALECTS.valkey.read(server.args ?? [], files);
  return givenParameters(workload, manifests).find(({ container }) => container.name === server.name)?.values ?? [];
}

function ownSetup(workload: Pods, { image, env = [] }: Container): Setup {
  const hasVoters = annotationOf(workload.manifest.raw, QUORUM_ANNOTATION) !== undefined;
  return {
    isOwn: true,
    image,
    hasReplicas: workload.replicas > 1,
    hasFailover: hasVoters || patroniSettings(workload) !== undefined,
    archivesWal: databaseOf(workload)?.continuousBackups !== undefined || env.some(({ name }) => name === 'ARCHIVE'),
  };
}
