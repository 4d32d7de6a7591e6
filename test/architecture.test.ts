import { readdirSync, readFileSync } from 'fs';
import { builtinModules } from 'module';
import { dirname, join, posix, relative, resolve, sep } from 'path';
import * as ts from 'typescript';

/** Layers of src/, from top to bottom. A file may import from its own layer and from those below. */
const LAYERS = [
  'constructs',
  'cli',
  'jest',
  'plugin',
  'library',
  'cache',
  'input',
  'report',
  'export',
  'adopt',
  'diagnose',
  'plan',
  'prove',
  'subject',
  'environment',
  'advice',
  'base',
  'refusals',
  'operators',
  'images',
  'verify',
  'cluster',
  'admission',
  'manifest',
  'kubernetes',
];
/** Layers whose output depends on their input alone: no files, clocks, randomness or environment. */
const PURE = [
  'report',
  'export',
  'adopt',
  'diagnose',
  'plan',
  'prove',
  'subject',
  'environment',
  'advice',
  'base',
  'refusals',
  'operators',
  'images',
  'verify',
  'cluster',
  'admission',
  'manifest',
  'kubernetes',
];
/** Layers of constructs/, from bottom to top. A directory may import only from its own layer and earlier ones. */
const CONSTRUCT_LAYERS = [
  'kplus',
  'validation',
  'render',
  'storage',
  'scripts',
  'pod-parts',
  'bucket',
  'volume-backup',
  'alerts',
  'workload',
  'model',
  'toolkit',
  'engines',
  'pods',
  'backup',
  'compat',
  'tasks',
  'migrations',
  'connections',
  'accounts',
  'monitoring',
  'database',
  'proof',
];
/** Stages of a proof, in order. Within prove/, a file or folder may import only from its own stage and earlier ones. */
const STAGES = [
  'search',
  'timeline',
  'evidence',
  'loss-table',
  'report',
  'rules',
  'question',
  'losses',
  'facts',
  'outages',
  'counterexample',
  'caveats',
  'stated',
  'summary',
  'verdict',
  'replay',
  'certificate',
  'index',
];
/**
 * Files of cluster/ that the certificate checker may use. It checks the prover, so it shares only the readable step
 * functions with it.
 */
const READ_BY_VERIFY = [
  'fields',
  'label',
  'layout',
  'model',
  'placement',
  'problem',
  'profile',
  'reductions',
  'row',
  'step',
];
const IMPURE_NAMES = [
  'process',
  'Date',
  'console',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'fetch',
  'crypto',
  'Intl',
];
const IMPURE_MEMBERS = ['Now', 'toLocaleString', 'toLocaleUpperCase', 'toLocaleLowerCase', 'localeCompare'];
const SRC = resolve(__dirname, '..', 'src');

/** Forbidden imports and names in a file. `file` is its path in src/ with forward slashes. */
function findFaults(file: string, text: string): string[] {
  const layer = file.split('/')[0];
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    const module = importedModule(node);
    if (module !== undefined) found.push(...importFaults(file, layer, module));
    if (PURE.includes(layer)) found.push(...purityFaults(node).map((name) => `${file} uses ${name}`));
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

/** `import`, `export from`, `import()`, `require()`, `import x = require()` and `import('x').Type`. */
function importedModule(node: ts.Node): string | undefined {
  if ((ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) && node.moduleSpecifier)
    return (node.moduleSpecifier as ts.StringLiteral).text;
  if (ts.isExternalModuleReference(node)) return (node.expression as ts.StringLiteral).text;
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument))
    return (node.argument.literal as ts.StringLiteral).text;
  if (!ts.isCallExpression(node) || node.arguments.length === 0 || !ts.isStringLiteralLike(node.arguments[0]))
    return undefined;
  const called = node.expression;
  return called.kind === ts.SyntaxKind.ImportKeyword || (ts.isIdentifier(called) && called.text === 'require')
    ? node.arguments[0].text
    : undefined;
}

function importFaults(file: string, layer: string, module: string): string[] {
  const fault = (why: string) => [`${file} imports ${module}: ${why}`];
  if (module.startsWith('.')) {
    const path = relative(SRC, resolve(SRC, dirname(file), module)).split(sep);
    const [target] = path;
    if (target.startsWith('..')) return module.endsWith('package.json') ? [] : fault('outside src');
    // src/index.ts is the public API. It belongs to no layer.
    if (file === 'index.ts') return target === 'constructs' ? [] : fault('the public API exports constructs/ only');
    if (target === 'verify' && layer !== 'verify' && layer !== 'cli')
      return fault('only cli/ may use the certificate checker');
    if (layer === 'verify' && target === 'cluster' && !READ_BY_VERIFY.some((name) => module.endsWith(`/${name}`)))
      return fault('the checker may use only the readable step functions');
    if (path.join('/') === 'admission/values' && layer !== 'admission' && layer !== 'operators')
      return fault('read typed objects instead (manifest/api/typed.ts)');
    if (layer === 'constructs' && target === layer) return constructFaults(file.split('/'), path).flatMap(fault);
    const isWithinProve = layer === 'prove' && target === 'prove';
    if (isWithinProve && !(stageOf(path) <= stageOf(file.split('/')))) return fault('it belongs to a later stage');
    return LAYERS.includes(target) && LAYERS.indexOf(target) >= LAYERS.indexOf(layer)
      ? []
      : fault('it belongs to a higher layer');
  }
  if (/^cdk8s-plus/.test(module) && file !== 'constructs/kplus.ts')
    return fault('only constructs/kplus.ts may use cdk8s-plus');
  // library/ reads the charts that users give to the matchers, so these users have cdk8s installed.
  if (/^(cdk8s$|cdk8s\/|constructs$)/.test(module) && layer !== 'constructs' && layer !== 'library')
    return fault('only constructs/ and library/ may use cdk8s');
  if (PURE.includes(layer) && (module.startsWith('node:') || builtinModules.includes(module)))
    return fault('this layer has no input or output');
  return [];
}

function constructFaults([, from]: readonly string[], [, to, ...rest]: readonly string[]): string[] {
  const allowed = CONSTRUCT_LAYERS.slice(0, CONSTRUCT_LAYERS.indexOf(from) + 1);
  if (!allowed.includes(to)) return ['it belongs to a higher layer of the constructs, or to none'];
  return to === 'engines' && from !== to && rest[0] !== 'profile-of' ? ['ask the profile of the engine instead'] : [];
}

/**
 * Position of a path's stage in STAGES. NaN if it has none: NaN compares as false with every stage, so the import is
 * reported.
 */
function stageOf([, name = 'index']: readonly string[]): number {
  const stage = STAGES.indexOf(name.replace(/\.ts$/, ''));
  return stage < 0 ? NaN : stage;
}

/** The files among `files` that a file imports, also for types only. */
function importsOf(file: string, text: string, files: readonly string[]): string[] {
  const modules = ts.preProcessFile(text, true, true).importedFiles.map(({ fileName }) => fileName);
  return modules
    .filter((module) => module.startsWith('.'))
    .flatMap((module) => {
      const path = join(dirname(file), module);
      const candidates = [`${path}.ts`, join(path, 'index.ts')].map((each) => each.split(sep).join('/'));
      return candidates.find((each) => files.includes(each)) ?? [];
    });
}

/** The files of an import cycle, in the order of their imports. Empty if there is none. */
function findCycle(imports: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const acyclic = new Set<string>();
  const cycleFrom = (file: string, path: readonly string[]): readonly string[] => {
    if (path.includes(file)) return [...path.slice(path.indexOf(file)), file];
    if (acyclic.has(file)) return [];
    for (const next of imports.get(file) ?? []) {
      const cycle = cycleFrom(next, [...path, file]);
      if (cycle.length > 0) return cycle;
    }
    acyclic.add(file);
    return [];
  };
  return [...imports.keys()].map((file) => cycleFrom(file, [])).find(({ length }) => length > 0) ?? [];
}

function purityFaults(node: ts.Node): string[] {
  if (ts.isPropertyAccessExpression(node)) {
    if (node.getText() === 'Math.random') return ['Math.random'];
    return IMPURE_MEMBERS.includes(node.name.text) ? [node.name.text] : [];
  }
  if (!ts.isIdentifier(node) || !IMPURE_NAMES.includes(node.text)) return [];
  const parent = node.parent;
  const isName =
    (ts.isPropertyAccessExpression(parent) || ts.isPropertyAssignment(parent) || ts.isPropertySignature(parent)) &&
    parent.name === node;
  return isName ? [] : [node.text];
}

function sources(folder = SRC, pattern = /\.ts$/): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => pattern.test(file))
    .map((file) => file.split(sep).join('/'))
    .sort();
}

test('every file imports only what its layer may, and pure layers use no clock, randomness or environment', () => {
  expect(sources().flatMap((file) => findFaults(file, readFileSync(join(SRC, file), 'utf8')))).toEqual([]);
});

test.each(['src', 'conformance', 'projenrc', 'test'])('the files of %s have no import cycles', (name) => {
  const folder = join(SRC, '..', name);
  const files = sources(folder);
  const imports = new Map(
    files.map((file) => [file, importsOf(file, readFileSync(join(folder, file), 'utf8'), files)]),
  );
  expect([...imports.values()].flat().length).toBeGreaterThan(files.length);
  expect(findCycle(imports)).toEqual([]);
});

test.each([
  [
    'a cycle of three files',
    ["import './b/c';", "type X = import('..').X;", "import type { X } from './a';"],
    ['a.ts', 'b/c.ts', 'index.ts', 'a.ts'],
  ],
  ['a file that imports itself', ["import './a';", '', ''], ['a.ts', 'a.ts']],
  ['two paths to one file, which are no cycle', ["import './b/c'; import '.';", '', "import './b/c';"], []],
])('findCycle handles %s', (_name, texts, cycle) => {
  const files = ['a.ts', 'b/c.ts', 'index.ts'];
  expect(findCycle(new Map(files.map((file, n) => [file, importsOf(file, texts[n], files)])))).toEqual(cycle);
});

test('the directories of the constructs have no cycles, and their scripts include only from lower layers', () => {
  const folder = join(SRC, 'constructs');
  const files = sources(folder, /\.(ts|sh|py|js|sql|awk)$/);
  const edges = new Map<string, string[]>();
  const faults: string[] = [];
  for (const file of files) {
    const text = readFileSync(join(folder, file), 'utf8');
    const directory = posix.dirname(file);
    const parts = [...text.matchAll(/^ *#include (\S+)$/gm)].map(([, part]) => part);
    faults.push(...parts.flatMap((part) => importFaults(`constructs/${file}`, 'constructs', `./${part}`)));
    const used = file.endsWith('.ts') ? importsOf(file, text, files) : parts.map((part) => posix.join(directory, part));
    const others = used.map((each) => posix.dirname(each)).filter((each) => each !== directory);
    edges.set(directory, [...(edges.get(directory) ?? []), ...others]);
  }
  expect(edges.get('toolkit/bootstrap')).toContain('scripts/library');
  expect([...faults, ...findCycle(edges)]).toEqual([]);
});

test('outside of the engines, the constructs choose nothing by the name of an engine', () => {
  const factories = readFileSync(join(SRC, 'constructs/engines/engine.ts'), 'utf8');
  const name = `(${factories.match(/(?<=public static )\w+/g)!.join('|')})`;
  // The pooler has a port with the name of its protocol.
  const choice = new RegExp(`(?<!name: )'${name}'|^ *${name}[:,]|applicationName(]| [!=]==)`, 'm');
  const files = sources().filter((file) => /^constructs\/(?!engines\/|scripts\/script-code)/.test(file));
  expect("const LOCKING = ['mysql'];").toMatch(choice);
  expect(files.filter((file) => choice.test(readFileSync(join(SRC, file), 'utf8')))).toEqual([]);
});

test('every folder of src is a layer', () => {
  expect(
    [
      ...new Set(
        sources()
          .filter((file) => file.includes('/'))
          .map((file) => file.split('/')[0]),
      ),
    ].filter((folder) => !LAYERS.includes(folder)),
  ).toEqual([]);
});

test.each([
  ['an import from a higher layer', 'cluster/x.ts', "import { prove } from '../prove';"],
  ['a type import from a higher layer', 'manifest/x.ts', "import type { Report } from '../prove/report';"],
  ['an import from a higher layer in a subfolder', 'prove/static/x.ts', "import { text } from '../../report/text';"],
  ['a re-export from a higher layer', 'report/x.ts', "export * from '../cli/outputs';"],
  ['require() of a higher layer', 'report/x.ts', "const x = require('../cli/outputs');"],
  ['an import type from a higher layer', 'report/x.ts', "type X = import('../cli/outputs').Format;"],
  ['import() of a higher layer', 'report/x.ts', "void import('../cli/outputs');"],
  ['an import from a later stage of a proof', 'prove/search/x.ts', "import type { Verdict } from '../verdict/kinds';"],
  [
    'an import of the entry point of the prover by one of its stages',
    'prove/verdict/x.ts',
    "import { prove } from '..';",
  ],
  ['an import from a directory of prove/ that is no stage', 'prove/verdict/x.ts', "import { x } from '../utils/x';"],
  ['an import of the prover by the certificate checker', 'verify/x.ts', "import { explore } from '../prove/explore';"],
  ['an import of the certificate checker by the prover', 'prove/x.ts', "import { verify } from '../verify';"],
  [
    'an import of generated step functions by the certificate checker',
    'verify/x.ts',
    "import { learnedSuccessorsOf } from '../cluster/learned';",
  ],
  ['an import of the readers by string', 'plan/x.ts', "import { text } from '../admission/values';"],
  ['an import of a feature by an engine', 'constructs/engines/x.ts', "import { x } from '../backup/x';"],
  ['an import of one engine by a feature', 'constructs/backup/x.ts', "import { x } from '../engines/mysql/x';"],
  ['an import from a directory of the constructs that is no layer', 'constructs/database/x.ts', "import '../utils/x';"],
  ['an import from test/', 'report/x.ts', "import { x } from '../../test/x';"],
  ['an export of more than constructs/ by the public API', 'index.ts', "export * from './prove';"],
  ['an import of cdk8s-plus outside constructs/kplus.ts', 'constructs/x.ts', "import * as kplus from 'cdk8s-plus-28';"],
  ['an import of cdk8s by the prover', 'prove/x.ts', "import { Chart } from 'cdk8s';"],
  ['an import of cdk8s by the command line', 'cli/x.ts', "import { Chart } from 'cdk8s';"],
  ['an import from a higher layer by export/', 'export/promela/x.ts', "import { text } from '../../report/text';"],
  ['file access in export/', 'export/x.ts', "import { writeFileSync } from 'fs';"],
  ['file access in manifest/', 'manifest/x.ts', "import { readFileSync } from 'fs';"],
  ['file access with the `node:` prefix', 'manifest/x.ts', "import { readFileSync } from 'node:fs/promises';"],
  ['Date', 'report/x.ts', 'const now = new Date();'],
  ['performance.now()', 'cluster/x.ts', 'const now = performance.now();'],
  ['Math.random()', 'prove/x.ts', 'const x = Math.random();'],
  ['process.env', 'prove/x.ts', 'const x = process.env.X;'],
  ['console', 'prove/x.ts', 'console.log(1);'],
  ['a locale-dependent format', 'report/x.ts', 'const x = (1).toLocaleString();'],
])('findFaults reports %s', (_name, file, text) => {
  expect(findFaults(file, text)).toHaveLength(1);
});

test.each([
  ['an import from a lower layer', 'cli/x.ts', "import { text } from '../report/text';"],
  [
    'an import of readable step functions by the certificate checker',
    'verify/x.ts',
    "import { successorsOf } from '../cluster/step';",
  ],
  ['an import from an earlier stage of a proof', 'prove/verdict/x.ts', "import { explore } from '../search';"],
  [
    'an import of any stage by the entry point of the prover',
    'prove/index.ts',
    "import { certificateOf } from './certificate';",
  ],
  ['an import from the same folder', 'report/x.ts', "import { path } from './path';"],
  ['an import of cdk8s-plus by constructs/kplus.ts', 'constructs/kplus.ts', "export * from 'cdk8s-plus-28';"],
  ['an import of cdk8s by library/', 'library/charts.ts', "import { Chart } from 'cdk8s';"],
  ['file access in the command line', 'cli/x.ts', "import { readFileSync } from 'fs';"],
  ['a forbidden name in a comment or a string', 'prove/x.ts', "// one process at a Date\nconst x = 'console';"],
  ['a forbidden name as the name of a field', 'prove/x.ts', 'const x = { process: 1 }; export const y = x.process;'],
  ['an import of an npm package', 'manifest/x.ts', "import { parse } from 'js-yaml';"],
])('findFaults allows %s', (_name, file, text) => {
  expect(findFaults(file, text)).toEqual([]);
});
