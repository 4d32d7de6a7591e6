/**
 * The file with the parameters that the PostgreSQL servers of a StatefulDatabase reload. The others are in the pod
 * template.
 */
export const PARAMETERS_KEY = 'parameters.conf';

export type ParameterLine = readonly [name: string, value: string];

export function formatParameters(parameters: readonly ParameterLine[]): string {
  const lines = parameters.map(([name, value]) => `${name} = '${value.replace(/['\\]/g, '$&$&')}'`);
  return ['# The servers reload these parameters.', ...lines, ''].join('\n');
}

export const parseParameters = (text: string): ParameterLine[] =>
  [...text.matchAll(/^(\w+) = '(.*)'$/gm)].map(([, name, value]) => [name, value.replace(/(['\\])\1/g, '$1')]);
