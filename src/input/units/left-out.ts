/** Findings about units and files that are left out of the proof, each with a command that proves them by hand. */
import type { Gap } from './repository-files';
import type { ChartUnit, Rendered, Unit, UnknownUnit } from './unit';
import { shellWord } from '../../advice/kubectl';
import type { Diagnostic, Location, NotProved } from '../../manifest/diagnostic';
import { LEFT_OUT, NOT_RENDERED } from '../../manifest/findings';
import { counted } from '../../report/format/layout';
import type { NotFetched } from '../fetch/source';
import type { ProgramFailure } from '../render/run-program';

const finding = (message: string, file: string, advice: string): Diagnostic => ({
  rule: NOT_RENDERED,
  severity: 'question',
  message,
  advice,
  where: { file, line: 1, column: 1 },
});

const leftOut = (notProved: NotProved, file: string, advice: string, verb = 'is'): Diagnostic => ({
  ...finding(`${notProved.name} ${verb} not proved, because ${notProved.because}`, file, advice),
  internal: { notProved },
});

/** The same finding for a part in which no file shows a workload: it does not make the answer inconclusive. */
export const asNote = (found: Diagnostic): Diagnostic => ({ ...found, rule: LEFT_OUT, severity: 'warning' });

/** The command that shows the unit's objects, or the tool's error. */
function renderCommand(unit: Rendered): string {
  if (unit.kind === 'chart') {
    return ['helm template', shellWord(unit.folder), ...unit.values.map((file) => `--values ${shellWord(file)}`)].join(
      ' ',
    );
  }
  return `kustomize build ${shellWord(unit.folder)}`;
}

const proveByHand = (unit: Rendered, options = ''): string =>
  `prove what comes out: ${renderCommand(unit)}${options} | npx --no cdk8s-stateful prove -`;

/** @param where the place of the error, or the file that makes the folder a unit */
export const notRendered = (unit: Rendered, failure: ProgramFailure, where: Location): Diagnostic => ({
  ...leftOut(
    { name: unit.name, because: `it cannot be rendered: ${failure.reason}` },
    where.file,
    remedyFor(unit, failure),
  ),
  where,
});

function remedyFor(unit: Rendered, { cause }: ProgramFailure): string {
  if (cause === 'not installed') return `install ${unit.kind === 'chart' ? 'helm' : 'kustomize'}`;
  if (cause === 'timeout') return 'try again when the machine is less busy';
  if (cause === undefined && unit.kind === 'chart' && unit.unknown !== undefined) {
    return (
      `if the chart needs the values of ${unit.unknown.join(' or ')}, which are not known here,` +
      ' give it stand-ins for them among its other values'
    );
  }
  // The command would lack the values and patches of the declaration, or the folder is not on the disk.
  if (unit.declared !== undefined && (unit.kind === 'chart' || unit.name !== unit.folder)) {
    return cause === 'forbidden' ? 'leave out --no-render' : `correct ${unit.declared.id}, or what it applies`;
  }
  return cause === 'forbidden' ? proveByHand(unit) : `see what is wrong with it: ${renderCommand(unit)}`;
}

/**
 * A chart that cannot be rendered without its dependencies. The reason does not list them, so that reports state it
 * once.
 */
export function lacksDependencies(unit: ChartUnit, gaps: readonly Gap[], where: Location): Diagnostic {
  const { failure } = gaps.find((gap) => gap.failure?.cause === 'failed') ?? gaps.find((gap) => gap.failure) ?? {};
  const because =
    failure === undefined || failure.cause === 'not asked'
      ? 'it cannot be rendered: the charts that it depends on are not in its directory charts'
      : failure.reason;
  const notProved = { name: unit.name, because, ...(failure?.cause === 'not asked' && { needsFetch: true as const }) };
  return { ...leftOut(notProved, where.file, failure?.advice ?? addDependency(unit)), where };
}

const addDependency = ({ folder }: Rendered): string =>
  `write its repository as a URL, or fetch it: helm dependency build ${folder}`;

/** A unit from elsewhere. Only a failure makes the answer inconclusive. */
export function notFetched({ name, declared }: Unit, { cause, reason, advice }: NotFetched): Diagnostic {
  const { where } = declared!.applier;
  const found = {
    ...leftOut({ name, because: reason, ...(cause === 'not asked' && { needsFetch: true }) }, where.file, advice),
    where,
  };
  return cause === 'failed' ? found : asNote(found);
}

export function unknownUnit({ name, declared, reason, advice, hasSyntaxError }: UnknownUnit): Diagnostic {
  const { where } = declared.applier;
  const found = { ...leftOut({ name, because: reason }, where.file, advice), where };
  return hasSyntaxError ? found : asNote(found);
}

export const notEvaluated = (file: string, because: string, advice: string): Diagnostic =>
  leftOut({ name: file, because }, file, advice);

/** A release that is rendered without some of its values. */
export function withoutValues({ declared, unknown = [] }: ChartUnit): Diagnostic[] {
  if (declared === undefined) return [];
  const { where } = declared.applier;
  const because = 'they are encrypted or not in the repository, and the chart is rendered without them';
  const advice = 'if they set names, sizes, replicas or images, move these to the other values';
  return unknown.map((each) =>
    asNote({ ...leftOut({ name: `the values of ${each}`, because }, where.file, advice, 'are'), where }),
  );
}

function gapAdvice(unit: Rendered, cause: Gap['cause']): string {
  if (cause === 'dependency') return addDependency(unit);
  if (cause === 'missing') return 'add it, or correct its name';
  return proveByHand(unit, cause === 'plugin' ? ' --enable-alpha-plugins --enable-exec' : '');
}

const BECAUSE: { readonly [cause in Gap['cause']]: string } = {
  remote: 'only resources and components are fetched',
  missing: 'there is no such file',
  plugin: 'plugins of kustomize are not run',
  chart: 'it cannot be had',
  dependency: 'it is not in the directory charts',
};

/** @param isOpen whether a StatefulSet may be missing for it, or be judged in another form than it is applied */
export function gapFinding(
  unit: Rendered,
  { reference, file, cause, failure }: Gap,
  isOpen: boolean,
  textAt: (path: string) => string | undefined,
): Diagnostic {
  const [firstLine] = reference.trim().split('\n');
  const name = cause === 'chart' || cause === 'dependency' ? `the chart ${firstLine}` : firstLine;
  const line =
    (textAt(file) ?? '').split('\n').findIndex((candidate) => candidate.replace(/#.*/, '').includes(firstLine)) + 1;
  const advice = failure?.advice ?? gapAdvice(unit, cause);
  const because = failure?.reason ?? BECAUSE[cause];
  const needsFetch = failure?.cause === 'not asked' && cause !== 'remote';
  const found: Diagnostic = {
    ...finding(`${name} is left out, because ${because}`, file, advice),
    where: { file, line: Math.max(1, line), column: 1 },
    internal: { notProved: { name, because, ...(needsFetch && { needsFetch }) } },
  };
  return isOpen || failure?.cause === 'failed' ? found : asNote(found);
}

export const switchedOff = ({ folder }: Rendered, file: string): Diagnostic =>
  asNote(
    finding(
      `the StatefulSet of the chart ${folder} is left out, because the chart's own values switch it off`,
      file,
      `name values that switch it on: --unit ${folder}=VALUES`,
    ),
  );

export const yttTemplate = (file: string): Diagnostic =>
  asNote(
    leftOut(
      { name: file, because: 'it is a template of ytt' },
      file,
      'prove what comes out: ytt -f DIRECTORY | npx --no cdk8s-stateful prove -',
    ),
  );

export const variableWithoutValue = (variable: string, file: string): Diagnostic =>
  leftOut(
    { name: file, because: `the variable ${variable} has no value in these files` },
    file,
    `write a default, such as \${${variable}:=3}, or fill it in first: envsubst < FILE | npx --no cdk8s-stateful prove -`,
  );

/**
 * Flux, Argo CD or helmfile fetches a chart from elsewhere.
 *
 * @param others how many more objects do so
 */
export function fetchedElsewhere(
  { name, path }: { readonly name: string; readonly path: string },
  others: number,
): Diagnostic {
  const advice = 'add --fetch';
  return asNote(
    others === 0
      ? leftOut({ name, because: 'its chart is not here' }, path, advice)
      : leftOut(
          { name: `${name} and ${counted(others, 'other')}`, because: 'their charts are not here' },
          path,
          advice,
          'are',
        ),
  );
}

export const notSynthesized = (
  { file, folder }: { readonly file: string; readonly folder: string },
  because: string,
  advice: string,
): Diagnostic => leftOut({ name: folder === '.' ? 'this cdk8s app' : folder, because }, file, advice);

/** A manifest without a StatefulSet that cannot be parsed. The verdict on a set beside it may depend on its objects. */
export function notParsed({ message, where, advice = 'correct it' }: Diagnostic): Diagnostic {
  const { file } = where!;
  return { ...leftOut({ name: file, because: `it cannot be parsed: ${message}` }, file, advice), where };
}

/** A file or folder that was found and cannot be read. */
export const notRead = ({ path, message }: { readonly path: string; readonly message: string }): Diagnostic =>
  finding(`${message}, so it is not proved`, path, 'make it readable, or prove the other directories by their names');

/** Files that git ignores, so that no commit has an old version of them. One finding is enough for all. */
export function ignoredFiles(files: readonly { readonly path: string }[]): Diagnostic[] {
  if (files.length === 0) return [];
  const [{ path }, ...others] = files;
  const named = others.length === 0 ? `${path} is` : `${path} and ${counted(others.length, 'other')} are`;
  return [
    finding(
      `${named} not compared, because git ignores such files, so there is no old version`,
      path,
      'compare two directories with plan OLD NEW. In a cdk8s project,' +
        ' write a cdk8s.yaml with the command that synthesizes, such as app: node main.js',
    ),
  ];
}

/** Among several units a template is not a mistake: another tool renders it. */
export function withoutTemplates(found: Diagnostic): Diagnostic {
  if (found.rule !== 'manifest/template' || found.where === undefined) return found;
  return templateFile(found.where.file);
}

export const templateFile = (file: string): Diagnostic =>
  leftOut({ name: file, because: 'it is a template' }, file, 'render it, and prove what comes out');
