import { posix } from 'path';
import { readChartFile, templateFile, wholeChart, type WholeChart } from './copy';
import { chartOutput, type ChartOutput } from './output';
import { CHART_FILE } from './files';
import { unitName } from '../units/chosen';
import { mayHoldSet, SET } from '../units/file-content';
import { asNote, gapFinding, lacksDependencies, notRendered, switchedOff, withoutValues } from '../units/left-out';
import { locateError, locateOutputLine, templateLocator, type Templates, withLocator } from '../units/origin';
import { readRendered } from '../units/read-rendered';
import type { Reader } from '../units/reader';
import type { ChartUnit, UnitResult } from '../units/unit';
import type { Diagnostic, Location } from '../../manifest/diagnostic';
import type { WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { isMissingEverywhere } from '../units/missing';
import { mistakeIn } from '../units/yaml-objects';

/**
 * Renders a chart, and reads the objects.
 *
 * @param isAsked whether it is rendered also if its files cannot hold a StatefulSet
 */
export function readChart(declared: ChartUnit, reader: Reader, isAsked: boolean): UnitResult {
  const { textAt } = reader;
  const unit = declared.mayLackValues ? { ...declared, values: declared.values.filter(reader.exists) } : declared;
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
    const error = `its values file ${named}`;
    const leftOut = [notRendered(unit, { reason: error }, where)];
    if (!reader.isAdded(foreign) && !isMissingEverywhere(foreign, reader)) return { leftOut };
    return { leftOut, refusal: { step: 'build', error, needsOldVersion: true } };
  }
  const templates = templatesOf(chart, where.file, reader);
  // A comparison has to see that a set is switched off.
  const wantsSet =
    !isAsked &&
    [...chart.files].some(([name, path]) => name.startsWith('templates/') && mayHoldSet(textAt(path) ?? ''));
  const { used, rendered } = renderChart(unit, chart, wantsSet, reader);
  const about = {
    gaps,
    chart: readChartFile(unit.folder, reader).name,
    refusal: rendered.refusal,
  };
  if (rendered.reason !== undefined) {
    const isLacking = gaps.length > 0 && rendered.cause === undefined;
    const finding = isLacking
      ? lacksDependencies(unit, gaps, where)
      : notRendered(unit, rendered, locateError(rendered.reason, templates));
    const valuesFiles = [posix.join(unit.folder, 'values.yaml'), ...unit.values];
    const isBroken = !about.chart || valuesFiles.some((file) => mistakeIn(textAt(file) ?? '') !== undefined);
    // The values that were guessed need not be all that the chart requires.
    const isExpected =
      unit.isGuessed &&
      !isBroken &&
      rendered.cause === undefined &&
      !gaps.some(({ failure }) => failure?.cause === 'failed');
    return { ...about, leftOut: [isExpected ? asNote(finding) : finding] };
  }
  const result = readRendered(used, rendered.output, reader, {
    file: where.file,
    files: chart.files.size,
    without: [...without, ...withoutValues(unit)],
    locatorFor: (output) => templateLocator(output, templates),
    locateLine: (output, line) => locateOutputLine(output, line, templates),
  });
  if (result.read === undefined) return result;
  const isSwitchedOff =
    wantsSet && hasOwnValues(used) && !unit.isGuessed && result.read.manifests.statefulSets.length === 0;
  const diagnostics = result.read.diagnostics.map(asHelmInstalls);
  if (isSwitchedOff) diagnostics.push(switchedOff(unit, where.file));
  const read = { ...result.read, diagnostics, ...(hasOwnValues(used) ? { hasChartDefaults: true as const } : {}) };
  const crds = isAsked && rendered.crds ? definitionsIn(rendered.crds, where, reader) : [];
  return { ...result, ...about, read, regenerated: rendered.regenerated, ...(crds.length > 0 && { crds }) };
}

function definitionsIn(content: string, where: Location, { parser }: Reader): WrittenObject[] {
  return parser
    .manifestsIn(where.file, content)
    .manifests.others.filter((object) => isKind(object, 'CustomResourceDefinition'))
    .map((object) => withLocator(object, () => () => where));
}

/** Files of a chart that mention kinds and do not make objects of them. */
const NO_TEMPLATE = /\.md$|\.schema\.json$|(?:^|\/)crds\/|_test\.yaml$|\.snap$/;

const hasOwnValues = ({ values, inline, set, setString, release }: ChartUnit): boolean =>
  values.length === 0 && [inline, set, setString, release].every((each) => each === undefined);

/** The values with which chart-testing installs a chart. */
const CI_VALUES = /^ci\/[^/]+-values\.yaml$/;
const MAX_TRIES = 5;

/** A chart that refuses its own values, or has no StatefulSet with them, is tried with the values of its tests. */
function renderChart(
  unit: ChartUnit,
  chart: WholeChart,
  wantsSet: boolean,
  reader: Reader,
): { readonly used: ChartUnit; readonly rendered: ChartOutput } {
  const render = (variant: ChartUnit): ChartOutput =>
    chartOutput(unit.folder, variant, chart, reader, unit.declared !== undefined);
  const isEnough = (result: ChartOutput): boolean =>
    result.reason === undefined && (!wantsSet || mayHoldSet(result.output));
  let best = { used: unit, rendered: render(unit) };
  if (!hasOwnValues(unit) || (best.rendered.reason !== undefined && best.rendered.cause !== undefined)) return best;
  const testValues = [...chart.files.keys()].filter((name) => CI_VALUES.test(name)).sort();
  for (const name of testValues.slice(0, MAX_TRIES)) {
    if (isEnough(best.rendered)) break;
    const values = [chart.files.get(name)!];
    const used = { ...unit, values, name: unitName({ folder: unit.folder, values }) };
    const rendered = render(used);
    const isFirstOutput = best.rendered.reason !== undefined && rendered.reason === undefined;
    if (isFirstOutput || isEnough(rendered)) best = { used, rendered };
  }
  return best;
}

/** A template in a packed or fetched chart is no file of the user. */
function templatesOf(chart: WholeChart, chartFile: string, { textAt, isAdded }: Reader): Templates {
  return (source) => {
    const file = templateFile(chart, source);
    const content = isAdded(file) ? undefined : textAt(file);
    return content === undefined ? { file: chartFile, lines: [] } : { file, lines: content.split(/\r?\n/) };
  };
}

/** helm turns its output into JSON before it sends it, so the API server never sees a repeated key. */
const asHelmInstalls = (found: Diagnostic): Diagnostic =>
  found.rule === 'manifest/duplicate-key' ? { ...found, severity: 'warning' } : found;
