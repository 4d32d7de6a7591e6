/** The start of a container, as far as its own fields show it. */
import type { Engine } from './engine';
import type { Container } from '../manifest/api/types';
import { startCommand } from '../manifest/scripts';

export const commandLine = (container: Container): string =>
  [...startCommand(container), ...(container.args ?? [])].join(' ');

/** The text for a `Condition`, from the container alone. */
export const containerText = (container: Container): string =>
  [
    `${container.image ?? ''} ${commandLine(container).replaceAll('\n', ' ')}`,
    ...(container.env ?? []).flatMap(({ name, value = '', valueFrom }) => (valueFrom ? [] : `${name}=${value}`)),
  ].join('\n');

/**
 * The first program: the `entry point` of the image, the `server` without the entry point, or a `script`, which stands
 * for anything else. A script can do whatever it likes, so facts about the image are only likely then.
 */
export type Start = 'entry point' | 'server' | 'script';

const ENTRY_POINT = /^(?:docker-)?entrypoint\.sh$/;
const SCRIPT = /^(?:(?:ba|da|a|z)?sh|env|sleep|tail|.*\.(?:sh|py))$/;

export function startOf(container: Container, engine: Engine | undefined): Start {
  const [command, args] = [startCommand(container), container.args ?? []];
  const words = [...command, ...args].map((word) => (word.startsWith('-') ? word : word.split('/').at(-1)!));
  const isNamed = ENTRY_POINT.test(words[0] ?? '');
  const [first = '-'] = isNamed ? words.slice(1) : words;
  const isServer = [...(engine?.programs ?? []), ...(engine?.imageNames ?? [])].includes(first);
  if (command.length > 0 && !isNamed) return isServer ? 'server' : 'script';
  // Without a list of programs, another word is taken for a subcommand or a file: `server`, `redis.conf`.
  const isOther = SCRIPT.test(first) || (engine?.programs !== undefined && !/^-|\.conf$/.test(first));
  return isServer || !isOther ? 'entry point' : 'script';
}

export const PROBES = ['startupProbe', 'livenessProbe', 'readinessProbe'] as const;

/** The probes that run a command. */
export const probeCommands = (container: Container): { readonly field: string; readonly line: string }[] =>
  PROBES.flatMap((field) => {
    const command = container[field]?.exec?.command;
    return command === undefined ? [] : { field, line: command.join(' ') };
  });
