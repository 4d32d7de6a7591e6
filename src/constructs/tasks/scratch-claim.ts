import { ApiObject, Size } from 'cdk8s';
import { Servers } from '../model/servers';
import { editRendered } from '../render/phases';
import { requirePod } from '../render/workloads';
import { mebibytes } from '../toolkit/sizing/sizes';
import { requireWhole } from '../validation/require';

/** Makes the volume `scratch` of a CronJob a generic ephemeral volume, which cdk8s-plus does not have. */
export function claimScratch({ props, scope }: Servers, cronJob: ApiObject, size: Size): void {
  const storage = mebibytes(size);
  requireWhole(scope, 'the storage of verify in MiB', storage, 1);
  const spec = {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: `${storage}Mi` } },
    storageClassName: props.storageClassName,
  };
  const scratch = { name: 'scratch', ephemeral: { volumeClaimTemplate: { spec } } };
  editRendered(cronJob, 'complete', (json) => {
    const pod: { volumes?: { name: string }[] } = requirePod(cronJob, json).spec;
    pod.volumes = pod.volumes!.map((volume) => (volume.name === scratch.name ? scratch : volume));
    // Each pod that has ended keeps its PVC.
    json.spec.successfulJobsHistoryLimit ??= 1;
  });
}
