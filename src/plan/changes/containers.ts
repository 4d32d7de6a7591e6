/** The containers of a workload before and after a change. */
import { variablesFromSecrets } from '../../subject/settings';
import type { ServerChange } from './server-change';
import { engineOf } from '../../images';
import type { Settings } from '../../images/settings';
import type { Container } from '../../manifest/api/types';
import { isLasting, settingsIn } from '../../prove/rules/data-mounts';
import { podOf } from '../../prove/rules/pods';
import type { Pods } from '../../subject/pods';
import { namesSecret } from '../../manifest/secrets/names';

export interface ContainerPair {
  readonly before: Container;
  readonly after: Container;
  readonly settingsBefore: () => Settings;
  readonly settingsAfter: () => Settings;
}

/** Each container that stays. If it is renamed, it is recognized by its server, or as the only one. */
export function pairedContainers(change: ServerChange): ContainerPair[] {
  const { surroundings } = change;
  const oldContainers = podOf(change.before).containers;
  const hasOneContainer = oldContainers.length === 1 && podOf(change.after).containers.length === 1;
  const pairs: ContainerPair[] = [];
  for (const after of podOf(change.after).containers) {
    const engine = engineOf(after);
    const before =
      oldContainers.find(({ name }) => name === after.name) ??
      oldContainers.find((container) => engine !== undefined && engineOf(container) === engine) ??
      (hasOneContainer ? oldContainers[0] : undefined);
    if (before === undefined) continue;
    pairs.push({
      before,
      after,
      settingsBefore: () => settingsIn(change.before, surroundings.before, before),
      settingsAfter: () => settingsIn(change.after, surroundings.after, after),
    });
  }
  return pairs;
}

/** Whether a container has a volume that outlives its pod. */
export const keepsData = (set: Pods, { volumeMounts = [] }: Container): boolean =>
  volumeMounts.some(({ name }) => isLasting(set, name));

/** Such as `storage file -> raft`. Only the name if a value comes from a Secret, or is more than words or a path. */
export function settingWithValues(
  change: ServerChange,
  pair: ContainerPair,
  name: string,
  values: readonly (string | undefined)[],
): string {
  const isSecretIn = (version: 'before' | 'after') => {
    const context = { set: change[version].manifest, manifests: change.surroundings[version] };
    return variablesFromSecrets(pair[version], context).some((variable) => variable.name === name);
  };
  const isPlain =
    !namesSecret(name) && /^[\w ./-]*$/.test(values.join('')) && !isSecretIn('before') && !isSecretIn('after');
  return isPlain ? `${name} ${values.map((value) => value || 'none').join(' -> ')}` : name;
}
