import { kubectl } from './kubectl';
import { RELEASE } from '../manifest/guards/names';

/** The command that lets the API server delete these protected PVCs. It skips PVCs that do not exist. */
export const releaseClaims = (scope: { readonly namespace: string }, claims: readonly string[]): string =>
  `${kubectl(scope, ['get', 'pvc', ...claims, '--ignore-not-found', '--output=name'])} | xargs -I PVC ${kubectl(scope, ['annotate', 'PVC', RELEASE])}`;

/** The beginning of a command line that deletes these PVCs of a StatefulSet. Empty without deletion protection. */
export function afterRelease(
  set: { readonly namespace: string; readonly guards: { readonly deletionProtection: string } },
  claims: readonly string[],
): string {
  return set.guards.deletionProtection === 'off' ? '' : `${kubectl(set, ['annotate', 'pvc', ...claims, RELEASE])} && `;
}
