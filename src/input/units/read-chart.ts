import { posix } from 'path';
import { type WholeChart, wholeChart } from './chart-copy';
import { type ChartOutput, chartOutput } from './chart-output';
import { CHART_FILE } from './charts';
import { unitName } from './chosen';
import { mayHoldSet, SET } from './file-content';
import { asNote, gapFinding, lacksDependencies, notRendered, switchedOff, withoutValues } from './left-out';
import { placeInTemplates, placeOfError, placesInTemplates, type Templates, withPlace } from './origin';
import { readRendered } from './read-rendered';
import type { Reader } from './reader';
import type { ChartUnit, UnitResult } from './unit';
import type { Diagnostic, Location } from '../../manifest/diagnostic';
import type { WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { text } from '../../manifest/values';

/**
 * Renders a chart, and reads the objects.
 *
 * @param isAsked whether it is rendered also if its files cannot hold a StatefulSet
 */
export function readChart(written: ChartUnit, reader: Reader, isAsked: boolean): UnitResult {
  const { textAt } = reader;
  const unit = written.mayLackValues ? { ...written, values: written.values.filter(reader.exists) } : written;
  const where = { file: posix.join(unit.folder, CHART_FILE), line: 1, column: 1 };
  const chart = wholeChart(unit.folder, reader);
  const { gaps } = chart;
  const without = gaps.map((gap) => gapFinding(unit, gap, false, textAt));
  const mayHold = (path: string): boolean =>
    path.endsWith('.tgz') || (!NO_TEMPLATE.test(path) && textAt(path)?.includes(SET) === true);
  if (!isAsked && ![...chart.files.values()].some(mayHold)) return { leftOut: without };
  // helm would also read values from outside of the repository, or from another machine.
  const foreign = unit.values.find((values) => textAt(values) === undefined);
  if (foreign !== undefined) {
    const named = reader.isAdded(foreign)
      ? `${posix.basename(foreign)} is not in its source`
      : `${foreign} is not in this repository`;
    return { leftOut: [notRendered(unit, { reason: `its values file ${named}` }, where)] };
  }
  const templates = templatesOf(chart, where.file, reader);
  // A comparison has to see that a set is switched off.
  const wantsSet =
    !isAsked &&
    [...chart.files].some(([name, path]) => name.startsWith('templates/') && mayHoldSet(textAt(path) ?? ''));
  const { used, rendered } = renderChart(unit, chart, wantsSet, reader);
  const about = {
    gaps,
    chart: text(reader.objectsAt(where.file)[0] ?? {}, 'name'),
    ...(rendered.refusal && { refusal: rendered.refusal }),
  };
  if (rendered.reason !== undefined) {
    const isLacking = gaps.length > 0 && rendered.cause === undefined;
    const finding = isLacking
      ? lacksDependencies(unit, gaps, where)
      : notRendered(unit, rendered, placeOfError(rendered.reason, templates));
    // The values that were guessed need not be all that the chart requires.
    const isExpected =
      unit.isGuessed && rendered.cause === undefined && !gaps.some(({ failure }) => failure?.cause === 'failed');
    return { ...about, leftOut: [isExpected ? asNote(finding) : finding] };
  }
  const result = readRendered(used, rendered.output, reader, {
    file: where.file,
    files: chart.files.size,
    without: [...without, ...withoutValues(unit)],
    placesIn: (output) => placesInTemplates(output, templates),
    placeOfLine: (output, line) => placeInTemplates(output, line, templates),
  });
  if (result.read === undefined) return result;
  const isSwitchedOff =
    wantsSet && hasOwnValues(used) && !unit.isGuessed && result.read.manifests.statefulSets.length === 0;
  const diagnostics = [
    ...result.read.diagnostics.map(asHelmInstalls),
    ...(isSwitchedOff ? [switchedOff(unit, where.file)] : []),
  ];
  const read = { ...result.read, diagnostics, ...(hasOwnValues(used) ? { hasChartDefaults: true as const } : {}) };
  const crds = isAsked && rendered.crds ? definitionsIn(rendered.crds, where, reader) : [];
  return { ...result, ...about, read, regenerated: rendered.regenerated, ...(crds.length > 0 && { crds }) };
}

function definitionsIn(content: string, where: Location, { parser }: Reader): WrittenObject[] {
  return parser
    .manifestsIn(where.file, content)
    .manifests.others.filter((each) => isKind(each, 'CustomResourceDefinition'))
    .map((each) => withPlace(each, () => () => where));
}

/** Files of a chart that mention kinds and do not make objects of them. */
const NO_TEMPLATE = /\.md$|\.schema\.json$|(?:^|\/)crds\/|_test\.yaml$|\.snap$/;

const hasOwnValues = ({ values, inline, set, setString, release }: ChartUnit): boolean =>
  values.length === 0 && [inline, set, setString, release].every((each) => each === undefined);

/** The values with which chart-testing installs a chart. */
const CI_VALUES = /^ci\/[^/]+-values\.yaml$/;
const MOST_TRIES = 5;

/** A chart that refuses its own values, or has no StatefulSet with them, is tried with the values of its tests. */
function renderChart(
  unit: ChartUnit,
  chart: WholeChart,
  wantsSet: boolean,
  reader: Reader,
): { readonly used: ChartUnit; readonly rendered: ChartOutput } {
  const render = (each: ChartUnit): ChartOutput =>
    chartOutput(unit.folder, each, chart, reader, unit.declared !== undefined);
  const isEnough = (written: ChartOutput): boolean =>
    written.reason === undefined && (!wantsSet || mayHoldSet(written.output));
  let best = { used: unit, rendered: render(unit) };
  if (!hasOwnValues(unit) || (best.rendered.reason !== undefined && best.rendered.cause !== undefined)) return best;
  for (const name of [...chart.files.keys()]
    .filter((each) => CI_VALUES.test(each))
    .sort()
    .slice(0, MOST_TRIES)) {
    if (isEnough(best.rendered)) break;
    const values = [chart.files.get(name)!];
    const used = { ...unit, values, name: unitName({ folder: unit.folder, values }) };
    const rendered = render(used);
    const isFirstOutput = best.rendered.reason !== undefined && rendered.reason === undefined;
    if (isFirstOutput || isEnough(rendered)) best = { used, rendered };
  }
  return best;
}

/** helm names a template by the chart's name and its path in the chart. One in a packed chart is not a file. */
function templatesOf({ folders }: WholeChart, chartFile: string, { textAt, isAdded }: Reader): Templates {
  const deepestFirst = [...folders].reverse();
  return (source) => {
    const path = source.slice(source.indexOf('/') + 1);
    const [at, folder] = deepestFirst.find(([each]) => each === '.' || path.startsWith(`${each}/`))!;
    const file = posix.join(folder, posix.relative(at, path));
    const content = isAdded(file) ? undefined : textAt(file);
    return content === undefined ? { file: chartFile, lines: [] } : { file, lines: content.split(/\r?\n/) };
  };
}

/** helm turns its output into JSON before it sends it, so the API server never sees a repeated key. */
const asHelmInstalls = (found: Diagnostic): Diagnostic =>
  found.rule === 'manifest/duplicate-key' ? { ...found, severity: 'warning' } : found;
