/** `loses at most T`: a recovery point objective, from the table of losses and the age of the newest copy. */
import { breaks, type DirectAnswer, undecided } from './answer';
import { durationText, type Outage } from '../../manifest/stated';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { findLosses, hasAutomaticFailover, lastCopyAfter } from '../losses';
import { assumedVolumes } from './node-upgrades';
import { helperPods } from '../../subject/pod-groups';
import { suspendedBackup } from '../losses/last-copy';
import { hasStoreInCluster } from '../losses/store-address';

export function losesAtMost(seconds: number, outage: Outage, subject: Subject, manifests: Manifests): DirectAnswer {
  const row = findLosses(subject, manifests)?.[outage];
  if (row === undefined)
    return undecided(
      'the checker knows how writes are kept only for a StatefulDatabase with a built-in engine and a server',
    );
  const { corrupts, copy, isNeeded } = lastCopyAfter(outage, subject, manifests);
  if (corrupts !== undefined)
    return breaks(
      `${corrupts.why}, so a power cut can damage data of any age, and backups copy the damage`,
      corrupts.better,
    );
  const holds = { verdict: 'holds', restsOnServers: true } as const;
  const volumes = outage === 'node' && !hasAutomaticFailover(subject, manifests) ? assumedVolumes(subject) : [];
  if (row.writes === 'kept') {
    const assumes = [...(row.why === undefined ? [] : [`clients write ${row.why}`]), ...volumes];
    return { ...holds, why: 'no acknowledged write is lost', assumes, figures: { seconds: 0 } };
  }
  const suspended = suspendedBackup(helperPods(subject, manifests));
  if (suspended !== undefined && isNeeded) return breaks(`${suspended} is suspended`, 'let it run');
  if (copy !== undefined && copy.seconds < seconds) {
    if ((outage === 'zone' || outage === 'cluster') && hasStoreInCluster(subject, manifests))
      return undecided('the address of the bucket looks like a Service of the cluster, so the bucket may be lost too');
    const margin = durationText(seconds - copy.seconds);
    const assumes = [`${copy.store} can be reached`, `each ${copy.piece} is there within ${margin}`, ...volumes];
    return { ...holds, why: copy.why, assumes, figures: { seconds: copy.seconds } };
  }
  if (row.writes === 'all lost' || (seconds === 0 && !isNeeded))
    return breaks(
      `${row.writes === 'all lost' ? 'all' : 'the latest'} writes can be lost, because ${row.why}`,
      row.better,
    );
  if (!isNeeded) return undecided(`${row.why}, and nothing limits how many writes that concerns`);
  const time = Number.isFinite(copy!.seconds) ? ', and that takes time too' : '';
  return breaks(`the database is restored from its backups: ${copy!.why}${time}`, copy!.better);
}
