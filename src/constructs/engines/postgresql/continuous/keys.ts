/** The volumes with the keys, the passphrase and the CA of a repository. Their files change in running pods. */
import { Repository } from './repository';
import * as kplus from '../../../kplus';
import { projectedVolume } from '../../../storage/projected-volume';
import { StatefulWorkload } from '../../../workload/stateful-workload';

export type KeyUse = 'backups' | 'initial-data';

export const keyFolder = (use: KeyUse): string => `/etc/${use}-keys`;

/**
 * A source with the Secrets of the database's own backups needs no volume, so that adding or removing it changes no pod.
 */
export function keyUseOf(source: Repository, own: Repository | undefined): KeyUse {
  const namesOf = ({ bucket, encryptionSecretName }: Repository): string =>
    [bucket._spec.secretName, bucket._spec.caConfigMapName, encryptionSecretName].join();
  return own !== undefined && namesOf(own) === namesOf(source) ? 'backups' : 'initial-data';
}

/**
 * Empty if the repository needs no file. The files of `initialData` are optional, because pods outlive their source.
 *
 * @param id the id of the volume's construct, which pods with the same keys share
 */
export function keyMounts(
  workload: StatefulWorkload,
  use: KeyUse,
  repository: Repository,
  id = `${use}-keys`,
): kplus.VolumeMount[] {
  const { secretName, caConfigMapName } = repository.bucket._spec;
  const optional = use === 'initial-data' || undefined;
  const only = (key: string): kplus.k8s.KeyToPath[] => [{ key, path: key }];
  const sources: kplus.k8s.VolumeProjection[] = [];
  if (secretName) sources.push({ secret: { name: secretName, optional } });
  if (caConfigMapName) sources.push({ configMap: { name: caConfigMapName, items: only('ca.crt'), optional } });
  if (repository.encryptionSecretName) {
    sources.push({ secret: { name: repository.encryptionSecretName, items: only('passphrase'), optional } });
  }
  if (sources.length === 0) return [];
  const present = workload.node.tryFindChild(id) as kplus.Volume | undefined;
  const volume = present ?? projectedVolume(workload, id, `${use}-keys`, () => sources);
  return [{ path: keyFolder(use), volume, readOnly: true }];
}
