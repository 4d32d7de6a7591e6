import { thousands } from '../../base/format';
import { faultsIn } from '../../base/request';
import type { CachedRun, RunCache } from '../../cache/runs';
import { staleOutputs } from '../../input/cdk8s/stale';
import { isRepository, mayBeRendered } from '../../input/repository';
import { UsageError } from '../../input/usage-error';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Progress, Proof, ProveOptions, RunOptions } from '../../prove';
import { certificateOf } from '../../prove/certificate';
import type { Shard } from '../../prove/report';
import { counted } from '../../report/format/layout';
import { PLAIN } from '../../report/format/palette';
import { visible } from '../../report/format/safe';
import type { Core } from '../core';
import { memoryWarning } from '../flags/bounds';
import { type ProveFlags, proveOptions, replayCommandOf } from '../flags/prove-flags';
import { type CommandInput, type Files, filesAt, pathsOf, parseFiles, type Reading, readingOf } from '../input';
import { checkOutputs, failureOf, type Output, parseOutputs, REPORT_FORMATS, writeOutputs } from '../output/outputs';
import { renderReport } from '../output/report-outputs';
import type { Terminal } from '../output/terminal';
import { refuseUnwritable, writeFile } from '../output/write-file';
import { certificateFile, sha256 } from '../proof/certificate-file';
import { explorerFor, type RunExplorer } from '../proof/explorer';
import { recorderOf, runKeyOf } from '../proof/run-record';
import { parseShard, runDigest } from '../proof/shard';
import { sealedParts } from '../proof/shard-report';
import { isRange, upgradeOf, upgradeText } from '../proof/upgrade';
import { judgementFor } from '../settings/judgement';
import { coversAll } from '../settings';
import { unappliedGuarantees, unmatchedGuarantees, unreadGuarantees } from '../settings/guarantees';

/** `prove`: returns the exit code of the report, which does not depend on the format. */
export function proveCommand(paths: readonly string[], flags: ProveFlags, core: Core, terminal: Terminal): number {
  if (flags.kubernetes !== undefined && isRange(flags.kubernetes)) {
    return compareVersions(paths, { ...flags, kubernetes: flags.kubernetes }, core, terminal);
  }
  const request = parseRequest(paths, flags, core, terminal);
  const earlier = request.runs?.cache.read(request.runs.key);
  if (earlier !== undefined) return repeatOutputs(earlier, request, terminal);
  const read = readManifests(request);
  const proof = prove(read, request, core, terminal);
  return writeReport(proof, read, request, terminal);
}

/** The options and the files of a run. Mistakes in the options are reported before any file is parsed. */
interface Request {
  readonly paths: readonly string[];
  readonly flags: ProveFlags;
  readonly options: ProveOptions;
  readonly outputs: readonly Output[];
  readonly shard: Pick<Shard, 'number' | 'of'> | undefined;
  readonly files: Files;
  /** Warnings of manifests that are older than their cdk8s app. */
  readonly stale: readonly Diagnostic[];
  readonly reading: Reading;
  readonly explorer: RunExplorer | undefined;
  /** The cached outputs of earlier runs. Absent if this run needs more than those, or depends on more than its key. */
  readonly runs: { readonly cache: RunCache; readonly key: string } | undefined;
}

function parseRequest(paths: readonly string[], flags: ProveFlags, core: Core, terminal: Terminal): Request {
  const outputs = parseOutputs(flags.output ?? [], REPORT_FORMATS);
  const options = proveOptions(flags, core);
  if (flags.certificate === '') throw new UsageError('--certificate names no file');
  const shard = flags.shard === undefined ? undefined : parseShard(flags.shard);
  const explorer = terminal.machine && explorerFor(flags, terminal.machine);
  const reading = readingOf(flags, options, terminal);
  const files = filesAt(paths, terminal, reading);
  // A certificate needs the answers, not only the report. A rendered unit can depend on files that were not read.
  const stale = staleOutputs(pathsOf(files));
  const isComplete = stale.length + files.unsynthesized.length + files.unread.length === 0;
  const isCached = flags.certificate === undefined && !mayBeRendered(files.files) && isComplete;
  const cache = isCached ? explorer?.runs : undefined;
  return {
    paths,
    flags,
    options,
    outputs,
    shard,
    files,
    stale,
    reading,
    explorer,
    runs: cache && { cache, key: runKeyOf({ paths, flags, outputs, palette: terminal.palette }, files) },
  };
}

/** Writes the outputs of an earlier run with the same options and files. */
function repeatOutputs(earlier: CachedRun, { flags, outputs, files, explorer }: Request, terminal: Terminal): number {
  checkOutputs(outputs, [...pathsOf(files), ...settingsPath(flags)]);
  writeOutputs(outputs, terminal, (output) => earlier.texts[outputs.indexOf(output)]);
  printStatistics(earlier, earlier.shapes, explorer, terminal);
  return earlier.exitCode;
}

/** The manifests, and how their findings are judged. Outputs that cannot be written are refused before the proof. */
function readManifests({ paths, flags, reading, outputs, files, stale }: Request) {
  const { certificate } = flags;
  const read = judged(parseFiles(files, reading), paths, flags, stale);
  const { units = [] } = read.input;
  if (certificate !== undefined && units.length > 1) {
    throw new UsageError(
      `--certificate is about one unit, and there are ${units.length}: name one, such as ${units[0].unit}`,
    );
  }
  const written = certificate === undefined ? outputs : [...outputs, { file: certificate }];
  checkOutputs(written, [...read.paths, ...settingsPath(flags)]);
  if (certificate !== undefined) refuseUnwritable(certificate);
  return read;
}

type ReadManifests = ReturnType<typeof readManifests>;

function prove(read: ReadManifests, request: Request, core: Core, terminal: Terminal): Proof {
  const { flags, options, shard, explorer } = request;
  const warning = terminal.machine && memoryWarning(flags, terminal.machine);
  if (warning !== undefined) terminal.error(`warning: ${warning}\n`);
  const judgedOptions = { ...options, ...read.judgement };
  const run: RunOptions = {
    ...judgedOptions,
    ...exploredBy(explorer),
    ...(shard === undefined ? {} : { shard: { ...shard, run: runDigest(read, judgedOptions) } }),
  };
  const proof = withProgress(terminal, (onProgress) =>
    flags.certificate === undefined
      ? { report: core.prove(read.input, { ...run, onProgress }), answers: [] }
      : core.proveWithAnswers(read.input, { ...run, onProgress }),
  );
  explorer?.close();
  return proof;
}

function writeReport({ report, answers }: Proof, read: ReadManifests, request: Request, terminal: Terminal): number {
  const { paths, flags, options, outputs, explorer, runs } = request;
  const { certificate } = flags;
  const failures =
    certificate === undefined
      ? []
      : failureOf(() => {
          const content = { report, answers, manifests: read.input.manifests, faults: faultsIn(options.faults) };
          writeFile(certificate, certificateFile(certificateOf(content, sha256)));
        });
  const recorder = runs !== undefined && explorer?.isWhole() ? recorderOf(outputs) : undefined;
  writeOutputs(
    outputs,
    terminal,
    (output) => {
      const rendered =
        output.format === 'json'
          ? sealedParts(report)
          : renderReport(report, output.format, {
              source: read.source,
              failOn: options.failOn,
              replay: (unit) => replayCommandOf({ paths, unit, chosen: read.chosen, dependent: read.dependent }, flags),
              palette: output.file === undefined ? terminal.palette : PLAIN,
              verbose: flags.verbose === true,
              runbook: flags.runbook === true,
              isRepository: paths.some(isRepository),
            });
      return recorder?.record(output, rendered) ?? rendered;
    },
    failures,
  );
  if (runs !== undefined) recorder?.keep(runs.cache, runs.key, report);
  printStatistics(report, explorer?.statistics().cached ?? 0, explorer, terminal);
  return report.exitCode;
}

/** No output may overwrite the settings file. */
const settingsPath = ({ settings }: ProveFlags): string[] => (settings === undefined ? [] : [settings.path]);

const exploredBy = (explorer: RunExplorer | undefined): Pick<RunOptions, 'stop' | 'explorer'> =>
  explorer === undefined ? {} : { stop: explorer.stop, explorer };

/** Adds what the settings file says: how findings are judged, and warnings of acceptances that have expired. */
function judged(read: CommandInput, paths: readonly string[], { settings }: ProveFlags, stale: readonly Diagnostic[]) {
  const { input } = read;
  const { expired, ...judgement } = judgementFor(settings, {
    command: 'prove',
    paths,
    objects: input.manifests.statefulSets,
  });
  const findUnchecked = settings && coversAll(settings, paths) ? unmatchedGuarantees : unappliedGuarantees;
  const unmatched = settings ? findUnchecked(settings, read.setNames) : [];
  const diagnostics = [...stale, ...input.diagnostics, ...expired, ...unmatched, ...unreadGuarantees(settings, paths)];
  return { ...read, input: { ...input, diagnostics }, judgement };
}

/** `--kubernetes 1.33..1.37`: the differences between the versions. Returns the exit code for the newest. */
function compareVersions(
  paths: readonly string[],
  flags: ProveFlags & { readonly kubernetes: string },
  core: Core,
  terminal: Terminal,
): number {
  const { kubernetes, output, certificate, shard, ...rest } = flags;
  if (output !== undefined || certificate !== undefined || shard !== undefined) {
    throw new UsageError(
      `--kubernetes ${kubernetes} compares versions in text: leave out --output, --certificate and --shard,` +
        ' or name one version',
    );
  }
  const options = proveOptions(rest, core);
  const explorer = terminal.machine && explorerFor(rest, terminal.machine);
  const reading = readingOf(flags, options, terminal);
  const files = filesAt(paths, terminal, reading);
  const read = parseFiles(files, reading);
  const { input, judgement } = judged(read, paths, flags, staleOutputs(pathsOf(files)));
  const upgrade = withProgress(terminal, (onProgress) =>
    upgradeOf(kubernetes, input, { ...options, ...judgement, onProgress, ...exploredBy(explorer) }, core.prove),
  );
  explorer?.close();
  terminal.out(upgradeText(upgrade));
  return upgrade.report.exitCode;
}

/** Statistics go to the terminal only: a report must not depend on them. */
function printStatistics(
  { shapes, hits }: Pick<CachedRun, 'shapes' | 'hits'>,
  cached: number,
  explorer: RunExplorer | undefined,
  terminal: Terminal,
): void {
  if (terminal.progress === undefined || explorer === undefined) return;
  const { seconds } = explorer.statistics();
  terminal.error(
    `${counted(shapes + hits, 'question')}, ${counted(shapes, 'shape')},` +
      ` ${thousands(cached)} of them known from earlier runs, in ${seconds.toFixed(1)} s\n`,
  );
}

/** Shows the progress, and clears the line at the end. */
function withProgress<T>(terminal: Terminal, work: (onProgress: ((progress: Progress) => void) | undefined) => T): T {
  const { progress } = terminal;
  if (!progress) return work(undefined);
  try {
    return work(({ set, scenario, states }) => progress(visible(`${set} ${scenario}: ${thousands(states)} states`)));
  } finally {
    progress('');
  }
}
