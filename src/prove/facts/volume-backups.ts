/** The facts of a recovery point that rests on the backups of volumes. They read only pods, so a Deployment has them too. */
import { acrossChange, idleJobs, lateStart, timeForDump } from './backups';
import { ADD_BACKUPS, against, assumed, type Finding, read, unknown } from './fact';
import type { NamedFinding } from '.';
import { ofBucketAt } from './store';
import { volumeWiring } from './volume-wiring';
import { typed } from '../../manifest/api/typed';
import { nearby } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import { scales } from '../../manifest/scale-target';
import { serviceSelects } from '../../manifest/selector';
import { durationText, type Stated } from '../../manifest/stated';
import { ALL_MEMBERS, BACKUP_PORT, BACKUPS_OF_LABEL } from '../../manifest/volume-backups';
import type { Subject } from '../../subject';
import { claimTitle, type WrittenClaim, writtenClaims } from '../../subject/claim-coverage';
import { isLastingSource, SYSTEM_FOLDERS } from '../../subject/data-volumes';
import { valueOf } from '../../subject/dumps';
import { withoutHelpers } from '../../subject/helper-containers';
import { readTemplate } from '../../subject/pod-groups';
import { type Pods, workloadPods } from '../../subject/pods';
import {
  type Block,
  blockBetween,
  blockToDns,
  blockToOthers,
  blockToOutside,
  canBlockTraffic,
} from '../../subject/traffic';
import { readSidecar, type ResticJob, resticJobOf, type Sidecar } from '../../subject/volume-backups';
import type { FactName } from '../evidence';
import { whyChanging } from '../losses/changing-files';
import { longestPause } from '../losses/schedule';
import { STATIC_RULES } from '../rules';
import { dataFateOf } from '../rules/data-fate';

export interface VolumeQuestion {
  readonly stated: Stated;
  readonly subject: Pods & Pick<Subject, 'inherited'> & { readonly running?: object };
  readonly manifests: Manifests;
}

const COVER = 'name its directories in immutablePaths or dataPath, or declare the volume disposable';

/** After a smaller outage, the volume or another member may still have the data, which nothing shows. */
function lacking(
  { stated: { outage } }: VolumeQuestion,
  ...[why, advice, sources]: Parameters<typeof unknown>
): Finding {
  return outage === 'cluster' ? against(why, advice, sources ?? []) : unknown(why, advice, sources);
}

function ofClaim(question: VolumeQuestion, claim: WrittenClaim): Finding {
  const { coverage, declared } = claim;
  const [title, sources] = [claimTitle(claim), [question.subject.manifest]];
  if (coverage === 'whole') return read(`the backups cover ${title}`, sources);
  if (declared === 'disposable') return assumed(`nobody needs what the backups leave out of ${title}`);
  if (declared !== undefined) return unknown(`nothing shows how often another tool backs up ${title}`, COVER, sources);
  return coverage === 'part'
    ? unknown(`the backups cover only a part of ${title}`, COVER, sources)
    : lacking(question, `no backup covers ${title}`, COVER, sources);
}

function ofVolumes(question: VolumeQuestion): Finding[] {
  const { subject, manifests } = question;
  const { manifest } = subject;
  const advice = 'keep the data in a PVC that the backups cover';
  const claims = writtenClaims(manifest, manifests);
  const others = (withoutHelpers(manifest.object.spec.template.spec).volumes ?? []).filter(
    (volume) =>
      isLastingSource(volume) &&
      !volume.persistentVolumeClaim &&
      !volume.csi &&
      !SYSTEM_FOLDERS.test(volume.hostPath?.path ?? ''),
  );
  const isElsewhere = claims.every(({ coverage }) => coverage === 'none') || dataFateOf(subject, manifests) === 'lost';
  return [
    ...claims.map((claim) => ofClaim(question, claim)),
    ...others.map(({ name }) => unknown(`the volume ${name} is no PVC, so no backup covers it`, advice, [manifest])),
    isElsewhere
      ? unknown('the data of the server are not in a volume that is backed up', advice, [manifest])
      : assumed('the server writes its data to these volumes'),
  ];
}

function ofCopies(question: VolumeQuestion, sidecar: Sidecar, job: ResticJob | undefined): Finding[] {
  const { subject, manifests } = question;
  const { dataPath, immutablePaths } = sidecar;
  const changing = whyChanging(sidecar, subject, manifests);
  const hasMembers = subject.claims.length > 0 && job !== undefined;
  const scaled = nearby(manifests, subject.namespace).autoscalers.filter((each) => scales(each, subject.manifest));
  const replicas = Math.max(subject.replicas, ...scaled.map(({ object }) => object.spec.maxReplicas));
  const isShort = hasMembers && job.members !== ALL_MEMBERS && !(Number(job.members) >= replicas);
  return [
    ...(changing ? [unknown(changing, 'write a command with which the server itself writes a snapshot')] : []),
    ...(isShort
      ? [
          lacking(
            question,
            `${job.pods.title} backs up only ${job.members} of ${replicas} members`,
            scaled.length > 0 ? 'remove the autoscaler' : 'write the same replicas in the program',
            [job.pods.written],
          ),
        ]
      : []),
    ...(dataPath === undefined
      ? []
      : [assumed(`the command writes a snapshot from which the server can start in ${dataPath}`)]),
    ...immutablePaths.map((path) => assumed(`the files in ${path} never change`)),
    ...(hasMembers && job.members === ALL_MEMBERS ? [assumed('each ready member has all data')] : []),
  ];
}

function ofRoute({ subject, manifests }: VolumeQuestion, { container, pods }: ResticJob): Finding[] {
  const servers = readTemplate(subject.manifest);
  const name = valueOf(container, 'SERVICE');
  const service = nearby(manifests, subject.namespace).services.find((each) => each.name === name)?.object.spec;
  if (service?.clusterIP !== 'None' || !serviceSelects(service.selector, servers.labels)) {
    const why = `${pods.title} asks the pods behind the headless Service ${name}, and no such Service selects them`;
    return [unknown(why, 'keep that Service with its name, and give the checker its file', [pods.written])];
  }
  if (!canBlockTraffic(manifests)) return [];
  const blocked = (block: Block | undefined, way: string, advice: string): Finding[] =>
    block ? [against(`no backup is taken, because a NetworkPolicy keeps ${way}`, advice, block.policies)] : [];
  const isInCloud = endpointOf(readSidecar(subject.manifest.raw)!) === undefined;
  const admit = `allow the pods with the label ${BACKUPS_OF_LABEL} to reach the pods at the port ${BACKUP_PORT}`;
  return [
    ...blocked(blockBetween(pods, servers, [BACKUP_PORT], manifests), `${pods.title} from the pods`, admit),
    ...[pods, servers].flatMap((each) => [
      ...blocked(blockToDns(each, manifests), `${each.title} from DNS`, 'allow its pods to reach DNS'),
      ...blocked(
        isInCloud ? blockToOutside(each, manifests) : blockToOthers(each, servers, manifests),
        `${each.title} from the bucket`,
        'allow its pods to reach the bucket',
      ),
    ]),
  ];
}

function ofSchedule(question: VolumeQuestion, job: ResticJob | undefined): Finding[] {
  const { stated, subject, manifests } = question;
  if (job === undefined)
    return [
      unknown('no CronJob asks the pods for a backup', 'give the checker all files of the workload', [
        subject.manifest,
      ]),
    ];
  const { title, written } = job.pods;
  const { schedule, timeZone, suspend } = typed(written.raw, 'CronJob').spec!;
  if (suspend) return [lacking(question, `${title} is suspended`, 'let it run', [written])];
  const [allowed, seconds] = [stated.seconds!, longestPause(schedule, timeZone)];
  if (!Number.isFinite(seconds))
    return [
      lacking(
        question,
        `the schedule "${schedule}" has no day, or no known time zone`,
        'correct the schedule of backups',
        [written],
      ),
    ];
  const why = `the schedule "${schedule}" leaves up to ${durationText(seconds)} between two backups`;
  if (seconds >= allowed)
    return [
      lacking(
        question,
        `the volumes are restored from their backups: ${why}, and that takes time too`,
        'shorten the schedule of backups',
        [written],
      ),
    ];
  const pods = workloadPods(written, subject.kubernetes, subject.cluster);
  const errors = subject.running
    ? []
    : STATIC_RULES.flatMap(({ checkWorkload }) => checkWorkload?.(pods, manifests) ?? []).filter(
        ({ severity }) => severity === 'error',
      );
  return [
    ...idleJobs(job.pods),
    ...errors.map(({ rule }) =>
      against(`no backup is taken as long as ${title} breaks ${rule}`, 'mend that finding', [written]),
    ),
    ...(subject.running ? [] : [...lateStart(job.pods), ...ofRoute(question, job)]),
    ...acrossChange(subject, job.pods, allowed),
    { ...read(why, [subject.manifest, written]), figures: { seconds } },
    assumed(`each backup is there within ${durationText(timeForDump(job.pods, seconds, allowed))}`),
  ];
}

/** Undefined for the default address of a cloud. */
function endpointOf({ repository }: Sidecar): string | undefined {
  const address = repository.startsWith('s3:') ? repository.slice('s3:'.length) : undefined;
  return address === undefined || /^https:\/\/s3\.[\w-]+\.amazonaws\.com(?:\.cn)?\//.test(address)
    ? undefined
    : address;
}

export function volumeFacts(question: VolumeQuestion): NamedFinding[] {
  const { subject, manifests } = question;
  const named = (name: FactName, findings: readonly Finding[]): NamedFinding[] =>
    findings.map((each) => ({ name, ...each }));
  const sidecar = readSidecar(subject.manifest.raw);
  if (sidecar === undefined) return named('backups', [unknown('no backup of its volumes is known', ADD_BACKUPS)]);
  const job = resticJobOf(subject.manifest, manifests);
  const isBucket = /^(?:s3|gs|azure):/.test(sidecar.repository);
  return [
    ...named('copies', ofCopies(question, sidecar, job)),
    ...named('volumes', ofVolumes(question)),
    ...named(
      'store',
      isBucket
        ? ofBucketAt(question, endpointOf(sidecar), sidecar.encryption)
        : [unknown('the repository of restic is in no bucket', 'write backups: Backups.toBucket(bucket, options)')],
    ),
    ...named('backups', [...volumeWiring(subject, sidecar, job), ...ofSchedule(question, job)]),
  ];
}
