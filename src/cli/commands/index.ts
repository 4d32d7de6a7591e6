/** The commands and their options. src/README.md lists the other places that a new option needs. */
import { Command } from 'commander';
import type { AdoptFlags } from './adopt-command';
import type { DiagnoseFlags } from './diagnose-command';
import type { ExportFlags } from './export-command';
import * as help from './help';
import type { MergeFlags } from './merge-command';
import type { PlanFlags } from './plan-command';
import type { ReplayFlags } from './replay-command';
import { KUBERNETES } from '../../environment/kubernetes';
import { presentWidth } from '../../report/format/layout';
import { join, visible } from '../../report/format/safe';
import type { Core } from '../core';
import type { ProveFlags } from '../flags/prove-flags';
import { ADOPT_FORMATS, DIAGNOSE_FORMATS, REPLAY_FORMATS, REPORT_FORMATS } from '../output/outputs';
import type { Terminal } from '../output/terminal';
import type { SettingsFlags } from '../settings';

/** The means of one run of the command line. */
export interface Invocation {
  /** Loads the prover, which some commands do without. */
  readonly core: () => Core;
  readonly terminal: Terminal;
  readonly version: string;
  /** Sets the exit code. */
  readonly end: (exitCode: number) => void;
}

/** The modules of the commands. Each is loaded when its command runs: loading all takes longer than most runs. */
const load = {
  prove: () => module.require('./prove-command') as typeof import('./prove-command'),
  plan: () => module.require('./plan-command') as typeof import('./plan-command'),
  diagnose: () => module.require('./diagnose-command') as typeof import('./diagnose-command'),
  adopt: () => module.require('./adopt-command') as typeof import('./adopt-command'),
  replay: () => module.require('./replay-command') as typeof import('./replay-command'),
  export: () => module.require('./export-command') as typeof import('./export-command'),
  verify: () => module.require('./verify-command') as typeof import('./verify-command'),
  merge: () => module.require('./merge-command') as typeof import('./merge-command'),
  explain: () => module.require('./explain-command') as typeof import('./explain-command'),
  settings: () => module.require('../settings') as typeof import('../settings'),
};

/** The headings of `--help` below the four commands of the README. */
export const MORE = 'More commands:';
const AUDIT = 'To audit a proof:';

const PATHS = 'manifests or directories of them, - for standard input';

const outputHelp = (formats: readonly string[], example: string): string =>
  `${formats.join(', ')}, or to a file: ${example} (repeatable; default: text)`;
const REPORT_OUTPUT = outputHelp(REPORT_FORMATS, 'sarif=report.sarif');

function addProve(root: Command, { core, terminal, end }: Invocation): void {
  withUnitOptions(
    configure(root.command('prove'), terminal)
      .description('prove or refute the guarantees of every StatefulSet in the manifests')
      .argument('<path...>', PATHS),
  )
    .option('--output <format>', REPORT_OUTPUT, collect)
    .option('--scenario <name>', 'only this scenario (repeatable); `explain scenarios` lists them', collect)
    .option(
      '--guarantee <id>',
      'only this guarantee, which has to be proved (repeatable); `explain` lists them',
      collect,
    )
    .option('--faults <number>', 'the most faults in one run (default: 1)')
    .option('--max-states <number>', 'the most states of one exploration; an answer that needs more is BOUNDED')
    .option('--no-reductions', 'disable state-space reductions')
    .option('--certificate <file>', 'write every proof and counterexample, for `verify` to check')
    .option('--max-memory <MiB>', 'the memory limit of the run (default: three quarters of the available memory)')
    .option('--timeout <seconds>', 'the timeout of the run; answers that are missing by then are BOUNDED')
    .option('--workers <number>', 'the number of threads (default: one for each processor, in long runs)')
    .option(
      '--cache <directory>',
      "keep results in this directory, and reuse earlier results (default: in the user's cache directory; none in CI)",
    )
    .option('--no-cache', 'compute each result anew, and write no cache')
    .option('--shard <i/n>', 'prove only the i-th of n parts; `merge` combines their reports')
    .option(
      '--fail-on <what>',
      'which findings fail the run: avoidable (default), those that a change of the manifest would avoid;' +
        ' or all from a severity up: error, limit, question, warning',
    )
    .option('--verbose', 'list every guarantee, scenario and state count')
    .option('--runbook', 'list the incidents that no manifest prevents, with the commands for them')
    .addHelpText('after', `\n${help.PROVE_EXIT_CODES}`)
    .action((paths: string[], flags: ProveFlags) =>
      end(load.prove().proveCommand(paths, withSettings(flags, paths, terminal), core(), terminal)),
    );
}

function addPlan(root: Command, { terminal, end }: Invocation): void {
  withUnitOptions(
    configure(root.command('plan'), terminal)
      .description(
        'show what a change does to running StatefulSets: what is rejected, which pods restart, which data are lost',
      )
      .argument('<old>', 'the manifests in use, or a commit such as main')
      .argument('[new]', 'the new manifests; after a commit, the directory to compare (default: the whole repository)'),
  )
    .option(
      '--accept <id=reason>',
      'accept a finding and say why: quorum=REASON, or etcd/quorum=REASON for one StatefulSet (repeatable)',
      collect,
    )
    .option('--fail-on <what>', 'with warning, a WARNING fails the run too; the other values of prove change nothing')
    .option('--output <format>', REPORT_OUTPUT, collect)
    .addHelpText('after', () => `\n${help.PLAN_EXIT_CODES}`)
    .action((old: string, written: string | undefined, flags: PlanFlags) => {
      // `failOn` of the settings is about the findings of `prove`.
      const all = { ...withSettings(flags, [old, written ?? '.'], terminal), failOn: flags.failOn };
      end(load.plan().planCommand(old, written, all, terminal));
    });
}

function addDiagnose(root: Command, { terminal, end }: Invocation): void {
  withClusterOptions(
    configure(root.command('diagnose'), terminal)
      .description('show why a rollout is stuck, and which commands repair it')
      .argument('[path...]', 'output of kubectl get or describe, or an error (default: standard input)'),
    `the nodes' version, or ${KUBERNETES}`,
  )
    .option('--output <format>', outputHelp(DIAGNOSE_FORMATS, 'json=diagnosis.json'), collect)
    .option('--then <path>', 'apply these manifests to the live objects first, and show what happens then')
    .addHelpText('after', () => `\n${help.DIAGNOSE_EXAMPLE}\n${help.DIAGNOSE_EXIT_CODES}`)
    .action((paths: string[], flags: DiagnoseFlags) => end(load.diagnose().diagnoseCommand(paths, flags, terminal)));
}

function addAdopt(root: Command, { terminal, end }: Invocation): void {
  withUnitOptions(
    configure(root.command('adopt'), terminal)
      .description('write a running release or StatefulSet as a construct, with the steps that keep its data')
      .argument(
        '[path...]',
        'output of helm get manifest or kubectl get, manifests, or a chart (default: standard input)',
      )
      .option('--out <directory>', 'the directory for the cdk8s app and the files of the steps (default: adopt-NAME)')
      .option('--yaml', 'write only manifests, and no TypeScript')
      .option(
        '--set <name>',
        'the StatefulSet, as name or namespace/name (default: the StatefulSets of the only release)',
      )
      .option('--release <name>', 'for a chart: the name of its release')
      .option('--namespace <name>', 'the namespace of a chart, and of objects that name none (default: default)'),
  )
    .option('--output <format>', outputHelp(ADOPT_FORMATS, 'json=adoption.json'), collect)
    .option('--verbose', 'list every field that is taken over or replaced')
    .addHelpText('after', () => `\n${help.ADOPT_EXAMPLE}\n${help.ADOPT_EXIT_CODES}`)
    .action((paths: string[], flags: AdoptFlags) => end(load.adopt().adoptCommand(paths, flags, terminal)));
}

function addReplay(root: Command, { core, terminal, end }: Invocation): void {
  withUnitOptions(
    configure(root.command('replay'), terminal)
      .helpGroup(AUDIT)
      .description(
        'show the pods, events, PVCs and rollout status of a scenario without faults, or of a counterexample',
      )
      .argument('<path...>', PATHS)
      .option('--scenario <name>', 'the scenario')
      .option('--token <token>', 'instead of a scenario: the counterexample with this token, as a report prints it'),
  )
    .option('--set <name>', 'the StatefulSet, as name or namespace/name (default: the only one)')
    .option('--in <unit>', 'the unit of the StatefulSet, as a report names it (default: the only one that has it)')
    .option(
      '--image <image>',
      'the image that the scenario rolls out (default: the image of the manifest with a new tag)',
    )
    .option('--output <format>', outputHelp(REPLAY_FORMATS, 'json=report.json'), collect)
    .addHelpText(
      'after',
      () =>
        `\n${names(
          'Scenarios',
          [...core().scenarios, ...core().replays].map((each) => [each.name, each.title]),
        )}`,
    )
    .action((paths: string[], flags: ReplayFlags) =>
      end(load.replay().replayCommand(paths, withSettings(flags, paths, terminal), core(), terminal)),
    );
}

function addExport(root: Command, { core, terminal, version, end }: Invocation): void {
  withUnitOptions(
    configure(root.command('export'), terminal)
      .helpGroup(AUDIT)
      .description('write one StatefulSet in one scenario as a model for another model checker')
      .argument('<path...>', PATHS),
  )
    .option('--set <name>', 'the StatefulSet, as name or namespace/name (default: the only one)')
    .option('--scenario <name>', 'the scenario (default: bootstrap)')
    .option('--faults <number>', 'the most faults in one run (default: 1)')
    .option('--promela <file>', 'write a model for SPIN, - for standard output')
    .option('--tla <file>', 'write FILE.tla for TLC, and its configuration FILE.cfg')
    .option(
      '--smt <file>',
      'write proofs for every replica count, scenario and number of faults, for z3 and cvc5, - for standard output',
    )
    .addHelpText(
      'after',
      () =>
        `\n${names(
          'Scenarios',
          core().exploredScenarios.map((scenario) => [scenario.name, scenario.title]),
        )}`,
    )
    .action((paths: string[], flags: ExportFlags) =>
      end(load.export().exportCommand(paths, withSettings(flags, paths, terminal), core(), terminal, version)),
    );
}

function addVerify(root: Command, { terminal, end }: Invocation): void {
  configure(root.command('verify'), terminal)
    .helpGroup(AUDIT)
    .description('check a certificate with a separate, smaller checker')
    .argument('<file>', 'a file written by prove --certificate')
    .argument('[path...]', "manifests to compare with the certificate's manifests")
    .addHelpText('after', () => `\n${help.VERIFY_EXIT_CODES}`)
    .action((file: string, paths: string[]) => end(load.verify().verifyCommand(file, paths, terminal)));
}

function addMerge(root: Command, { terminal, end }: Invocation): void {
  configure(root.command('merge'), terminal)
    .helpGroup(MORE)
    .description('combine the reports of all shards into one')
    .argument('<report...>', 'a file written by prove --shard i/n --output json=FILE')
    .option('--output <format>', REPORT_OUTPUT, collect)
    .action((paths: string[], flags: MergeFlags) => end(load.merge().mergeCommand(paths, flags, terminal)));
}

function addExplain(root: Command, { core, terminal, end }: Invocation): void {
  configure(root.command('explain'), terminal)
    .helpGroup(MORE)
    .description('show what a rule means, how it breaks and how to fix it; without a rule, list all of them')
    .argument(
      '[rule...]',
      'the id of a rule, such as storage/kept, the text of an event or error, an image, or one of scenarios, stated and guards',
    )
    .action((words: string[]) => end(load.explain().explainCommand(words, core(), terminal)));
}

export const COMMANDS = [
  addProve,
  addPlan,
  addDiagnose,
  addAdopt,
  addExplain,
  addMerge,
  addReplay,
  addVerify,
  addExport,
];

/** Adds the options of every command that reads manifests. */
const withUnitOptions = (command: Command): Command =>
  withClusterOptions(command)
    .option(
      '--unit <path[=values,...]>',
      'treat this directory as one unit, applied together; for a chart, add values files (repeatable)',
      collect,
    )
    .option(
      '--fetch',
      'pull charts and remote bases from the network;' +
        ' `plan` contacts only addresses that the old version names, and installs its packages if they differ',
    )
    .option(
      '--no-render',
      'run neither kustomize, helm nor helmfile, nor cdk8s apps for `plan`;' +
        ' the report names the directories that need them',
    );

/** Adds the options of every command that models the cluster. */
function withClusterOptions(command: Command, defaultVersion: string = KUBERNETES): Command {
  return command
    .option(
      '--kubernetes <version>',
      `the version of the cluster: 1.35.4, or 1.35 for its last known patch (default: ${defaultVersion})`,
    )
    .option('--feature-gates <gates>', 'feature gates of the cluster: X=true,Y=false (repeatable)', collect)
    .option(
      '--cluster <file>',
      'a cluster profile: nodes, storage classes, volumes, version (default: whatever the manifests need)',
    );
}

const withSettings = <F extends SettingsFlags>(flags: F, paths: readonly string[], terminal: Terminal): F =>
  load.settings().withSettings(flags, paths, terminal);

export function configure(command: Command, terminal: Terminal): Command {
  return command
    .exitOverride()
    .showHelpAfterError(false)
    .configureHelp({ helpWidth: presentWidth(), minWidthToWrap: 20 })
    .configureOutput({ writeOut: terminal.out, writeErr: (words) => terminal.error(visibleLines(words)) });
}

/** Makes the messages of commander harmless for the terminal, because they quote the user's arguments. */
function visibleLines(words: string): string {
  return join(words.replace(/\n$/, '').split('\n').map(visible));
}

function collect(value: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, value];
}

/** A list for the end of `--help`. */
function names(title: string, rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(0, ...rows.map(([name]) => name.length));
  return `${title}:\n${rows.map(([name, words]) => `  ${name.padEnd(width)}  ${words}\n`).join('')}`;
}
