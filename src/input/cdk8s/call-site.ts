/** Finds the line of a program's source in the call stack of a construct. */
import { isAbsolute, relative, resolve } from 'path';
import { fileURLToPath } from 'url';
import type { ProgramLine } from '../../manifest/diagnostic';
import { diskFrom } from '../disk';
import { realPath } from '../real-path';
import { withSlashes } from '../units/paths';
import { linear } from '../../manifest/linear';

const FRAME = linear(/^\s*at (?:.*? \()?(.+):(\d+):(\d+)\)?$/);
const OF_PACKAGES = /^node:|[\\/]node_modules[\\/]/;
/** A program in another language calls the constructs through jsii, and has no frame. */
const OF_JSII = /\bKernel(?:Host)?\b/;

/** The name that is called at the column of a frame. */
const CALL = /^(?:new\s+(?:[\w$]+\.)*([\w$]+)|([\w$]+)\s*\()/;
const OWN_CONSTRUCTS = 'Stateful(?:Database|Workload)';
const COMPILED = /\b__esModule\b|^\/\/# sourceMappingURL=/m;

/**
 * Undefined if the line is not certain: a wrong line is worse than the line of the manifest.
 *
 * @param folder the directory from which the file is named
 */
export function callSiteIn(stack: string, folder: string): ProgramLine | undefined {
  if (OF_JSII.test(stack)) return undefined;
  const frames = stack.split('\n').map((line) => FRAME.exec(line));
  const [, name, line, column] = frames.find((frame) => frame !== null && !OF_PACKAGES.test(frame[1])) ?? [];
  const path = name?.startsWith('file://') ? fileURLToPath(name) : name;
  const text = path !== undefined && isAbsolute(path) ? textAt(path) : undefined;
  if (text === undefined) return undefined;
  const root = realPath(folder);
  const file = withSlashes(relative(root, realPath(path!)));
  const [, constructed, called] = CALL.exec(text.split('\n')[Number(line) - 1]?.slice(Number(column) - 1) ?? '') ?? [];
  const callee = (constructed ?? called)?.replaceAll('$', '\\$');
  if (callee === undefined) {
    // A test runner can shift the lines without a source map.
    const own = callsIn(file, text, OWN_CONSTRUCTS);
    return own.length === 1 ? own[0] : undefined;
  }
  const calls = callsIn(file, text, callee);
  const index = calls.findIndex((call) => call.line === Number(line) && call.column >= Number(column) - 1);
  for (const source of sourcesOf(file)) {
    const written = textAt(resolve(root, source));
    if (written === undefined) continue;
    // The compiler moves lines, and keeps the calls in their order.
    const originals = callsIn(source, written, callee);
    return originals.length === calls.length ? originals[index] : undefined;
  }
  return /\.[cm]?js$/.test(file) && COMPILED.test(text) ? undefined : calls[index];
}

function textAt(path: string): string | undefined {
  const disk = diskFrom();
  const bytes = disk.kindAt(path) === 'file' ? disk.bytesAt(path) : undefined;
  return bytes && new TextDecoder().decode(bytes);
}

/** The TypeScript from which tsc may have made a file: beside it, or outside of its `outDir`. */
function sourcesOf(file: string): string[] {
  const source = file.replace(/\.([cm]?)js$/, '.$1ts');
  if (source === file) return [];
  const outDir = /(?<=^|\/)(?:lib|dist|build|out)\//;
  return [source, source.replace(outDir, 'src/'), source.replace(outDir, '')];
}

/** @param name a pattern for the name of a class or a method */
function callsIn(file: string, text: string, name: string): ProgramLine[] {
  const call = new RegExp(`\\bnew\\s+(?:[\\w$]+\\.)*${name}(?![\\w$.])|(?<=\\.)${name}(?=\\s*\\()`, 'g');
  return text.split(/\r?\n/).flatMap((code, at) => {
    if (/^\s*(?:\/\/|\/?\*)/.test(code)) return [];
    return [...code.matchAll(call)].map(({ index }) => ({ file, line: at + 1, column: index + 1, internal: { code } }));
  });
}
