/**
 * The file with the parameters that the PostgreSQL servers of a StatefulDatabase reload. The others are in the pod
 * template. A comment can mark the place of one of those, because stored overviews list both kinds in the user's order.
 */
export const PARAMETERS_KEY = 'parameters.conf';

/** Without a value if the pod template has it. */
export type ParameterLine = readonly [name: string, value?: string];

export function formatParameters(parameters: readonly ParameterLine[]): string {
  const lines = parameters.map(([name, value]) =>
    value === undefined ? `# ${name} is in the pod template.` : `${name} = '${value.replace(/['\\]/g, '$&$&')}'`,
  );
  return ['# The servers reload these parameters.', ...lines, ''].join('\n');
}

export function parseParameters(text: string): ParameterLine[] {
  const lines = text.matchAll(/^(?:# (\S+) is in the pod template\.|(\w+) = '(.*)')$/gm);
  return [...lines].map(([, marked, name, value]) => (marked ? [marked] : [name, value.replace(/(['\\])\1/g, '$1')]));
}
