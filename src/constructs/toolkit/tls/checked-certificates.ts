/** Lets the servers of a pod read their certificate from a checked copy, which check-certificates.sh keeps. */
import { isBuiltIn } from '../base/built-in-engine';
import { CERTIFICATES_VOLUME } from '../../../manifest/annotations';
import { StatefulDatabaseProps } from '../../model/stateful-database-props';
import { Pod } from '../../render/workloads';
import { script } from '../../scripts/script';
import { SHELL, SHELL_VOLUME } from '../images/shell';

const SECRET_FOLDER = '/certificates-secret';

/** The file beside the copy that has the refusal, while the Secret has no usable pair. */
export const CERTIFICATE_REPORT = '.refusal';

/** A server that loads its certificate only at its start meets a wrong one in a rollout, which stops at the first pod. */
export const hasCheckedCertificates = ({ engine, tlsSecretName }: StatefulDatabaseProps): boolean =>
  tlsSecretName !== undefined && isBuiltIn(engine) && engine.reloadsCertificates;

/**
 * The copy takes the path of the Secret, so no setting of a server changes. This edits the rendered pod, so that JSON
 * patches find the command and the mounts that they were written for. Init containers run only at the start of the pod,
 * and so read the Secret itself.
 *
 * @param names the containers of the library
 */
export function checkCertificates({ spec }: Pod, names: readonly string[]): void {
  const hasShellVolume = spec.volumes?.some(({ name }) => name === SHELL_VOLUME) ?? false;
  for (const container of spec.containers.filter(({ name }) => names.includes(name))) {
    const { command, volumeMounts = [] } = container;
    const mount = volumeMounts.find(({ name, subPath }) => name === CERTIFICATES_VOLUME && subPath === undefined);
    if (mount === undefined || command === undefined) continue;
    const hasOwnShell = ['sh', 'bash'].includes(command[0]);
    // A patch can have chosen an image without a shell.
    if (!hasOwnShell && !hasShellVolume) continue;
    const text = script('shared/check-certificates.sh', {
      secret_folder: SECRET_FOLDER,
      report_name: CERTIFICATE_REPORT,
      shell_folder: SHELL,
    });
    command.unshift(hasOwnShell ? 'sh' : `${SHELL}/sh`, '-c', text, 'start', mount.mountPath);
    volumeMounts.push({ ...mount, mountPath: SECRET_FOLDER });
    if (!hasOwnShell && !volumeMounts.some(({ name }) => name === SHELL_VOLUME))
      volumeMounts.push({ name: SHELL_VOLUME, mountPath: SHELL, readOnly: true });
    Object.assign(mount, { name: `certificates-of-${container.name}`, readOnly: false });
    spec.volumes!.push({ name: mount.name, emptyDir: { medium: 'Memory' } });
  }
}
