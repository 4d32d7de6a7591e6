import { mutantsOf } from './program';

/** Mutants of names, metadata, decoding and error texts: apimachinery. */
export const WORDS = [
  ...mutantsOf('src/admission/names.ts', [
    [
      'IsDNS1123Label: 64 characters',
      'export function dnsLabel(value: string): string[] {\n  const wrong = sizeOf(value) > 63 ?',
      'export function dnsLabel(value: string): string[] {\n  const wrong = sizeOf(value) > 64 ?',
    ],
    [
      'IsDNS1123Label: 62 characters',
      'export function dnsLabel(value: string): string[] {\n  const wrong = sizeOf(value) > 63 ?',
      'export function dnsLabel(value: string): string[] {\n  const wrong = sizeOf(value) > 62 ?',
    ],
    [
      'IsDNS1123Label: underscores',
      "const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';",
      "const LABEL = '[a-z0-9]([-_a-z0-9]*[a-z0-9])?';",
    ],
    ['IsDNS1123Subdomain: any', 'return matches(SUBDOMAIN, value) ? wrong :', 'return true ? wrong :'],
    [
      'IsDNS1035Label: a digit first',
      "const DNS_1035 = '[a-z]([-a-z0-9]*[a-z0-9])?'",
      "const DNS_1035 = '[a-z0-9]([-a-z0-9]*[a-z0-9])?'",
    ],
    ['IsQualifiedName: a dash first', 'if (!matches(QUALIFIED, name)) { wrong', 'if (name.length > 99) { wrong'],
    ['IsQualifiedName: the prefix counts', 'const name = parts[parts.length - 1];', 'const name = parts[0];'],
    ['IsEnvVarName: a space', '/^[ -<>-~]*$/', '/^[!-<>-~]*$/'],
    ['IsValidPortName: 16 characters', 'sizeOf(value) > 15 ?', 'sizeOf(value) > 25 ?'],
    ['IsValidPortNum: 70000', 'value >= 1 && value <= 65535', 'value >= 1 && value <= 75535'],
    ['IsValidIP: any', 'return isIp(value) ?', 'return value.length > 1 ?'],
    ['IsValidPercent: two digits', "const PERCENT = '[0-9]+%'", "const PERCENT = '[0-9]{1,2}%'"],
    ['RegexError: one example', 'index === 0 ? "(e.g. \'" : " or \'"', 'index === 0 ? "(e.g. \'" : " \'"'],
  ]),
  ...mutantsOf('src/admission/meta.ts', [
    [
      'ValidateObjectMeta: no name',
      "else if (generateName === '') errors",
      "else if (generateName !== '' && name !== '') errors",
    ],
    ['ValidateObjectMeta: generateName is no name', "else if (generateName === '') errors", 'else errors'],
    ['NameIsDNSLabel: a prefix may not end in a dash', "name.length > 1 && name.endsWith('-') ?", 'name.length < 1 ?'],
    [
      'ValidateLabels: keys',
      '...invalids(path, key, qualifiedName(key, minor)), ...invalids(path, value',
      '...invalids(path, value',
    ],
    [
      'ValidateObjectMetaUpdate: a kind does not look at metadata again',
      'return [...metadataUpdateErrors(metadata, old, profile), ...finalizersErrors(metadata)];',
      'return finalizersErrors(metadata);',
    ],
    ['ValidateObjectMetaUpdate: uid', "'namespace', 'uid', 'creationTimestamp'", "'namespace', 'creationTimestamp'"],
    [
      'ValidateLabelSelectorRequirement: values of Exists',
      'if (values.length > 0) { errors',
      'if (values.length > 9) { errors',
    ],
    [
      'ValidateLabelSelectorRequirement: any operator',
      "errors.push(invalid(`${path}.operator`, operator, 'not a valid selector operator'));",
      '',
    ],
    [
      'ValidateLabelSelectorRequirement: values of In',
      'if (values.length === 0) { errors',
      'if (values.length > 0) { errors',
    ],
  ]),
  ...mutantsOf('src/admission/field.ts', [
    ['ErrorBody: an empty detail', "message: detail === '' ? problem :", "message: detail === '-' ? problem :"],
    ['ErrorBody: Required has no value', 'value === undefined ? title', "value === '-' ? title"],
    ['NotSupported: the words are quoted', 'supported.map(quoted).join', 'supported.join'],
    [
      'NewInvalid names equal errors several times',
      'const texts = [...distinctCauses(causes).keys()];',
      'const texts = causes.map(({ field, message }) => `${field}: ${message}`);',
    ],
    ['NewInvalid puts one error in brackets', 'texts.length === 1 ?', 'texts.length === 0 ?'],
    ['ErrorTypeDuplicate: its words', "FieldValueDuplicate: 'Duplicate value'", "FieldValueDuplicate: 'Duplicate'"],
  ]),
  ...mutantsOf('src/admission/codec.ts', [
    ['strict: unknown fields are dropped', '      state.unknown.push(path);\n', ''],
    [
      'int32: fractions',
      "typeof value === 'number' && Number.isInteger(value) && value",
      "typeof value === 'number' && value",
    ],
    ['int32: the largest is too large', 'value >= -size && value < size', 'value >= -size && value < size - 1'],
    [
      'string: numbers',
      "typeof value === 'string' ? value : refuse(value, type, place, state);\n    default",
      "typeof value === 'string' || typeof value === 'number' ? value : refuse(value, type, place, state);\n    default",
    ],
    ['UnmarshalTypeError: the outermost struct', 'struct: type }, state);', 'struct: place.struct }, state);'],
    ['UnmarshalTypeError: the number', 'isNumber ? `number ${value}`', "isNumber ? 'number'"],
    ['UnmarshalTypeError: lists', "if (type.startsWith('[]')) return `[]${goType(type.slice(2))}`;\n", ''],
    ['UnmarshalTypeError: package v1', 'return structOf(type) === undefined ? type : `v1.${type}`;', 'return type;'],
    [
      'omitempty: nothing is left out',
      'return optional && isOmitted(written, type, writes) ? undefined : written;',
      'return written;',
    ],
    [
      'omitempty: structs are left out',
      '    if (optional && !always) return undefined;\n',
      '    if (optional) return undefined;\n',
    ],
    [
      'omitempty: pointers to zero are left out',
      "if (type.startsWith('*') || structOf(type) !== undefined) return false;",
      'if (structOf(type) !== undefined) return false;',
    ],
    ['omitempty: zeros are kept', "return value === '' || value === 0 || value === false;", "return value === '';"],
    [
      'UnmarshalJSON: bad quantities',
      "  return keepFirst({ field, value, mistake: { kind: 'quantity', name }, message: quantity }, state);\n",
      '',
    ],
    [
      'MarshalJSON: quantities stay as they were written',
      'return quantityText(roundedToMilli(quantity));',
      'return String(value);',
    ],
    [
      'a field that the version does not have',
      'field === undefined || field.since > state.minor',
      'field === undefined || field.since > 28',
    ],
  ]),
  ...mutantsOf('src/manifest/quantity.ts', [
    ['ParseQuantity: Ki is 1000', 'factor: 1024n ** BigInt(binary)', 'factor: 1000n ** BigInt(binary)'],
    [
      'ParseQuantity: format',
      "if (match === null || match[0] === '') return WRONG_FORMAT;",
      "if (match === null || match[0] === '') return WRONG_SUFFIX;",
    ],
    ['CanonicalizeBytes: no binary suffix', "if (format === 'BinarySI' &&", "if (format === 'DecimalExponent' &&"],
    [
      'CanonicalizeBytes: thousands',
      'const [mantissa, times] = divided(nanos, 1000n, DECIMAL.length - 1);',
      'const [mantissa, times] = divided(nanos, 1000n, 2);',
    ],
    ['Quantity.IsInt: every quantity is whole', 'nanos % ONE === 0n;', 'nanos >= 0n;'],
  ]),
  ...mutantsOf('src/manifest/compare.ts', [
    ['equality.Semantic: order of keys', '.every((key) => same(a[key], b[key]))', '.every((key) => a[key] === b[key])'],
  ]),
  ...mutantsOf('src/admission/print.ts', [
    ['%#v of no labels', "{ json: 'null', go: 'map[string]string(nil)' }", "{ json: '{}', go: 'map[string]string{}' }"],
    [
      '%#v of a selector',
      "'map[string]string(nil)' : goMap(pairs(selector, 'matchLabels'))",
      "'map[string]string{}' : goMap(pairs(selector, 'matchLabels'))",
    ],
    ['JSON of a selector', '`"matchExpressions":[${expressions', '`"MatchExpressions":[${expressions'],
    [
      '%#v of a budget',
      '`MaxUnavailable:${pointer(most, "intstr.IntOrString")}, UnhealthyPodEvictionPolicy:${',
      '`MaxUnavailable:${pointer(most, "intstr.IntOrString")}, UnhealthyPodEvictionPolicy: ${',
    ],
    ['JSON of a budget', '`{"MinAvailable":${', '`{"minAvailable":${'],
    ['%#v of addresses', 'goTexts(values) };', "'[]string' };"],
  ]),
];
