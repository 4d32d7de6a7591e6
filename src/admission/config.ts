/** ConfigMaps and Secrets: core/validation/validation.go:ValidateConfigMap, ValidateSecret, and their updates. */
import type { FieldError } from './field';
import { forbidden, invalid, invalids, required, tooLong } from './field';
import { IMMUTABLE } from './meta';
import { configKey } from './names';
import { same } from '../manifest/compare';
import type { JsonObject } from '../manifest/json';
import { object, pairs, text } from './values';
import { MAX_SIZE } from '../manifest/object-size';

type Entries = readonly (readonly [key: string, value: string])[];

/** One byte in each character, as `atob` returns them. */
export const bytesOf = (value: string): string =>
  Array.from(new TextEncoder().encode(value), (byte) => String.fromCharCode(byte)).join('');

/** The bytes of a field in base64. Placeholders stay as they are. */
const decoded = (of: JsonObject, field: string): Entries =>
  pairs(of, field).map(([key, value]) => [key, base64Error(value) === undefined ? atob(value) : value]);

/** The message of Go's decoder, which skips line breaks and requires the padding (encoding/base64). */
export function base64Error(value: string): string | undefined {
  const at = (index: number): string => `illegal base64 data at input byte ${index}`;
  let digits = 0;
  for (let index = 0; index < value.length; index++) {
    const character = value[index];
    if (character === '\n' || character === '\r') continue;
    if (character === '=') {
      const rest = value.slice(index).replace(/[\r\n]/g, '');
      const padding = '='.repeat(4 - (digits % 4));
      if (digits % 4 < 2) return at(index);
      if (rest === padding) return undefined;
      return at(rest.startsWith(padding) ? index + padding.length : rest === '=' ? value.length : index);
    }
    if (!/[A-Za-z0-9+/]/.test(character)) return at(index);
    digits++;
  }
  return digits % 4 === 0 ? undefined : at(value.length - (digits % 4));
}

const keyErrors = (field: string, entries: Entries): FieldError[] =>
  entries.flatMap(([key]) => invalids(`${field}[${key}]`, key, configKey(key)));

const sizeErrors = (field: string, sizes: readonly number[]): FieldError[] =>
  sizes.reduce((sum, size) => sum + size, 0) > MAX_SIZE.data ? [tooLong(field, MAX_SIZE.data)] : [];

/** The changes of an object with `immutable: true`. */
function frozenErrors(
  now: JsonObject,
  old: JsonObject | undefined,
  contentOf: (of: JsonObject) => { readonly [field: string]: Entries },
): FieldError[] {
  if (old?.immutable !== true) return [];
  const [before, after] = [old, now].map(contentOf);
  const changed = Object.keys(after).filter(
    (field) => !same(Object.fromEntries(before[field]), Object.fromEntries(after[field])),
  );
  return [...(now.immutable === true ? [] : ['immutable']), ...changed].map((field) =>
    forbidden(field, 'field is immutable when `immutable` is set', { kind: 'immutable' }),
  );
}

export function configMapErrors(config: JsonObject, old: JsonObject | undefined): FieldError[] {
  const contentOf = (of: JsonObject) => ({ data: pairs(of, 'data'), binaryData: decoded(of, 'binaryData') });
  const { data, binaryData } = contentOf(config);
  const sizes = [
    ...data.map(([, value]) => new TextEncoder().encode(value).length),
    ...binaryData.map(([, value]) => value.length),
  ];
  return [
    ...frozenErrors(config, old, contentOf),
    ...keyErrors('data', data),
    ...data
      .filter(([key]) => Object.hasOwn(object(config, 'binaryData'), key))
      .map(([key]) => invalid(`data[${key}]`, key, 'duplicate of key present in binaryData')),
    ...keyErrors('binaryData', binaryData),
    ...sizeErrors('[]', sizes),
  ];
}

/** The server merges `stringData` into `data`. */
const dataOf = (secret: JsonObject): ReadonlyMap<string, string> =>
  new Map([
    ...decoded(secret, 'data'),
    ...pairs(secret, 'stringData').map(([key, value]) => [key, bytesOf(value)] as const),
  ]);

const typeOf = (secret: JsonObject): string => text(secret, 'type') || 'Opaque';

export function secretErrors(secret: JsonObject, old: JsonObject | undefined): FieldError[] {
  const [data, type] = [dataOf(secret), typeOf(secret)];
  return [
    ...(old !== undefined && typeOf(old) !== type ? [invalid('type', type, IMMUTABLE, { kind: 'immutable' })] : []),
    ...frozenErrors(secret, old, (of) => ({ data: [...dataOf(of)] })),
    ...keyErrors('data', [...data]),
    ...sizeErrors(
      'data',
      [...data.values()].map(({ length }) => length),
    ),
    ...typeErrors(type, data, secret),
  ];
}

const ACCOUNT = 'kubernetes.io/service-account.name';

function typeErrors(type: string, data: ReadonlyMap<string, string>, secret: JsonObject): FieldError[] {
  const missing = (...keys: readonly string[]): FieldError[] =>
    keys.filter((key) => !data.has(key)).map((key) => required(`data[${key}]`));
  switch (type) {
    case 'kubernetes.io/service-account-token':
      return text(object(object(secret, 'metadata'), 'annotations'), ACCOUNT) === ''
        ? [required(`metadata.annotations[${ACCOUNT}]`)]
        : [];
    case 'kubernetes.io/dockercfg':
      return missing('.dockercfg');
    case 'kubernetes.io/dockerconfigjson':
      return missing('.dockerconfigjson');
    case 'kubernetes.io/basic-auth':
      return data.has('username') || data.has('password') ? [] : missing('username', 'password');
    case 'kubernetes.io/ssh-auth':
      return data.get('ssh-privatekey') ? [] : [required('data[ssh-privatekey]')];
    case 'kubernetes.io/tls':
      return missing('tls.crt', 'tls.key');
    default:
      return [];
  }
}
