/** A StatefulDatabase gets another version of its defaults. */
import { describeLostClients } from './lost-clients';
import { ruleFor } from '../rule';
import { featuresBetween, VERSIONS } from '../../../defaults/features';
import { settingOf } from '../../../images/settings';
import type { Manifests } from '../../../manifest/objects';
import { settingsIn } from '../../../prove/rules/data-mounts';
import type { Subject } from '../../../subject';
import { serverPods } from '../../../subject/pod-groups';
import { databaseFacts, type Edit } from '../../changes/own-database';
import type { Consequence, Detail } from '../../report';
import { detail } from '../details';
import { ownEngineOf } from '../../../subject/database';
import { READINESS_ANNOTATION } from '../../../manifest/annotations';
import { annotationOf, labelsOf } from '../../../manifest/metadata';

/** The version of a set without the annotation. */
const [FIRST_VERSION] = VERSIONS;

/** The settings that the defaults can lower, so that the server evicts or refuses what it has taken so far. */
const LIMITS = [
  'maxmemory',
  'max_user_connections',
  'group_replication_transaction_size_limit',
  'storage.wiredTiger.engineConfig.cacheSizeGB',
  'MAX_HEAP_SIZE',
  'KAFKA_HEAP_OPTS',
  'ES_JAVA_OPTS',
  'OPENSEARCH_JAVA_OPTS',
];

function addedBetween(from: string, to: string, engine: string): string[] {
  const added = featuresBetween(from, to).flatMap(({ plan }) => plan);
  return added.filter(([, engines]) => engines?.includes(engine) ?? true).map(([text]) => text);
}

function limitOf(set: Subject, manifests: Manifests, name: string): string {
  const [server] = serverPods(set).spec.containers;
  const settings = settingsIn(set, manifests, server);
  // The start scripts of MySQL and MariaDB have settings as `NAME=VALUE`, and take more as arguments.
  const passed = [...settings.files.values(), settings.command].join(' ');
  const assigned = [...passed.matchAll(new RegExp(`${name}=(\\w+)`, 'g'))].at(-1)?.[1];
  return settingOf(settings, [name])?.value ?? assigned ?? "the server's default";
}

function describeLimits({ before, after, surroundings }: Edit): Detail[] {
  if ([before, after].some((set) => serverPods(set).spec.containers.length === 0)) return [];
  return LIMITS.flatMap((name) => {
    const [from, to] = [limitOf(before, surroundings.before, name), limitOf(after, surroundings.after, name)];
    return from === to ? [] : [detail('limit', `${name}: ${from} -> ${to}`)];
  });
}

export const defaults = ruleFor(['updated'], (change): Consequence | undefined => {
  const facts = databaseFacts(change);
  const before = facts.before.defaults ?? FIRST_VERSION;
  const after = facts.after.defaults ?? FIRST_VERSION;
  if (before === after) return undefined;
  const engine = ownEngineOf(change.after)!;
  const features = [
    detail('defaults', `${before} -> ${after}`),
    ...addedBetween(before, after, engine).map((line) => detail('adds', line)),
    ...addedBetween(after, before, engine).map((line) => detail('removes', line)),
  ];
  const details = [
    ...(hadDefaults(change.before, engine) ? features : []),
    ...describeLimits(change),
    ...describeLostClients(change),
  ];
  return details.length === 0 ? undefined : { rule: 'defaults', headline: 'CHANGES', fails: false, details };
});

/** False for a hand-written StatefulSet. Releases before 1.2.0 wrote the readiness and the labels, but not the engine. */
function hadDefaults(set: Subject, engine: string): boolean {
  const { raw } = set.manifest;
  if (ownEngineOf(set) !== undefined) return true;
  return annotationOf(raw, READINESS_ANNOTATION) !== undefined && labelsOf(raw)['app.kubernetes.io/name'] === engine;
}
