/** Recognizes the scripts of this library in manifests, and separates their code from their messages. */

const ORIGIN = /^(?:#|\/\/|--) From cdk8s-stateful, src\/constructs\/engines\/(\S+)\n/;

/** The name in the first line of a script. Undefined for any other text. */
export function originOf(text: string): string | undefined {
  return ORIGIN.exec(text)?.[1];
}

/** `sh -c SCRIPT NAME FOLDER`: see src/constructs/toolkit/tls/checked-certificates.ts. */
const WORDS_OF_CERTIFICATE_CHECK = 5;

/** The command of a container, without the check of its certificates, which only goes on to run that command. */
export function startCommand({ command = [] }: { readonly command?: readonly string[] }): readonly string[] {
  const script = command[2] ?? '';
  const isChecked =
    originOf(script) === 'shared/check-certificates.sh' || /^\. \S+\/shared-check-certificates\.sh$/.test(script);
  return isChecked ? command.slice(WORDS_OF_CERTIFICATE_CHECK) : command;
}

/** Undoes `hideFromFlux`. */
export const withWholeLines = (script: string): string => script.replace(/\$\\\n(?=[${])/g, '$');

const REFUSAL = /(?<!\\)"Refused \(([a-z0-9-]+)\): (?:[^"\\]|\\.)*"/gs;

/** The text after these is always a message, or a part of one. */
const REPORTER = String.raw`(?:refuse_file|postpone|RAISE(?: [A-Z]+)?) |(?:awaited|why)=|(?:sys\.exit|Interrupted)\(f?`;
/** The text after these is a message if it is a sentence. */
const PRINTER = String.raw`(?:echo|printf|report|fail) |(?:print|note|Error|Failure)\((?:f|[\w.[\]]+ \+ )?`;
const QUOTED = String.raw`'[^'\n]*'|"(?:[^"\\\n]|\\.)*"`;
/** The next argument in a shell, or a concatenation in JavaScript. */
const JOINT = String.raw`(?: \\\n +| |\s+\+\s+(?:[\w.]+\s+\+\s+)?)`;
const TEXT = `(?:${QUOTED})(?:${JOINT}(?:${QUOTED}))*`;
const OUTPUT = new RegExp(String.raw`\b(?:(${REPORTER})|(${PRINTER}))(${TEXT})( \| | >>? )?`, 'g');
/** It begins with a capitalized word, or has several words and a full stop. Commands and SQL have neither. */
function isSentence(message: string): boolean {
  const word = message.search(/ [a-z]+\b/);
  return /^.(?:[A-Z][a-z]*|ERROR:|WARNING:) /s.test(message) || (word >= 0 && /\.(?: |.$)/s.test(message.slice(word)));
}

/** Variables and format specifiers, and everything after the start of a command. */
const CODE_IN_MESSAGE = /(?:\$\(|`).*|\$\w+|\{[^{}]*\}|%\w?|\+ [\w.]+/gs;

/**
 * A script without its first line, its empty lines and the words of its messages. Checksums cover only this, so a
 * reworded message restarts no pod. A sentence that goes to a pipe or a file counts as code. Other texts stay whole.
 */
export function withoutMessages(text: string): string {
  if (originOf(text) === undefined) return text;
  return withWholeLines(text)
    .replace(ORIGIN, '')
    .replace(REFUSAL, '$1')
    .replace(OUTPUT, (whole, reporter: string | undefined, printer: string, message: string, redirection?: string) => {
      if (redirection !== undefined || (reporter === undefined && !isSentence(message))) return whole;
      return `${reporter ?? printer}<${(message.match(CODE_IN_MESSAGE) ?? []).sort().join()}>`;
    })
    .replace(/\n+/g, '\n');
}
