/** Writes a program as a cdk8s app in TypeScript. */
import { Code, type Program, type Props, type Statement, type Value } from './code';

const WIDTH = 120;
const INDENT = '  ';

/** The exports of cdk8s that programs use. Other names with a capital letter are exports of this package. */
const CDK8S_EXPORTS = ['ApiObject', 'App', 'Chart', 'Duration', 'JsonPatch', 'Size'];

export function printProgram(program: Program): string {
  const used = new Set(['App', 'Chart']);
  const body = program.statements.map((statement) => printStatement(statement, used));
  const className = `${identifier(program.name).replace(/^./, (first) => first.toUpperCase())}Chart`;
  const names = [...used].sort();
  const own = names.filter((name) => /^[A-Z]/.test(name) && !CDK8S_EXPORTS.includes(name));
  const options = program.namespace === undefined ? '' : `, { namespace: ${string(program.namespace)} }`;
  const isLong = (text = ''): boolean => text.includes('\n');
  return [
    importOf(
      names.filter((name) => CDK8S_EXPORTS.includes(name)),
      'cdk8s',
    ),
    ...(used.has('kplus') ? ["import * as kplus from 'cdk8s-plus-28';"] : []),
    importOf(own, 'cdk8s-stateful'),
    importOf(['Construct'], 'constructs'),
    '',
    `export class ${className} extends Chart {`,
    '  constructor(scope: Construct, id: string) {',
    `    super(scope, id${options});`,
    ...body.flatMap((text, index) => (index === 0 || isLong(text) || isLong(body[index - 1]) ? ['', text] : [text])),
    '  }',
    '}',
    '',
    'const app = new App();',
    `new ${className}(app, ${string(program.name)});`,
    'app.synth();',
    '',
  ].join('\n');
}

/** `shopPostgresql` for `shop-postgresql`. */
export const identifier = (words: string): string =>
  words
    .replace(/[^A-Za-z0-9]+(.?)/g, (_, next: string) => next.toUpperCase())
    .replace(/^[A-Z]/, (first) => first.toLowerCase())
    .replace(/^(?=\d|$)/, 'the');

function importOf(names: readonly string[], module: string): string {
  const line = `import { ${names.join(', ')} } from '${module}';`;
  return line.length <= WIDTH ? line : `import {\n${names.map((name) => `  ${name},\n`).join('')}} from '${module}';`;
}

function printStatement({ constant, code, comment }: Statement, used: Set<string>): string {
  const indent = INDENT.repeat(2);
  const lead = constant === undefined ? '' : `const ${constant} = `;
  return `${commentLines(comment, indent)}${indent}${lead}${printValue(code, indent, lead.length, used)};`;
}

/** Names from a manifest may have line breaks, which would end the comment. */
function commentLines(words: string | undefined, indent: string): string {
  const lines = words
    ?.replace(/[\s\p{Cc}]+/gu, ' ')
    .match(new RegExp(`\\S.{0,${WIDTH - indent.length - 4}}(?= |$)|\\S+`, 'g'));
  return (lines ?? []).map((line) => `${indent}// ${line}\n`).join('');
}

/** @param usedColumns the columns of the line that other text has, beside the indentation */
function printValue(value: Value, indent: string, usedColumns: number, used: Set<string>): string {
  if (typeof value === 'string') return string(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Code) return printExpression(value, indent, usedColumns, used);
  const inner = indent + INDENT;
  if (Array.isArray(value)) {
    const items = (value as readonly Value[]).map((item) => printValue(item, inner, 0, used));
    return enclosed('[', items, ']', indent, usedColumns);
  }
  const fields = Object.entries(value as Props)
    .filter(([, item]) => item !== undefined)
    .map(([key, item]) => {
      const lead = `${propertyName(key)}: `;
      const words = item instanceof Code && item.node.kind === 'comment' ? item.node.words : undefined;
      return `${commentLines(words, inner)}${inner}${lead}${printValue(item, inner, lead.length, used)}`.trimStart();
    });
  return fields.length === 0 ? '{}' : enclosed('{ ', fields, ' }', indent, usedColumns);
}

/** In a literal, a plain `__proto__` would set the prototype. */
const propertyName = (key: string): string => {
  if (key === '__proto__') return `[${string(key)}]`;
  return /^[A-Za-z_]\w*$/.test(key) ? key : string(key);
};

function enclosed(open: string, items: readonly string[], close: string, indent: string, usedColumns: number): string {
  const line = `${open}${items.join(', ')}${close}`;
  if (!line.includes('\n') && indent.length + usedColumns + line.length < WIDTH) return line;
  return `${open.trim()}\n${items.map((item) => `${indent}${INDENT}${item},\n`).join('')}${indent}${close.trim()}`;
}

function printExpression({ node }: Code, indent: string, usedColumns: number, used: Set<string>): string {
  if (node.kind === 'octal') return `0o${node.value.toString(8)}`;
  if (node.kind === 'comment') return printValue(node.value, indent, usedColumns, used);
  if (node.kind !== 'method') used.add(node.path.split('.')[0]);
  if (node.kind === 'name') return node.path;
  const callee =
    node.kind === 'method'
      ? `${printExpression(node.of, indent, usedColumns, used)}.${node.name}`
      : `${node.kind === 'new' ? 'new ' : ''}${node.path}`;
  const args = node.args.slice(0, node.args.map((arg) => arg !== undefined).lastIndexOf(true) + 1);
  const before = callee.includes('\n')
    ? callee.length - callee.lastIndexOf('\n') - indent.length
    : usedColumns + callee.length;
  // An object or a list at the end stays on the line of the call, as people write it.
  const last = args.at(-1);
  if (typeof last === 'object' && last !== null && !(last instanceof Code)) {
    const first = args
      .slice(0, -1)
      .map((value) => `${printValue(value, indent, before, used)}, `)
      .join('');
    const columns = first.includes('\n')
      ? first.length - first.lastIndexOf('\n') - indent.length
      : before + first.length;
    if (indent.length + columns < WIDTH - 2) return `${callee}(${first}${printValue(last, indent, columns + 2, used)})`;
  }
  return (
    callee +
    enclosed(
      '(',
      args.map((arg) => printValue(arg, indent + INDENT, 0, used)),
      ')',
      indent,
      before,
    )
  );
}

/** Characters that an editor hides or changes. */
const HIDDEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;
const escaped = (character: string): string => `\\u{${character.codePointAt(0)!.toString(16)}}`;

/** A script keeps its lines. */
function string(text: string): string {
  if (text.trimEnd().includes('\n')) {
    const quoted = text.replace(/[\\`]|\$(?=\{)/g, '\\$&');
    return `\`${quoted.replace(HIDDEN, (each) => ('\n\t'.includes(each) ? each : escaped(each)))}\``;
  }
  return `'${text.replace(/[\\']/g, '\\$&').replace(HIDDEN, (each) => (each === '\n' ? '\\n' : escaped(each)))}'`;
}
