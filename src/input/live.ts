/** Live objects, as `kubectl get -o yaml` and collectors such as must-gather write them, or as people paste them. */
import type { InputFiles } from './files';
import { readPasted } from './pasted';
import { notRead } from './units/left-out';
import { UsageError } from './usage-error';
import type { DiagnoseInput } from '../diagnose';
import { listAllCommand } from '../diagnose/gaps/missing';
import { isTrouble } from '../diagnose/messages/trouble';
import { REMOVED_API } from '../manifest/findings';
import { metadataOf } from '../manifest/metadata';
import { allObjects, type WrittenObject } from '../manifest/objects';
import { readManifests } from '../manifest/read';
import { withObjects } from '../manifest/successors';

/** Not mistakes in live objects: people paste an object twice, and clusters serve old API versions. */
const EXPECTED = ['manifest/duplicate-object', REMOVED_API];

const DIAGNOSED_KINDS = ['StatefulSet', 'Deployment', 'DaemonSet', 'Job'];

/** @param pipedAt the time of the run in seconds since the epoch, if the input comes from a pipe */
export function readLive({ files, unread }: Omit<InputFiles, 'packages'>, pipedAt?: number): DiagnoseInput {
  const { files: objectFiles, ...pasted } = readPasted(files, pipedAt);
  const read = readManifests(objectFiles);
  const isText = read.diagnostics.some(({ rule }) => rule === 'manifest/not-an-object');
  if (read.objects + pasted.lines.length === 0 && isText && !pasted.unread.some(({ text }) => isTrouble(text))) {
    throw new UsageError(
      'there is text in the input, but no object, table or message of Kubernetes:' +
        ` give the output of ${listAllCommand('default')}`,
    );
  }
  const manifests = withObjects(read.manifests, read.removed ?? []);
  const workloads = allObjects(manifests).filter(({ kind }) => DIAGNOSED_KINDS.includes(kind));
  const manifest = workloads.find(isManifest);
  if (
    manifest !== undefined &&
    workloads.every(isManifest) &&
    manifests.others.every((object) => object.kind !== 'Pod' || isManifest(object))
  ) {
    throw new UsageError(
      `${manifest.kind} ${manifest.name} in ${manifest.at().file} is a manifest,` +
        ' which does not say how its pods are: ' +
        `give the output of ${listAllCommand(manifest.namespace)} instead`,
    );
  }
  return {
    manifests,
    repeated: read.repeated,
    ...pasted,
    diagnostics: [...unread.map(notRead), ...read.diagnostics.filter(({ rule }) => !EXPECTED.includes(rule))],
  };
}

/** Whether the object never was in a cluster, where the API server gives it a UID and the controller a status. */
const isManifest = ({ raw }: WrittenObject): boolean => raw.status === undefined && metadataOf(raw).uid === undefined;
