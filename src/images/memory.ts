/** The memory that a server takes according to its settings. */
import type { Engine, MemoryLevel, MemorySetting } from './engine';
import { holds } from './fact';
import { type Settings, settingOf } from './settings';

/** `512m`, `8GB` or `1.5Gi`, in bytes. Servers count in powers of 1024. Undefined for anything else. */
function bytesOf(size = '', unit = '1'): number | undefined {
  const [, number, letter, suffix] = /^(\d{1,15}(?:\.\d+)?) ?([kmgt]?)(i?b?)$/i.exec(size) ?? [];
  if (number === undefined) return undefined;
  if (letter !== '') return Number(number) * 1024 ** ('kmgt'.indexOf(letter.toLowerCase()) + 1);
  return Number(number) * (suffix !== '' || unit === '1' ? 1 : bytesOf(unit)!);
}

export interface Allocation {
  /** As the manifest has it, such as `-Xmx2g`. */
  readonly written: string;
  readonly bytes: number;
  readonly isHeap: boolean;
}

function allocated(settings: Settings, { settings: names, unit, isHeap }: Omit<MemorySetting, 'source'>): Allocation[] {
  const setting = settingOf(settings, names);
  const bytes = bytesOf(setting?.value, unit);
  return bytes === undefined ? [] : [{ written: `${setting!.name}=${setting!.value}`, bytes, isHeap: isHeap === true }];
}

/** Variables with the options of clients and tools beside the server. */
const FOR_TOOLS = /CLIENT|TOOL(?!_OPTIONS)|CLI_/;

/** The last option wins, and `-Xmx` over a percentage. Lines that are comments do not count. */
function javaHeap({ command, variables, files }: Settings, limit: number): Allocation[] {
  const lines = [...files.values()].flatMap((file) => file.split('\n').filter((line) => /^\s*-X/.test(line)));
  const options = [...variables].flatMap(([name, value = '']) => (FOR_TOOLS.test(name) ? [] : value));
  const text = [...lines, ...options, command].join(' ');
  const size = [...text.matchAll(/-Xmx(\d+[kmgt]?)\b/gi)].at(-1);
  if (size !== undefined) return [{ written: size[0], bytes: bytesOf(size[1]) ?? 0, isHeap: true }];
  const share = [...text.matchAll(/-XX:MaxRAMPercentage=(\d+(?:\.\d+)?)/g)].at(-1);
  return share === undefined ? [] : [{ written: share[0], bytes: (limit * Number(share[1])) / 100, isHeap: true }];
}

/**
 * The heap and the buffers of a server in a container with this memory limit.
 * @param hasDefaults whether a setting that the manifests lack has its default
 */
export function allocationsOf(
  engine: Engine | undefined,
  settings: Settings,
  limit: number,
  hasDefaults: boolean,
): Allocation[] {
  const own = (engine?.memory ?? []).flatMap((row) => allocated(settings, row));
  const usual = engine?.defaultHeap;
  const unset =
    usual === undefined || !hasDefaults || settings.variables.has(usual.variable) || !holds(usual, settings.everything)
      ? []
      : [{ written: `-Xmx${usual.size}, the default of ${usual.variable}`, bytes: bytesOf(usual.size)!, isHeap: true }];
  const heaps = [...javaHeap(settings, limit), ...own.filter(({ isHeap }) => isHeap), ...unset];
  return [...heaps.slice(0, 1), ...own.filter(({ isHeap }) => !isHeap)];
}

/** The settings that are above their level, as the manifest has them. */
export const settingsAbove = (settings: Settings, levels: readonly MemoryLevel[]): string[] =>
  levels.flatMap((level) =>
    allocated(settings, level)
      .filter(({ bytes }) => bytes > bytesOf(level.value)!)
      .map(({ written }) => written),
  );
