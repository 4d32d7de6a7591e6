/** helm and kustomize quote their input in errors: a value that a chart refuses, a patch, or a whole object. */
import type { Job } from './render';
import { documentsIn } from '../../manifest/file';
import { maskerOf, textsOf } from '../../manifest/secrets/known-secrets';
import { yamlValue } from '../../manifest/yaml';

/** Masks each value of the job's files that is not known to be harmless. The words of a chart itself are public. */
export function maskJobError(job: Job, error: string): string {
  const { values, set = [], setString = [] } = job.program === 'helm' ? { values: [], ...job } : {};
  const files = [...job.copy].map(([path, content]) => ({ path, bytes: Buffer.from(content) }));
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
  const maskSecrets = maskerOf(texts.secret, texts.public);
  return maskerOf(texts.doubtful, [...texts.public, ...job.copy.keys(), ...ofChart])(maskSecrets(error));
}
