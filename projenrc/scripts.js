// Turns the scripts of the engines and of `adopt` into the text that users get.
const { readdirSync, readFileSync } = require('fs');
const { join, posix } = require('path');

const FOLDER = join(__dirname, '../src/constructs');
const ADOPT_FOLDER = join(__dirname, '../src/adopt');
const INCLUDE = /^( *)#include (\S+)$/;
/** Parts that only define functions, and that several parts of one script may include. */
const ONCE = /\/(refuse|print-refusal|may-found)\.sh$/;

/** The paths of all scripts and their parts in a folder. */
const scriptFiles = (folder = FOLDER) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /\.(sh|py|js|sql|awk)$/.test(path))
    .sort();

const readSource = (path, folder = FOLDER) => readFileSync(join(folder, path), 'utf8');

const resolved = (path, included) => posix.join(posix.dirname(path), included);

const includesOf = (path) =>
  readSource(path)
    .split('\n')
    .flatMap((line) => INCLUDE.exec(line)?.[2] ?? [])
    .map((name) => resolved(path, name));

const commentOf = (path) => ({ '.js': '//', '.sql': '--' })[posix.extname(path)] ?? '#';

/**
 * Expands `#include`, and drops comments: all lines that begin like one, also within strings and here-documents. A `#!`
 * below the first line stays, because it begins a program that the script writes, and musl runs none without it.
 */
function linesOf(path, seen) {
  const comment = commentOf(path);
  const isComment = (line, index) => line.trimStart().startsWith(comment) && !(index > 0 && line.startsWith('#!'));
  return readSource(path)
    .split('\n')
    .flatMap((line, index) => {
      const [, indent, included] = INCLUDE.exec(line) ?? [];
      if (included === undefined) return isComment(line, index) ? [] : [line];
      const part = resolved(path, included);
      if (ONCE.test(part) && seen.has(part)) return [];
      seen.add(part);
      return textOf(part, seen)
        .split('\n')
        .map((each) => each && indent + each);
    });
}

const textOf = (path, seen = new Set()) =>
  linesOf(path, seen)
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .trim();

/** The name of a script is in the checksum of its pods, so a file that moves keeps its name in a `Name:` comment. */
const nameOf = (path) => /^(?:#|\/\/|--) Name: (\S+)$/m.exec(readSource(path))?.[1] ?? path.replace(/^engines\//, '');

const PATHS = new Map();
for (const path of scriptFiles()) {
  const name = nameOf(path);
  if (PATHS.has(name)) throw new Error(`${PATHS.get(name)} and ${path} are both called ${name}.`);
  PATHS.set(name, path);
}

/** The file of a script or a part, as it is written. */
const sourceOf = (name) => readSource(PATHS.get(name) ?? name);

/** The text of each script, by its name. Parts that are only included have no `#!` line. */
function scriptTexts() {
  const included = new Set(scriptFiles().flatMap(includesOf));
  const isPart = (path) => path.endsWith('.sh') || included.has(path);
  const scripts = scriptFiles().filter((path) => !isPart(path) || readSource(path).startsWith('#!'));
  const names = scripts.map(nameOf).sort();
  return Object.fromEntries(names.map((name) => [name, textOf(PATHS.get(name))]));
}

/** Each included shell file: as it is written, its code with its own includes, and the code of the scripts that have it. */
function shellParts() {
  const partsOf = (path) => includesOf(path).flatMap((part) => [part, ...partsOf(part)]);
  const scripts = scriptFiles().map((path) => ({ path, parts: partsOf(path), code: textOf(path) }));
  return scripts
    .filter(({ path }) => path.endsWith('.sh') && !readSource(path).startsWith('#!'))
    .map(({ path, code }) => ({
      path,
      source: readSource(path),
      code,
      scripts: scripts.filter(({ parts }) => parts.includes(path)).map((script) => script.code),
    }));
}

/** Expands `#include`, and keeps the comments, for the scripts that users read. */
function commentedText(path, folder) {
  const expand = (_line, _indent, included) => commentedText(resolved(path, included), folder).replace(/^#!.*\n/, '');
  return readSource(path, folder).trimEnd().replace(new RegExp(INCLUDE, 'gm'), expand);
}

/** The files of lib/scripts: each script of a pod with its comments, by its name. */
const commentedScripts = () =>
  Object.fromEntries(Object.keys(scriptTexts()).map((name) => [name, `${commentedText(PATHS.get(name), FOLDER)}\n`]));

/** The text of each script of `adopt`, by its path. */
function adoptScriptTexts() {
  const isScript = (path) => path.endsWith('.awk') || readSource(path, ADOPT_FOLDER).startsWith('#!');
  const scripts = scriptFiles(ADOPT_FOLDER).filter(isScript);
  return Object.fromEntries(scripts.map((path) => [path, commentedText(path, ADOPT_FOLDER)]));
}

module.exports = { adoptScriptTexts, commentedScripts, scriptTexts, shellParts, sourceOf };
