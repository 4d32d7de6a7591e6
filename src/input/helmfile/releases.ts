/** The releases of a helmfile, in each of its environments. */
import { posix } from 'path';
import { filesLike } from './find';
import {
  environmentsOf,
  evaluateState,
  type Evaluation,
  hasSecretValues,
  loadValues,
  NotEvaluated,
  notRendered,
  render,
  type State,
  templateData,
} from './state';
import { typed } from '../../manifest/api/typed';
import type { HelmfileRelease, HelmfileRepository, HelmfileValue } from '../../manifest/api/types';
import { type Applier, helmfileRelease } from '../../manifest/applier';
import type { Location } from '../../manifest/diagnostic';
import { deepMerge, fieldAt, isObject, type Json, type JsonObject } from '../../manifest/json';
import { chartInRegistry, type ChartSource } from '../fetch/source';
import { escapeCommas } from '../gitops/argo-application';
import { pickFields, unknownTarget, withoutEmpty } from '../gitops/context';
import { renderObject } from '../gitops/go-templates';
import { readChartFile } from '../charts/copy';
import { CHART_FILE } from '../charts/files';
import type { Layout } from '../units/layout';
import { notEvaluated } from '../units/left-out';
import { joined } from '../units/paths';
import type { Reader } from '../units/reader';
import type { ChartOptions, Declared, HelmfileUnit, Refusal, Target, UnitResult } from '../units/unit';
import { isMissingEverywhere } from '../units/missing';
import { syntaxError } from '../units/yaml-objects';

const COMPARE_OUTPUT = 'compare the output of helmfile template for both versions: plan OLD NEW';
/** Fields of a release that change its objects, with programs or charts that are not run here. */
const NOT_RUN = ['transformers', 'dependencies', 'postRenderer'] as const;

export function readHelmfile(unit: HelmfileUnit, reader: Reader, layout: Layout): UnitResult {
  const evaluation = { reader, reads: new Set<string>() };
  try {
    return { targets: findTargets({ unit, layout, ...evaluation }), reads: [...evaluation.reads] };
  } catch (error) {
    if (!(error instanceof NotEvaluated)) throw error;
    const refusal = error.kind === 'mistake' && !hasSecretValues(evaluation) ? refusalFor(error.message) : undefined;
    // Beside other environments, `default` is often unusable on purpose, so that nobody forgets to choose one.
    if (unit.environment === 'default' && error.kind === 'mistake') return { refusal, reads: [] };
    const advice = error.kind === 'not installed' ? 'install helmfile and helm' : COMPARE_OUTPUT;
    const where = { file: unit.file, line: 1, column: 1 };
    return { leftOut: [{ ...notEvaluated(unit.name, error.message, advice), where }], refusal };
  }
}

/** The owner can give helmfile further values and files. */
const refusalFor = (error: string): Refusal => ({ step: 'build', error, needsOldVersion: true });

/** The releases of the unit's environment, or a unit for each of several environments. */
function findTargets(context: ReleaseContext): Target[] {
  const { unit } = context;
  const environments = unit.environment === undefined ? environmentsOf(unit.file, context) : [unit.environment];
  if (environments.length > 1) {
    return environments.map((environment) => ({ ...unit, name: `${unit.file} + ${environment}`, environment }));
  }
  const states = statesOf(unit.file, environments[0], {}, context, []);
  return states.flatMap((state) =>
    (state.fields.releases ?? []).flatMap((release) => targetOf(release, state, context)),
  );
}

/**
 * The state of a file, and the states of its `helmfiles`. A file that has other environments is left out, as helmfile
 * does.
 */
function statesOf(
  file: string,
  environment: string,
  overrides: JsonObject,
  evaluation: Evaluation,
  above: readonly string[],
): State[] {
  if (above.includes(file)) throw new NotEvaluated(`${file} includes itself`, 'mistake');
  if (above.length > 0 && environment !== 'default' && !environmentsOf(file, evaluation).includes(environment)) {
    return [];
  }
  const state = evaluateState(file, environment, overrides, evaluation);
  const included = (state.fields.helmfiles ?? []).flatMap((entry) => {
    const { path, values = [] } = typed(isObject(entry) ? entry : { path: entry }, 'HelmfileInclude');
    const inherited = loadValues(values, { ...state, values: {} }, evaluation);
    const files = filesLike(joined(posix.dirname(file), path), evaluation.reader);
    return files.flatMap((child) => statesOf(child, environment, inherited, evaluation, [...above, file]));
  });
  return [state, ...included];
}

interface ReleaseContext extends Evaluation {
  readonly unit: HelmfileUnit;
  readonly layout: Layout;
}

function locateRelease(name: string, file: string, reader: Reader): Location {
  const lines = reader.textAt(file)!.split('\n');
  const index = lines.findIndex((line) => /^[ -]+name: *["']?([^\s"']+)/.exec(line)?.[1] === name);
  return { file, line: Math.max(1, index + 1), column: 1 };
}

function targetOf(entry: JsonObject, state: State, context: ReleaseContext): Target[] {
  const { unit, layout, reader } = context;
  const { release, data } = withTemplates(typed(withInherited(entry, state), 'HelmfileRelease'), state, reader);
  if (!isSwitchedOn(release, state)) return [];
  const { name = '', chart: reference = '', version = '' } = release;
  const namespace = state.fields.namespace || release.namespace || 'default';
  const applier: Applier = {
    tool: 'Helm',
    object: { ...state.fields.helmDefaults, ...release },
    where: locateRelease(name, state.file, reader),
    release: { name, namespace, storageNamespace: namespace, chart: '' },
  };
  const id = `release ${namespace}/${name}${state.environment === 'default' ? '' : ` in ${state.environment}`}`;
  const identity = { applier, id, parent: unit, namespace };
  if (release.installed === false) return [{ kind: 'plain', name: id, declared: identity, files: [] }];

  const { options, reads, errors } = chartOptions(release, data, state, context);
  const declared: Declared = { ...identity, reads, refusal: errors.map(refusalFor)[0] };
  const chart = { ...options, release: name, namespace };
  const unknown = (reason: string, advice: string): Target[] => [
    { ...unknownTarget(declared, reason, advice), depends: [...(chart.inline ?? [])] },
  ];
  const notRun = Object.keys(withoutEmpty(pickFields(helmfileRelease(applier), NOT_RUN)));
  if (notRun.length > 0) return unknown(`it has ${notRun.join(' and ')}, which only helmfile applies`, COMPARE_OUTPUT);

  const source = chartSource(release, state);
  if (source !== undefined) {
    const pointerIn = (fetched: string) => ({ folder: fetched, chart, isRelease: true });
    return [{ kind: 'remote', name: id, declared, source, pointerIn }];
  }
  const folder = localChart(reference, posix.dirname(state.file), layout, reader);
  if (folder !== undefined) {
    const isChart = reader.exists(posix.join(folder, CHART_FILE));
    // Of a chart that is published from this repository, the working tree has only the present version.
    const isPinned = isChart && !/^[./]/.test(reference) && version !== '';
    if (!isPinned || readChartFile(folder, reader).version === version) {
      return [{ folder, declared, chart, isRelease: isChart }];
    }
  }
  const title = `${reference} ${version}`.trim();
  return unknown(`the address of its chart ${title} is not known`, 'name its repository under repositories');
}

/** The folder of a chart. For `REPOSITORY/NAME` it is the only chart of that name: many publish their own charts. */
export function localChart(
  reference: string,
  from: string,
  { charts }: Layout,
  { exists }: Reader,
): string | undefined {
  if (exists(joined(from, reference))) return joined(from, reference);
  const named = [...charts.values()].filter(
    ({ name }) => /^[\w-]+\/[\w.-]+$/.test(reference) && name === posix.basename(reference),
  );
  return named.length === 1 ? named[0].folder : undefined;
}

export function repositorySource(
  { url, oci, plainHttp }: HelmfileRepository,
  name: string,
  version: string,
): ChartSource {
  const repository = oci && !url.startsWith('oci://') ? `oci://${url}` : url;
  return { kind: 'chart', repository, name, version, isInsecure: plainHttp || undefined };
}

function chartSource({ chart = '', version = '' }: HelmfileRelease, { fields }: State): ChartSource | undefined {
  if (chart.startsWith('oci://')) return chartInRegistry(chart, version);
  const [repositoryName, ...path] = chart.split('/');
  const repository = fields.repositories?.find(({ name }) => name === repositoryName);
  return repository && path.length > 0 ? repositorySource(repository, path.join('/'), version) : undefined;
}

/** The release over the templates that it names in `inherit`. */
function withInherited(release: JsonObject, state: State, above: readonly string[] = []): JsonObject {
  let base: JsonObject = {};
  for (const { template, except = [] } of typed(release, 'HelmfileRelease').inherit ?? []) {
    if (above.includes(template)) continue;
    const fields = withInherited(state.fields.templates?.[template] ?? {}, state, [...above, template]);
    base = deepMerge(base, Object.fromEntries(Object.entries(fields).filter(([name]) => !except.includes(name))));
  }
  return deepMerge(base, release);
}

const TEMPLATED = [
  'name',
  'namespace',
  'chart',
  'version',
  'secrets',
  'installedTemplate',
  'valuesTemplate',
  'setTemplate',
] as const;

/** Renders those texts of a release that can name the release itself (pkg/state/release.go). */
function withTemplates(
  entry: HelmfileRelease,
  state: State,
  reader: Reader,
): { release: HelmfileRelease; data: JsonObject } {
  const { name = '', namespace = '', chart = '', labels = {}, values = [], set = [] } = entry;
  const data = { ...templateData(state), Release: { Name: name, Namespace: namespace, Chart: chart, Labels: labels } };
  // Of `values`, only the names of files are templates.
  const templates = {
    ...pickFields(entry, TEMPLATED),
    values: values.map((value) => (isObject(value) ? null : value)),
  };
  const result = renderObject(templates, [data], 'helmfile', reader);
  if (result.reason !== undefined) throw notRendered(state.file, result);
  const {
    installedTemplate,
    valuesTemplate = [],
    setTemplate = [],
    ...rendered
  } = typed(result.objects[0], 'HelmfileRelease');
  const release = {
    ...entry,
    ...rendered,
    values: [...valuesTemplate, ...values.map((value, index) => rendered.values?.[index] ?? value)],
    set: [...setTemplate, ...set],
    installed: installedTemplate === undefined ? entry.installed : String(installedTemplate).trim() === 'true',
  };
  return { release: typed(release, 'HelmfileRelease'), data };
}

const isSwitchedOn = ({ condition }: HelmfileRelease, { values }: State): boolean =>
  !condition || fieldAt(values, condition.split('.')) === true;

/** `reads` has the files of values, and `errors` the reasons for which helmfile would refuse some. */
function chartOptions(
  release: HelmfileRelease,
  data: JsonObject,
  state: State,
  evaluation: Evaluation,
): { options: ChartOptions; reads: string[]; errors: string[] } {
  const { reader } = evaluation;
  const folder = posix.dirname(state.file);
  const missing = (release.secrets ?? []).map((file) => joined(folder, file));
  const reads = [...missing];
  const errors: string[] = [];
  const handler = release.missingFileHandler ?? state.fields.missingFileHandler;
  const mayLack = handler !== undefined && handler !== 'Error';
  const readValues = (path: string, isRequired: boolean): string[] => {
    reads.push(path);
    const text = reader.textAt(path);
    if (text === undefined) {
      if (isRequired) missing.push(path);
      if (isRequired && isMissingEverywhere(path, reader)) errors.push(`its values file ${path} is not there`);
      return [];
    }
    try {
      const [content] = path.endsWith('.gotmpl') ? render([text], data, path, reader) : [text];
      const error = reader.parser.objectsIn(content).length === 0 ? syntaxError(path, content) : undefined;
      if (error !== undefined) errors.push(error);
      return [content];
    } catch (error) {
      if (!(error instanceof NotEvaluated) || error.kind === 'not installed') throw error;
      if (error.kind === 'mistake' && !hasSecretValues(evaluation)) errors.push(error.message);
      missing.push(path);
      return [];
    }
  };
  const contentsOf = (entries: readonly Json[] = []): string[] =>
    entries.flatMap((entry) => {
      if (typeof entry !== 'string') return [JSON.stringify(entry)];
      const isRequired = !mayLack || posix.isAbsolute(entry);
      return filesLike(joined(folder, entry), reader).flatMap((path) => readValues(path, isRequired));
    });
  const setArguments = (entries: readonly HelmfileValue[] = []): string[] =>
    entries.flatMap(({ name, value, values, file }) => {
      if (file !== undefined) {
        missing.push(joined(folder, file));
        reads.push(joined(folder, file));
        return [];
      }
      return values === undefined ? `${name}=${escapeCommas(String(value ?? ''))}` : `${name}={${values.join()}}`;
    });
  const mergePatches = contentsOf(release.strategicMergePatches).map((patch) => ({ patch }));
  const jsonPatches = contentsOf(release.jsonPatches)
    .flatMap(reader.parser.objectsIn)
    .map(({ target, patch }) => ({ target, patch: JSON.stringify(patch) }));
  const patches = [...mergePatches, ...jsonPatches];
  const options: ChartOptions = {
    values: [],
    inline: contentsOf(release.values),
    set: setArguments(release.set),
    setString: setArguments(release.setString),
    postRenderers: patches.length === 0 ? [] : [{ patches }],
    crds: 'apart',
    skipsSchema: release.skipSchemaValidation ?? false,
    ...(missing.length > 0 && { unknown: missing }),
  };
  return { options, reads, errors };
}
