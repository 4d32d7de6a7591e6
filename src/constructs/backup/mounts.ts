import { Construct } from 'constructs';
import * as kplus from '../kplus';

/** The folder where a task has its dumps. */
export const BACKUPS = '/backups';

/** Without a claim, the dump lasts as long as the pod. */
export function mountDumps(
  scope: Construct,
  role: string,
  claim: kplus.IPersistentVolumeClaim | undefined,
  { readOnly }: { readonly readOnly?: boolean } = {},
): kplus.VolumeMount {
  const [id, name] = [`Volume-${role}`, 'backups'];
  if (claim === undefined) return { path: BACKUPS, volume: kplus.Volume.fromEmptyDir(scope, id, name) };
  const volume = kplus.Volume.fromPersistentVolumeClaim(scope, id, claim, { name, readOnly });
  return { path: BACKUPS, volume, readOnly };
}

interface EntrySource {
  readonly secretName?: string;
  readonly caConfigMapName?: string;
}

/**
 * Mounts a Secret or a ConfigMap of the user for bucket/entries.sh. Undefined if the source names neither.
 *
 * For a restore it is optional: that Job runs again whenever it changes, also when its source is long gone.
 */
export function entryMount(
  scope: Construct,
  role: string,
  name: string,
  { caConfigMapName, secretName }: EntrySource,
): kplus.VolumeMount | undefined {
  const id = `${role}-${name}`;
  const options = { name, optional: role === 'restore' || undefined };
  const mount = (volume: kplus.Volume): kplus.VolumeMount => ({ path: `/etc/${name}`, volume, readOnly: true });
  if (secretName !== undefined) {
    const secret = kplus.Secret.fromSecretName(scope, `Secret-${id}`, secretName);
    return mount(kplus.Volume.fromSecret(scope, `Volume-${id}`, secret, options));
  }
  if (caConfigMapName === undefined) return undefined;
  const configMap = kplus.ConfigMap.fromConfigMapName(scope, `ConfigMap-${id}`, caConfigMapName);
  return mount(kplus.Volume.fromConfigMap(scope, `Volume-${id}`, configMap, options));
}
