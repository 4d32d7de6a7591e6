import { exitCodeOf } from './exit-code';
import { statisticsOf } from './explorations';
import { RequestError } from '../../base/request';
import { kubernetesText } from '../../environment/kubernetes';
import type { Diagnostic } from '../../manifest/diagnostic';
import { perObject } from '../../manifest/per-object';
import { type Shape, shapeText } from '../question/shape';
import type { Report, SetReport, Shard, ShardReport } from '../report';

type ShardOfRun = Report & { readonly shard: ShardReport };

/**
 * Combines the reports of all shards into the report of the whole run. Throws a RequestError where they are not the
 * shards of one run, each once.
 */
export function merge(reports: readonly Report[]): Report {
  const shards = reports.map(shardIn);
  const [first] = shards;
  if (first === undefined) throw new RequestError('there is no report to merge');
  const { of, failOn, sets: total } = first.shard;
  for (const other of shards) {
    const difference = differenceOf(other, first);
    if (difference !== undefined) {
      throw new RequestError(
        `shard ${nameOf(other)} is from another run than shard ${nameOf(first)}: ${difference}:` +
          ' prove all shards with the same files, options and version',
      );
    }
  }
  const missing = Array.from({ length: of }, (_, i) => i + 1).filter(
    (number) => !shards.some(({ shard }) => shard.number === number),
  );
  if (missing.length > 0) {
    throw new RequestError(
      `the report of shard ${missing.map((number) => `${number}/${of}`).join(', ')} is missing,` +
        ' and with it the results of its StatefulSets',
    );
  }
  const twice = shards.find(({ shard }, i) => shards.findIndex((other) => other.shard.number === shard.number) !== i);
  if (twice !== undefined) {
    throw new RequestError(`shard ${nameOf(twice)} is there twice: name the report of each shard once`);
  }
  const sets = inPlace(shards, total);
  const {
    shard: { unused = [] },
    ...whole
  } = first;
  const isUnused = (diagnostic: Diagnostic): boolean =>
    shards.every(({ shard }) => shard.unused?.some((other) => JSON.stringify(other) === JSON.stringify(diagnostic)));
  const diagnostics = [...first.diagnostics, ...unused.filter(isUnused)];
  return {
    ...whole,
    diagnostics,
    ...statisticsOf(
      shards.flatMap(({ shard }) => shard.shapes),
      shards.reduce((sum, { hits }) => sum + hits, 0),
    ),
    sets,
    exitCode: exitCodeOf(diagnostics, sets, failOn),
  };
}

/** The properties of a run that a report names itself. */
const SEEN: readonly (readonly [string, (report: ShardOfRun) => string | number])[] = [
  ['version of this tool', ({ tool }) => tool.version],
  ['version of Kubernetes', ({ kubernetes, featureGates }) => kubernetesText(kubernetes, featureGates)],
  ['number of shards', ({ shard }) => shard.of],
  ['--fail-on', ({ shard }) => shard.failOn],
  ['number of files', ({ files }) => files],
];

/**
 * The first difference that shows that two reports are from different runs. Files and options are compared by their
 * digest.
 */
function differenceOf(report: ShardOfRun, other: ShardOfRun): string | undefined {
  const seen = SEEN.find(([, valueOf]) => valueOf(report) !== valueOf(other));
  if (seen !== undefined) return `its ${seen[0]} is ${seen[1](report)}, and not ${seen[1](other)}`;
  if (report.shard.run === other.shard.run && report.shard.sets === other.shard.sets) return undefined;
  return 'its files or its options differ';
}

function shardIn(report: Report): ShardOfRun {
  if (report.shard === undefined) {
    throw new RequestError('a report is not from a shard: it was made without --shard, and needs no merge');
  }
  return report as ShardOfRun;
}

const nameOf = ({ shard: { number, of } }: ShardOfRun): string => `${number}/${of}`;

/** The sets in the order of the whole run. */
function inPlace(shards: readonly ShardOfRun[], total: number): SetReport[] {
  const placed = shards
    .flatMap(({ sets, shard: { places } }) => places.map((place, i) => ({ place, set: sets[i] })))
    .sort((a, b) => a.place - b.place);
  if (placed.length === total && placed.every(({ place }, i) => place === i)) return placed.map(({ set }) => set);
  throw new RequestError(
    `the run has ${total} StatefulSets, and the reports do not have each of them once: one of them has been changed`,
  );
}

/**
 * Selects the sets of a shard. Sets that begin with the same shapes go to the same shard, so that no shape is explored
 * twice. Kinds of sets are assigned in turn, in their order in the input, so every machine computes the same division.
 *
 * @param expected the first shapes of each set
 */
export function isInShard({ number, of }: Shard, expected: readonly (readonly Shape[])[]): (set: number) => boolean {
  const kinds = new Map<string, number>();
  const numbers = new Map<string, number>();
  const kindOf = perObject((shapes: readonly Shape[]): number =>
    numberIn(kinds, shapes.map((shape) => numberIn(numbers, shapeText(shape))).join()),
  );
  const shards = expected.map((shapes) => (kindOf(shapes) % of) + 1);
  return (set) => shards[set] === number;
}

/** The index of a text among those seen so far. */
function numberIn(seen: Map<string, number>, text: string): number {
  const number = seen.get(text) ?? seen.size;
  seen.set(text, number);
  return number;
}
