import { clusterOptions } from './cluster';
import { wholeNumber } from './whole-number';
import { shellWord } from '../../advice/kubectl';
import { type Chosen, unitName } from '../../input/units/chosen';
import { isBelow } from '../../input/units/paths';
import { FAIL_ON, type FailOn } from '../../manifest/diagnostic';
import { type ProveOptions, knownNames } from '../../prove';
import type { Core } from '../core';
import type { ExplorerFlags } from '../proof/explorer';
import type { SettingsFlags } from '../settings';

/** The flags as commander parses them. */
export interface ProveFlags extends SettingsFlags, ExplorerFlags {
  readonly output?: readonly string[];
  readonly scenario?: readonly string[];
  readonly guarantee?: readonly string[];
  readonly faults?: string;
  readonly maxStates?: string;
  /** False for --no-reductions. */
  readonly reductions?: boolean;
  readonly verbose?: boolean;
  readonly runbook?: boolean;
  readonly certificate?: string;
  readonly shard?: string;
}

/** The input of the set that a token belongs to. */
export interface Replayed {
  /** The files and folders that the user named. */
  readonly paths: readonly string[];
  /** The unit of the set. Undefined if the input is a single unit. */
  readonly unit: string | undefined;
  readonly chosen: readonly Chosen[];
  /** The units that need all paths. */
  readonly dependent?: readonly string[];
}

/** The command that replays a token of this report, on the same files and the same cluster. */
export function replayCommandOf(
  { paths, unit, chosen, dependent = [] }: Replayed,
  { kubernetes, featureGates = [], cluster, fetch }: ProveFlags,
): string {
  const own = chosen.find((each) => unitName(each) === unit);
  const within = unit !== undefined && own === undefined && dependent.includes(unit) ? unit : undefined;
  const folder = within === undefined ? (own?.folder ?? unit) : undefined;
  const units = chosen.filter(
    (each) => each === own || folder === undefined || (each.folder !== folder && isBelow(folder, each.folder)),
  );
  return [
    'npx',
    'cdk8s-stateful',
    'replay',
    ...[
      ...(folder === undefined ? paths : [folder]),
      ...units.flatMap(({ argument }) => ['--unit', argument]),
      ...(within === undefined ? [] : ['--in', within]),
      ...(fetch ? ['--fetch'] : []),
      ...(kubernetes === undefined ? [] : ['--kubernetes', kubernetes]),
      ...featureGates.flatMap((gates) => ['--feature-gates', gates]),
      ...(cluster === undefined ? [] : ['--cluster', cluster]),
    ].map(shellWord),
  ].join(' ');
}

export function proveOptions(flags: ProveFlags, core: Core): ProveOptions {
  return {
    ...(flags.failOn !== undefined && { failOn: knownNames('severity', FAIL_ON, [flags.failOn])[0] as FailOn }),
    ...clusterOptions(flags),
    ...(flags.scenario
      ? {
          scenarios: knownNames(
            'scenario',
            core.scenarios.map(({ name }) => name),
            flags.scenario,
          ),
        }
      : {}),
    ...(flags.guarantee
      ? {
          guarantees: knownNames(
            'guarantee',
            core.guarantees.map(({ id }) => id),
            flags.guarantee,
          ),
        }
      : {}),
    ...(flags.faults === undefined ? {} : { faults: wholeNumber('--faults', flags.faults, 0) }),
    ...(flags.reductions === false ? { reductions: false } : {}),
    ...(flags.maxStates === undefined ? {} : { maxStates: wholeNumber('--max-states', flags.maxStates, 1) }),
  };
}
