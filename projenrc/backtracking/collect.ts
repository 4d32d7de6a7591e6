/** Finds the regular expressions of the product: literals, those that code puts together, and those of Python scripts. */
import { createRequire } from 'module';
import { join, relative } from 'path';
import { compileFunction } from 'vm';
import { build, type Plugin } from 'esbuild';
import * as ts from 'typescript';
import { read, repositoryFiles, ROOT } from '../files';

export interface Pattern {
  /** Such as `src/base/format.ts:4`. */
  readonly where: string;
  readonly source: string;
  readonly flags: string;
  /** Whether it is within `linear`. */
  readonly isLinear: boolean;
}

/** These make a pattern of other patterns or of text. Their own file is left out. */
const BUILDERS = ['RegExp', 'anyOf', 'inSequence', 'wholly'];
const OF_BUILDERS = 'src/base/patterns.ts';

const isCallOf = (node: ts.Node, names: readonly string[]): node is ts.CallExpression | ts.NewExpression =>
  (ts.isCallExpression(node) || ts.isNewExpression(node)) && names.includes(node.expression.getText());

function nodesOf(path: string): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, read(path), ts.ScriptTarget.Latest, true));
  return nodes;
}

function placeOf(node: ts.Node): string {
  const file = node.getSourceFile();
  return `${file.fileName}:${file.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
}

/** A part of a larger pattern is checked within that one. */
const isPart = ({ parent }: ts.Node): boolean =>
  isCallOf(parent, BUILDERS) || (isCallOf(parent, ['linear']) && isPart(parent));

const literalsIn = (nodes: readonly ts.Node[]): Pattern[] =>
  nodes
    .filter(ts.isRegularExpressionLiteral)
    .filter((node) => !isPart(node))
    .map((node) => ({
      where: placeOf(node),
      source: node.text.slice(1, node.text.lastIndexOf('/')),
      flags: node.text.slice(node.text.lastIndexOf('/') + 1),
      isLinear: isCallOf(node.parent, ['linear']),
    }));

const builtIn = (nodes: readonly ts.Node[]): ts.Node[] =>
  nodes
    .filter((node) => isCallOf(node, BUILDERS))
    .map((node) => (isCallOf(node.parent, ['linear']) ? node.parent : node));

/** The parameters and variables of the functions around a node. */
function localsAround(node: ts.Node, nodes: readonly ts.Node[]): string[] {
  const statement = ts.findAncestor(node, ({ parent }) => ts.isSourceFile(parent))!;
  const names = nodes
    .filter((each) => ts.isParameter(each) || ts.isVariableDeclaration(each) || ts.isBindingElement(each))
    .filter(
      (each) => each.pos >= statement.pos && each.end <= statement.end && ts.findAncestor(each, ts.isFunctionLike),
    )
    .flatMap(({ name }) => (ts.isIdentifier(name) ? name.text : []));
  return [...new Set(names)];
}

/** Reports each pattern that a module builds as it loads. Builds the others once, with a name for each local variable. */
function instrumented(path: string, nodes: readonly ts.Node[]): string {
  const built = builtIn(nodes);
  const insertions = built.flatMap((node): [number, string][] => [
    [node.getStart(), `recordPattern(${JSON.stringify(placeOf(node))}, `],
    [node.end, ')'],
  ]);
  let text = read(path);
  for (const [at, inserted] of insertions.sort(([a], [b]) => b - a))
    text = text.slice(0, at) + inserted + text.slice(at);
  const trials = built
    .filter((node) => ts.findAncestor(node, ts.isFunctionLike))
    .map(
      (node) =>
        `tryPattern(${JSON.stringify(placeOf(node))}, (${localsAround(node, nodes).join()}) => ${node.getText()});`,
    );
  return [text, ...trials].join('\n');
}

/** Stands for any value that is known only in a run. As text, it is a name. */
const ANY_NAME: unknown = new Proxy(() => undefined, {
  apply: () => ANY_NAME,
  get(_, key) {
    if (key === Symbol.toPrimitive) return (hint: string) => (hint === 'number' ? 1 : 'name');
    if (key === Symbol.iterator) return () => [ANY_NAME].values();
    if (key === 'length') return 1;
    return key === 'flags' ? '' : key === Symbol.match ? undefined : ANY_NAME;
  },
});

async function builtPatterns(files: ReadonlyMap<string, readonly ts.Node[]>): Promise<Pattern[]> {
  const building = [...files].filter(([path, nodes]) => path !== OF_BUILDERS && builtIn(nodes).length > 0);
  const plugin: Plugin = {
    name: 'record patterns',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const found = building.find(([each]) => each === relative(ROOT, path).replaceAll('\\', '/'));
        return found && { contents: instrumented(...found), loader: 'ts' };
      }),
  };
  const { outputFiles } = await build({
    // Tables of patterns are in other files than the functions that build them.
    stdin: {
      contents: [...building.map(([path]) => path), 'src/library', 'src/adopt', 'src/diagnose']
        .map((path) => `import './${path}';`)
        .join('\n'),
      resolveDir: ROOT,
    },
    bundle: true,
    platform: 'node',
    packages: 'external',
    treeShaking: false,
    write: false,
    plugins: [plugin],
  });
  const patterns: Pattern[] = [];
  const recordPattern = (where: string, pattern: RegExp): RegExp => {
    const { source, flags, constructor } = pattern;
    patterns.push({ where, source, flags, isLinear: constructor.name !== 'RegExp' });
    return pattern;
  };
  const tryPattern = (where: string, make: (...locals: unknown[]) => RegExp): RegExp =>
    recordPattern(where, make(...Array.from({ length: make.length }, () => ANY_NAME)));
  const scope = {
    recordPattern,
    tryPattern,
    require: createRequire(__filename),
    module,
    __dirname: join(ROOT, 'web'),
    __filename,
  };
  compileFunction(outputFiles[0].text, Object.keys(scope))(...Object.values(scope));
  return patterns;
}

/** Python backtracks too. sed, grep and awk do not. */
function pythonPatterns(path: string): Pattern[] {
  const text = read(path);
  return Array.from(text.matchAll(/\bre\.(\w+)\([rbf]{0,2}(?:'([^'\n]*)'|"([^"\n]*)")(.*)/g), (call) => {
    const [, method, single, double, rest] = call;
    const written = single ?? double;
    const source = written
      .replace('(?m)', '')
      .replaceAll('(?P<', '(?<')
      .replace(/\{[A-Z_]+\}/g, 'name');
    return {
      where: `${path}:${text.slice(0, call.index).split('\n').length}`,
      source: { match: `^(?:${source})`, fullmatch: `^(?:${source})$` }[method] ?? source,
      flags: written.startsWith('(?m)') || rest.includes('re.M') ? 'm' : '',
      isLinear: false,
    };
  });
}

export async function collectPatterns(): Promise<Pattern[]> {
  const paths = repositoryFiles().filter((path) => /^(?:src|web|integrations)\//.test(path));
  const files = new Map(paths.filter((path) => /\.(?:tsx?|m?js)$/.test(path)).map((path) => [path, nodesOf(path)]));
  return [
    ...[...files.values()].flatMap(literalsIn),
    ...(await builtPatterns(files)),
    ...paths.filter((path) => path.endsWith('.py')).flatMap(pythonPatterns),
  ];
}
