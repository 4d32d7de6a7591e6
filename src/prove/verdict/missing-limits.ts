/** A note for a `StatefulDatabase` that can outgrow its memory. */
import { settingOf } from '../../images/settings';
import type { Sentence } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { ownEngineOf } from '../../subject/database';
import { serverPods } from '../../subject/pod-groups';
import { settingsIn } from '../rules/data-mounts';
import { writeInDatabase } from '../rules/database-advice';

const IN_MEMORY = ['valkey', 'redis'];

/** @param subject runs an engine of this library */
export function noteMissingLimits(subject: Subject, manifests: Manifests): Sentence[] {
  if (!IN_MEMORY.includes(ownEngineOf(subject)!)) return [];
  const settings = settingsIn(subject, manifests, serverPods(subject).spec.containers[0]);
  const policy = settingOf(settings, ['maxmemory-policy'])?.value ?? 'noeviction';
  if (policy === 'noeviction' || settingOf(settings, ['maxmemory'])) return [];
  const advice = writeInDatabase('resources: { memory: { limit: Size.gibibytes(1) } }');
  return [`without a memory limit, maxmemory-policy evicts nothing, and the cache outgrows its node: ${advice}`];
}
