/** Reads the files that belong to this tool, such as the cluster profile. */
import type { Diagnostic, Location } from './diagnostic';
import { readDocument } from './yaml/document';
import type { Path, FieldReader, Reading } from './fields';
import { documentsIn, open } from './file';
import type { ManifestFile } from './file';
import { badEncoding, tooMuch } from './findings';
import { LIMITS } from './limits';
import { offsetOf } from './yaml/locate';
import { type Node, toValue } from './yaml/node';
import { decodeUtf8 } from './text';

/** The location of a field in the file. */
export type At = (...path: Path) => Location;

/** A kind of such files. */
export interface ConfigurationKind<T extends object> {
  /** Such as `cluster profile`. */
  readonly name: string;
  /** The rule and the reason with which mistakes are reported. */
  readonly rule: string;
  readonly reason: string;
  readonly read: FieldReader<T>;
  /** Reports conflicts between fields that are valid by themselves. */
  readonly check: (value: T, reading: Reading) => void;
  /** Advice for an empty file. @default - an empty file is valid */
  readonly empty?: string;
}

export type Configuration<T extends object> =
  | { readonly value: T; readonly at: At }
  | { readonly mistakes: readonly Diagnostic[] };

/** Returns the whole file, or only its mistakes: with half of the settings, results would be wrong. Never throws. */
export function readConfiguration<T extends object>(
  { path, bytes }: ManifestFile,
  kind: ConfigurationKind<T>,
): Configuration<T> {
  const start = { file: path, line: 1, column: 1 };
  const wrong = (where: Location, message: string, advice: string): Configuration<T> => ({
    mistakes: [mistakeIn(kind, where, message, advice)],
  });
  if (bytes.length > LIMITS.bytesPerDocument) {
    return { mistakes: [tooMuch(`the file is larger than ${LIMITS.bytesPerDocument} bytes`, start)] };
  }
  const decoded = decodeUtf8(bytes);
  if ('problem' in decoded) return { mistakes: [badEncoding(decoded.problem, decoded.advice, start)] };
  const file = { path, bytes: new TextEncoder().encode(decoded.text) };
  const { locationOf, locatorOf } = open(file);
  const documents = documentsIn(file.bytes).filter(({ text }) => /^[^\S\r\n\u2028\u2029]*[^\s#]/m.test(text));
  if (documents.length > 1) {
    const [, { place }] = documents;
    return wrong(locationOf(place, place.start), `a ${kind.name} is one document`, 'leave out what follows ---');
  }
  if (documents.length === 0) {
    if (kind.empty !== undefined) return wrong(start, `the ${kind.name} is empty`, kind.empty);
    return valueOf({}, () => start, kind);
  }
  const [{ place, text }] = documents;
  const read = readDocument(text, locatorOf(place, text), LIMITS);
  if (read.node === undefined || read.found.length > 0) return { mistakes: read.found };
  const node: Node = read.node;
  return valueOf(toValue(node), (...fields) => read.locate(offsetOf(node, fields)), kind);
}

function valueOf<T extends object>(
  written: ReturnType<typeof toValue>,
  at: At,
  kind: ConfigurationKind<T>,
): Configuration<T> {
  const mistakes: Diagnostic[] = [];
  const reading: Reading = {
    at: (path) => at(...path),
    mistake: (path, message, advice) => void mistakes.push(mistakeIn(kind, at(...path), message, advice)),
  };
  const value = kind.read(written, [], reading);
  if (value !== undefined && mistakes.length === 0) kind.check(value, reading);
  return value === undefined || mistakes.length > 0 ? { mistakes } : { value, at };
}

const mistakeIn = (
  { rule, reason }: Pick<ConfigurationKind<object>, 'rule' | 'reason'>,
  where: Location,
  message: string,
  advice: string,
): Diagnostic => ({ rule, severity: 'error', message, reason, advice, where });
