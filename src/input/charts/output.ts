/** Renders a chart as the tool that applies it would. */
import { createHash } from 'crypto';
import { posix } from 'path';
import { readChartFile, templateFile, type WholeChart } from './copy';
import { CHART_FILE } from './files';
import { CLOCK, type Masked, RANDOM, showsToday, withoutRandom } from './random-values';
import { isObject, type Json } from '../../manifest/json';
import type { Reader } from '../units/reader';
import type { Copy } from '../units/repository-files';
import type { ChartOptions, Refusal } from '../units/unit';
import type { Sentence } from '../../manifest/diagnostic';
import type { HelmJob, Render } from '../render/render';
import type { ProgramFailure, ProgramResult } from '../render/run-program';
import { dependsOnLookup, LOOKUP } from './lookups';
import { failedTemplate } from '../units/origin';
import { linear } from '../../manifest/linear';

/** `refusal` is the error of a chart that would refuse these values in a cluster, too. */
export type ChartOutput = ((Masked & { readonly reason?: undefined }) | ProgramFailure) & {
  readonly refusal?: Refusal;
  /** The content of the folders `crds`, if they are `apart`. */
  readonly crds?: string;
};

/** @param isApplied whether these are the values of a real release, which the chart's schema has to accept */
export function chartOutput(
  folder: string,
  options: ChartOptions,
  chart: WholeChart,
  reader: Reader,
  isApplied: boolean,
): ChartOutput {
  const templates = [...chart.files]
    .filter(([name]) => /(?:^|\/)(?:templates\/|values\.yaml$)/.test(name))
    .map(([, path]) => reader.textAt(path) ?? '');
  const uses = (pattern: RegExp): boolean => templates.some((template) => pattern.test(template));
  const checksSchema = isApplied && !options.skipsSchema && hasOfflineSchemas(chart, reader);
  const first = { ...helmJob(folder, options, chart, reader), checksSchema };
  const { job, result, schemaError } = firstThatRenders(first, templates, reader.render);
  const mayLookUp = !options.isOnlyRendered && uses(LOOKUP);
  const refusalFor = (error: string) => chartRefusal(error, options, chart, isApplied);
  const schemaRefusal = schemaError === undefined ? undefined : refusalFor(schemaError);
  if (result.reason !== undefined) {
    const reason = result.reason.replace(
      linear(/\S*\.values\/(?:inline|file)-\d+\.yaml/),
      'the values that it is given',
    );
    const needsCluster =
      /\bkubeVersion\b/.test(reason) || (mayLookUp && mayNeedLookup(reason, chart, templates, reader));
    const isRefused = result.cause === undefined && !needsCluster;
    return { ...result, reason, refusal: schemaRefusal ?? (isRefused ? refusalFor(reason) : undefined) };
  }
  const { output, crds } = splitCrds(result.output, options);
  const hasPacked = [...chart.files.keys()].some(isPacked);
  const mayBeRandom = uses(RANDOM) || hasPacked;
  const showsTime = uses(CLOCK) && showsToday(output);
  const repeat = showsTime ? 'next second' : 'at once';
  const again = showsTime || mayBeRandom ? reader.render({ ...job, repeat }) : undefined;
  // A packed dependency may call `lookup`.
  const isKept = mayLookUp || (!options.isOnlyRendered && hasPacked);
  const masked =
    again === undefined || again.reason !== undefined
      ? { output, regenerated: [] }
      : withoutRandom(
          output,
          splitCrds(again.output, options).output,
          isKept || !isApplied ? undefined : digestOf(job),
        );
  const patched = postRender(masked, options, reader);
  const isPatchRefused = patched.reason !== undefined && patched.cause === undefined;
  const patchRefusal = isPatchRefused ? refusalFor(`a post-renderer fails: ${patched.reason}`) : undefined;
  return { ...patched, refusal: schemaRefusal ?? (patchRefusal && { ...patchRefusal, step: 'build' }), crds };
}

/** The errors of helm for a file that it cannot parse, whatever the other values are. */
const SYNTAX_ERROR = /^(?:failed to parse |parse error at |cannot load )/;

/** Undefined if the chart may miss only unknown values or variables, or a dependency that cannot be had. */
function chartRefusal(
  error: string,
  options: ChartOptions,
  chart: WholeChart,
  isApplied: boolean,
): Refusal | undefined {
  if (SYNTAX_ERROR.test(error)) return { step: 'build', error, needsOldVersion: !isApplied };
  if ((options.unknown ?? []).length + chart.gaps.length > 0 || error.includes('${')) return undefined;
  // With `required` and `fail`, a chart may ask its users for more than its own values.
  if (!isApplied && options.values.length === 0 && error.startsWith('execution error')) return undefined;
  return { step: 'chart', error, needsOldVersion: !isApplied };
}

function mayNeedLookup(error: string, chart: WholeChart, templates: readonly string[], { textAt }: Reader): boolean {
  if (SYNTAX_ERROR.test(error)) return false;
  const { source, line } = failedTemplate(error);
  const template = textAt(templateFile(chart, source));
  // The arguments of a helper are not known.
  if (template === undefined || posix.basename(source).startsWith('_')) return true;
  return dependsOnLookup(template, line, templates);
}

/** The comment with which helm begins a file of the folder `crds`, of the chart or of a dependency. */
const IN_CRDS = /^---\n# Source: (?:[^/\n]+\/(?:charts\/[^/\n]+\/)*)?crds\/(?!templates\/|charts\/)/;

function splitCrds(bytes: Uint8Array, { crds }: ChartOptions): { readonly output: string; readonly crds?: string } {
  const output = new TextDecoder().decode(bytes);
  if (crds !== 'apart') return { output };
  const files = output.split(/^(?=---\n# Source: )/m);
  const part = (isInCrds: boolean): string => files.filter((file) => IN_CRDS.test(file) === isInCrds).join('');
  return { output: part(false), crds: part(true) };
}

const isPacked = (name: string): boolean => name.endsWith('.tgz');

function helmJob(folder: string, options: ChartOptions, chart: WholeChart, reader: Reader): HelmJob {
  const { values, inline = [], replacesValues, build, set, setString, crds, skipsHooks } = options;
  const copy = new Map(chart.copy());
  const named = values.map((file, at) => {
    const name = replacesValues ? posix.join(reader.repository, '.values', `file-${at}.yaml`) : file;
    copy.set(name, reader.bytesAt(file)!);
    return name;
  });
  const inlineFiles = inline.map((content, at) => {
    const name = posix.join(reader.repository, '.values', `inline-${at}.yaml`);
    copy.set(name, content);
    return name;
  });
  if (replacesValues) copy.delete(posix.join(folder, 'values.yaml'));
  if (build !== undefined) {
    const metadata = readChartFile(folder, reader);
    const version = `${(metadata.version ?? '').replace(/\+.*/, '')}+${build}`;
    copy.set(posix.join(folder, CHART_FILE), JSON.stringify({ ...metadata, version }));
  }
  const release = reader.release?.name ?? options.release;
  const namespace = reader.release?.namespace ?? options.namespace;
  return {
    program: 'helm',
    folder,
    copy,
    values: [...named, ...inlineFiles],
    set,
    setString,
    release,
    namespace,
    includesCrds: crds !== undefined,
    skipsHooks,
    kubeVersion: options.kubeVersion,
    apiVersions: options.apiVersions,
  };
}

/** Some charts fail unless the cluster has the definitions that they ask for, which it then must have. */
function firstThatRenders(
  job: HelmJob,
  templates: readonly string[],
  render: Render,
): { readonly job: HelmJob; readonly result: ProgramResult; readonly schemaError?: Sentence } {
  const result = render(job);
  if (result.reason === undefined || result.cause !== undefined) return { job, result };
  if (job.checksSchema && /specifications of the schema/.test(result.reason)) {
    return { ...firstThatRenders({ ...job, checksSchema: false }, templates, render), schemaError: result.reason };
  }
  const asked = templates.flatMap((template) => [
    ...template.matchAll(/APIVersions\.Has "([\w.-]+\.[a-z]+\/[\w/]+)"/g),
  ]);
  const apiVersions = [...new Set(asked.map(([, version]) => version))].filter(
    (candidate) => !/openshift|\.k8s\.io\/v\d[ab]/.test(candidate),
  );
  const served = { ...job, apiVersions: [...(job.apiVersions ?? []), ...apiVersions] };
  const retried = apiVersions.length === 0 ? result : render(served);
  return retried.reason === undefined ? { job: served, result: retried } : { job, result };
}

/** Whether the chart has schemas, and helm can check them without loading a URL or a file that they name. */
function hasOfflineSchemas({ files }: WholeChart, { textAt }: Reader): boolean {
  const schemas = [...files].filter(([name]) => /(?:^|\/)values\.schema\.json$/.test(name));
  return (
    schemas.length > 0 &&
    ![...files.keys()].some(isPacked) &&
    schemas.every(([, path]) => isSelfContained(textAt(path) ?? ''))
  );
}

function isSelfContained(schema: string): boolean {
  const own = new Set(['']);
  const loaded: string[] = [];
  try {
    JSON.parse(schema, (key, value: Json) => {
      if (typeof value !== 'string') return isObject(value) || Array.isArray(value) ? null : value;
      const [address] = value.split('#');
      if (key === '$id' && URL.canParse(address)) own.add(address);
      const isDraft =
        key === '$schema' &&
        /^https?:\/\/json-schema\.org\/(?:schema|draft-0[467]\/schema|draft\/20\d\d-\d\d\/schema)$/.test(address);
      if (/^\$(?:ref|schema|dynamicRef|recursiveRef)$/.test(key) && !isDraft) loaded.push(address);
      return value;
    });
  } catch {
    return false;
  }
  // helm looks for an `$id` only where a schema can stand, so a reference to one could still be loaded.
  return loaded.every(
    (address) => address === '' || (own.has(address) && address.startsWith('https://') && !isLoopback(address)),
  );
}

/** Go sends such requests past the proxy that stops all others. */
const isLoopback = (address: string): boolean => /^(?:localhost|127\.|\[)|\.localhost$/.test(new URL(address).hostname);

/** Differs if the chart or its values do, wherever the files lie. */
function digestOf({ copy, set = [], setString = [] }: HelmJob): string {
  const hash = createHash('sha256').update(JSON.stringify([set, setString]));
  copy.forEach((content) => hash.update(content));
  return hash.digest('hex').slice(0, 8);
}

/** helm-controller, internal/postrender/kustomize.go. */
function postRender(masked: Masked, { postRenderers = [] }: ChartOptions, { render, repository }: Reader): ChartOutput {
  let { output } = masked;
  const folder = posix.join(repository, '.post-render');
  for (const fields of postRenderers) {
    const copy: Copy = new Map([
      [posix.join(folder, 'kustomization.yaml'), JSON.stringify({ ...fields, resources: ['chart.yaml'] })],
      [posix.join(folder, 'chart.yaml'), output],
    ]);
    const result = render({ program: 'kustomize', folder, copy });
    if (result.reason !== undefined) return result;
    output = new TextDecoder().decode(result.output);
  }
  return { ...masked, output };
}
