/** Separates the commands of a shell script that can use an address from those that only write it down. */
import { linear } from '../../manifest/linear';
import { bounded } from '../../subject/names/expand';

/** Programs that handle text and files. kubectl connects to the API server, and to no host in its arguments. */
const HANDLES_TEXT = new Set([
  'echo',
  'printf',
  'cat',
  'tee',
  'sed',
  'awk',
  'grep',
  'tr',
  'cut',
  'head',
  'tail',
  'jq',
  'yq',
  'envsubst',
  'base64',
  'cp',
  'mv',
  'rm',
  'ln',
  'ls',
  'mkdir',
  'touch',
  'chmod',
  'chown',
  'cd',
  'set',
  'sleep',
  'date',
  'seq',
  'hostname',
  'test',
  '[',
  '[[',
  'true',
  'exit',
  'for',
  'done',
  'fi',
  'esac',
  '}',
  'kubectl',
  'oc',
]);

const SHELL = linear(/^(?:\S*\/)?(?:ba|da|a|z)?sh(?:\s+(?:-\w+|pipefail))*\s+-\w*c\w*\s/);
const HERE_DOCUMENT = /<<-?\s*["']?(\w+)["']?/;
const COMMENT = /(?:^|\s)#.*$/gm;
const COMMAND = /(?:\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|[<>]&|[^\n;&|])+/g;
const SUBSTITUTION = /\$\(([^()]*)\)|`([^`]*)`/g;
const KEYWORDS = /^(?:(?:if|then|elif|else|while|until|do|exec|!|\{|\()\s+)+/;
const ASSIGNMENT = /^(export\s+|local\s+)?(\w+)=("[^"]*"|'[^']*'|\S*)$/;

/**
 * The commands that run other programs than those for text and files, with the variables of the script filled in.
 * Exported variables count as part of them. Empty if there is no such command.
 */
export function activeCommands(commandLine: string): string[] {
  const commands = splitCommands(commandLine);
  const assignments = commands.map((command) => ASSIGNMENT.exec(command)).filter((found) => found !== null);
  const values = new Map(assignments.map(([, , name, value]) => [name, value]));
  const valueOf = bounded((name) => values.get(name));
  const active = commands
    .filter((command) => command !== '' && !ASSIGNMENT.test(command))
    .filter(
      (command) => !HANDLES_TEXT.has(command.split(/\s/, 1)[0].split('/').at(-1)!) || command.includes('/dev/tcp/'),
    )
    .map((command) => command.replace(/\$\{?(\w+)\}?/g, (written, name: string) => valueOf(name) ?? written));
  const exported = assignments.filter(([, keyword]) => keyword?.startsWith('export')).map(([whole]) => whole);
  return active.length === 0 ? [] : [...active, ...exported];
}

/** The rest of the line that begins a here-document stays. */
function withoutHereDocuments(script: string): string {
  const lines = script.split('\n');
  const lastIndexes = new Map(lines.map((line, index) => [line.trim(), index]));
  const kept: string[] = [];
  for (let index = 0; index < lines.length; index += 1) {
    const [operator, delimiter] = HERE_DOCUMENT.exec(lines[index]) ?? [];
    const isClosed = (lastIndexes.get(delimiter!) ?? -1) > index;
    kept.push(isClosed ? lines[index].replace(operator!, '') : lines[index]);
    if (isClosed)
      do index += 1;
      while (lines[index].trim() !== delimiter);
  }
  return kept.join('\n');
}

/** The simple commands of a command line, also those in a script after `sh -c`. */
export function splitCommands(commandLine: string): string[] {
  const script = withoutHereDocuments(commandLine.replace(SHELL, '')).replace(COMMENT, '');
  const inner = [...script.matchAll(SUBSTITUTION)].map(([, modern, old]) => modern ?? old);
  return [script.replace(SUBSTITUTION, ''), ...inner]
    .flatMap((text) => text.match(COMMAND) ?? [])
    .map((command) => command.trim().replace(KEYWORDS, ''));
}
