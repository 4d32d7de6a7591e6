import type { Step } from '../../../advice/step';
import { APPLIED_LIVE_ANNOTATION, CURRENT_MIGRATION_KEY } from '../../../manifest/annotations';
import type { PodSpec, StringMap } from '../../../manifest/api/types';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { originOf, withoutMessages } from '../../../manifest/scripts';
import { changedKeys, keysOf, valuesOf } from '../../../subject/names/configs';
import { findResult } from '../../apply/neighbours';
import { configReferences, isKeyRead } from '../../../subject/names/references';
import type { Surroundings } from '../../changes/surroundings';
import { recipe } from '../../recipes/steps';
import type { Consequence } from '../../report';
import { limitsNameIn } from '../../../subject/growth';
import { detail, listed } from '../details';

/** Changed values of the ConfigMaps and Secrets that running pods have read. */

export interface Readers {
  readonly namespace: string;
  /** The spec of the pods. */
  readonly pod: PodSpec;
  /** Whether the change replaces the pods anyway. */
  readonly rolls: boolean;
  readonly restart: readonly Step[];
  /** The annotations of the workload. */
  readonly annotations: StringMap;
  /** Only for the servers of a StatefulDatabase. */
  readonly engine?: string;
  /** Whether the change of an object follows from a changed property, which the row names instead. */
  readonly isExplained?: (config: WrittenObject) => boolean;
  /** Whether another rule says what that property does: the pods roll or scale, or the set is refused. */
  readonly hasOtherEffect?: boolean;
}

/** stakater/Reloader restarts a workload with such an annotation when its configuration changes. */
const RELOADER = /^(?:configmap\.|secret\.)?reloader\.stakater\.com\/(?:auto|reload)$/;

/** Values that running pods have read. */
export function changedConfiguration(readers: Readers, surroundings: Surroundings): Consequence | undefined {
  const changed = findChangedConfigs(readers, surroundings);
  if (changed.length === 0) return undefined;
  const isLive = changed.every((config) => config.isLive);
  const automatic = automaticEffect(readers, isLive);
  const untilRestart = changed.some(({ isStale }) => isStale)
    ? 'running pods keep the old values until they restart'
    : 'files follow in running pods within a minute or so, if the program reads them again';
  const titles = changed.filter(({ object }) => !readers.isExplained?.(object)).map(({ title }) => title);
  if (titles.length === 0 && automatic !== undefined && readers.hasOtherEffect) return undefined;
  const effect = automatic ?? untilRestart;
  const details = [
    titles.length === 0
      ? detail('effect', isLive ? `${effect}, without a restart` : effect)
      : detail('config', `${listed(titles)}: ${effect}`),
  ];
  if (automatic === undefined && readers.restart.length > 0) details.push(recipe('to apply', readers.restart));
  const consequence: Consequence = { rule: 'configuration', headline: 'CHANGES', fails: false, details };
  if (isLive && readers.engine !== undefined) return { ...consequence, internal: { isKnown: true } };
  return consequence;
}

/** By engine: the keys that tell a new server of a StatefulDatabase its peers, or how to begin. */
const FOR_NEW_SERVERS = new Map<string | undefined, RegExp>([
  ['cassandra', /^replicas$/],
  ['elasticsearch', /^founders$/],
  ['etcd', /^state$/],
  ['nats', /^routes$/],
  ['opensearch', /^founders$/],
  ['rabbitmq', /^members\.conf$/],
  ['zookeeper', /^restore$/],
]);

interface ChangedConfig {
  readonly object: WrittenObject;
  /** Such as `max_connections of ConfigMap db`. */
  readonly title: string;
  /** Running pods keep the old values. */
  readonly isStale: boolean;
  /** The scripts of a StatefulDatabase apply the new values to the running servers. */
  readonly isLive: boolean;
}

function findChangedConfigs(
  { namespace, pod, annotations, engine }: Readers,
  { results, pruned }: Surroundings,
): ChangedConfig[] {
  const references = configReferences(pod);
  const live = [annotations[APPLIED_LIVE_ANNOTATION]?.split(',') ?? [], limitsNameIn(pod) ?? []].flat();
  const forNewServers = FOR_NEW_SERVERS.get(engine);
  const configs = references.flatMap(({ kind, name }) => findResult(results, kind, namespace, name) ?? []);
  const changed: ChangedConfig[] = [];
  for (const config of new Set(configs)) {
    const { before, outcome } = config;
    if (before === undefined) continue;
    const reads = references.filter(({ kind, name }) => kind === before.kind && name === before.name);
    const isDropped = outcome === 'left' && pruned.isPruned(config) && reads.every(({ isOptional }) => isOptional);
    if (outcome !== 'configured' && !isDropped) continue;
    const differing = config.after ? changedBeyondMessages(before, config.after) : keysOf(before);
    const keys = differing.filter(
      (key) => isKeyRead(key, reads) && !CURRENT_MIGRATION_KEY.test(key) && !forNewServers?.test(key),
    );
    if (keys.length === 0) continue;
    const variables = reads.filter((reference) => reference.as === 'variables');
    const isStale = keys.some((key) => isKeyRead(key, variables));
    // ClickHouse reloads the file with its replicas.
    const isReloaded = engine === 'clickhouse' && keys.every((key) => /-\d+\.xml$/.test(key));
    const isLive =
      isReloaded ||
      (!isStale && live.includes(before.name)) ||
      keys.every((key) => live.includes(`${before.name}/${key}`));
    changed.push({
      object: before,
      title: `${listed(withScriptsAsOne(before, keys))} of ${kindAndName(before)}${isDropped ? ', which is pruned' : ''}`,
      isStale,
      isLive,
    });
  }
  return changed;
}

function withScriptsAsOne(config: WrittenObject, keys: readonly string[]): readonly string[] {
  const values = valuesOf(config);
  const others = keys.filter((key) => originOf(values.get(key) ?? '') === undefined);
  return keys.length - others.length > 1 ? [...others, 'scripts'] : keys;
}

/** A reworded message of our scripts is no reason for a restart. */
function changedBeyondMessages(before: WrittenObject, after: WrittenObject): string[] {
  const versions = [before, after].map((config) => valuesOf(config));
  return changedKeys(before, after).filter((key) => {
    const [old, next] = versions.map((values) => values.get(key));
    return old === undefined || next === undefined || withoutMessages(old) !== withoutMessages(next);
  });
}

/** How the pods get the new values without a step of the user. Undefined if they do not. */
function automaticEffect({ rolls, annotations }: Readers, isLive: boolean): string | undefined {
  if (rolls) return 'each pod reads the new values when it restarts';
  if (isLive) return 'the running servers apply that within two minutes';
  const isReloaded = Object.entries(annotations).some(([name, value]) => RELOADER.test(name) && value !== 'false');
  return isReloaded ? 'an annotation asks Reloader to restart the pods' : undefined;
}

export const withoutRestart = (consequence: Consequence): Consequence =>
  consequence.rule === 'configuration' ? { ...consequence, details: consequence.details.slice(0, 1) } : consequence;
