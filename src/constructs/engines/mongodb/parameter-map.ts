import { isObject } from '../../../manifest/json';
import { yamlValue } from '../../../manifest/yaml';

type Settings = { readonly [name: string]: string };

const PREFIX = 'setParameter.';

/**
 * Moves each `setParameter.NAME` into the map `setParameter`. mongod reads dots in all other names, and exits with
 * "Unrecognized option" for these.
 */
export function withParameterMap(settings: Settings = {}): Settings {
  const entries = Object.entries(settings);
  const dotted = entries.filter(([name]) => name.startsWith(PREFIX));
  const map = settings.setParameter === undefined ? {} : yamlValue(settings.setParameter);
  if (dotted.length === 0 || !isObject(map)) return settings;
  const parameters = new Map([
    ...Object.entries(map).map(([name, value]) => [name, JSON.stringify(value)] as const),
    ...dotted.map(([name, value]) => [name.slice(PREFIX.length), value] as const),
  ]);
  const lines = [...parameters].map(([name, value]) => `\n${name}: ${value}`).join('');
  const others = entries.filter(([name]) => !name.startsWith(PREFIX));
  return { ...Object.fromEntries(others), setParameter: lines.replaceAll('\n', '\n  ') };
}
