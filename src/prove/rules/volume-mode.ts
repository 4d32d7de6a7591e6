/** The kubelet refuses a volume that is used against its mode (desired_state_of_world_populator.go:createVolumeSpec). */
import { containersOf, found, workloadTitle } from './pods';
import type { Diagnostic } from '../../manifest/diagnostic';
import { claimTemplates } from '../../manifest/workloads';
import type { Pods } from '../../subject/pods';

export const wrongVolumeModes = (rule: string, subject: Pods): Diagnostic[] =>
  claimTemplates(subject.manifest.raw).flatMap(({ metadata, spec }) => {
    const isBlock = spec?.volumeMode === 'Block';
    const field = isBlock ? 'volumeMounts' : 'volumeDevices';
    const user = containersOf(subject).find(({ container }) =>
      container[field]?.some(({ name }) => name === metadata?.name),
    );
    if (user === undefined) return [];
    return found(rule, subject, [...user.path, field], {
      severity: 'error',
      message: `no pod of ${workloadTitle(subject)} starts: the PVC ${metadata?.name} has volumeMode ${isBlock ? 'Block' : 'Filesystem'}, and container ${user.container.name} lists it in ${field}`,
      reason: 'the kubelet refuses the volume, and the pod stays in ContainerCreating',
      advice: isBlock ? 'list it in volumeDevices, with a devicePath' : 'list it in volumeMounts, with a mountPath',
    });
  });
