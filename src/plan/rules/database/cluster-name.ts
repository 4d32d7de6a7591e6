/**
 * A new OpenSearch with the `cluster.name` of one in another namespace. Running servers refuse peers with another name
 * (TransportService.java, handshake), so only a new cluster can get its own without an outage.
 */
import { fieldAt } from '../../../manifest/json';
import type { WrittenObject } from '../../../manifest/objects';
import { podSpec } from '../../../manifest/workloads';
import { readDatabase } from '../../../subject/database';
import type { Surroundings } from '../../changes/surroundings';
import { breaks, detail } from '../details';
import { ruleFor } from '../rule';

function clusterNameOf({ raw }: WrittenObject): string | undefined {
  if (readDatabase(raw)?.engine !== 'opensearch') return undefined;
  return podSpec(raw).containers[0].env?.find(({ name }) => name === 'cluster.name')?.value;
}

function newObjects({ results, otherUnits }: Surroundings, kind: string): WrittenObject[] {
  const own = results.flatMap(({ after }) => (after?.raw.kind === kind ? after : []));
  return [...own, ...otherUnits.after(kind)];
}

/** With the CA of `addCertificate()`, the TLS handshake keeps two clusters apart. */
function hasOwnAuthority(set: WrittenObject, surroundings: Surroundings): boolean {
  const certificates = newObjects(surroundings, 'Certificate').filter(({ namespace }) => namespace === set.namespace);
  return certificates.some(({ name, raw }) => name === `${set.name}-ca` && fieldAt(raw, ['spec', 'isCA']) === true);
}

export const sharedClusterName = ruleFor(['created'], ({ manifest: set, surroundings }) => {
  const name = clusterNameOf(set);
  if (name === undefined || hasOwnAuthority(set, surroundings)) return undefined;
  const other = newObjects(surroundings, 'StatefulSet').find(
    (each) => each.namespace !== set.namespace && clusterNameOf(each) === name && !hasOwnAuthority(each, surroundings),
  );
  if (other === undefined) return undefined;
  return breaks('engine-setting', [
    detail('members', `${other.namespace}/${other.name} has the same cluster.name, which no rollout can change later`),
    detail(
      'why',
      "with one CA and no enforced NetworkPolicy, servers try to join the cluster that has their peers' old addresses",
    ),
    detail(
      'instead',
      `add configuration: { 'cluster.name': '${set.name}.${set.namespace}' } to the options of the engine`,
    ),
  ]);
});
