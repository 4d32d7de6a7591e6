/** A change of the backups of volumes: of the pods that take them, of their CronJobs, or of a Deployment's recovery point. */
import { unlessDisposable } from './disposable';
import { inProse } from '../../../base/format';
import { nearby } from '../../../manifest/nearby';
import type { WrittenObject } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { implies, statedBy } from '../../../manifest/stated';
import { ALL_MEMBERS } from '../../../manifest/volume-backups';
import { declaredReplicas, isWorkload } from '../../../manifest/workloads';
import { neverRuns } from '../../../prove/losses/backups';
import { deployedAnswers, findingAbout } from '../../../prove/verdict/deployed-volumes';
import { backedUpRegions, isInRegions } from '../../../subject/claim-coverage';
import { valueOf } from '../../../subject/dumps';
import { readResticJob, readRestore, readSidecar, resticJobOf, type Sidecar } from '../../../subject/volume-backups';
import { isDisposable } from '../../changes/disposable';
import type { ObjectChange } from '../../changes/object-change';
import { afterPruning } from '../../changes/pod-change';
import type { Consequence, Detail } from '../../report';
import { breaks, detail, detailIf, notNeededFor, warning } from '../details';
import type { Change } from '../rule';

const NO_LATER_WRITE = 'no later write can be restored. Earlier backups stay, and no longer expire';

function lostBy(before: Sidecar, after: Sidecar | undefined): [name: string, effect: string] | undefined {
  if (after === undefined) return ['its backups', NO_LATER_WRITE];
  const kept = backedUpRegions(after);
  const lost = backedUpRegions(before).filter((region) => !isInRegions(region, kept));
  if (lost.length > 0) {
    const places = lost.map(({ volume, path }) =>
      path === '' ? `the volume ${volume}` : `${path} in the volume ${volume}`,
    );
    return [`the backups of ${inProse(places)}`, 'later backups lack these files, and the earlier backups expire'];
  }
  // The snapshot of a command stands for a whole mount, and rarely has the files that were listed beside it.
  const copied = backedUpRegions({ ...after, dataPath: undefined });
  if (!backedUpRegions({ ...before, dataPath: undefined }).every((region) => isInRegions(region, copied)))
    return ['a path of immutablePaths', 'later backups lack its files, unless the command writes them too'];
  if (before.runner !== undefined && after.runner === undefined)
    return ['its snapshots', 'later backups copy the files that the command was needed for, and may not open'];
  return before.encryption !== undefined && after.encryption === undefined
    ? ['the encryption of its backups', 'whoever can read the bucket can read the new ones']
    : undefined;
}

function ofSidecar(change: Change, before: Sidecar | undefined, after: Sidecar | undefined): Consequence | undefined {
  const lost = before && lostBy(before, after);
  if (lost !== undefined) {
    const consequence = unlessDisposable('protection', [detail('loses', lost.join(': '))], change);
    return { ...consequence, internal: { summary: `loses ${lost[0]}` } };
  }
  if (after === undefined) return undefined;
  if (before?.repository !== after.repository) {
    const details = [
      detail('backups', `from the next run of the CronJob on, they go to ${after.repository}`),
      ...detailIf(before !== undefined, 'stays', `the backups in ${before?.repository}, which no longer expire`),
    ];
    return { rule: 'volume-backups', headline: 'CHANGES', fails: false, details };
  }
  if (before.encryption === after.encryption) return undefined;
  const first = `if the Secret ${after.encryption} has another passphrase, add that with restic key add. Otherwise each backup fails`;
  return warning('volume-backups', [detail('first', first)]);
}

function ofRestore(before: WrittenObject | undefined, after: WrittenObject): Consequence | undefined {
  const source = readRestore(after.raw);
  if (source === undefined || (before !== undefined && readRestore(before.raw) === source)) return undefined;
  if (before === undefined)
    return { rule: 'initial-data', headline: 'CHANGES', fails: false, details: [detail('starts', `from ${source}`)] };
  return warning('initial-data', [
    detail('restore', `${source} is restored only into a PVC without files`),
    detail('instead', 'to replace data, add a second workload with this initialData'),
  ]);
}

export function volumeBackups(change: Change): Consequence[] {
  const { before, after, outcome } = change.applied;
  if (after === undefined || outcome === 'unchanged' || !isWorkload(after)) return [];
  const ofBackups = ofSidecar(change, before && readSidecar(before.raw), readSidecar(after.raw));
  return [ofBackups, ofRestore(before, after)].filter((each) => each !== undefined);
}

/** If the pods lose their container too, or move to another repository, the row of their workload says so. */
export function volumeCronJob({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const { before, after, outcome } = applied;
  const old = before && outcome !== 'unchanged' ? readResticJob(before) : undefined;
  if (old === undefined) return undefined;
  const manifests = afterPruning(surroundings);
  const near = nearby(manifests, before!.namespace);
  const workload = [...near.statefulSets, ...near.others.filter((object) => isKind(object, 'Deployment'))].find(
    ({ raw }) => readSidecar(raw)?.repository === old.repository,
  );
  if (workload === undefined || declaredReplicas(workload.raw) === 0) return undefined;
  const successor = resticJobOf(workload, manifests, old.role);
  const next = after === undefined && successor?.pods.written.name === before!.name ? undefined : successor;
  const stops = !neverRuns(before!.raw) && (next === undefined || neverRuns(next.pods.written.raw));
  const lose = (text: string): Detail[] => [detail('loses', text)];
  if (old.role === 'verify')
    return stops
      ? warning('protection', lose('the test of the backups: a backup that cannot be restored goes unnoticed'))
      : undefined;
  const earlier = surroundings.live.before.find(workload.kind, workload.namespace, workload.name);
  const judge = earlier && isDisposable(earlier, surroundings) ? warning : breaks;
  if (stops)
    return {
      ...judge('protection', lose(`its backups: ${NO_LATER_WRITE}`)),
      internal: { summary: 'takes no more backups' },
    };
  if (Number(old.members) > 1 && next?.members === ALL_MEMBERS)
    return judge(
      'protection',
      lose('the backups of all members but one: each member would restore the data of that one'),
    );
  if (!(Number(next?.retention) < Number(old.retention ?? Infinity))) return undefined;
  return warning('volume-backups', [
    detail('expires', `the next backup deletes the backups that ${notNeededFor(Number(next!.retention))}`),
  ]);
}

export function volumeService({ applied: { before, after }, surroundings }: ObjectChange): Consequence | undefined {
  if (after !== undefined || before === undefined || !isKind(before, 'Service')) return undefined;
  const asks = nearby(afterPruning(surroundings), before.namespace)
    .others.flatMap((object) => readResticJob(object) ?? [])
    .find(({ container }) => valueOf(container, 'SERVICE') === before.name);
  const why = `its backups, because ${asks?.pods.title} finds the pods through this Service`;
  return asks && breaks('protection', [detail('loses', why)]);
}

export function deployedRecoveryPoints({
  applied: { before, after },
  surroundings,
}: ObjectChange): Consequence | undefined {
  if (after === undefined || !isKind(after, 'Deployment')) return undefined;
  const answers = deployedAnswers(after, afterPruning(surroundings), surroundings);
  const earlier = before ? deployedAnswers(before, surroundings.before, surroundings) : [];
  const failedBefore = (line: string): boolean =>
    earlier.some((each) => each.line === line && each.answer.verdict !== 'holds');
  const broken = answers
    .flatMap((each) => (failedBefore(each.line) ? [] : (findingAbout(after, each) ?? [])))
    .flatMap(({ message, reason, advice }) => [
      detail('stated', message),
      ...detailIf(reason !== undefined, 'why', reason ?? ''),
      ...detailIf(advice !== undefined, 'instead', advice ?? ''),
    ]);
  const removed = earlier
    .filter(({ stated }) => stated !== undefined && !implies(statedBy(after.raw).stated, stated))
    .map(({ line }) =>
      detail('stated', `the guarantee "${line}" is removed, so no later change is checked against it`),
    );
  if (broken.length > 0) return breaks('stated', [...broken, ...removed]);
  return removed.length > 0 ? warning('stated', removed) : undefined;
}
