/**
 * The code blocks and commands of the README and the docs. A test takes what it runs with `snippet`, `snippets` or
 * `wholePage`, and writes their arguments as literals: inventory.test.ts reads these calls.
 */
import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { type Block, blocksOf, commandsOf } from './page';

export interface Snippet {
  /** The path below `docs`, without `.md`; or `README`. */
  readonly page: string;
  /** The language of a block, `console` for each of its commands, or `inline` for a command in a sentence. */
  readonly kind: string;
  /** The word after the language, if any. */
  readonly name: string;
  readonly text: string;
  /** The lines below a command in a console block. */
  readonly output: string;
}

export const ROOT = join(__dirname, '../..');

export const pageNames = (): string[] => [
  'README',
  ...readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => (path === 'README.md' ? './README' : path.slice(0, -'.md'.length)))
    .sort(),
];

export const pathOf = (page: string): string => join(ROOT, page === 'README' ? '' : 'docs', `${page}.md`);
export const textOf = (page: string): string => readFileSync(pathOf(page), 'utf8');
export const isRulePage = (page: string): boolean => page.startsWith('reference/guarantees/');

/** Begins as a shell command, a call in mongosh or a statement does. So an unknown program counts too. */
const COMMAND = /^([a-z][\w.-]* (?![=>^])|(db|rs)\.\w+\(|[A-Z]{4,} [A-Z\d])/;

/** Phrases that only look like commands. */
const NO_COMMANDS = [
  // Processes in the pods of PostgreSQL.
  'postgres -C',
  'accounts.sh watch',
  'member.py prepare',
  'member.py update',
  // Words of reports, logs and certificates.
  'not decided here',
  'not checked',
  'no input',
  'also in',
  'if bad',
  'may wait',
  'order guard',
  'database space exceeded',
  'inconsistent with current leader',
  'ambiguous selector',
  'server auth',
  'client auth',
  'shard is not in primary mode',
  // Names of commands and options, which lack the arguments to run.
  'npx cdk8s-stateful',
  'npx --no cdk8s-stateful',
  'kubectl exec POD --',
  'ulimit -v',
  'delete -f',
  'apply --prune',
  'helm upgrade',
  'helm upgrade --take-ownership',
  'helm uninstall',
  'export const chart',
  'CREATE INDEX CONCURRENTLY',
  'DROP TABLE',
  'ALTER ROLE',
  'ALTER SYSTEM',
  'REASSIGN OWNED',
  'SENTINEL FAILOVER',
  // Privileges.
  'CREATE TEMPORARY TABLES',
  'LOCK TABLES',
  'SHOW VIEW',
];

function inlineCommandsOf(page: string): string[] {
  // These pages quote the commands of users' manifests and the effects of commands. They give no steps.
  if (isRulePage(page)) return [];
  const prose = textOf(page)
    .replace(/^ *```[^]*?^ *```$/gm, '')
    .replace(/<!-- generated[^]*?<!-- end -->|<!--.*-->/g, '');
  return [...prose.matchAll(/`([^`]+)`/g)]
    .map(([, code]) => code.replace(/\s+/g, ' ').replaceAll('\\|', '|'))
    .filter((code) => COMMAND.test(code) && !NO_COMMANDS.includes(code));
}

function snippetsOfBlock({ language: kind, name, text, isInStep }: Block): Omit<Snippet, 'page'>[] {
  if (kind === 'console') {
    const commands = commandsOf(`\`\`\`console\n${text}\`\`\``);
    return commands.map(({ command, output }) => ({ kind, name, text: command, output }));
  }
  // Tests append arguments to the command of a step, as to one in a sentence.
  const isCommand = isInStep && kind === 'sh';
  return [{ kind, name, text: isCommand ? text.trimEnd() : text, output: '' }];
}

export function snippetsOf(page: string): Snippet[] {
  const blocks = blocksOf(textOf(page)).flatMap(snippetsOfBlock);
  const inline = [...new Set(inlineCommandsOf(page))].map((text) => ({ kind: 'inline', name: '', text, output: '' }));
  return [...blocks, ...inline].map((each) => ({ page, ...each }));
}

/** Whether a snippet has this name, or begins with this text. */
export const isCalled = ({ name, text }: Snippet, start: string): boolean => name === start || text.startsWith(start);

/** Replaces the words in their order, but none within a value: the path of a clone can contain "main". */
function replaceWords(text: string, replacements: readonly [word: string, value: string | number][]): string {
  if (replacements.length === 0) return text;
  const [[word, value], ...later] = replacements;
  const parts = text.split(word).map((part) => replaceWords(part, later));
  return parts.join(String(value));
}

/** The only block or command of a page that has this name, or begins with this text. `values` replace its words. */
export function snippet(page: string, start: string, values: Readonly<Record<string, string | number>> = {}): string {
  const found = [
    ...new Set(
      snippetsOf(page)
        .filter((each) => isCalled(each, start))
        .map(({ text }) => text),
    ),
  ];
  if (found.length !== 1) throw new Error(`${page} has ${found.length} blocks or commands for "${start}", not 1`);
  const [text] = found;
  const missing = Object.keys(values).find((word) => !text.includes(word));
  if (missing !== undefined) throw new Error(`${page}: "${text}" lacks "${missing}"`);
  return replaceWords(text, Object.entries(values));
}

/** All snippets of a kind that begin with this text, in the pages whose names begin with `pages`. */
export function snippets(pages: string, kind: string, start = ''): Snippet[] {
  const found = pageNames()
    .filter((page) => page.startsWith(pages))
    .flatMap(snippetsOf)
    .filter((each) => each.kind === kind && each.text.startsWith(start));
  if (found.length === 0) throw new Error(`${pages} has no ${kind} that begins with "${start}"`);
  return found;
}

/** The text of a page, for a test that runs all of its blocks. */
export const wholePage = textOf;

/** Joins blocks of TypeScript to programs: a block continues the one before, unless it names an engine or creates an app. */
export function programsOf(blocks: readonly Snippet[]): { page: string; text: string }[] {
  const programs: { page: string; text: string }[] = [];
  for (const { page, text } of blocks) {
    // An indented block is a quote, which adopt.test.ts compares with the program of `adopt`.
    if (text.startsWith(' ')) continue;
    const last = programs.at(-1);
    if (last?.page === page && !/engine: |new App\(/.test(text)) last.text += text;
    else programs.push({ page, text });
  }
  return programs;
}
