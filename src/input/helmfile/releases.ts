/** The releases of a helmfile, in each of its environments. */
import { posix } from 'path';
import { filesLike } from './find';
import {
  dataOf,
  entriesOf,
  environmentsOf,
  type Evaluating,
  NotEvaluated,
  notRendered,
  render,
  type State,
  stateOf,
  valuesOf,
} from './state';
import type { Applier } from '../../manifest/applier';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';
import { flag, list, object, text, textIf, texts } from '../../manifest/values';
import { chartInRegistry, type ChartSource } from '../fetch/source';
import { escaped } from '../gitops/argo-application';
import { merged, picked, unknown, withoutEmpty } from '../gitops/context';
import { filledIn } from '../gitops/go-templates';
import { versionIn } from '../units/chart-copy';
import { CHART_FILE } from '../units/charts';
import type { Layout } from '../units/layout';
import { notEvaluated } from '../units/left-out';
import { joined } from '../units/paths';
import type { Reader } from '../units/reader';
import type { ChartOptions, Declared, HelmfileUnit, Target, UnitResult } from '../units/unit';

const COMPARE_OUTPUT = 'compare the output of helmfile template for both versions: plan OLD NEW';
/** Fields of a release that change its objects, with programs or charts that are not run here. */
const NOT_RUN = ['transformers', 'dependencies', 'postRenderer'];

export function readHelmfile(unit: HelmfileUnit, reader: Reader, layout: Layout): UnitResult {
  const evaluating = { reader, reads: new Set<string>() };
  try {
    const targets = environmentsOf(unit.file, evaluating)
      .flatMap((environment) => statesOf(unit.file, environment, {}, evaluating, []))
      .flatMap((state) =>
        list(state.fields, 'releases').flatMap((release) => targetOf(release, state, { unit, layout, ...evaluating })),
      );
    return { targets, reads: [...evaluating.reads] };
  } catch (error) {
    if (!(error instanceof NotEvaluated)) throw error;
    const advice = error.isInstalled ? COMPARE_OUTPUT : 'install helmfile and helm';
    return { leftOut: [notEvaluated(unit.file, error.message, advice)] };
  }
}

/** The state of a file, and those of its `helmfiles`. One that has other environments is left out, as helmfile does. */
function statesOf(
  file: string,
  environment: string,
  overrides: JsonObject,
  evaluating: Evaluating,
  above: readonly string[],
): State[] {
  if (above.includes(file)) throw new NotEvaluated(`${file} includes itself`);
  if (above.length > 0 && environment !== 'default' && !environmentsOf(file, evaluating).includes(environment)) {
    return [];
  }
  const state = stateOf(file, environment, overrides, evaluating);
  const included = entriesOf(state.fields.helmfiles).map((each) => (isObject(each) ? each : { path: each }));
  return [
    state,
    ...included.flatMap((each) => {
      const values = valuesOf(entriesOf(each.values), { ...state, values: {} }, evaluating);
      return filesLike(joined(posix.dirname(file), text(each, 'path')), evaluating.reader).flatMap((path) =>
        statesOf(path, environment, values, evaluating, [...above, file]),
      );
    }),
  ];
}

interface Place extends Evaluating {
  readonly unit: HelmfileUnit;
  readonly layout: Layout;
}

function targetOf(written: JsonObject, state: State, { unit, layout, reader }: Place): Target[] {
  const { release, data } = withTemplates(inherited(written, state), state, reader);
  if (!isSwitchedOn(text(release, 'condition'), state)) return [];
  const name = text(release, 'name');
  const namespace = text(state.fields, 'namespace') || text(release, 'namespace') || 'default';
  const nameIn = (each: string): string | undefined => /^[ -]+name: *["']?([^\s"']+)/.exec(each)?.[1];
  const line = reader
    .textAt(state.file)!
    .split('\n')
    .findIndex((each) => nameIn(each) === name);
  const applier: Applier = {
    tool: 'Helm',
    object: { ...object(state.fields, 'helmDefaults'), ...release },
    where: { file: state.file, line: Math.max(1, line + 1), column: 1 },
    release: { name, namespace, storageNamespace: namespace, chart: '' },
  };
  const id = `release ${namespace}/${name}${state.environment === 'default' ? '' : ` in ${state.environment}`}`;
  const reads: string[] = [];
  const declared: Declared = { applier, id, parent: unit, namespace, reads };
  if (release.installed === false) return [{ kind: 'plain', name: id, declared, files: [] }];
  const chart = { ...optionsOf(release, data, state, reader, reads), release: name, namespace };
  const notRun = Object.keys(withoutEmpty(picked(applier.object, NOT_RUN)));
  if (notRun.length > 0) {
    const found = unknown(declared, `it has ${notRun.join(' and ')}, which only helmfile applies`, COMPARE_OUTPUT);
    return [{ ...found, depends: [...(chart.inline ?? [])] }];
  }
  const reference = text(release, 'chart');
  const folder = localChart(reference, posix.dirname(state.file), layout, reader);
  const source = sourceOf(release, state);
  if (source !== undefined) {
    return [
      {
        kind: 'remote',
        name: id,
        declared,
        source,
        pointerIn: (fetched) => ({ folder: fetched, chart, isRelease: true }),
      },
    ];
  }
  const isChart = folder !== undefined && reader.exists(posix.join(folder, CHART_FILE));
  const version = versionIn(release);
  const present = isChart ? versionIn(reader.objectsAt(posix.join(folder, CHART_FILE))[0] ?? {}) : '';
  // A chart that is published from this repository is the one at hand only in its present version.
  const isOther = isChart && !/^[./]/.test(reference) && ![present, ''].includes(version);
  if (folder !== undefined && !isOther) return [{ folder, declared, chart, isRelease: isChart }];
  const found = unknown(
    declared,
    `the address of its chart ${`${reference} ${version}`.trim()} is not known`,
    'name its repository under repositories',
  );
  return [{ ...found, depends: [...(chart.inline ?? [])] }];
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

export function repositorySource(repository: JsonObject, name: string, version: string): ChartSource {
  const url = text(repository, 'url');
  const address = flag(repository, 'oci') && !url.startsWith('oci://') ? `oci://${url}` : url;
  return {
    kind: 'chart',
    repository: address,
    name,
    version,
    ...(flag(repository, 'plainHttp') && { isInsecure: true }),
  };
}

function sourceOf(release: JsonObject, { fields }: State): ChartSource | undefined {
  const reference = text(release, 'chart');
  if (reference.startsWith('oci://')) return chartInRegistry(reference, versionIn(release));
  const [first, ...rest] = reference.split('/');
  const repository = list(fields, 'repositories').find(({ name }) => name === first);
  return repository && rest.length > 0 ? repositorySource(repository, rest.join('/'), versionIn(release)) : undefined;
}

/** The release over the templates that it names in `inherit`. */
function inherited(release: JsonObject, state: State, above: readonly string[] = []): JsonObject {
  const templates = object(state.fields, 'templates');
  const bases = list(release, 'inherit')
    .filter((each) => !above.includes(text(each, 'template')))
    .map((each) => {
      const name = text(each, 'template');
      const template = inherited(object(templates, name), state, [...above, name]);
      return Object.fromEntries(Object.entries(template).filter(([field]) => !texts(each, 'except').includes(field)));
    });
  return [...bases, release].reduce(merged);
}

/** Renders those texts of a release that can name the release itself (pkg/state/release.go). */
function withTemplates(written: JsonObject, state: State, reader: Reader): { release: JsonObject; data: JsonObject } {
  const own = { Name: text(written, 'name'), Namespace: text(written, 'namespace'), Chart: text(written, 'chart') };
  const data = { ...dataOf(state), Release: { ...own, Labels: object(written, 'labels') } };
  const fields = picked(written, [
    'name',
    'namespace',
    'chart',
    'version',
    'secrets',
    'installedTemplate',
    'valuesTemplate',
    'setTemplate',
  ]);
  const files = entriesOf(written.values).filter((each) => !isObject(each));
  const filled = filledIn({ ...fields, files }, [data], 'helmfile', reader);
  if (filled.reason !== undefined) throw notRendered(state.file, filled);
  const [{ installedTemplate, valuesTemplate, setTemplate, files: paths, ...rest }] = filled.objects;
  const remaining = [...entriesOf(paths)];
  const release = {
    ...written,
    ...rest,
    values: [
      ...entriesOf(valuesTemplate),
      ...entriesOf(written.values).map((each) => (isObject(each) ? each : remaining.shift()!)),
    ],
    set: [...entriesOf(setTemplate), ...entriesOf(written.set)],
    ...(installedTemplate !== undefined && { installed: String(installedTemplate).trim() === 'true' }),
  };
  return { release, data };
}

const isSwitchedOn = (condition: string, { values }: State): boolean =>
  condition === '' ||
  condition.split('.').reduce<Json | undefined>((at, name) => (isObject(at) ? at[name] : undefined), values) === true;

/** @param reads collects the files of values */
function optionsOf(release: JsonObject, data: JsonObject, state: State, reader: Reader, reads: string[]): ChartOptions {
  const folder = posix.dirname(state.file);
  const missing = texts(release, 'secrets').map((file) => joined(folder, file));
  reads.push(...missing);
  const handler = textIf(release, 'missingFileHandler') ?? textIf(state.fields, 'missingFileHandler');
  const mayLack = handler !== undefined && handler !== 'Error';
  const contentsOf = (field: string): string[] =>
    entriesOf(release[field]).flatMap((entry) => {
      if (typeof entry !== 'string') return [JSON.stringify(entry)];
      return filesLike(joined(folder, entry), reader).flatMap((path) => {
        reads.push(path);
        const content = reader.textAt(path);
        if (content === undefined && (!mayLack || posix.isAbsolute(entry))) missing.push(path);
        if (content === undefined || !path.endsWith('.gotmpl')) return content ?? [];
        try {
          return render([content], data, path, reader);
        } catch (error) {
          if (!(error instanceof NotEvaluated) || !error.isInstalled) throw error;
          missing.push(path);
          return [];
        }
      });
    });
  const setOf = (field: string): string[] =>
    list(release, field).flatMap((each) => {
      if (each.file !== undefined) missing.push(joined(folder, text(each, 'file')));
      const value =
        each.values === undefined ? escaped(String(each.value ?? '')) : `{${entriesOf(each.values).join()}}`;
      return each.file === undefined ? [`${text(each, 'name')}=${value}`] : [];
    });
  const patches = withoutEmpty({
    patches: [
      ...contentsOf('strategicMergePatches').map((patch) => ({ patch })),
      ...contentsOf('jsonPatches')
        .flatMap(reader.parser.objectsIn)
        .map(({ target, patch }) => ({ target, patch: JSON.stringify(patch) })),
    ],
  });
  return {
    values: [],
    inline: contentsOf('values'),
    set: setOf('set'),
    setString: setOf('setString'),
    postRenderers: Object.keys(patches).length === 0 ? [] : [patches],
    crds: 'apart',
    skipsSchema: flag(release, 'skipSchemaValidation'),
    ...(missing.length > 0 && { unknown: missing }),
  };
}
