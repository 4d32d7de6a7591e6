import { IConstruct } from 'constructs';
import { maskSpans, urlSecrets } from '../../manifest/secrets/free-text';

/**
 * Throws a message that the user can act on: the path of the construct, the mistake, its consequence, and the code to
 * write instead.
 */
export function refuse(where: IConstruct, wrong: string, why: string, instead: string): never {
  throw new Error(`${where.node.path}: ${explain(wrong, why, instead)}`);
}

/** The same message without the path, for a validation: cdk8s adds the path. */
export function explain(wrong: string, why: string, instead: string): string {
  // A URL with its login is a usual mistake in the place of a Secret's name.
  return `${maskSpans(wrong, urlSecrets(wrong))}: ${why}. ${instead}.`;
}

const warnings = new WeakMap<IConstruct, Set<string>>();

/**
 * Prints the same message as a warning, once for each construct. It is for input that can work, for example with a
 * patch or a substitution after synthesis, which a construct cannot see.
 */
export function warn(where: IConstruct, wrong: string, why: string, instead: string): void {
  const message = `${where.node.path}: ${explain(wrong, why, instead)}`;
  const printed = warnings.get(where.node.root) ?? new Set<string>();
  if (printed.has(message)) return;
  printed.add(message);
  warnings.set(where.node.root, printed);
  process.emitWarning(message);
  printBeforeCrash(message);
}

/** The warnings that Node has not printed yet. */
const pending: string[] = [];

function printPending(): void {
  for (const message of pending) process.stderr.write(`Warning: ${message}\n`);
}

/** Node prints a warning in the next tick, which never comes if the program throws. The warning may explain the error. */
function printBeforeCrash(message: string): void {
  if (pending.push(message) > 1) return;
  process.once('uncaughtExceptionMonitor', printPending);
  process.nextTick(() => {
    pending.length = 0;
    process.off('uncaughtExceptionMonitor', printPending);
  });
}
