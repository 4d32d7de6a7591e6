/** Reads a refusal from the output of a pod. */
import { findRefusal } from '.';
import { formatRefusal, placeholderFor, type Refusal, VARIABLE } from './refusal';

export const REFUSAL_START = /Refused \((?<id>[a-z][a-z0-9-]*)\): /;

/** The lines of `formatRefusal` after the first. */
export const REFUSAL_LINE = /^(?:- | {4})/;

/** Names, paths and lists of them. Any other value stays out of commands, because every pod can print a refusal. */
const PLAIN_VALUE = /^(?: ?[\w/][\w./:=,@+-]*(?= |$))*$/;

export interface PrintedRefusal extends Refusal {
  /** The namespace in its commands. */
  readonly namespace?: string;
}

/**
 * The steps come from this release, with the values that the output has. A value that it lacks becomes a word in
 * capitals. An id of a later release has no steps.
 */
export function readRefusal(output: string): PrintedRefusal | undefined {
  const start = REFUSAL_START.exec(output);
  if (start === null) return undefined;
  const { id } = start.groups!;
  const [first, ...others] = output.slice(start.index).split('\n');
  const end = others.findIndex((line) => !REFUSAL_LINE.test(line));
  const lines = [first, ...(end < 0 ? others : others.slice(0, end))];
  const [problem] = first.slice(start[0].length).split(' - ');
  const known = findRefusal(id);
  if (known === undefined) return { id, problem, steps: [] };

  const printed = inOneLine(lines.join('\n'));
  const namespace = /kubectl -n ([a-z0-9-]+) /.exec(printed)?.[1];
  const withoutNamespace = printed.replaceAll(`kubectl -n ${namespace} `, 'kubectl ');
  const isEndKnown = lines.length > 1;
  const values = new Map([
    ...readCommands(known, withoutNamespace, isEndKnown),
    ...readValues(inOneLine(formatRefusal(known)), withoutNamespace, isEndKnown),
  ]);
  const plainValues = new Map([...values].filter(([, value]) => PLAIN_VALUE.test(value)));
  const steps = known.steps.map(({ text, command }) => ({
    text: fill(text, values),
    command: command && fill(command, plainValues),
  }));
  return { ...known, problem, steps, namespace };
}

const fill = (text: string, values: ReadonlyMap<string, string>): string =>
  text.replace(VARIABLE, (name) => values.get(name) ?? placeholderFor(name));

/** Tables and descriptions lose the ends of lines. */
const inOneLine = (text: string): string => text.replace(/\n */g, ' ').trimEnd();

/** The values in the commands alone, because a pod of another release can have other words around them. */
function readCommands({ steps }: Refusal, printed: string, isEndKnown: boolean): [string, string][] {
  const [, ...printedSteps] = printed.split(' - ');
  if (printedSteps.length !== steps.length) return [];
  return steps.flatMap(({ command }, index) => {
    if (command === undefined) return [];
    const [program] = command.split(' ');
    const start = printedSteps[index].indexOf(` ${program} `);
    if (start < 0) return [];
    const hasEnd = isEndKnown || index < steps.length - 1;
    return [...readValues(command, printedSteps[index].slice(start + 1), hasEnd)];
  });
}

/** @param isEndKnown false if other output may follow the refusal in `printed` */
function readValues(template: string, printed: string, isEndKnown: boolean): Map<string, string> {
  const values = new Map<string, string>();
  const [beginning, ...literals] = template.split(VARIABLE);
  if (!printed.startsWith(beginning)) return values;
  const names = template.match(VARIABLE) ?? [];
  let rest = printed.slice(beginning.length);
  for (const [index, name] of names.entries()) {
    const literal = literals[index];
    const isLast = index === names.length - 1;
    if (isLast && literal === '' && !isEndKnown) rest = /^ ?\S*/.exec(rest)![0];
    // The value of an earlier place tells where this one ends, as in `$POD_NAME-$number`.
    const length = isLast ? rest.lastIndexOf(literal) : rest.indexOf(literal, values.get(name)?.length);
    if (length < 0) break;
    const value = rest.slice(0, length);
    if (!values.has(name)) values.set(name, value);
    rest = rest.slice(length + literal.length);
  }
  return values;
}
