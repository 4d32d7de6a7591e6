/** The PVCs of a unit that no known backup covers. They fail no run. */
import { requestedSize } from '../../manifest/claims';
import { takesNoWrites } from '../../manifest/follows';
import { kindAndName, type Manifests, mayMention, type WrittenObject } from '../../manifest/objects';
import { claimNames, isWorkload, podSpec } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { declarationOf, type WrittenClaim, writtenClaims } from '../../subject/claim-coverage';
import { isDatabase } from '../../subject/database';
import { databaseName, helperPods, readTemplate, serverPods } from '../../subject/pod-groups';
import { type Pods, workloadPods } from '../../subject/pods';
import { readSidecar, resticJobOf } from '../../subject/volume-backups';
import { neverRuns, readBackups } from '../losses/backups';
import { whyChanging } from '../losses/changing-files';
import { isCoveredByTool } from '../losses/other-tools';
import type { UncoveredClaim } from '../report';

type Where = Pick<Pods, 'kubernetes' | 'cluster'>;

/** The CronJob of a workload without pods is suspended, and its data stay as they are. */
function takesBackups(workload: WrittenObject, manifests: Manifests, { kubernetes, cluster }: Where): boolean {
  const job = resticJobOf(workload, manifests);
  if (job === undefined) return false;
  const pods = workloadPods(workload, kubernetes, cluster);
  const runs = pods.replicas === 0 || !neverRuns(job.pods.written.raw);
  return runs && whyChanging(readSidecar(workload.raw)!, pods, manifests) === undefined;
}

/** The backups of a database have what its servers keep, and nothing of the PVCs that the program has added. */
function isOfDatabase({ volume }: WrittenClaim, subject: Subject | undefined, manifests: Manifests): boolean {
  if (subject === undefined || !isDatabase(subject)) return false;
  const servers = serverPods(subject);
  if (volume === 'backups') return true;
  const isOfServer = servers.spec.containers[0].volumeMounts?.some(({ name }) => name === volume) ?? false;
  if (isOfServer && takesNoWrites(subject.manifest)) return true;
  return isOfServer && readBackups(servers, helperPods(subject, manifests)) !== undefined;
}

function namesOf({ name, isTemplate }: WrittenClaim, subject: Subject | undefined): string[] {
  if (!isTemplate) return [name];
  return Array.from(
    { length: Math.max(1, Math.min(subject!.replicas, MOST_NAMES)) },
    (_, at) => `${name}-${subject!.start + at}`,
  );
}

/** Of a larger StatefulSet, only the first PVCs are looked up in the objects of other tools. */
const MOST_NAMES = 100;

export function uncoveredClaims(manifests: Manifests, subjects: readonly Subject[], where: Where): UncoveredClaim[] {
  const others = manifests.others.filter((object) => isWorkload(object) && mayMention(object, /claimName/));
  // The Jobs of a database mount the PVC of its backups.
  const owners = others.filter((object) => databaseName(readTemplate(object)) === '');
  const uses = [
    ...subjects.map((subject) => ({ workload: subject.manifest, subject })),
    ...owners.map((workload) => ({ workload, subject: undefined })),
  ].flatMap(({ workload, subject }) => {
    const { namespace } = workload;
    const isTaken = takesBackups(workload, manifests, where);
    return writtenClaims(workload, manifests).map((claim) => {
      const names = namesOf(claim, subject);
      const isCovered =
        claim.declared === 'backed up elsewhere' ||
        (isTaken && claim.coverage === 'whole') ||
        isOfDatabase(claim, subject, manifests) ||
        names.every((name) =>
          isCoveredByTool({ name, namespace, objects: [...claim.objects, workload], isMounted: true }, manifests),
        );
      const last = claim.isTemplate && subject!.replicas > 1 ? ` to ${subject!.start + subject!.replicas - 1}` : '';
      const entry: UncoveredClaim = {
        claim: names[0] + last,
        namespace,
        size: claim.size,
        workload: kindAndName(workload),
        ...(isTaken && claim.coverage === 'part' && { isPartlyCovered: true }),
      };
      return { key: `${namespace}/${claim.name}`, isCovered, isNeeded: claim.declared !== 'disposable', entry };
    });
  });
  const byClaim = Map.groupBy(uses, ({ key }) => key);
  const mounted = new Set(
    [...manifests.statefulSets, ...others].flatMap(({ namespace, raw }) =>
      claimNames(podSpec(raw)).map((name) => `${namespace}/${name}`),
    ),
  );
  const idle = manifests.claims.filter((claim) => {
    const { name, namespace } = claim;
    const isUsed = mounted.has(`${namespace}/${name}`) || byClaim.has(`${namespace}/${name.replace(/-\d{1,9}$/, '')}`);
    return (
      !isUsed &&
      declarationOf([claim], namespace, manifests) === undefined &&
      !isCoveredByTool({ name, namespace, objects: [claim], isMounted: false }, manifests)
    );
  });
  return [
    ...[...byClaim.values()]
      .filter((all) => !all.some(({ isCovered }) => isCovered))
      .flatMap((all) => all.find(({ isNeeded }) => isNeeded)?.entry ?? []),
    ...idle.map(({ name, namespace, raw }) => ({ claim: name, namespace, size: requestedSize(raw) })),
  ];
}
