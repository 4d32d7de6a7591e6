/** Tells mounted scripts from configuration files, so that their code is not read as settings. */
import { linear } from '../manifest/linear';

const SHELL = /^(?:ba|da|a|k|z)?sh$/;
const OTHER_LANGUAGE = /^(?:py|python[\d.]*|[cm]?js|node|pl|perl|rb|ruby|lua|awk|sql)$/;
/** `<< EOF`, `<<-'EOF'`, but not `<<< text`. */
const HERE_DOCUMENT = /(?<!<)<<-? *["'\\]?([A-Za-z_]\w*)/;
/** A variable with a literal value, as in `cassandra-env.sh`. */
const ASSIGNMENT = linear(/^[A-Z][A-Z\d_]*=(?:"[^"$`]*"|'[^']*'|[^\s"'$`;(]*)\s*(?:#.*)?$/);

const lastPart = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** The names that may give the language of a file: its extension, its `#!` line, and the program that runs it. */
function languagesOf(path: string, file: string, command: readonly string[]): string[] {
  const interpreter = /^#! *(?:\S*\/env +)?(\S+)/.exec(file)?.[1];
  const before = command.slice(0, Math.max(0, command.indexOf(path)));
  const program = before.reverse().find((word) => !word.startsWith('-'));
  return [/\.(\w+)$/.exec(path)?.[1], interpreter, program].map((name) => lastPart(name ?? ''));
}

/**
 * The part of a mounted file that can have settings. That is all of a configuration file. Of a shell script it is the
 * here-documents, which often become configuration files, and the variables with literal values.
 *
 * @param command the words of the container's command line
 */
export function settingsText(path: string, file: string, command: readonly string[]): string {
  const languages = languagesOf(path, file, command);
  const isIn = (language: RegExp): boolean => languages.some((name) => language.test(name));
  if (!isIn(SHELL)) return isIn(OTHER_LANGUAGE) ? '' : file;
  let end: string | undefined;
  return file
    .split('\n')
    .filter((indented) => {
      const line = indented.trim();
      if (end === undefined) {
        end = line.startsWith('#') ? undefined : HERE_DOCUMENT.exec(line)?.[1];
        return ASSIGNMENT.test(line);
      }
      if (line === end) end = undefined;
      return end !== undefined;
    })
    .join('\n');
}
