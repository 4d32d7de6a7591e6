import type { JsonObject } from './json';
import { readDocument } from './yaml/document';
import type { DocumentRange, ManifestFile, OpenFile } from './file';
import { LIMITS } from './limits';
import { offsetOf } from './yaml/locate';
import { toValue } from './yaml/node';
import type { WrittenObject } from './objects';
import { once } from './once';
import type { Skimmed } from './skim';

/** Skimmed documents have no aliases and little depth, so their length bounds the memory that they take. */
const NO_LIMITS = { ...LIMITS, nodesPerDocument: Infinity, scalarLength: Infinity };

/**
 * An object of which only type and name are known. It is parsed on first access to `raw`, and again on the first call
 * of `at`: locations take several times the memory of the values, and are rarely needed.
 */
export function unreadObject(
  skimmed: Skimmed,
  file: OpenFile & Pick<ManifestFile, 'bytes'>,
  document: DocumentRange,
): WrittenObject {
  const { apiVersion, kind, name, namespace, nameStart, hasTemplate } = skimmed;
  const raw = once(() => toValue(readWhole(file, document).node) as JsonObject);
  const located = once(() => readWhole(file, document));
  return {
    apiVersion,
    kind,
    name,
    namespace: namespace || 'default',
    ...(hasTemplate ? {} : { hasTemplate }),
    source: { bytes: file.bytes.subarray(document.start, document.end), column: document.column },
    get raw() {
      return raw();
    },
    at: (...path) => {
      const isName = path.length === 2 && path[0] === 'metadata' && path[1] === 'name';
      if (isName && nameStart !== undefined) return file.locationOf(document, nameStart);
      const { node, locate } = located();
      return locate(offsetOf(node, path));
    },
  };
}

function readWhole(file: OpenFile, document: DocumentRange) {
  const decoded = file.decodeDocument(document);
  if ('problem' in decoded) throw new Error(`what was skimmed cannot be decoded: ${decoded.problem}`);
  const { node, locate, found } = readDocument(decoded.text, file.locatorOf(document, decoded.text), NO_LIMITS);
  if (node === undefined) throw new Error(`what was skimmed cannot be read: ${found[0]?.message}`);
  return { node, locate };
}
