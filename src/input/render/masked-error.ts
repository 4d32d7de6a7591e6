/** helm and kustomize quote their input in errors: a value that a chart refuses, a patch, or a whole object. */
import type { Copy } from '../units/repository-files';
import { documentsIn } from '../../manifest/file';
import { maskerOf, textsOf } from '../../manifest/secrets/known-secrets';
import { yamlValue } from '../../manifest/yaml';

/** The files of a run, and for helm its values. Without `values`, all files are the user's own. */
interface ToolInput {
  readonly copy: Copy;
  readonly values?: readonly string[];
  readonly set?: readonly string[];
  readonly setString?: readonly string[];
}

/** Masks each value of the files that is not known to be harmless. The words of a chart itself are public. */
export function maskToolError({ copy, values, set = [], setString = [] }: ToolInput, error: string): string {
  const files = [...copy].map(([path, content]) => ({ path, bytes: Buffer.from(content) }));
  const own = files.filter(({ path }) => values?.includes(path) ?? true);
  const assignments = [
    ...set,
    ...setString,
    ...own.filter(({ path }) => !/\.(?:ya?ml|json)$/.test(path)).flatMap(({ bytes }) => bytes.toString().split('\n')),
  ].map((line) => line.trim().split(/=(.*)/s));
  const texts = textsOf([
    ...own.flatMap(({ bytes }) => documentsIn(bytes).map(({ text }) => yamlValue(text))),
    ...assignments.map(([name, value]) => (value === undefined ? name : { [name.split('.').at(-1)!]: value })),
  ]);
  const ofChart = files.filter((file) => !own.includes(file)).map(({ bytes }) => bytes.toString());
  // A chart of the user has its passwords in its own values.
  const defaults = files.filter(({ path }) => /(?:^|\/)values\.ya?ml$/.test(path)).map(({ bytes }) => bytes.toString());
  const maskSecrets = maskerOf([...texts.secret, ...textsOf(defaults.map(yamlValue)).secret], texts.public);
  return maskerOf(texts.doubtful, [...texts.public, ...copy.keys(), ...ofChart])(maskSecrets(error));
}
