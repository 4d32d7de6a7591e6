import { UsageError } from '../../input/usage-error';
import { EXIT } from '../../manifest/exit-code';
import { knownNames } from '../../prove';
import { PLAIN, type Palette } from '../../report/format/palette';
import { html } from '../../report/html';
import { replayedTokenView, timelineView } from '../../report/html/replay-view';
import type { View } from '../../report/html/view';
import { versionedJson } from '../../report/json';
import { replayedTokenText } from '../../report/timeline/replayed-token';
import { timelineText } from '../../report/timeline/text';
import type { Core } from '../core';
import { chosenSet } from '../flags/chosen-set';
import { clusterOptions, type ClusterFlags } from '../flags/cluster';
import { readingOf, readInput } from '../input';
import { checkOutputs, parseOutputs, REPLAY_FORMATS, writeOutputs } from '../output/outputs';
import type { Terminal } from '../output/terminal';

/** The flags as commander parses them. */
export interface ReplayFlags extends ClusterFlags {
  readonly output?: readonly string[];
  readonly scenario?: string;
  readonly token?: string;
  readonly set?: string;
  readonly in?: string;
  readonly image?: string;
}

/** `replay`: the timeline of a scenario without faults, or the run of a token. */
export function replayCommand(paths: readonly string[], flags: ReplayFlags, core: Core, terminal: Terminal): number {
  const outputs = parseOutputs(flags.output ?? [], REPLAY_FORMATS);
  const request = requestOf(flags, core);
  const where = clusterOptions(flags);
  const { input, paths: read } = readInput(paths, terminal, readingOf(flags, where, terminal));
  checkOutputs(outputs, read);
  const chosen = chosenSet(input, flags.set, flags.in);
  const write = (json: () => string, view: () => View, text: (palette: Palette) => string): void =>
    writeOutputs(outputs, terminal, ({ format, file }) => {
      if (format === 'json') return json();
      return format === 'html' ? html(view()) : text(file === undefined ? terminal.palette : PLAIN);
    });
  if ('token' in request) {
    const replayed = core.replayToken(chosen, { ...where, ...request });
    write(
      () => versionedJson(replayed),
      () => replayedTokenView(replayed),
      (palette) => replayedTokenText(replayed, palette),
    );
    // A run that no longer breaks the guarantee does not prove that no run does.
    return replayed.counterexample === undefined ? EXIT.inconclusive : EXIT.passed;
  }
  const timeline = core.replay(chosen, { ...where, ...request });
  write(
    () => versionedJson(timeline),
    () => timelineView(timeline),
    (palette) => timelineText(timeline, palette),
  );
  return EXIT.passed;
}

/** A scenario, perhaps with an image, or a token. Errors are reported before any manifest is read. */
function requestOf(
  { scenario, token, image }: ReplayFlags,
  core: Core,
): { scenario: string; image?: string } | { token: string } {
  if (image === '') throw new UsageError('--image is empty');
  if (scenario !== undefined && token !== undefined)
    throw new UsageError('a token has its own scenario: write --scenario or --token, not both');
  if (token !== undefined) {
    if (image !== undefined) throw new UsageError('a token has its own images: leave --image out');
    core.readToken(token);
    return { token };
  }
  if (scenario === undefined)
    throw new UsageError('nothing to replay: name a scenario with --scenario, or a counterexample with --token');
  knownNames(
    'scenario',
    [...core.scenarios, ...core.replays].map(({ name }) => name),
    [scenario],
  );
  return { scenario, ...(image === undefined ? {} : { image }) };
}
