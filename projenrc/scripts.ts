/** Turns the scripts of the engines into the text that manifests have. */
import { readdirSync, readFileSync } from 'fs';
import { join, posix } from 'path';

const FOLDER = join(__dirname, '../src/constructs/engines');
const INCLUDE = /^( *)#include (\S+)$/;

/** The paths of all files with code for pods, in the folder of the engines. */
export const scriptFiles = (): string[] => readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/')).filter((path) => /\.(sh|py|js|sql)$/.test(path)).sort();

export const sourceOf = (path: string): string => readFileSync(join(FOLDER, path), 'utf8');

const resolved = (path: string, included: string): string => posix.join(posix.dirname(path), included);

const includesOf = (path: string): string[] =>
  sourceOf(path).split('\n').flatMap((line) => INCLUDE.exec(line)?.[2] ?? []).map((name) => resolved(path, name));

const commentOf = (path: string): string => ({ '.js': '//', '.sql': '--' })[posix.extname(path)] ?? '#';

/** Expands `#include`, and drops comments: all lines that begin like one, also within strings and here-documents. */
function linesOf(path: string): string[] {
  const comment = commentOf(path);
  return sourceOf(path).split('\n').flatMap((line) => {
    const [, indent, included] = INCLUDE.exec(line) ?? [];
    if (included === undefined) return line.trimStart().startsWith(comment) ? [] : [line];
    return textOf(resolved(path, included)).split('\n').map((each) => each && indent + each);
  });
}

const textOf = (path: string): string => linesOf(path).join('\n').replace(/\n{3,}/g, '\n\n').trim();

/** The scripts as a module, so that no bundler leaves them behind. Parts that are only included have no `#!` line. */
export function scriptCode(): string {
  const included = new Set(scriptFiles().flatMap(includesOf));
  const isPart = (path: string): boolean => path.endsWith('.sh') || included.has(path);
  const scripts = scriptFiles().filter((path) => !isPart(path) || sourceOf(path).startsWith('#!'));
  return `// Made from the scripts of the engines by \`npm run generate -- scripts\`: change them there.
/* eslint-disable */
export const SCRIPT_CODE = {
${scripts.map((path) => `  '${path}': ${JSON.stringify(textOf(path))},\n`).join('')}};
`;
}
