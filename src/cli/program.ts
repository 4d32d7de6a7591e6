import { Command, CommanderError } from 'commander';
import { COMMANDS, configure, type Invocation, MORE } from './commands';
import type { Core } from './core';
import type { Terminal } from './output/terminal';
import { MistakesError, RequestError } from '../base/request';
import { CannotExplore } from '../cluster/webassembly';
import { UsageError } from '../input/usage-error';
import { EXIT } from '../manifest/exit-code';
import { atWidth, WIDTH } from '../report/format/layout';
import { join, visible } from '../report/format/safe';
import { maskSpans, maskText, urlSecrets } from '../manifest/secrets/free-text';

const ISSUES = 'https://github.com/cdk8s-stateful/cdk8s-stateful/issues';

/**
 * Runs the command line and returns the exit code. It neither throws nor ends the process, so that all output is
 * flushed.
 */
export function run(args: readonly string[], core: () => Core, terminal: Terminal, version: string): number {
  try {
    let exitCode: number = EXIT.passed;
    const invocation = {
      core,
      terminal,
      version,
      end: (code: number) => {
        exitCode = code;
      },
    };
    atWidth(terminal.columns ?? WIDTH, () => program(invocation).parse(args, { from: 'user' }));
    return exitCode;
  } catch (error) {
    return printError(error, terminal);
  }
}

/** Prints an error, and returns its exit code. */
function printError(error: unknown, terminal: Terminal): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.passed : EXIT.unreadable;
  if (error instanceof UsageError || error instanceof RequestError) {
    const lines = error instanceof MistakesError ? error.lines : [error.message];
    terminal.error(join(lines.map((line) => `error: ${visible(maskSpans(line, urlSecrets(line)))}`)));
    return EXIT.unreadable;
  }
  if (error instanceof CannotExplore) {
    terminal.error(`error: ${error.message}\n`);
    return EXIT.inconclusive;
  }
  const message = visible(maskText(error instanceof Error ? error.message : String(error)));
  terminal.error(
    `cdk8s-stateful failed, and that is its own fault, not the manifest's: ${message}\nPlease report it,` +
      ` with the manifest if you can: ${ISSUES}\n`,
  );
  if (terminal.debug && error instanceof Error) terminal.error(`${error.stack}\n`);
  return EXIT.internal;
}

function program(invocation: Invocation): Command {
  const root = new Command('cdk8s-stateful')
    .description(
      'Proves what StatefulSets guarantee, shows what a change does to pods and data, and diagnoses stuck rollouts.',
    )
    .version(invocation.version);
  configure(root, invocation.terminal);
  COMMANDS.forEach((add) => add(root, invocation));
  root.commandsGroup(MORE).helpCommand(true);
  root.commands.forEach(refuseRepeatedOptions);
  return root;
}

/**
 * Refuses contradictory options: `--faults 1 --faults 2`, or `--cache DIR --no-cache`. Commander would silently take
 * the last one, so that an option appended to the options of a script would change what is proved. Repeatable options
 * have a parser (`collect`), and are left out.
 */
function refuseRepeatedOptions(command: Command): void {
  const given = new Map<string, string>();
  for (const option of command.options.filter(({ parseArg }) => parseArg === undefined)) {
    command.on(`option:${option.name()}`, (value: string | undefined) => {
      const name = option.attributeName();
      const before = given.get(name);
      const now = value === undefined ? option.flags : `${option.long} ${value}`;
      if (before !== undefined && (option.required || before !== now))
        throw new UsageError(`${before} and ${now} are both given, and only one of them can count: leave one out`);
      given.set(name, now);
    });
  }
}
