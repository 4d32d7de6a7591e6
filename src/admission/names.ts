/**
 * The rules for names, with the messages of apimachinery's pkg/util/validation/validation.go. Each function returns the
 * errors of a name, or an empty list for a valid one.
 */

export type NameRule = (name: string) => string[];

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const SUBDOMAIN = `${LABEL}(\\.${LABEL})*`;
const SEARCHED_LABEL = '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const SEARCHED = `${SEARCHED_LABEL}(\\.${SEARCHED_LABEL})*`;
const QUALIFIED = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
const LABEL_VALUE = `(${QUALIFIED})?`;
const DNS_1035 = '[a-z]([-a-z0-9]*[a-z0-9])?';
const ENVIRONMENT = '[-._a-zA-Z][-._a-zA-Z0-9]*';
const CONFIG_KEY = '[-._a-zA-Z0-9]+';
const HEADER = '[-A-Za-z0-9]+';
const PERCENT = '[0-9]+%';

const ALPHANUMERIC = 'and must start and end with an alphanumeric character';
const LABEL_ADVICE = `a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', ${ALPHANUMERIC}`;
const SUBDOMAIN_ADVICE = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', ${ALPHANUMERIC}`;
const SEARCHED_ADVICE = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', ${ALPHANUMERIC}`;
const WILDCARD_ADVICE =
  "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of " +
  "lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character";
const QUALIFIED_ADVICE = `must consist of alphanumeric characters, '-', '_' or '.', ${ALPHANUMERIC}`;
const LABEL_VALUE_ADVICE = `a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', ${ALPHANUMERIC}`;
const DNS_1035_ADVICE =
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, " +
  'and end with an alphanumeric character';
const ENVIRONMENT_ADVICE =
  "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit";
const RELAXED_ENVIRONMENT_ADVICE =
  "a valid environment variable name must consist only of printable ASCII characters other than '='";
const CONFIG_KEY_ADVICE = "a valid config key must consist of alphanumeric characters, '-', '_' or '.'";

/** Compiled patterns, cached because they are used for every name. */
const compiled = new Map<string, RegExp>();

/** Whether the pattern matches the whole value. */
export function matches(pattern: string, value: string): boolean {
  const whole = compiled.get(pattern) ?? new RegExp(`^(?:${pattern})$`);
  compiled.set(pattern, whole);
  return whole.test(value);
}

/** RegexError. */
function advice(message: string, pattern: string, ...examples: readonly string[]): string {
  const examplesText = examples.map((example, index) => `${index === 0 ? "(e.g. '" : " or '"}${example}', `).join('');
  return `${message} ${examplesText}regex used for validation is '${pattern}')`;
}

const atMost = (length: number): string => `must be no more than ${length} characters`;
/** From 1.35 on, the checks in pkg/api/validate/content say bytes, not characters. */
const labelAtMost = (length: number, minor: number): string =>
  minor >= 35 ? `must be no more than ${length} bytes` : atMost(length);

const ASCII = /^[\0-\x7f]*$/;
const encoder = new TextEncoder();
const sizeOf = (value: string): number => (ASCII.test(value) ? value.length : encoder.encode(value).length);

export function dnsLabel(value: string): string[] {
  const wrong = sizeOf(value) > 63 ? [atMost(63)] : [];
  if (matches(LABEL, value)) return wrong;
  return [
    ...wrong,
    matches(SUBDOMAIN, value) ? 'must not contain dots' : advice(LABEL_ADVICE, LABEL, 'my-name', '123-abc'),
  ];
}

export function dnsSubdomain(value: string): string[] {
  const wrong = sizeOf(value) > 253 ? [atMost(253)] : [];
  return matches(SUBDOMAIN, value) ? wrong : [...wrong, advice(SUBDOMAIN_ADVICE, SUBDOMAIN, 'example.com')];
}

/**
 * A name to which something may be added, so it may end with a dash (apimachinery, pkg/api/validation/generic.go:
 * maskTrailingDash). The server takes the names in `envFrom` for such prefixes.
 */
export const namePrefix = (value: string): string[] => dnsSubdomain(value.replace(/.-$/s, 'a'));

/** IsWildcardDNS1123Subdomain. */
export function wildcardDomain(value: string): string[] {
  const pattern = `\\*\\.${SUBDOMAIN}`;
  const wrong = sizeOf(value) > 253 ? [atMost(253)] : [];
  return matches(pattern, value) ? wrong : [...wrong, advice(WILDCARD_ADVICE, pattern, '*.example.com')];
}

/** IsDNS1123SubdomainWithUnderscore. */
export function searchDomain(value: string): string[] {
  const wrong = sizeOf(value) > 253 ? [atMost(253)] : [];
  return matches(SEARCHED, value) ? wrong : [...wrong, advice(SEARCHED_ADVICE, SEARCHED, 'example.com')];
}

export function dns1035Label(value: string): string[] {
  const wrong = sizeOf(value) > 63 ? [atMost(63)] : [];
  return matches(DNS_1035, value) ? wrong : [...wrong, advice(DNS_1035_ADVICE, DNS_1035, 'my-name', 'abc-123')];
}

export function qualifiedName(value: string, minor: number): string[] {
  const parts = value.split('/');
  if (parts.length > 2) {
    return [
      `a ${minor >= 35 ? 'valid label key' : 'qualified name'} ${advice(QUALIFIED_ADVICE, QUALIFIED, 'MyName', 'my.name', '123-abc')} ` +
        "with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')",
    ];
  }
  const name = parts[parts.length - 1];
  const wrong: string[] = [];
  if (parts.length === 2) {
    wrong.push(
      ...(parts[0] === ''
        ? ['prefix part must be non-empty']
        : dnsSubdomain(parts[0]).map((message) => `prefix part ${message}`)),
    );
  }
  if (name === '') wrong.push('name part must be non-empty');
  else if (sizeOf(name) > 63) wrong.push(`name part ${labelAtMost(63, minor)}`);
  if (!matches(QUALIFIED, name)) {
    wrong.push(`name part ${advice(QUALIFIED_ADVICE, QUALIFIED, 'MyName', 'my.name', '123-abc')}`);
  }
  return wrong;
}

export function labelValue(value: string, minor: number): string[] {
  const wrong = sizeOf(value) > 63 ? [labelAtMost(63, minor)] : [];
  return matches(LABEL_VALUE, value)
    ? wrong
    : [...wrong, advice(LABEL_VALUE_ADVICE, LABEL_VALUE, 'MyValue', 'my_value', '12345')];
}

export function environmentName(value: string, relaxed: boolean): string[] {
  if (relaxed) {
    return [
      ...(value === '' ? ['environment variable name must be non-empty'] : []),
      ...(/^[ -<>-~]*$/.test(value) ? [] : [RELAXED_ENVIRONMENT_ADVICE]),
    ];
  }
  const wrong = matches(ENVIRONMENT, value)
    ? []
    : [advice(ENVIRONMENT_ADVICE, ENVIRONMENT, 'my.env-name', 'MY_ENV.NAME', 'MyEnvName1')];
  return [...wrong, ...parentDirectory(value)];
}

function parentDirectory(value: string): string[] {
  if (value === '.' || value === '..') return [`must not be '${value}'`];
  return value.startsWith('..') ? ["must not start with '..'"] : [];
}

export function configKey(value: string): string[] {
  const wrong = sizeOf(value) > 253 ? [atMost(253)] : [];
  if (!matches(CONFIG_KEY, value)) {
    wrong.push(advice(CONFIG_KEY_ADVICE, CONFIG_KEY, 'key.name', 'KEY_NAME', 'key-name'));
  }
  return [...wrong, ...parentDirectory(value)];
}

export function headerName(value: string): string[] {
  return matches(HEADER, value)
    ? []
    : [advice("a valid HTTP header must consist of alphanumeric characters or '-'", HEADER, 'X-Header-Name')];
}

export function percent(value: string): string[] {
  return matches(PERCENT, value)
    ? []
    : [advice("a valid percent string must be a numeric string followed by an ending '%'", PERCENT, '1%', '93%')];
}

export function portName(value: string): string[] {
  const wrong = sizeOf(value) > 15 ? [atMost(15)] : [];
  if (!/^[-a-z0-9]+$/.test(value)) wrong.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)');
  if (!/[a-z]/.test(value)) wrong.push('must contain at least one letter (a-z)');
  if (value.includes('--')) wrong.push('must not contain consecutive hyphens');
  if (value.startsWith('-') || value.endsWith('-')) wrong.push('must not begin or end with a hyphen');
  return wrong;
}

export function portNumber(value: number): string[] {
  return value >= 1 && value <= 65535 ? [] : ['must be between 1 and 65535, inclusive'];
}

/** apimachinery, pkg/api/validation/path/name.go. */
export function pathSegment(value: string): string[] {
  if (value === '.' || value === '..') return [`may not be '${value}'`];
  return ['/', '%']
    .filter((character) => value.includes(character))
    .map((character) => `may not contain '${character}'`);
}

export function ipAddress(value: string): string[] {
  return isIp(value) ? [] : ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'];
}

export function cidr(value: string): string[] {
  const [, ip = '', bits = ''] = /^([^/]+)\/([0-9]{1,3})$/.exec(value) ?? [];
  return isIp(ip) && Number(bits) <= (ip.includes(':') ? 128 : 32)
    ? []
    : ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'];
}

/** netutils.ParseIPSloppy, without the rarer forms of IPv6. */
function isIp(value: string): boolean {
  if (/^[0-9]{1,3}(?:\.[0-9]{1,3}){3}$/.test(value)) return value.split('.').every((part) => Number(part) <= 255);
  return (
    /^(?=.*:.*:)[0-9a-fA-F:]+(?::[0-9.]+)?$/.test(value) && value.split('::').length <= 2 && !value.includes(':::')
  );
}
