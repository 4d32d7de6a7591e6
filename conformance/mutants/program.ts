import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import * as ts from 'typescript';
import { Program } from './syntax';

/**
 * A deliberate bug: in `file`, the code `wrong` replaces the code `right`, which must occur exactly once. Both consist of whole
 * tokens, so layout and comments do not matter, and renamed names are followed (syntax.ts).
 */
export interface Mutant {
  /** The broken rule, and a unique name. */
  readonly rule: string;
  /** From the root of the project, with forward slashes. */
  readonly file: string;
  readonly right: string;
  readonly wrong: string;
  /** The reason if no committed recording detects it. */
  readonly survives?: string;
}

type Row = readonly [rule: string, right: string, wrong: string, survives?: string];

/** The mutants of one file. */
export function mutantsOf(file: string, rows: readonly Row[]): Mutant[] {
  return rows.map(([rule, right, wrong, survives]) => ({ rule, file, right, wrong, survives }));
}

const ROOT = resolve(__dirname, '../..');
const COMPILER_OPTIONS = { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022, esModuleInterop: true };

/**
 * Loads a file of the project, with a mutant or without, and returns its exports. The sources are compiled in memory and have
 * their own module instances, so the product needs no code for mutants.
 */
export function programWith(entry: string, mutant?: Mutant): any {
  const loaded = new Map<string, { exports: any }>();
  const load = (file: string): any => {
    const known = loaded.get(file);
    if (known) return known.exports;
    const module = { exports: {} };
    loaded.set(file, module);
    // Only the project's own files are compiled again.
    // oxlint-disable-next-line typescript/no-require-imports
    const requireFrom = (name: string): any => (name.startsWith('.') ? load(resolved(file, name)) : require(name));
    const isBroken = mutant !== undefined && file === join(ROOT, mutant.file);
    const compiled = isBroken ? compile(mutated(mutant)) : soundly(file);
    new Function('module', 'exports', 'require', compiled)(module, module.exports, requireFrom);
    return module.exports;
  };
  return load(join(ROOT, entry));
}

function resolved(from: string, name: string): string {
  const path = resolve(dirname(from), name);
  const found = [`${path}.ts`, join(path, 'index.ts')].find(existsSync);
  if (found === undefined) throw new Error(`${from} imports ${name}, which does not exist`);
  return found;
}

const sound = new Map<string, string>();

function soundly(file: string): string {
  const known = sound.get(file);
  if (known !== undefined) return known;
  const compiled = compile(readFileSync(file, 'utf8'));
  sound.set(file, compiled);
  return compiled;
}

function compile(source: string): string {
  return ts.transpileModule(source, { compilerOptions: COMPILER_OPTIONS }).outputText;
}

const programs = new Map<string, Program>();

/** The source of the mutated file. */
export function mutated({ rule, file, right, wrong }: Mutant): string {
  const program = programs.get(file) ?? new Program(readFileSync(join(ROOT, file), 'utf8'));
  programs.set(file, program);
  try {
    return program.replace(right, wrong);
  } catch (error) {
    throw new Error(`${rule}: ${file}: ${(error as Error).message}`);
  }
}
