/** Advice on refused fields: the messages of the API server say only what is wrong. */
import { structOf } from './codec';
import type { WrongField } from './field';
import type { NameRule } from './names';
import type { Json, JsonObject } from '../manifest/json';
import { hiddenIn, withoutHidden } from '../manifest/yaml/hidden';
import { meant } from '../manifest/nearest';
import { list, object, text } from './values';
import { maskText } from '../manifest/secrets/free-text';
import { isPublicValue } from '../manifest/secrets/public-values';
import { linear } from '../manifest/linear';

type Path = readonly (string | number)[];

export interface RefusedField extends Pick<WrongField, 'value' | 'mistake'> {
  readonly kind: string;
  readonly raw: JsonObject;
  /** The path in the manifest. */
  readonly path: Path;
}

/** The advice for a refused field, if there is any beyond the server's message. */
export function adviceOn(refused: RefusedField): string | undefined {
  // A corrected name would repeat a password in it.
  if (refused.mistake?.kind === 'name' && maskText(refused.mistake.name) !== refused.mistake.name) return undefined;
  return onHidden(refused) ?? onVariable(refused) ?? onMistake(refused);
}

/** An invisible character in the key or the value. */
function onHidden({ raw, path }: RefusedField): string | undefined {
  const value = path.reduce<Json | undefined>((from, step) => (from as JsonObject | undefined)?.[step], raw);
  const written = [path.at(-1), value].find((each) => typeof each === 'string' && hiddenIn(each) !== undefined);
  if (typeof written !== 'string') return undefined;
  const cleaned = withoutHidden(written);
  const isPublic =
    written !== value || isPublicValue(path.filter((step) => !/^\d+$/.test(`${step}`)).map(String), cleaned);
  return `write ${isPublic ? cleaned : 'the value'} without the ${hiddenIn(written)} in it`;
}

/** A value with a shell variable: the file is a template for envsubst or a script. */
const onVariable = ({ value }: RefusedField): string | undefined =>
  typeof value === 'string' && /\$\{?[A-Za-z_]/.test(value)
    ? 'fill in the variables first: envsubst < FILE | npx --no cdk8s-stateful prove -'
    : undefined;

function onMistake({ kind, raw, path, value, mistake }: RefusedField): string | undefined {
  switch (mistake?.kind) {
    case 'type':
      return onType(mistake.name, value, mistake.wanted);
    case 'quantity':
      return onQuantity(mistake.name, value);
    case 'unknown-field':
      return onUnknown(kind, path);
    case 'choice':
      return writeIf(meant(mistake.written, mistake.supported));
    case 'name':
      return writeIf(corrected(mistake.name, mistake.rule));
    case 'volume':
      return onVolume(raw, mistake.name);
    case 'selector':
      return 'give the pods in the template all labels of the selector';
    default:
      return undefined;
  }
}

const writeIf = (correct: string | undefined): string | undefined => correct && `write ${correct}`;

/** Strings that would be valid without quotes, by the type of the field. */
const UNQUOTED: { readonly [type: string]: RegExp } = { int32: /^\d+$/, int64: /^\d+$/, bool: /^(?:true|false)$/ };

function onType(name: string, value: Json | undefined, wanted: string): string | undefined {
  if (wanted.startsWith('[]') && !Array.isArray(value)) return 'write a list, with a dash before each item';
  if (typeof value === 'string')
    return UNQUOTED[wanted]?.test(value) ? `write ${name}: ${value} without quotes` : undefined;
  const isScalar = typeof value === 'number' || typeof value === 'boolean';
  return wanted === 'string' && isScalar ? `write quotes around what follows ${name}:` : undefined;
}

const UNITS: { readonly [letter: string]: string } = { k: 'Ki', m: 'Mi', g: 'Gi', t: 'Ti' };

function onQuantity(name: string, value: Json | undefined): string {
  const [, number, letter] = /^([\d.]+)([kmgt])i?b?$/i.exec(String(value).replace(/\s/g, '')) ?? [];
  return number === undefined
    ? 'write a quantity, such as 500m or 1Gi'
    : `write ${name}: ${number}${UNITS[letter.toLowerCase()]}`;
}

/**
 * The most similar name that the rule allows, with dots if it allows them. Undefined if it would start with a digit:
 * then the value is probably not a name, but a size such as `1Gi`, for example.
 */
const corrected = (written: string, rule: NameRule): string | undefined =>
  [/[^a-z0-9.]+/g, /[^a-z0-9]+/g]
    .map((wrong) =>
      written
        .toLowerCase()
        .replace(wrong, '-')
        .replace(linear(/^[-.]+|[-.]+$/g), ''),
    )
    .find((name) => /^[a-z]/.test(name) && rule(name).length === 0);

function onVolume(raw: JsonObject, name: string): string {
  const spec = object(raw, 'spec');
  const volumes = list(object(object(spec, 'template'), 'spec'), 'volumes').map((volume) => text(volume, 'name'));
  const claims = list(spec, 'volumeClaimTemplates').map((claim) => text(object(claim, 'metadata'), 'name'));
  const similar = meant(name, [...volumes, ...claims]);
  return similar === undefined ? `add ${name} to the volumes or the volumeClaimTemplates` : `write name: ${similar}`;
}

interface Owner {
  /** The path, such as `spec.template`. */
  readonly path: string;
  readonly fields: NonNullable<ReturnType<typeof structOf>>;
}

/** The most fields to list in an advice. */
const MAX_LISTED = 6;

const innermost = (type: string): string => type.replace(/^(?:\*|\[\]|map\[\])+/, '');

/** The structs on the path to a field, the innermost last. */
function ownersOf(kind: string, path: Path): Owner[] {
  const owners: Owner[] = [];
  let type = kind;
  for (const [at, step] of path.entries()) {
    const fields = structOf(type);
    if (fields === undefined) return owners;
    // The index of a list, or the key of a map.
    if (!fields.has(String(step)) && at < path.length - 1) continue;
    owners.push({ path: path.slice(0, at).join('.'), fields });
    type = innermost(fields.get(String(step))?.type ?? '');
  }
  return owners;
}

/** Advice on an unknown field: it belongs elsewhere, or is misspelt. */
function onUnknown(kind: string, path: Path): string {
  const name = String(path.at(-1));
  const owners = ownersOf(kind, path);
  const above = owners
    .slice(0, -1)
    .reverse()
    .find(({ fields }) => fields.has(name));
  if (above !== undefined) return `move it to ${above.path === '' ? '' : `${above.path}.`}${name}`;
  const fields = [...(owners.at(-1)?.fields.values() ?? [])];
  const below = fields.find(({ type }) => structOf(type.replace('*', ''))?.has(name));
  if (below !== undefined) return `move it into ${below.name}`;
  const names = fields.map((field) => field.name);
  const similar = meant(name, names);
  if (similar !== undefined) return `write ${similar}`;
  return names.length > MAX_LISTED ? 'leave it out' : `write one of ${names.join(', ')}, or leave it out`;
}
