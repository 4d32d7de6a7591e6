/**
 * Rewrites the row of a `StatefulDatabase` for its author, who has changed a property, and not a variable or a mount.
 * Headlines and failures stay as the rules have found them in the objects.
 */
import { unique } from '../../../manifest/grouped';
import { startedServerOf } from '../../../prove/verdict/started';
import { databaseOf, readDatabase } from '../../../subject/database';
import { isPatched } from '../../../subject/database/patched';
import { changedFreely, changedProperties } from '../../changes/changed-properties';
import type { Difference } from '../../changes/differences';
import { describeChanges } from '../../changes/generated';
import { updatesLibrary } from '../../changes/library-update';
import type { SetChange } from '../../changes/set-change';
import type { SetPlan } from '../../report';
import { detail } from '../../rules/details';

const CONTAINER = 'spec\\.template\\.spec\\.(?:c|initC)ontainers';

/** The fields by which the library carries out any property. */
const WIRING = new RegExp(
  `^${CONTAINER}(?:\\.[^.]+)?$|^${CONTAINER}\\.[^.]+\\.(?:env|command|args|volumeMounts|ports|\\w+Probe\\.(?:exec|httpGet|tcpSocket))|` +
    '^spec\\.template\\.spec\\.volumes',
);
const OWN_ANNOTATION = /\bannotations\.(?:cdk8s-stateful\/|secret\.reloader\.)/;

/** Other fields, and the properties that set them. A field without a changed property is named as in any workload. */
const SET_BY: readonly (readonly [field: RegExp, properties: RegExp])[] = [
  [/^spec\.replicas$/, /^replicas$/],
  [/\.image$/, /^(?:version|failover|upgradeFrom|image|\w+Image)$/],
  [/^spec\.volumeClaimTemplates/, /[sS]torage|^claim/],
  [/^spec\.template.*\.resources\b/, /^(?:resources|cacheMemory)$/],
  [/^spec\.persistentVolumeClaimRetentionPolicy/, /^persistentVolumeClaimRetentionPolicy$/],
  [/^spec\.podManagementPolicy/, /^podManagementPolicy$/],
  [/^spec\.updateStrategy/, /^updateStrategy$/],
  [/\.labels\b/, /^(?:labels|matchLabels)$/],
  [/Probe\./, /Timeout$/],
  [/\.securityContext\b/, /^securityContext$/],
  [/\.affinity\b/, /^antiAffinity$/],
  [/\.topologySpreadConstraints/, /^(?:topologySpreadConstraints|zones)$/],
  [/\.priorityClassName$/, /^priorityClassName$/],
  [/\.terminationGracePeriodSeconds$/, /^terminationGracePeriod$/],
  [/\.imagePullSecrets/, /^imagePullSecretNames$/],
  [/\.serviceAccount/, /^(?:serviceAccount|maxStorage)$/],
];

/** The entries of `unknownForData` for the wiring. */
const WIRING_WORDS = ['command', 'configuration', 'containers', 'hooks', 'mounts', 'variables'];

export function inOwnWords(row: SetPlan, change: SetChange): SetPlan {
  const isRemoved = change.kind === 'removed' && row.consequences.some(({ rule }) => rule === 'protection');
  if (isRemoved) return { ...row, changes: ['the database is removed'] };
  if (databaseOf(change)?.properties === undefined) return row;
  const { applied, surroundings } = change;
  const free = changedFreely(change);
  const isTested = free.length === 0 && startedServerOf(change.manifest, surroundings.after) !== undefined;
  const own: SetPlan = { ...row, internal: { ...row.internal, isInOwnWords: true, ...(isTested && { isTested }) } };
  const properties = changedProperties(change);
  if (updatesLibrary(change)) return asUpdate(own, change);
  if (properties.length === 0) return own;

  const isWiredByLibrary =
    !isPatched(applied.before!, surroundings.before) && !isPatched(applied.after!, surroundings.after);
  const isExplained = ({ path }: Difference): boolean => {
    const field = path.join('.');
    if (OWN_ANNOTATION.test(field) || (isWiredByLibrary && WIRING.test(field))) return true;
    return SET_BY.some(([fields, names]) => fields.test(field) && properties.some(({ name }) => names.test(name)));
  };
  const others = change.differences.filter((difference) => !isExplained(difference));
  const changes = [...properties.map(({ words }) => words), ...describeChanges(others, surroundings.results)];
  if (!isWiredByLibrary || row.unknownForData === undefined) return { ...own, changes };
  const unknown = unique([...free, ...row.unknownForData.filter((part) => !WIRING_WORDS.includes(part))]);
  return { ...own, changes, unknownForData: unknown.length > 0 ? unknown : undefined };
}

/** Other fields are still named: the program of an earlier release may have changed in the same merge. */
function asUpdate(row: SetPlan, { applied, differences, surroundings }: SetChange): SetPlan {
  const others = differences.filter(({ path }) => !OWN_ANNOTATION.test(path.join('.')));
  const changes = ['cdk8s-stateful is updated', ...describeChanges(others, surroundings.results)];
  const hasNewScripts = readDatabase(applied.before!.raw)?.properties !== undefined;
  if (row.consequences.length > 0 || !hasNewScripts) return { ...row, changes };
  const details = [detail('effect', 'the code of the servers is the same, so they keep running')];
  return { ...row, changes, consequences: [{ rule: 'configuration', headline: 'CHANGES', fails: false, details }] };
}
