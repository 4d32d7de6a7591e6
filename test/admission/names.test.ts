import {
  configKey,
  dns1035Label,
  dnsLabel,
  dnsSubdomain,
  environmentName,
  headerName,
  ipAddress,
  labelValue,
  namePrefix,
  pathSegment,
  percent,
  portName,
  portNumber,
  qualifiedName,
} from '../../src/admission/names';

/** The limits and messages of apimachinery's pkg/util/validation/validation.go and pkg/api/validation/path/name.go. */
const long = (length: number) => 'a'.repeat(length);
const key = (value: string, minor = 34) => qualifiedName(value, minor);
const value = (text: string, minor = 34) => labelValue(text, minor);
const strict = (name: string) => environmentName(name, false);
const relaxed = (name: string) => environmentName(name, true);

test.each<[string, (text: string) => string[], string[]]>([
  ['dnsLabel', dnsLabel, [long(63), 'a', '0-9']],
  ['dnsSubdomain', dnsSubdomain, [long(253), 'a.b-c.0']],
  ['namePrefix', namePrefix, [long(253), 'a', 'a-', 'a.b-', 'A-']],
  ['dns1035Label', dns1035Label, [long(63), 'a', 'a-0']],
  ['qualifiedName', key, [long(63), 'A_b.c-D', 'example.com/a', `${long(253)}/a`]],
  ['labelValue', value, ['', long(63), 'A_b.c-D']],
  ['environmentName', strict, ['A', '_a-b.C0', '.a']],
  ['environmentName, relaxed', relaxed, ['0', 'a b', '~', '!']],
  ['configKey', configKey, [long(253), '.a', 'a..b', '_-.0']],
  ['headerName', headerName, ['X-0', '-']],
  ['percent', percent, ['0%', '100%']],
  ['portName', portName, [long(15), '0-a']],
  ['pathSegment', pathSegment, ['a', '...', '']],
  [
    'ipAddress',
    ipAddress,
    ['0.0.0.0', '255.255.255.255', '::', '::1', '2001:DB8::ffff', '::ffff:1.2.3.4', '1:2:3:4:5:6:7:8'],
  ],
])('%s takes these', (_, wrong, names) => {
  expect(names.flatMap((name) => wrong(name))).toEqual([]);
});

const ALPHANUMERIC = 'and must start and end with an alphanumeric character';
test.each<[string, string[], (string | RegExp)[]]>([
  ['a long label', dnsLabel(long(64)), ['must be no more than 63 characters']],
  ['dots in a label', dnsLabel('a.b'), ['must not contain dots']],
  [
    'capitals',
    dnsLabel('A'),
    [
      /^a lowercase RFC 1123 label must consist of .*\(e\.g\. 'my-name', {2}or '123-abc', regex used for validation is '\[a-z0-9\]/,
    ],
  ],
  ['a hyphen at the end', dnsSubdomain('a-'), [/^a lowercase RFC 1123 subdomain .*\(e\.g\. 'example\.com', regex/]],
  ['a long subdomain', dnsSubdomain(long(254)), ['must be no more than 253 characters']],
  ['a digit at the beginning', dns1035Label('0a'), [/^a DNS-1035 label .*'my-name', {2}or 'abc-123'/]],
  ['a long service name', dns1035Label(`${long(63)}A`), ['must be no more than 63 characters', /^a DNS-1035 label/]],
  [
    'two slashes',
    key('a/b/c'),
    [
      /^a qualified name must consist of .* with an optional DNS subdomain prefix and '\/' \(e\.g\. 'example\.com\/MyName'\)$/,
    ],
  ],
  ['two slashes since 1.35', key('a/b/c', 35), [/^a valid label key must/]],
  ['no prefix', key('/a'), ['prefix part must be non-empty']],
  ['a wrong prefix', key('A/a'), [/^prefix part a lowercase RFC 1123 subdomain/]],
  [
    'no name',
    key('a/'),
    [
      'name part must be non-empty',
      new RegExp(
        `^name part must consist of .*${ALPHANUMERIC} \\(e\\.g\\. 'MyName', {2}or 'my\\.name', {2}or '123-abc', regex`,
      ),
    ],
  ],
  ['a long name', key(long(64)), ['name part must be no more than 63 characters']],
  ['a long name since 1.35', key(long(64), 35), ['name part must be no more than 63 bytes']],
  ['a long value', value(long(64)), ['must be no more than 63 characters']],
  [
    'a value of 32 characters in 64 bytes',
    value('ä'.repeat(32), 35),
    [
      'must be no more than 63 bytes',
      /^a valid label must be an empty string or .*'MyValue', {2}or 'my_value', {2}or '12345', regex/,
    ],
  ],
  [
    'a variable that begins with a digit',
    strict('0'),
    [/^a valid environment variable name .*'my\.env-name', {2}or 'MY_ENV\.NAME', {2}or 'MyEnvName1'/],
  ],
  ['the parent directory as a variable', strict('..'), ["must not be '..'"]],
  ['an empty variable', relaxed(''), ['environment variable name must be non-empty']],
  [
    'an equals sign',
    relaxed('a=b'),
    ["a valid environment variable name must consist only of printable ASCII characters other than '='"],
  ],
  ['this directory as a key', configKey('.'), ["must not be '.'"]],
  ['the beginning of a parent directory', configKey('..a'), ["must not start with '..'"]],
  ['a long key', configKey(long(254)), ['must be no more than 253 characters']],
  ['a slash in a key', configKey('a/b'), [/^a valid config key .*'key\.name', {2}or 'KEY_NAME', {2}or 'key-name'/]],
  ['an underscore in a header', headerName('a_b'), [/^a valid HTTP header .*'X-Header-Name'/]],
  ['a number that is no percentage', percent('1'), [/^a valid percent string .*'1%', {2}or '93%'/]],
  ['a long port name', portName(long(16)), ['must be no more than 15 characters']],
  [
    'capitals in a port name',
    portName('Aa'),
    ['must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)'],
  ],
  [
    'an underscore in a port name',
    portName('a_b'),
    ['must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)'],
  ],
  ['a port name without letters', portName('80'), ['must contain at least one letter (a-z)']],
  [
    'hyphens in a port name',
    portName('-a--b'),
    ['must not contain consecutive hyphens', 'must not begin or end with a hyphen'],
  ],
  ['a hyphen after a port name', portName('a-'), ['must not begin or end with a hyphen']],
  ['a segment that is a directory', [...pathSegment('.'), ...pathSegment('..')], ["may not be '.'", "may not be '..'"]],
  ['a slash and a percent sign', pathSegment('a/b%c'), ["may not contain '/'", "may not contain '%'"]],
])('%s is told', (_, told, messages) => {
  expect(told).toEqual(
    messages.map((message) => (typeof message === 'string' ? message : expect.stringMatching(message))),
  );
});

test.each(['256.1.1.1', '1.2.3', '1.2.3.4.5', 'a1.2.3.4', ':', ':::', '1::2::3', '::g', ''])(
  '%j is no IP address',
  (address) => {
    expect(ipAddress(address)).toEqual(['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)']);
  },
);

test('ports go from 1 to 65535', () => {
  expect([0, 1, 65535, 65536].map((port) => portNumber(port).length)).toEqual([1, 0, 0, 1]);
  expect(portNumber(0)).toEqual(['must be between 1 and 65535, inclusive']);
});
