import { createHash } from 'crypto';

/** The first line of each script of the constructs, with its path. */
const ORIGIN = String.raw`(?:#|//) From cdk8s-stateful, src/constructs/engines/(\S+)\n`;
const SCRIPT = new RegExp(`^${ORIGIN}`);
/** A script as a block scalar of YAML. */
const BLOCK = new RegExp(String.raw`[|>][+-]?\n( +)${ORIGIN}(?:\n*\1.*\n)*`, 'g');

const summary = (path: string, text: string): string =>
  `<script ${path} ${createHash('sha256').update(text).digest('hex').slice(0, 8)}>`;

function shortened(text: string): string {
  const [, path] = SCRIPT.exec(text) ?? [];
  return path ? summary(path, text) : text.replace(BLOCK, (block, _indent, inner) => `${summary(inner, block)}\n`);
}

/**
 * Prints each script of the constructs as one line with its name and a checksum, in objects and in YAML. An update of
 * the library then changes one line of a snapshot for each script that it changes.
 */
export const scriptSerializer = {
  test: (value: unknown): boolean => typeof value === 'string' && shortened(value) !== value,
  print: (value: unknown, print: (value: unknown) => string): string => print(shortened(value as string)),
};
