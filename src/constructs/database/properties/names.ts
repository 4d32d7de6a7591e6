/** The names of the properties of a StatefulDatabase. */
import { IConstruct } from 'constructs';
import { distance as editDistance } from 'fastest-levenshtein';
import { StatefulDatabaseProps } from '../../model/stateful-database-props';
import { warn } from '../../validation/refuse';

/**
 * test/own-databases checks that only `engine`, `name` and `defaults` are missing. `name` is the name of the
 * StatefulSet, which a construct that moves writes so that nothing changes. `defaults` selects nothing.
 */
export const PROPERTY_NAMES: readonly (keyof StatefulDatabaseProps)[] = [
  'accounts',
  'antiAffinity',
  'backups',
  'claim',
  'claimName',
  'clientServices',
  'clientServicesByName',
  'clients',
  'credentials',
  'defaultDeny',
  'disruptionBudget',
  'evictableJobs',
  'follows',
  'guards',
  'image',
  'imagePullSecretNames',
  'initialData',
  'initialStorage',
  'kubernetes',
  'labels',
  'matchLabels',
  'maxStorage',
  'mayStartEmpty',
  'metrics',
  'metricsClients',
  'persistentVolumeClaimRetentionPolicy',
  'podManagementPolicy',
  'priorityClassName',
  'probeTimeout',
  'replicas',
  'resources',
  'securityContext',
  'service',
  'serviceAccount',
  'startupTimeout',
  'storage',
  'storageClassName',
  'takeover',
  'terminationGracePeriod',
  'tls',
  'tlsSecretKeys',
  'tlsSecretName',
  'topologySpreadConstraints',
  'updateStrategy',
  'zones',
];

/** A name with this many letters can have two wrong letters, and still be recognized. */
const LONG_NAME = 8;

function isMisspelling(written: string, name: string): boolean {
  const distance = editDistance(written.toLowerCase().replace(/[-_]/g, ''), name.toLowerCase());
  return distance <= (name.length < LONG_NAME ? 1 : 2);
}

/** JavaScript checks no names. Other unknown names get no warning, because a subclass may pass on its own properties. */
export function warnOfMisspeltProperties(where: IConstruct, props: StatefulDatabaseProps): void {
  const known = new Set<string>(['engine', 'name', 'defaults', ...PROPERTY_NAMES]);
  for (const [written, value] of Object.entries(props)) {
    if (known.has(written) || value === undefined) continue;
    const meant = PROPERTY_NAMES.find((name) => props[name] === undefined && isMisspelling(written, name));
    if (meant !== undefined) warn(where, `there is no property ${written}`, 'it has no effect', `Write ${meant}`);
  }
}
