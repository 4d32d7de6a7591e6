import { podText } from './pod-text';
import { found, maxReplicas, runningContainers, servicesSelecting } from './pods';
import type { StaticRule } from './rule';
import { serversOf } from './servers';
import { READY_SELF } from '../../cluster/problem';
import { engineOf } from '../../images';
import { holds } from '../../images/fact';
import { allStrings } from '../../manifest/json';
import { nearby } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../../subject/pods';
import { isHeadless } from '../../subject/surroundings';
import { isDatabase } from '../../subject/database';

const id = 'hygiene/replication';

/**
 * Each replica of a set is a server with a claim of its own. Only the configuration of the engine makes them replicate.
 */
export const replication: StaticRule = {
  id,
  title: 'the replicas of a database replicate their data',
  check: (subject, manifests) => {
    // Without claim templates there are no data to replicate, or all pods share one claim: see hygiene/shared-claim.
    if (subject.claims.length === 0) return [];
    // Members that wait for others or vote are replicated.
    const isReplicated = subject.readiness.model !== READY_SELF || subject.quorum !== undefined;
    if (maxReplicas(subject, manifests) < 2 || isReplicated) {
      return [];
    }
    const engine = runningContainers(subject)
      .map(({ container }) => engineOf(container))
      .find((each) => each?.replicates);
    if (engine?.replicates === undefined) return [];
    const { text, isWhole } = podText(subject, manifests);
    if (!isWhole || engine.replicates.test(text)) return [];
    // With a headless Service alone, clients choose pods by name, and may shard the data deliberately.
    const service = servicesSelecting(subject, manifests).find((object) => !isHeadless(object));
    if (service === undefined) return [];
    return [
      found(id, subject, ['spec', 'replicas'], {
        severity: 'warning',
        message:
          `the ${subject.replicas} replicas of StatefulSet ${subject.name} are separate ${engine.name} servers` +
          ` behind one Service, ${service.name}`,
        reason:
          'nothing in the files sets up replication: each has data of its own,' +
          ' and each connection may reach another one',
        advice: 'write replicas: 1, or configure replication',
      }),
    ];
  },
};

/** A note and no finding, because the command may be run by hand. */
export function unformedCluster(subject: Pods, manifests: Manifests): string[] {
  return serversOf(subject, manifests).flatMap(({ engine: { name, formedBy }, settings }) => {
    if (formedBy === undefined || isDatabase(subject) || !holds(formedBy, settings.everything)) return [];
    const objects = [subject.manifest, ...nearby(manifests, subject.namespace).others];
    if (objects.some(({ raw }) => formedBy.matches.test(allStrings(raw).join(' ')))) return [];
    return `nothing in the files runs ${formedBy.command}: ${name} takes no writes until somebody has done that once`;
  });
}
