import { findRefusal } from '../../refusals';
import { formatRefusal } from '../../refusals/refusal';

/** A call ends its command, which tells it from the word "refuse" in a message. */
const SHELL_CALL = /(?<![\w-])refuse ([a-z][a-z0-9-]*)(?= *(?:$|[;&|)]|\d?>))/gm;
const PYTHON_CALL = /\brefuse\('([a-z][a-z0-9-]*)'/g;

/** Replaces the id in each `refuse ID` by its text, in double quotes, where the shell fills in the variables. */
export function expandShellRefusals(code: string): string {
  return code.replace(SHELL_CALL, (_, id) => {
    const escaped = refusalText(id).replace(/["`\\]|\$(?![A-Za-z_{])/g, '\\$&');
    return `refuse "${escaped}"`;
  });
}

/** Replaces the id in each `refuse('ID'` by its text. */
export function expandPythonRefusals(code: string): string {
  return code.replace(PYTHON_CALL, (_, id) => {
    // Flux would replace `${name}`.
    const literal = JSON.stringify(refusalText(id)).replaceAll('${', '\\x24{');
    return `refuse(${literal}`;
  });
}

function refusalText(id: string): string {
  const refusal = findRefusal(id);
  if (refusal === undefined) throw new Error(`A script refuses with "${id}", which is not in src/refusals.`);
  return formatRefusal(refusal);
}
