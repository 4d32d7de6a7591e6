/** The settings that a workload reads from the Secrets of logins. */
import type { WrittenObject } from '../../../manifest/objects';
import { podSpec } from '../../../manifest/workloads';
import { readRows } from '../../../subject/database/accounts';
import { configReferences, isKeyRead } from '../../../subject/names/references';
import type { Edit } from '../../changes/own-database';

const USUAL_KEYS = Object.entries({ username: 'user', password: 'password', uri: 'url' });

/** The settings have the names of `ConnectionSecretKeys`. */
export function settingsReadBy({ raw }: WrittenObject, secrets: readonly string[], change: Edit): Set<string> {
  const further = readRows(change.after, change.surroundings.after, 'connection-keys');
  const settings = new Set<string>();
  for (const reference of configReferences(podSpec(raw))) {
    if (reference.kind !== 'Secret' || !secrets.includes(reference.name)) continue;
    const own = further.filter(([secret]) => secret === reference.name).map(([, key, setting]) => [key, setting]);
    // An application that gets the whole Secret knows only the keys that were named for it.
    const keys = reference.keys === undefined && own.length > 0 ? own : [...USUAL_KEYS, ...own];
    for (const [key, setting] of keys) if (isKeyRead(key, [reference])) settings.add(setting);
  }
  return settings;
}
