/** Parses YAML to exactly the values that Kubernetes reads (sigs.k8s.io/yaml 1.4), each with its offset. */
import { decode, type DuplicateKey } from './decode';
import { eventsOf } from '../events';
import { firstDocument, firstLine } from './first-document';
import type { Json } from '../json';
import { type Limits, LIMITS } from '../limits';
import { type Node, toValue } from './node';
import { hasSeparators } from './separators';
import { buildTree } from './syntax';
import { failure, type YamlProblem, yamlProblemIn } from './problem';

export type YamlDocument = ReadDocument | { readonly problem: YamlProblem };

interface ReadDocument {
  /** Undefined for a document without any content. */
  readonly node: Node | undefined;
  readonly duplicates: readonly DuplicateKey[];
  /** Converts the offsets of nodes to offsets in the given text. */
  readonly original: (offset: number) => number;
  /** The end of the document in the given text. Kubernetes ignores the rest. */
  readonly end: number;
  readonly problem?: undefined;
}

/** The first document of a text. Never throws. */
export function readYaml(text: string, limits: Limits = LIMITS): YamlDocument {
  let original = (offset: number) => offset;
  try {
    const document = firstDocument(text);
    refuseControlCharacters(document);
    refusePrologue(document);
    const parsed = eventsOf(withLibyamlBreaks(document), limits);
    original = parsed.original;
    const written = hasSeparators(document)
      ? (start: number, end: number) => document.slice(original(start), original(end))
      : undefined;
    const syntax = buildTree(parsed.text, parsed.events, limits, written);
    const decoded = syntax === undefined ? { node: undefined, duplicates: [] } : decode(syntax, limits);
    return { ...decoded, original, end: original(parsed.text.length) };
  } catch (error) {
    const problem = yamlProblemIn(error);
    if (problem !== undefined) return { problem: { ...problem, offset: original(problem.offset) } };
    if (error instanceof RangeError) {
      return {
        problem: {
          name: 'limit',
          message: 'collections are nested too deeply',
          offset: 0,
          advice: 'flatten the document',
        },
      };
    }
    return { problem: { name: 'syntax', message: error instanceof Error ? error.message : String(error), offset: 0 } };
  }
}

const CONTROL_CHARACTER = /[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u;

/** readerc.go:yaml_parser_update_buffer. */
function refuseControlCharacters(text: string): void {
  const match = CONTROL_CHARACTER.exec(text);
  if (match !== null) {
    throw failure({
      name: 'syntax',
      message: 'control characters are not allowed',
      offset: match.index,
      advice: `write it as an escape in double quotes${match[0] === '\0' ? '. If the file is UTF-16, save it as UTF-8' : ''}`,
    });
  }
}

/**
 * js-yaml ignores unknown directives, and the end of a document that has not begun. libyaml refuses both (parserc.go).
 */
function refusePrologue(text: string): void {
  const offset = firstLine(text, /^[ \t]*(?:#.*)?$/);
  const advice = 'leave the line out';
  const line = text.slice(offset, offset + 'YAML..'.length);
  if (/^%(?!YAML[ \t]|TAG[ \t])/.test(line)) {
    throw failure({ name: 'syntax', message: 'found unknown directive name', offset, advice });
  }
  if (/^\.\.\.(?:[ \t\r\n]|$)/.test(line)) {
    throw failure({ name: 'syntax', message: 'did not find expected node content', offset, advice });
  }
}

/** For libyaml, U+0085, U+2028 and U+2029 end a line. Offsets do not change. */
function withLibyamlBreaks(text: string): string {
  return text.replace(/[\x85\u2028\u2029]/g, '\n');
}

/** The value of one document. Undefined if it is empty, or cannot be parsed. */
export function yamlValue(text: string): Json | undefined {
  const document = readYaml(text);
  return document.problem === undefined && document.node !== undefined ? toValue(document.node) : undefined;
}
