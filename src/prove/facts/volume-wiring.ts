/** Whether a patch has separated the containers and the CronJob of the backups of volumes from what they need. */
import { type Finding, unknown } from './fact';
import { typed } from '../../manifest/api/typed';
import type { Container } from '../../manifest/api/types';
import { FILES_FOLDER, plainPath, SHELL_CONTAINER } from '../../manifest/volume-backups';
import { podSpec } from '../../manifest/workloads';
import { valueOf } from '../../subject/dumps';
import { withoutHelpers } from '../../subject/helper-containers';
import type { Pods } from '../../subject/pods';
import type { ResticJob, Sidecar } from '../../subject/volume-backups';

/** A Job needs some of this time to start its pod, and to open the repository. */
const LEAST_DEADLINE = 60;

const unmountedFolders = (container: Container): string[] =>
  ['KEY_FOLDER', 'ENCRYPTION_FOLDER', 'CA_FOLDER']
    .flatMap((name) => valueOf(container, name) ?? [])
    .filter((folder) => !container.volumeMounts?.some(({ mountPath }) => mountPath === folder))
    .map((folder) => `the container ${container.name} has no volume at ${folder}`);

function faultsOfPods({ manifest, start }: Pods, { container, runner }: Sidecar): string[] {
  const pod = manifest.object.spec.template.spec;
  const ofServers = withoutHelpers(pod).containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
  const ofData = (container.volumeMounts ?? []).filter(({ mountPath }) => mountPath.startsWith(`${FILES_FOLDER}/`));
  const faults = unmountedFolders(container);
  for (const { name, mountPath, subPath, readOnly } of ofData) {
    const path = plainPath(mountPath.slice(FILES_FOLDER.length));
    if (readOnly) faults.push(`the container ${container.name} cannot write the history of the volume ${name}`);
    if (!ofServers.some((each) => each.name === name && each.subPath === subPath && plainPath(each.mountPath) === path))
      faults.push(`the server and the container ${container.name} do not mount the same directory at ${path}`);
  }
  if (runner && !pod.initContainers?.some(({ name }) => name === SHELL_CONTAINER))
    faults.push(`the pods lack the init container ${SHELL_CONTAINER}`);
  const first = valueOf(container, 'FIRST_ORDINAL') ?? '0';
  if (first !== String(start)) faults.push(`the ordinals begin at ${start}, and the backups count from ${first}`);
  return faults;
}

function faultsOfJob({ container, pods: { title, written } }: ResticJob): string[] {
  const spec = podSpec(written.raw);
  const { activeDeadlineSeconds = Infinity } = typed(written.raw, 'CronJob').spec!.jobTemplate.spec ?? {};
  const seconds = Math.min(activeDeadlineSeconds, spec.activeDeadlineSeconds ?? Infinity);
  const dns = spec.dnsPolicy ?? 'ClusterFirst';
  const findsServices = dns === 'ClusterFirstWithHostNet' || (dns === 'ClusterFirst' && !spec.hostNetwork);
  return [
    ...unmountedFolders(container),
    ...(seconds < LEAST_DEADLINE ? [`the Jobs of ${title} are stopped within a minute`] : []),
    ...(findsServices ? [] : [`${title} may not use the DNS of the cluster`]),
  ];
}

export function volumeWiring(subject: Pods, sidecar: Sidecar, job: ResticJob | undefined): Finding[] {
  const advice = 'make that change in the program instead of a patch, or leave it out';
  return [
    ...faultsOfPods(subject, sidecar).map((why) => unknown(why, advice, [subject.manifest])),
    ...(job ? faultsOfJob(job).map((why) => unknown(why, advice, [job.pods.written])) : []),
  ];
}
