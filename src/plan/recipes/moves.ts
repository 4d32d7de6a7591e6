/** Steps that end with the data of a database in another place: under another name, or in another storage class. */
import { replacePod, until } from './steps';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { RELEASE_ANNOTATION } from '../../manifest/guards/names';
import type { Manifests } from '../../manifest/objects';
import { outcomeAfter } from '../../prove/losses';
import { readForm } from '../../prove/losses/forms';
import type { Subject } from '../../subject';
import { isDatabase } from '../../subject/database';
import { readSidecar } from '../../subject/volume-backups';
import { podNames } from '../rules/details';

const THROUGH_FOLLOWER = [
  'keep the old database, and add the new one with follows: Source.database(old), and the same databases, roles, replicas and backups',
  'when diagnose says that it has caught up, move follows to the old one, and the clients to the new one',
  'remove the old one in a later merge',
];

const THROUGH_BACKUPS = [
  'keep the old one, stop its clients, and take a backup to a bucket',
  'add the new one with initialData: InitialData.fromBackups(bucket, { name, namespace }), which name the old one',
  'when it has the data, move the clients to it, and remove the old one',
];

/** Undefined for the sets of others. */
export function stepsToMove(set: Subject, manifests: Manifests): Step[] | undefined {
  const form = readForm(set, manifests);
  if (form?.name === 'postgresql with failover') return THROUGH_FOLLOWER.map((words) => ({ words }));
  const canRestore = isDatabase(set) ? form?.withoutBackup === undefined : readSidecar(set.manifest.raw) !== undefined;
  return canRestore ? THROUGH_BACKUPS.map((words) => ({ words })) : undefined;
}

/** Undefined unless a server copies the others by itself, and is ready only when it has all data. */
export function stepsToReplaceVolumes(
  set: Subject,
  templates: readonly string[],
  manifests: Manifests,
): Step[] | undefined {
  const outcome = outcomeAfter('volume', set, manifests);
  const copiesItself = outcome?.keptBy === 'copies' && outcome.acts === 'nobody' && outcome.writes === 'kept';
  if (!copiesItself || set.replicas < 3 || readForm(set, manifests)!.copies === 'shard') return undefined;
  const awaitAll = until(kubectl(set, `wait pod ${podNames(set).join(' ')} --for=condition=Ready`));
  return podNames(set)
    .toReversed()
    .map((pod) => {
      const claims = templates.map((template) => `${template}-${pod}`).join(' ');
      return {
        words: `when all servers are ready, annotate ${claims} with ${RELEASE_ANNOTATION}=true, and delete it and ${pod}, which copies the others to a new volume`,
        commands: [
          awaitAll,
          kubectl(set, `annotate pvc ${claims} ${RELEASE_ANNOTATION}=true --overwrite`),
          kubectl(set, `delete pvc ${claims} --wait=false`),
          ...replacePod(set, pod),
        ],
      };
    });
}
