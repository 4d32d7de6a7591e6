/** Reads the Kubernetes objects in files, as they are written. Defaults and validation are in ../admission. */
import { CONSTRUCT_ANNOTATION } from './annotations';
import { typed } from './api/typed';
import type { LabelSelector } from './api/types';
import { same } from './compare';
import type { Diagnostic, Location } from './diagnostic';
import { emptyObject, isObject, type Json, type JsonObject } from './json';
import { readDocument } from './yaml/document';
import { cut, type DocumentRange, itemsOf, type ManifestFile, open, type OpenFile } from './file';
import * as findings from './findings';
import { firstDocument } from './yaml/first-document';
import { jsonItems, jsonStream } from './json-list';
import { listOf, type Removal, removalOf, typeFilter } from './kinds';
import { type Limits, LIMITS } from './limits';
import { type Locate, locator, offsetOf } from './yaml/locate';
import { annotationOf } from './metadata';
import { type Node, toValue } from './yaml/node';
import { emptyLists, type WrittenManifests, type WrittenObject } from './objects';
import { apiGroup, mistakeIn } from './registered';
import { type Skim, type Skimmed, skimmer } from './skim';
import { TEMPLATE_ACTION } from './template';
import { byCodePoint, decodeUtf8, isUtf16 } from './text';
import { unreadObject } from './unread-object';

export type { ManifestFile } from './file';

/** An object of an API version that the server has removed. */
export interface RemovedObject {
  /** In the version that replaced it. */
  readonly object: WrittenObject;
  /** The version in the manifest. */
  readonly apiVersion: string;
  /** The first version of Kubernetes without it. */
  readonly since: string;
  /** The finding about it, which is among the other diagnostics too. */
  readonly diagnostic: Diagnostic;
}

/** A second definition of an object. It is not among the manifests. */
export interface RepeatedObject {
  readonly first: WrittenObject;
  readonly second: WrittenObject;
  /** The finding about it, which is among the other diagnostics too. */
  readonly diagnostic: Diagnostic;
}

export interface ReadResult {
  /** They are not among the manifests: such an object can exist in a cluster, but no longer be applied. */
  readonly removed?: readonly RemovedObject[];
  readonly repeated?: readonly RepeatedObject[];
  readonly manifests: WrittenManifests;
  readonly diagnostics: readonly Diagnostic[];
  /** The number of Kubernetes objects found, including those that are left out. */
  readonly objects: number;
}

interface State {
  readonly limits: Limits;
  readonly skim: Skim;
  readonly isLookedAt: ReturnType<typeof typeFilter>;
  readonly manifests: { [List in keyof WrittenManifests]: WrittenObject[] };
  readonly diagnostics: Diagnostic[];
  readonly removed: RemovedObject[];
  readonly repeated: RepeatedObject[];
  readonly byName: Map<string, WrittenObject>;
  objects: number;
}

/** Reads all files. Objects that cannot be read are left out, each with a diagnostic. Never throws. */
export function readManifests(files: readonly ManifestFile[], limits: Limits = LIMITS): ReadResult {
  const state: State = {
    limits,
    skim: skimmer(),
    isLookedAt: typeFilter(),
    manifests: emptyLists(),
    diagnostics: [],
    removed: [],
    repeated: [],
    byName: new Map(),
    objects: 0,
  };
  let bytes = 0;
  for (const file of [...files].sort((a, b) => byCodePoint(a.path, b.path))) {
    bytes += file.bytes.length;
    const start = { file: file.path, line: 1, column: 1 };
    if (bytes > limits.totalBytes) {
      state.diagnostics.push(
        findings.tooMuch(
          `the files together are larger than ${limits.totalBytes} bytes: nothing is read from here on`,
          start,
        ),
      );
      break;
    }
    if (file.bytes.length > limits.bytesPerFile)
      state.diagnostics.push(findings.tooMuch(`the file is larger than ${limits.bytesPerFile} bytes`, start));
    else readFile(file, state);
  }
  const { manifests, diagnostics, removed, repeated, objects } = state;
  return { manifests, diagnostics, removed, repeated, objects };
}

function readFile(file: ManifestFile, state: State): void {
  if (isUtf16(file.bytes)) readUtf16(file, state);
  else readUtf8(file, state);
}

/** PowerShell writes UTF-16 with `>`. kubectl does not find the ends of documents in it. */
function readUtf16({ path, bytes }: ManifestFile, state: State): void {
  const decoded = decodeUtf8(bytes);
  const start = { file: path, line: 1, column: 1 };
  if ('problem' in decoded) {
    state.diagnostics.push(findings.badEncoding(decoded.problem, decoded.advice, start));
    return;
  }
  const { text } = decoded;
  const end = firstDocument(text).length;
  if (/^(?!---|\.\.\.|[ \t\r]*(?:#|$))/m.test(text.slice(end)))
    state.diagnostics.push(findings.appliedInPart(locator(path, text)(end)));
  readUtf8({ path, bytes: new TextEncoder().encode(text) }, state);
}

function readUtf8(file: ManifestFile, state: State): void {
  const found = readDocuments(file, state);
  const text = found.some(({ rule }) => rule !== 'manifest/limit') ? new TextDecoder().decode(file.bytes) : '';
  const action = text.search(TEMPLATE_ACTION);
  if (action < 0) for (const diagnostic of found) state.diagnostics.push(diagnostic);
  else state.diagnostics.push(findings.template(locator(file.path, text)(action)));
}

/** Returns the mistakes in the text. Those in objects are added to the state. */
function readDocuments(file: ManifestFile, state: State): Diagnostic[] {
  const opened = { ...open(file), bytes: file.bytes, found: [] as Diagnostic[] };
  const { found, locationOf } = opened;
  let documents = 0;
  const whole: DocumentRange = { kind: 'document', start: 0, end: file.bytes.length, column: 0, linesBefore: 0 };
  for (const piece of jsonStream(file.bytes, whole) ?? cut(file.bytes)) {
    if (piece.kind === 'separator') {
      found.push(findings.badSeparator(piece.found, locationOf(piece, piece.start)));
      continue;
    }
    documents += 1;
    if (documents > state.limits.documentsPerFile) {
      const message = `more than ${state.limits.documentsPerFile} documents in one file`;
      found.push(findings.tooMuch(message, locationOf(piece, piece.start)));
      break;
    }
    readPiece({ ...opened, document: piece }, state);
  }
  return found;
}

/** A document to read, with its file. */
interface OpenDocument extends OpenFile {
  readonly bytes: Uint8Array;
  readonly document: DocumentRange;
  /** Collects the mistakes in the text of the file. */
  readonly found: Diagnostic[];
}

function readPiece(opened: OpenDocument, state: State): void {
  const { bytes, document, found } = opened;
  const skimmed = state.skim(bytes, document);
  if (skimmed !== undefined && passOver(skimmed, opened, state)) return;
  if (document.end - document.start > state.limits.bytesPerDocument) {
    const items = jsonItems(bytes, document);
    for (const item of items ?? []) readPiece({ ...opened, document: item }, state);
    if (items !== undefined) return;
    const where = opened.locationOf(document, document.start);
    found.push(findings.tooMuch(`the document is larger than ${state.limits.bytesPerDocument} bytes`, where));
    return;
  }
  const decoded = opened.decodeDocument(document);
  if ('problem' in decoded) {
    const before = new TextDecoder().decode(bytes.subarray(document.start, document.start + decoded.offset));
    const where = opened.locatorOf(document, before)(before.length);
    found.push(findings.badEncoding(decoded.problem, decoded.advice, where));
    return;
  }
  const read = readDocument(decoded.text, opened.locatorOf(document, decoded.text), state.limits);
  for (const diagnostic of read.found) found.push(diagnostic);
  if (read.node !== undefined)
    for (const diagnostic of readNode(read.node, {}, read.locate, state)) found.push(diagnostic);
  else if (read.found.length === 0) refuseEmptyItem(opened);
}

/** An empty document is ignored, but an empty item of a list is a mistake. */
function refuseEmptyItem({ document, found, locationOf }: OpenDocument): void {
  if (document.column > 0)
    found.push(findings.notAnObject(`this is ${typeName(null)}`, locationOf(document, document.start)));
}

/** Handles a document that need not be parsed. Returns false for others. */
function passOver(skimmed: Skimmed, opened: OpenDocument, state: State): boolean {
  const { document, found } = opened;
  const { content, start, apiVersion, kind } = skimmed;
  const isTyped = apiVersion !== '' && kind !== '';
  if (isTyped && kind === 'List' && skimmed.items !== undefined) {
    for (const item of itemsOf(opened.bytes, document, skimmed.items)) readPiece({ ...opened, document: item }, state);
  } else if (isTyped && (skimmed.hasItems || state.isLookedAt(skimmed))) {
    return false;
  } else if (isTyped) {
    state.objects += 1;
    add(unreadObject(skimmed, opened, document), 'others', state);
  } else if (content === 'template') {
    found.push(findings.template(opened.locationOf(document, start)));
  } else if (content !== 'nothing') {
    const what = content === 'sequence' ? `this is ${typeName([])}` : missingType(skimmed);
    found.push(findings.notAnObject(what, opened.locationOf(document, start)));
  } else {
    refuseEmptyItem(opened);
  }
  return true;
}

/** `inherited` is the type that a typed list gives its items. */
function readNode(node: Node, inherited: JsonObject, locate: Locate, state: State): Diagnostic[] {
  if (node.kind !== 'mapping') return [findings.notAnObject(`this is ${typeName(toValue(node))}`, locate(node.start))];
  const typeOf = (field: 'apiVersion' | 'kind') => {
    const entry = node.entries.get(field);
    return entry === undefined ? inherited[field] : toValue(entry.value);
  };
  const apiVersion = typeOf('apiVersion');
  const kind = typeOf('kind');
  if (typeof apiVersion !== 'string' || apiVersion === '' || typeof kind !== 'string' || kind === '') {
    return [findings.notAnObject(missingType({ apiVersion, kind }), locate(node.start))];
  }
  const items = node.entries.get('items')?.value;
  // An empty range of Helm leaves `items:` without a value.
  if (kind.endsWith('List') && items?.kind === 'null') return [];
  if (kind.endsWith('List') && items?.kind === 'sequence') {
    const ofItems = kind === 'List' ? {} : { apiVersion, kind: kind.slice(0, -'List'.length) };
    return items.items.flatMap((item) => readNode(item, ofItems, locate, state));
  }
  const raw = withInherited(toValue(node) as JsonObject, inherited);
  readObject({ apiVersion, kind, raw, node, locate }, state);
  return [];
}

/**
 * apimachinery, unstructured/helpers.go:decodeToList: items of a typed list may leave out the type that the list gives.
 */
function withInherited(value: JsonObject, inherited: JsonObject): JsonObject {
  return Object.assign(emptyObject(), inherited, value);
}

function missingType({ apiVersion, kind }: { readonly apiVersion?: Json; readonly kind?: Json }): string {
  const missing: string[] = [];
  if (!apiVersion) missing.push('apiVersion not set');
  if (!kind) missing.push('kind not set');
  return missing.length > 0 ? missing.join(', ') : 'apiVersion and kind must be strings';
}

function typeName(value: Json): string {
  if (value === null) return 'empty';
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'string' ? 'text' : `a ${typeof value}`;
}

interface ParsedObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly raw: JsonObject;
  readonly node: Node;
  readonly locate: Locate;
}

function readObject(parsed: ParsedObject, state: State): void {
  state.objects += 1;
  const { apiVersion, kind, raw } = parsed;
  const object = toWrittenObject(parsed);
  const removal = removalOf(apiVersion, kind);
  if (removal !== undefined) {
    addRemoved(object, removal, state);
    return;
  }
  const mistake = mistakeIn(parsed);
  if (mistake !== undefined) {
    const wrongField = mistake.meant?.kind === kind ? 'apiVersion' : 'kind';
    state.diagnostics.push(findings.unknownKind(parsed, mistake, object.at(wrongField)));
    return;
  }
  const list = listOf(apiVersion, kind);
  const metadata = raw.metadata ?? {};
  // If metadata is not a mapping, admission refuses the object.
  if (list !== undefined && object.name === '' && isObject(metadata)) {
    state.diagnostics.push(withoutName(parsed, metadata, object.at));
    return;
  }
  add(object, list ?? 'others', state);
}

/** Reports an object of a removed API version, and keeps it in the version that replaced it. */
function addRemoved(object: WrittenObject, { since, instead }: Removal, state: State): void {
  const { apiVersion, kind, raw, at } = object;
  let successor: JsonObject = { ...raw, apiVersion: instead };
  let moreAdvice = '';
  const selector = defaultSelector(kind, raw);
  if (selector !== undefined && isObject(raw.spec)) {
    successor = { ...successor, spec: { ...raw.spec, selector } };
    const yaml = JSON.stringify(selector).replace(/"([\w./-]+)":/g, '$1: ');
    moreAdvice = `, and selector: ${yaml.replaceAll(',', ', ')}`;
  }
  const diagnostic = findings.removedApi(apiVersion, kind, since, instead, at('apiVersion'), moreAdvice);
  state.diagnostics.push(diagnostic);
  state.removed.push({ object: { ...object, apiVersion: instead, raw: successor }, apiVersion, since, diagnostic });
}

function toWrittenObject({ apiVersion, kind, raw, node, locate }: ParsedObject): WrittenObject {
  const { name, namespace } = isObject(raw.metadata) ? raw.metadata : {};
  const construct = kind === 'StatefulSet' ? annotationOf(raw, CONSTRUCT_ANNOTATION) : undefined;
  const origin = construct === undefined ? {} : { construct };
  const at = (...path: (string | number)[]): Location => ({ ...locate(offsetOf(node, path)), ...origin });
  return { apiVersion, kind, name: nameText(name), namespace: nameText(namespace) || 'default', raw, at };
}

/** The first versions took the labels of the template where there was no selector (apps/v1beta1/defaults.go). */
function defaultSelector(kind: string, raw: JsonObject): LabelSelector | undefined {
  if (kind !== 'StatefulSet') return undefined;
  const { spec } = typed(raw, 'StatefulSet');
  const labels = spec?.template.metadata?.labels;
  return labels === undefined || spec?.selector !== undefined ? undefined : { matchLabels: labels };
}

/** A name that is not a string is kept as JSON, for the API server to refuse. */
function nameText(name: Json | undefined): string {
  return typeof name === 'string' ? name : JSON.stringify(name ?? '').replace(/^""$/, '');
}

function withoutName({ apiVersion, kind }: ParsedObject, metadata: JsonObject, at: WrittenObject['at']): Diagnostic {
  if (metadata.generateName) return findings.generatedName(kind, at('metadata', 'generateName'));
  return findings.invalid(
    qualified(apiVersion, kind),
    '',
    'metadata.name: Required value: name or generateName is required',
    at('metadata', 'name'),
  );
}

/** `StatefulSet.apps`, as the API server calls it. */
function qualified(apiVersion: string, kind: string): string {
  const [group, version] = apiVersion.split('/');
  return version === undefined ? kind : `${kind}.${group}`;
}

const identityOf = (object: WrittenObject, namespace: string | null): string =>
  JSON.stringify([apiGroup(object), object.kind, namespace, object.name]);

/** Tools write a namespace into policies and bindings too, and the API server drops it. Equal copies do no harm. */
function conflictingPolicy(object: WrittenObject, { byName }: State): WrittenObject | undefined {
  if (apiGroup(object) !== 'admissionregistration.k8s.io') return undefined;
  const identity = identityOf(object, null);
  const first = byName.get(identity) ?? object;
  byName.set(identity, first);
  return same(first.raw.spec, object.raw.spec) ? undefined : first;
}

function add(object: WrittenObject, list: keyof WrittenManifests, state: State): void {
  const identity = identityOf(object, object.namespace);
  const first = state.byName.get(identity) ?? conflictingPolicy(object, state);
  if (first !== undefined && object.name !== '') {
    const name = `${object.kind} ${object.namespace}/${object.name}`;
    const diagnostic = findings.duplicateObject(name, first.at('metadata', 'name'), object.at('metadata', 'name'));
    state.diagnostics.push(diagnostic);
    state.repeated.push({ first, second: object, diagnostic });
    return;
  }
  state.byName.set(identity, object);
  state.manifests[list].push(object);
}
